package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.verify.BackgroundComparison;
import io.evenkeel.writer.verify.Verifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The writer: it applies queued writes from Kafka to both clusters, and compares the results in the background.
 *
 * <p>
 * Each copy has its own thread and consumer group, so a dead cluster does not slow down the other cluster. A record is
 * committed only when it is in the index or has become a dead letter, and retries preserve the order of records.
 */
public final class QueueWriter implements AutoCloseable {

    private static final Duration STOP_WITHIN = Duration.ofSeconds(5);

    private final WriterClients clients;
    private final Map<CopyWorker, Thread> threads = new LinkedHashMap<>();
    private final BackgroundComparison comparison;

    /**
     * Creates the writer and starts its threads. The Kafka topics must exist.
     *
     * @param copies the copies to write to, each with the status that the writer keeps up to date
     * @param otherComparisons additional comparisons, such as those of replicated indices. They share one thread and
     *     time budget with the comparisons of queued indices
     */
    public QueueWriter(WriterSettings settings, List<CopyStatus> copies,
            List<BackgroundComparison.Task> otherComparisons) {
        clients = new WriterClients(settings);
        var tasks = new ArrayList<>(otherComparisons);
        for (var status : copies) {
            var worker = new CopyWorker(settings, clients, status);
            threads.put(worker, Thread.ofPlatform().name("writer-" + status.copy().id()).daemon().start(worker::run));
            if (status.copy().isPrimary()) {
                var index = status.copy().index();
                var both = copies.stream().filter(each -> each.copy().index().equals(index)).toList();
                tasks.add(new BackgroundComparison.Task(index.name(), worker::leads,
                        () -> both.stream().noneMatch(CopyStatus::isUnavailable),
                        () -> clients.checkpoints().currentVerification(index).isEmpty(),
                        () -> new Verifier(clients, index, Progress.NONE)::follow, status::setComparisonFailure));
            }
        }
        comparison = new BackgroundComparison(settings.checkpointInterval(), tasks);
    }

    /** Stops the threads and leaves the consumer groups, so that other processes can take over immediately. */
    @Override
    public void close() {
        comparison.close();
        threads.forEach((worker, thread) -> {
            worker.stop();
            thread.interrupt();
        });
        try (clients) {
            for (var thread : threads.values()) {
                var _ = thread.join(STOP_WITHIN);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
