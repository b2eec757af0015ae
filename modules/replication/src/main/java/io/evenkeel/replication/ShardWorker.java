package io.evenkeel.replication;

import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.LagTracker;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.RefusalRules;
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
 * Schedules the background work for one shard, and tracks its lag. Copying and searching for deletes are separate
 * {@link Job}s, and each shard has its own, so a lost, slow or failing shard delays no other shard. The protocol itself
 * is in {@link ShardCopy}. Thread-safe.
 */
final class ShardWorker {

    private static final Duration RETRY_REJECTED_AFTER = Duration.ofSeconds(30);
    /**
     * No delete search starts while this many sequence numbers or more are still to be copied, because a search keeps
     * an entry in memory for each document that has not been copied yet.
     */
    private static final int MAX_BACKLOG_FOR_DELETES = 100_000;
    /**
     * A shard is reported as unavailable only after this many consecutive polls without an active primary, because a
     * new or promoted shard briefly has none.
     */
    private static final int POLLS_BEFORE_REPORT = 3;

    /**
     * If a delete search takes longer than this, the next search of this shard is queued with the other slow searches
     * ({@code LONG_SEARCH}), so that it does not delay fast ones.
     */
    private static final Duration LONG_SEARCH = Duration.ofSeconds(2);
    /** The first delete search of a shard with more documents counts as slow. */
    private static final int LARGE_SHARD = 1_000_000;
    private static final Duration LONGEST_REST = Duration.ofSeconds(30);

    /** The statistics of the primary shard in both clusters. */
    record Stats(ShardStats source, ShardStats target) {}

    private final Clusters clusters;
    private final int number;
    private final ShardCopy copy;
    private final Job job;
    private final Job search;
    private final LagTracker writes = new LagTracker();
    private final LagTracker deletes = new LagTracker();
    /** The statistics from the last poll; null if one of the clusters had no active primary. */
    private volatile @Nullable Stats stats;
    private volatile @Nullable Failure unavailable;
    private int pollsUnavailable;
    private long sourceWrites;
    private volatile boolean hasJustSearched;
    private volatile Deadline nextRetry = Deadline.after(Duration.ZERO);
    /** Null before the first delete search. */
    private volatile ConcurrencyLimits.@Nullable Lane searchLane;

    /**
     * Whether this process, or another running one, has verified the stored position against both shards. No lag is
     * reported until then.
     */
    private volatile boolean isVerified;

    ShardWorker(Clusters clusters, ShardCopy copy, int number, Duration pollInterval, Executor threads) {
        this.clusters = clusters;
        this.copy = copy;
        this.number = number;
        job = new Job(threads, clusters.target().counters(), _ -> Duration.ZERO);
        // Rest for as long as the last search took, so that a shard is searched at most half of the time.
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
     * Records the statistics of a poll. Only the polling thread of the {@link Replicator} calls this method.
     *
     * @param source null if the shard has no active primary in the source
     * @param target null if the shard has no active primary in the target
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
        if (source.lacksSeqNos()) {
            stats = null;
            if (++pollsUnavailable >= POLLS_BEFORE_REPORT) {
                unavailable = RefusalRules.NO_SEQ_NOS.failure();
            }
            return;
        }
        stats = new Stats(source, target);
        unavailable = null;
        pollsUnavailable = 0;
        sourceWrites = source.maxSeqNo() + 1;
        var position = copy.position();
        if (position.isEmpty() || isTrustworthy(position.get(), source, target)) {
            writes.observe(source.maxSeqNo(), at);
            deletes.observe(source.maxSeqNo(), at);
        }
        if (!job.isRunning() && !hasWork(source)) {
            job.forgetFailures();
        }
    }

    /**
     * Returns whether the shard statistics may be used to compute the lag. They may not if the shard is stopped or has
     * lost data, because equal sequence numbers then no longer mean equal documents. The check for data loss is skipped
     * while the shard is being copied, because the position may then be ahead of the statistics.
     */
    private boolean isTrustworthy(Position position, ShardStats source, ShardStats target) {
        return position.stopped() == null && (job.isRunning() || position.findLoss(source, target).isEmpty());
    }

    /**
     * Returns whether the shard must be verified or started. This uses only the statistics of the last poll, so an idle
     * shard costs no extra request.
     */
    boolean needsCheck(IndexMetadata original) {
        return needsCheck(original, stats);
    }

    /**
     * Returns whether the shard must be verified or started, according to the given statistics.
     *
     * @param now the current statistics of the shard in both clusters; null if the shard is unavailable
     */
    boolean needsCheck(IndexMetadata original, @Nullable Stats now) {
        return !job.isRunning() && (isUnexplained(original, now) || (now != null && mayStart(now.source())));
    }

