package io.evenkeel.server.run;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.events.Host;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicWatch;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.run.StreamsRunner;
import io.evenkeel.topology.run.TickWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the ticks, the HEALTH, DECISION and ALERT applications under a {@link StallWatch}. It watches for open
 * transactions as soon as it is created.
 */
final class ApplicationStarter implements AutoCloseable {

    private final Topics topics;

    private final ProcessReadiness readiness;
    private final TopicWatch kafka;
    private final AdminSession session;
    private final StallWatch watch;
    private final BooleanSupplier isStarting;

    /**
     * @param session remains owned by the caller, which must close it
     * @param start null if nothing watches the start of this process
     * @param exit stops the process with exit code 1
     */
    ApplicationStarter(EvenkeelConfig config, Path file, EventPublisher publisher, AdminSession session,
            ProcessReadiness readiness, @Nullable StartWatch start, Runnable exit) {
        this.session = session;
        this.readiness = readiness;
        isStarting = () -> start != null && start.isStarting();
        boolean isEmbedded = config.embedded().isPresent();
        topics = new Topics(config.kafka().topicPrefix());
        kafka = new TopicWatch(new KafkaSettings(config.kafka().clientSettings()), "evenkeel-starter");

        watch = new StallWatch(session.fleet()::stalls, problem -> {
            if (start != null) {
                start.noteStall(problem);
            }
            var _ = publisher.send(topics.problems(), problem);
        }, DirectPager.of(config, file), readiness, exit,
                stall -> isEmbedded ? RunProblems.forStandalone(stall, Host.name()) : stall);
        // An embedded broker has no other publisher, so an open transaction belongs to the slow start.
        watch.add(OpenTransactions.on(topics, kafka), StallWatch.TRANSACTION_LIMIT,
                () -> isEmbedded && isStarting.getAsBoolean());
        watch.start();
    }

    /**
     * Pages if the previous process exited while the HEALTH or DECISION application was far behind. Call this before
     * the first tick.
     */
    void pageIfLeftBehind() {
        PeriodicChecks.attempt(() -> {
            var fleet = session.fleet();
            fleet.newestInputAt().ifPresent(lastInput -> {
                var health = fleet.age().asOf();
                if (health != null) {
                    watch.checkLastRun("health", health, lastInput, fleet.now());
                }
                watch.checkLastRun(DecisionTopology.NAME, fleet.decision().asOf(), lastInput, fleet.now());
            });
        });
    }

    void run(TickWriter ticks) {
        ticks.start();
        watch.add(new RunningTicks(ticks, List.copyOf(topics.ticks()), kafka), StallWatch.PART_LIMIT, isStarting);
    }

    /** Starts and watches an application. The caller closes the result. */
    RunningApplication run(Application application, Supplier<StreamsRunner> runners) {
        var running = new RunningApplication(application.name(), application.steadyInputs(topics), runners, kafka);
        readiness.check(application.name(), running::problem);
        watch.add(running, StallWatch.PART_LIMIT, isStarting);
        return running;
    }

    /** Pages, and then stops the process. */
    void end(String part, String reason) {
        watch.end(part, reason);
    }

    @Override
    public void close() {
        watch.close();
        kafka.close();
    }
}
