package io.evenkeel.writer.lag;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.facts.QueueProbe;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.restore.SnapshotAges;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the backlog and the state of each copy of a queued index for the DECISION application every few seconds,
 * and checks that each index has a recent snapshot. Each copy has its own thread, so a hanging cluster does not delay
 * the readings of the working one.
 */
public final class QueueWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(QueueWatch.class);
    /**
     * The time between two checks of the snapshot ages. It is long, because listing a large repository is expensive.
     * The first check is delayed by the same time, to let a new setup take a snapshot.
     */
    private static final Duration SNAPSHOT_INTERVAL = Duration.ofMinutes(10);

    private interface Check {
        void run() throws InterruptedException, ExecutionException;
    }

    private final WriterSettings settings;
    private final EventPublisher publisher;
    private final WriterClients clients;
    private final QueueReader reader;
    /** The severity and title last published for each problem key. A problem is published again only if they change. */
    private final Map<String, String> reported = new ConcurrentHashMap<>();
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("queue-watch-", 0).daemon().factory());

    /** Creates the watch and starts its threads. The checkpoint topic must exist. */
    public QueueWatch(WriterSettings settings, EventPublisher publisher) {
        this.settings = settings;
        this.publisher = publisher;
        clients = new WriterClients(settings);
        reader = new QueueReader(clients);
        settings.copies().forEach(copy -> repeat(Duration.ZERO, copy.index().policy().interval(), () -> read(copy)));
        var snapshots = new SnapshotAges(clients);
        repeat(SNAPSHOT_INTERVAL, SNAPSHOT_INTERVAL, () -> {
            for (var problem : snapshots.check(settings.indices(), Instant.now())) {
                report(problem);
            }
        });
    }

    public QueueProbe probe() {
        return reader;
    }

    private void read(QueuedCopy copy) throws InterruptedException, ExecutionException {
        var reading = reader.read(copy);
        var _ = publisher.send(settings.topics().decisionInputs(), reading);
        if (copy.isPrimary()) {
            for (var problem : reader.findProblems(copy.index(), reading.backlog())) {
                report(problem);
            }
        }
    }

    private void report(ProblemReported problem) throws InterruptedException, ExecutionException {
        String headline = problem.severity() + " " + problem.title();
        if (!headline.equals(reported.get(problem.key()))) {
            publisher.send(settings.topics().problems(), problem).toCompletableFuture().get();
            reported.put(problem.key(), headline);
        }
    }

    private void repeat(Duration first, Duration interval, Check check) {
        threads.execute(() -> {
            try {
                for (var pause = first; !threads.isShutdown(); pause = interval) {
                    Thread.sleep(pause);
                    attempt(check);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void attempt(Check check) throws InterruptedException {
        try {
            check.run();
        } catch (ExecutionException | RuntimeException failed) {
            if (!threads.isShutdown()) {
                LOG.atWarn().addKeyValue("error", KafkaFailures.text(failed)).log("failed to check the queued indices");
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.close();
    }
}