    /**
     * Returns whether anything other than new writes in the source has happened to the shard.
     *
     * @param now the statistics; null if the shard is unavailable. Even then, its position may record a stop that
     *     applies to the whole index
     */
    boolean isUnexplained(IndexMetadata original, @Nullable Stats now) {
        if (now == null) {
            return copy.mayBeOutdated() || findStop().isPresent();
        }
        long term = original.primaryTerms().get(number);
        if (copy.mayBeOutdated()) {
            return true;
        }
        var position = copy.position();
        return position.isEmpty() || !position.get().explains(now.source(), term, now.target());
    }

    boolean mayStart(ShardStats source) {
        return job.isDue() && hasWork(source);
    }

    private boolean hasWork(ShardStats source) {
        return !isVerified || needsRead(source) || isRetryDue();
    }

    boolean needsRead(ShardStats source) {
        var position = copy.position();
        return position.isPresent() && position.get().needsRead(source);
    }

    private boolean isRetryDue() {
        var position = copy.position();
        return nextRetry.hasPassed() && position.isPresent() && !position.get().rejected().isEmpty();
    }

    /**
     * Starts copying what the source has now. Call this only after the whole index has been verified.
     *
     * @param isRefreshed whether the source was refreshed after its statistics were read
     * @param proceed throws if the index must no longer be written
     */
    void start(PrimaryShard source, PrimaryShard target, boolean isRefreshed, ConcurrencyLimits.Work proceed) {
        job.start(() -> {
            if (!isRefreshed && needsRead(source.stats())) {
                source.refresh();
            }
            copy.replaceOutdated(source, target);
            if (isRetryDue()) {
                // Set the next retry time first, so that a failing retry of rejected documents does not keep new
                // documents from being copied.
                nextRetry = Deadline.after(RETRY_REJECTED_AFTER);
                copy.retryRejected(source, target);
            }
            isVerified = true;
            copy.copy(source, target, proceed);
        });
    }

    /**
     * Accepts the saved position in the source shard without checking that both shards still have the history that it
     * refers to. Another process is copying the index, and has made that check.
     */
    void trustPosition() {
        isVerified = true;
    }

    /**
     * Starts a delete search if one is due. It takes turns with the work on versions, which must not overlap with it.
     * Only the polling thread of the {@link Replicator} calls this method.
     *
     * @param proceed throws if the index must no longer be written
     * @param refresh refreshes the copy of this shard
     */
    void startSearch(Step.Follow step, ConcurrencyLimits.Work proceed, ConcurrencyLimits.Work refresh) {
        if (search.isRunning()) {
            return;
        }
        boolean needsVersions = isVerified && stats != null && copy.versions().isPending();
        if (needsSearchForDeletes() && !(needsVersions && hasJustSearched)) {
            var began = copy.position().orElseThrow();
            search.start(() -> clusters.limits().run(chooseSearchLane(began), () -> {
                var slow = Deadline.after(LONG_SEARCH);
                proceed.run();
                refresh.run();
                copy.searchForDeletes(step.source(), step.target(), began);
                searchLane = slow.hasPassed() ? ConcurrencyLimits.Lane.LONG_SEARCH : ConcurrencyLimits.Lane.SEARCH;
                hasJustSearched = true;
            }));
        } else if (needsVersions) {
            search.start(() -> {
                hasJustSearched = false;
                copy.versions().run(step.source(), step.target(), proceed);
            });
        } else {
            search.forgetFailures();
        }
    }

    private ConcurrencyLimits.Lane chooseSearchLane(Position position) {
        var known = searchLane;
        if (known != null) {
            return known;
        }
        return position.target().documents() > LARGE_SHARD
                ? ConcurrencyLimits.Lane.LONG_SEARCH
                : ConcurrencyLimits.Lane.SEARCH;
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
        var missingPrimary = unavailable;
        if (missingPrimary != null) {
            return Optional.of(missingPrimary);
        }
        var failure = job.findFailure();
        return failure.isPresent() ? failure : search.findFailure();
    }

    boolean isFailedBySource() {
        return job.isFailedBy(clusters.source()) || search.isFailedBy(clusters.source());
    }

    /** Returns how many sequence numbers the source had used at the last poll that reached it. */
    long sourceWrites() {
        return sourceWrites;
    }

    long copiedWrites() {
        return copy.position().map(position -> position.source().copiedUpTo() + 1).orElse(0L);
    }

    IndexStatus.ShardLag lag() {
        var position = copy.position().orElse(null);
        if (position == null || !isVerified || !position.outdated().isEmpty() || position.awaitsUndo()
                || position.isStoppedBy(FailureCode.TARGET_LOST_WRITES)
                || writes.hasGoneBack(position.source().writtenUpTo())) {
            writes.forgetReached();
            deletes.forgetReached();
            return new IndexStatus.ShardLag(number, null, null);
        }
        return new IndexStatus.ShardLag(number, writes.completeAsOf(position.source().writtenUpTo()).orElse(null),
                deletes.completeAsOf(position.source().deletedUpTo()).orElse(null));
    }
}
