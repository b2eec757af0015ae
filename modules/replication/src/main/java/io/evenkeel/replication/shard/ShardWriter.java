package io.evenkeel.replication.shard;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.PointInTime;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.definition.ReadFormat;
import io.evenkeel.replication.rules.Claim;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.ForeignWriteAudit;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.SeqNoRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes to one shard of the target, and maintains its {@link Position}. It replaces or deletes only documents that are
 * proven to come from replication. Thread-safe.
 *
 * <p>
 * Each batch takes these steps:
 * <ol>
 * <li>Read the sequence numbers of the documents that may already exist in the target. None may be above
 * {@code ownUpTo}.
 * <li>Store a {@link Claim} for each write in the position. This update is conditional, so it fails if another process
 * or a rewind has changed the position.
 * <li>Send the bulk request once. Each write is either a create, or conditional on the sequence number from step 1.
 * <li>Check that the writes received exactly the next sequence numbers of the shard. If there is a gap, run a
 * {@link ForeignWriteAudit}.
 * <li>Store the advanced position, again conditionally.
 * </ol>
 *
 * <p>
 * No lease is needed. A process that stalls before step 2 cannot send its batch once another process has taken over. A
 * process that stalls after step 2 cannot overwrite a newer write, because the conditions of its writes no longer hold.
 * It can still re-create a document that has been deleted since, so every audit schedules another delete search.
 */
final class ShardWriter {

    /** Advances the position once every write of a batch has been applied or rejected. */
    @FunctionalInterface
    interface Advance {

        Advance NONE = position -> position;

        Position apply(Position position) throws ClusterException;
    }

    private final Clusters clusters;
    private final String copyUuid;
    private final int number;
    private volatile StateStore.@Nullable Stored<Position> stored;
    private volatile boolean mayBeOutdated = true;
    /**
     * The position that the last update may have stored although no response confirmed it. It lets {@link #load}
     * recognize this process's own update.
     */
    private @Nullable Position unconfirmed;
    /**
     * Whether to look up every document of the next batch. After a partly applied request, the target already has
     * documents that look new.
     */
    private boolean expectsRepeats;

    ShardWriter(Clusters clusters, String copyUuid, int number) {
        this.clusters = clusters;
        this.copyUuid = copyUuid;
        this.number = number;
    }

    /** Returns the last known position, or empty before the first {@link #load}. */
    Optional<Position> find() {
        var known = stored;
        return known == null ? Optional.empty() : Optional.of(known.value());
    }

    /**
     * Returns whether the stored position is unknown until the next {@link #load}. That is the case at the start, and
     * after a failed update of the position.
     */
    boolean mayBeOutdated() {
        return mayBeOutdated;
    }

    Position position() {
        return find().orElseThrow();
    }

    /**
     * Reads the stored position. Returns false if there is none.
     *
     * @throws ClusterException also if another process has changed the position since the last call. This process then
     *     backs off, so that only one of them works
     */
    synchronized boolean load() throws ClusterException {
        var known = stored;
        var found = clusters.store().readPosition(copyUuid, number, known);
        var own = unconfirmed;
        stored = found;
        unconfirmed = null;
        mayBeOutdated = false;
        if (known != null && found != null && !known.version().equals(found.version()) && !found.value().equals(own)) {
            throw takenOver();
        }
        return found != null;
    }

    private static ClusterException takenOver() {
        return FailureCode.TAKEN_OVER.exception("another process is copying it");
    }

    void requireNotStopped() throws ClusterException {
        var failure = position().stopped();
        if (failure != null) {
            throw failure.exception();
        }
    }

    synchronized void update(UnaryOperator<Position> change) throws ClusterException {
        store(change.apply(position()));
    }

    synchronized void store(Position next) throws ClusterException {
        mayBeOutdated = true;
        unconfirmed = next;
        var written = clusters.store().writePosition(copyUuid, number, next, stored);
        unconfirmed = null;
        if (written == null) {
            throw takenOver();
        }
        stored = written;
        mayBeOutdated = false;
    }

    /**
     * Stops the shard by storing the failure in its position, and returns the exception to throw. The update is
     * conditional, so a process with a stale position cannot stop the shard by mistake.
     */
    synchronized ClusterException stop(Failure failure) throws ClusterException {
        store(position().stop(failure));
        return failure.exception();
    }

