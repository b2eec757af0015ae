package io.evenkeel.replication;

import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.cluster.Primary;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Freshness;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Step;
import io.evenkeel.replication.shard.ShardCopy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Copies one shard and searches for its deletes in the background, and tracks its lag. Each shard has its own
 * {@link Job}s, so a shard that is lost, slow or failing delays no other one. Thread-safe.
 */
final class ShardWorker {

    private static final Duration RETRY_REJECTED_AFTER = Duration.ofSeconds(30);
    /** A search for deletes keeps a number for each document that is not copied yet. */
    private static final int MAX_BACKLOG_FOR_DELETES = 100_000;
    /** A new or promoted shard has no active primary for a moment, which is not reported. */
    private static final int POLLS_BEFORE_REPORT = 3;

    /** After a search for deletes that took longer, the next one waits in the lane for long ones. */
    private static final Duration LONG_SEARCH = Duration.ofSeconds(2);
    private static final Duration LONGEST_REST = Duration.ofSeconds(30);

    /** The primaries of the shard in both clusters. */
    record Stats(ShardStats source, ShardStats target) {}

    private final Clusters clusters;
    private final int number;
    private final ShardCopy copy;
    private final Job job;
    private final Job search;
    private final Freshness writes = new Freshness();
    private final Freshness deletes = new Freshness();
    /** From the last poll. Null if a cluster had no active primary. */
    private volatile @Nullable Stats stats;
    private volatile @Nullable Failure unavailable;
    private int pollsUnavailable;
    private long sourceWrites;
    private volatile Deadline nextRetry = Deadline.after(Duration.ZERO);
    private volatile Limits.Lane searchLane = Limits.Lane.SEARCH;

    /** The stored position counts only after this process, or another one at work, has checked it. */
    private volatile boolean isVerified;

    ShardWorker(Clusters clusters, ShardCopy copy, int number, Duration pollInterval, Executor threads) {
        this.clusters = clusters;
        this.copy = copy;
        this.number = number;
        job = new Job(threads, clusters.target().counters(), _ -> Duration.ZERO);
        // A shard is searched at most half of the time.
        search = new Job(threads, clusters.target().counters(),
                took -> Collections.max(List.of(pollInterval, Collections.min(List.of(took, LONGEST_REST)))));
    }

    int number() {
        return number;
    }

    ShardCopy copy() {
        return copy;
    }

    boolean isRunning() {
        return job.isRunning();
    }

    boolean isSearching() {
        return search.isRunning();
    }

    /**
     * Takes the statistics of a poll. Only the thread of the {@link Replicator} calls it.
     *
     * @param source null if the shard has no active primary there; likewise {@code target}
     * @param at a time before the statistics were read
     */
    void observe(@Nullable ShardStats source, @Nullable ShardStats target, Instant at) {
        if (source == null || target == null) {
            stats = null;
            if (++pollsUnavailable >= POLLS_BEFORE_REPORT) {
                unavailable = (source == null ? clusters.source() : clusters.target()).describeUnavailable(number);
            }
            return;
        }
        stats = new Stats(source, target);
        unavailable = null;
        pollsUnavailable = 0;
        sourceWrites = source.maxSeqNo() + 1;
        if (copy.position().filter(position -> !isTrustworthy(position, source, target)).isEmpty()) {
            writes.observe(source.maxSeqNo(), at);
            deletes.observe(source.maxSeqNo(), at);
        }
        if (!job.isRunning() && !hasWork(source)) {
            job.forgetFailures();
        }
    }

    /** After a loss, equal numbers no longer mean equal documents. A running job may be ahead of the statistics. */
    private boolean isTrustworthy(Position position, ShardStats source, ShardStats target) {
        return position.stopped() == null && (job.isRunning() || position.findLoss(source, target).isEmpty());
    }

    /** Decides from the statistics of the last poll alone, so that an idle shard costs no request of its own. */
    boolean needsCheck(IndexMetadata original) {
        return needsCheck(original, stats);
    }

    /** @param now null if the shard is unavailable */
    boolean needsCheck(IndexMetadata original, @Nullable Stats now) {
        return !job.isRunning() && (isUnexplained(original, now) || (now != null && mayStart(now.source())));
    }

