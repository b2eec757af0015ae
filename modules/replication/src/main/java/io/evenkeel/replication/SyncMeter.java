package io.evenkeel.replication;

import io.evenkeel.core.facts.SyncProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures the rate of an initial sync or a rewind over the last minute, and estimates its remaining time. Thread-safe.
 */
public final class SyncMeter {

    private static final Duration WINDOW = Duration.ofMinutes(1);
    /**
     * The minimum time between two stored progress samples, which bounds their number. It is also the shortest period
     * over which a rate is calculated.
     */
    private static final Duration SAMPLE_EVERY = Duration.ofSeconds(2);
    private static final Set<IndexStatus.State> NOT_COPYING = EnumSet.of(IndexStatus.State.STOPPED,
            IndexStatus.State.REFUSED, IndexStatus.State.CLOSED, IndexStatus.State.DELETED);

    private record Sample(Instant at, long backlog, long documents) {}

    private final Deque<Sample> samples = new ArrayDeque<>();
    /** The name of the task that is being measured, such as "saving writes"; null between tasks. */
    private @Nullable String task;
    private long documentsAtStart;

    /**
     * Measures the progress of copying, in sequence numbers of the source. New writes in the source add to the backlog,
     * so the estimate accounts for them. Returns empty if no index is catching up, if the polls fail, or if the rate is
     * not known yet.
     *
     * @param documents the number of documents that this process has written so far
     */
    public synchronized Optional<SyncProgress> measure(ReplicationStatus status, long documents, Instant now) {
        if (status.failure() != null
                || status.indices().stream().noneMatch(index -> index.state() == IndexStatus.State.SYNCING)) {
            task = null;
            return Optional.empty();
        }
        var copying = status.indices()
                .stream()
                .filter(index -> !NOT_COPYING.contains(index.state()))
                .map(IndexStatus::progress)
                .toList();
        long seeded = status.indices()
                .stream()
                .filter(index -> index.seed() != null)
                .mapToLong(index -> index.progress().copiedWrites())
                .sum();
        // A new index adds its whole backlog at once. The task name includes the number of indices, so that the
        // measurement restarts.
        return measure("copying " + copying.stream().filter(each -> each.writes() > 0).count(),
                copying.stream().mapToLong(each -> Math.min(each.copiedWrites(), each.writes())).sum(),
                copying.stream().mapToLong(IndexStatus.Progress::writes).sum(), documents + seeded, now);
    }

    /**
     * Measures a task that reads {@code total} documents. Returns empty if it is done, or if the rate is not known yet.
     */
    public synchronized Optional<SyncProgress> measure(String name, long done, long total, Instant now) {
        return measure(name, done, total, done, now);
    }

    private Optional<SyncProgress> measure(String name, long done, long total, long documents, Instant now) {
        if (!name.equals(task) || (!samples.isEmpty() && documents < samples.getLast().documents())) {
            task = name;
            documentsAtStart = documents;
            samples.clear();
        }
        // Take no sample until the first document has been processed. Before that, a new process loads the stored
        // positions, which would look like progress.
        if (documents == documentsAtStart) {
            return Optional.empty();
        }
        var last = new Sample(now, total - done, documents);
        remember(last);
        var first = samples.getFirst();
        long millis = Duration.between(first.at(), now).toMillis();
        if (millis < SAMPLE_EVERY.toMillis() || done >= total) {
            return Optional.empty();
        }
        double seconds = millis / 1e3;
        long shrunk = first.backlog() - last.backlog();
        return Optional
                .of(new SyncProgress((int) (100 * done / total), Math.round((documents - first.documents()) / seconds),
                        shrunk > 0 ? (long) Math.ceil(seconds * last.backlog() / shrunk) : null));
    }

    private void remember(Sample sample) {
        if (samples.isEmpty() || !samples.getLast().at().plus(SAMPLE_EVERY).isAfter(sample.at())) {
            samples.addLast(sample);
        }
        while (samples.size() > 2 && samples.getFirst().at().plus(WINDOW).isBefore(sample.at())) {
            samples.removeFirst();
        }
    }
}