    /**
     * Writes one batch to the target, and stores the resulting position.
     *
     * @param documents the documents as the source has them. A document without content is unreadable, and counts as
     *     rejected
     * @param deletes the documents that the source no longer has
     */
    synchronized void write(PrimaryShard target, ReadFormat format, List<Hit> documents, List<DocumentId> deletes,
            Advance advance) throws ClusterException, InterruptedException {
        requireNotStopped();
        var batch = new Batch(position(), documents, deletes);
        var existing = target.get(batch.toLookUp(expectsRepeats), format.maxHits());
        var writes = batch.writes(existing);
        var sent = writes.isEmpty() ? new Sent(position(), List.of()) : send(target, format, writes);
        var deferred = sent.findDeferred();
        expectsRepeats = deferred.isPresent()
                || (expectsRepeats && documents.stream().allMatch(hit -> existing.containsKey(hit.id())));
        if (deferred.isPresent()) {
            store(sent.position());
            throw deferred.get().exception();
        }
        var rejected = batch.rejected(writes, sent.outcomes());
        var next = sent.position().withRejected(batch.ids(), rejected);
        if (next.rejected().size() > Position.MAX_REJECTED) {
            store(sent.position());
            throw FailureCode.TOO_MANY_REJECTED.exception("more than " + Counts.exact(Position.MAX_REJECTED)
                    + " documents of one shard are rejected: " + rejected.values().iterator().next().reason()
                    + ". Remove that cause, and replication continues");
        }
        store(advance.apply(next));
    }

    /**
     * The result of sending one batch of writes to the target.
     *
     * @param position the position that accounts for the applied writes. It is not stored yet
     */
    private record Sent(Position position, List<WriteOutcome> outcomes) {

        Optional<WriteOutcome.Deferred> findDeferred() {
            for (var outcome : outcomes) {
                if (outcome instanceof WriteOutcome.Deferred deferred) {
                    return Optional.of(deferred);
                }
            }
            return Optional.empty();
        }
    }

    private Sent send(PrimaryShard target, ReadFormat format, List<Write> writes)
            throws ClusterException, InterruptedException {
        var now = clusters.clock().instant();
        var before = position().target();
        var claims = writes.stream().map(write -> Batch.claim(write, format.digester())).toList();
        var request = new BulkRequest(writes, target.index().name(), false);
        byte[] body = request.body();
        store(position().claiming(claims, now));
        var response = clusters.target().bulk(target.index(), body);
        var outcomes = request.evaluate(response);
        var applied = new ArrayList<Claim>();
        var failed = new ArrayList<Claim>();
        for (int i = 0; i < writes.size(); i++) {
            if (outcomes.get(i).isTaken()) {
                applied.add(claims.get(i));
            } else {
                failed.add(claims.get(i));
            }
        }
        clusters.target().counters().countBulk(applied.size(), body.length);
        long last = response.body()
                .findValues("_seq_no")
                .stream()
                .mapToLong(JsonNode::asLong)
                .max()
                .orElse(before.ownUpTo());
        if (last != before.ownUpTo() + applied.size()) {
            return new Sent(audit(target.index(), format, applied), outcomes);
        }
        return new Sent(position().applied(applied, before.claims(), failed, now), outcomes);
    }

    /**
     * Accounts for the sequence numbers that the target has used since the position was stored. Stops the shard if a
     * foreign write is among them.
     */
    synchronized void audit(IndexMetadata copy, ReadFormat format) throws ClusterException, InterruptedException {
        store(audit(copy, format, List.of()));
    }

    /**
     * Checks that all unverified changes in the target shard come from replication, and returns the updated position.
     * Stops replicating the shard if another program has written or deleted documents.
     *
     * @param applied the claims of the writes that the target has just acknowledged
     */
    private Position audit(IndexMetadata copy, ReadFormat format, List<Claim> applied)
            throws ClusterException, InterruptedException {
        var before = position().target();
        var target = PrimaryShard.read(clusters.target(), copy, number).awaitDurable();
        long end = target.stats().maxSeqNo();
        var audit = new ForeignWriteAudit(before);
        target.refresh();
        try (var view = new PointInTime(target, format.maxHits(), clusters.limits())) {
            view.read(SeqNoRange.above(before.ownUpTo()), format.inTarget(), page -> {
                for (var hit : page) {
                    if (hit.source() == null
                            || !audit.accept(hit.id(), format.digester().digest(hit.source()).digest())) {
                        throw stop(FailureCode.FOREIGN_WRITE
                                .because("another program has written document " + hit.id() + " in the target"));
                    }
                }
            });
            var proved = audit.conclude(view.countUpTo(before.ownUpTo()), view.lookUp(audit.replacedIds()), end);
            boolean isQuiet = target.awaitDurable().stats().maxSeqNo() == end;
            if (proved.isEmpty()
                    || applied.stream().anyMatch(claim -> claim.digest() != null && !audit.hasSeen(claim.id()))) {
                throw stop(FailureCode.FOREIGN_WRITE.because("another program has deleted documents in the target"));
            }
            if (!isQuiet) {
                throw FailureCode.TRANSIENT.exception("the target is still applying earlier writes");
            }
            return position().with(proved.get()).needingSearchForDeletes();
        }
    }
}
