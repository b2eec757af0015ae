package io.evenkeel.topology.commit;

import java.time.Duration;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ProcessorContext;

/**
 * Commits soon after an output that other processes wait for, instead of at the end of the commit interval: at once, or
 * 200 ms after the last such commit. A thread reads nothing while it commits, so in a storm many outputs share one
 * commit. One object serves all processors of a topology.
 */
public final class PromptCommits {

    private static final Duration PAUSE = Duration.ofMillis(200);

    /** All tasks of a stream thread commit together. */
    private final ThreadLocal<Requests> requests = ThreadLocal.withInitial(Requests::new);

    private static final class Requests {
        /** When the last commit was requested, or the next one will be. */
        private long at;
    }

    public void afterOutput(ProcessorContext<?, ?> context) {
        var ours = requests.get();
        long now = context.currentSystemTimeMs();
        if (now - ours.at >= PAUSE.toMillis()) {
            ours.at = now;
            context.commit();
        } else if (now >= ours.at) {
            ours.at += PAUSE.toMillis();
            commitIn(context, Duration.ofMillis(ours.at - now));
        }
    }

    private static void commitIn(ProcessorContext<?, ?> context, Duration pause) {
        var once = new Cancellable[1];
        once[0] = context.schedule(pause, PunctuationType.WALL_CLOCK_TIME, _ -> {
            once[0].cancel();
            context.commit();
        });
    }
}
