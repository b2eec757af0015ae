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
 * Applies the queued writes, and compares the results. Each copy has its own thread, so a dead cluster does not slow
 * the other one.
 */
public final class QueueWriter implements AutoCloseable {

    private static final Duration STOP_WITHIN = Duration.ofSeconds(5);

    private final WriterClients clients;
    private final Map<CopyWorker, Thread> threads = new LinkedHashMap<>();
    private final BackgroundComparison comparison;

    /**
     * Starts at once. The topics must exist.
     *
     * @param copies the copies to write to, each with the status that the writer keeps up to date
     * @param otherComparisons share the thread and the budget of the comparisons of queued indices
     */
    public QueueWriter(WriterSettings settings, List<CopyStatus> copies,
            List<BackgroundComparison.Task> otherComparisons) {
        clients = new WriterClients(settings);
        var tasks = new ArrayList<>(otherComparisons);
        for (var status : copies) {
            var worker = new CopyWorker(settings, clients, status);
            threads.put(worker, Thread.ofPlatform().name("writer-" + status.copy().id()).daemon().start(worker::run));
            if (status.copy().isPrimary() && status.copy().index().hasOwnGroups()) {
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

    /** Leaves the consumer groups, so that other processes take over at once. */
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