    /**
     * Whether anything has happened to the shard except new writes in the source.
     *
     * @param now null if the shard is unavailable. Its position may still hold a stop of the whole index
     */
    boolean isUnexplained(IndexMetadata original, @Nullable Stats now) {
        if (now == null) {
            return copy.mayBeOutdated() || findStop().isPresent();
        }
        long term = original.primaryTerms().get(number);
        return copy.mayBeOutdated()
                || copy.position().filter(position -> position.explains(now.source(), term, now.target())).isEmpty();
    }

    boolean mayStart(ShardStats source) {
        return job.isDue() && hasWork(source);
    }

    private boolean hasWork(ShardStats source) {
        return !isVerified || needsRead(source) || isRetryDue();
    }

    boolean needsRead(ShardStats source) {
        return copy.position().filter(position -> position.needsRead(source)).isPresent();
    }

    private boolean isRetryDue() {
        return nextRetry.hasPassed() && copy.position().filter(position -> !position.rejected().isEmpty()).isPresent();
    }

    /**
     * Starts to copy what the source has now. Call it only after the whole index was checked.
     *
     * @param isRefreshed whether the source was refreshed after its statistics were read
     * @param proceed throws if the index must not be written any more
     */
    void start(Primary source, Primary target, boolean isRefreshed, Limits.Work proceed) {
        job.start(() -> {
            if (!isRefreshed && needsRead(source.stats())) {
                source.refresh();
            }
            copy.replaceOutdated(source, target);
            if (isRetryDue()) {
                // First, so that a retry which fails holds up no other document.
                nextRetry = Deadline.after(RETRY_REJECTED_AFTER);
                copy.retryRejected(source, target);
            }
            isVerified = true;
            copy.copy(source, target, proceed);
        });
    }

    /** Another process is copying the index, and so has checked this position. */
    void trustPosition() {
        isVerified = true;
    }

    /**
     * Starts a search for deletes if one is due. Only the thread of the {@link Replicator} calls it.
     *
     * @param prepare refreshes the copy of this shard, and throws if the index must not be written any more
     */
    void startSearch(Step.Follow step, Limits.Work prepare) {
        if (needsSearchForDeletes()) {
            var began = copy.position().orElseThrow();
            search.start(() -> clusters.limits().run(searchLane, () -> {
                var slow = Deadline.after(LONG_SEARCH);
                prepare.run();
                copy.searchForDeletes(step.source(), step.target(), began);
                searchLane = slow.hasPassed() ? Limits.Lane.LONG_SEARCH : Limits.Lane.SEARCH;
            }));
        } else if (!search.isRunning()) {
            search.forgetFailures();
        }
    }

    private boolean needsSearchForDeletes() {
        var last = stats;
        return isVerified && last != null && copy.needsSearchForDeletes()
                && last.source().maxSeqNo() - copiedWrites() < MAX_BACKLOG_FOR_DELETES;
    }

    Optional<Failure> findStop() {
        return copy.position().map(Position::stopped);
    }

    Optional<Failure> findFailure() {
        return Optional.ofNullable(unavailable).or(job::findFailure).or(search::findFailure);
    }

    /** How many sequence numbers the source had used when it was last seen. */
    long sourceWrites() {
        return sourceWrites;
    }

    long copiedWrites() {
        return copy.position().map(position -> position.source().copiedUpTo() + 1).orElse(0L);
    }

    IndexStatus.ShardLag lag() {
        var position = copy.position().orElse(null);
        if (position == null || !isVerified || !position.outdated().isEmpty() || position.awaitsUndo()
                || position.isStoppedBy(FailureCode.TARGET_LOST_WRITES)) {
            writes.forgetReached();
            deletes.forgetReached();
            return new IndexStatus.ShardLag(number, null, null);
        }
        return new IndexStatus.ShardLag(number, writes.completeAsOf(position.source().writtenUpTo()).orElse(null),
                deletes.completeAsOf(position.source().deletedUpTo()).orElse(null));
    }
}
