package io.evenkeel.replication.shard;

import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.rules.Claim;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 * <li>Send the bulk request once, unless the shard has a write above {@code ownUpTo}. Each write is a create, is
 * conditional on the sequence number from step 1, or names the external version of its document.
 * <li>Check that the writes received exactly the next sequence numbers of the shard. If there is a gap, run a
 * {@link ShardAudit}.
 * <li>Store the advanced position, again conditionally.
 * </ol>
 *
 * <p>
 * No lease is needed. A process that stalls before step 2 cannot send its batch once another process has taken over. A
 * process that stalls in step 3 cannot overwrite a newer write, because the conditions of its writes no longer hold. It
 * can still re-create a document that has been deleted since, so every audit schedules another delete search. A late
 * versioned write can also replace a document whose version has not risen, so the audit has it copied again.
 */
final class ShardWriter {

    /** Advances the position once every write of a batch has been applied or rejected. */
    @FunctionalInterface
    interface Advance {

        Advance NONE = position -> position;

        Position apply(Position position) throws ClusterException;
    }

    private final TargetShard.PositionStore positions;
    private final InstantSource clock;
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
    private volatile @Nullable String tooHigh;

    ShardWriter(TargetShard.PositionStore positions, InstantSource clock) {
        this.positions = positions;
        this.clock = clock;
    }

    /** Returns the id of a document whose version this process could not lower at its last attempt. */
    Optional<String> findTooHigh() {
        return Optional.ofNullable(tooHigh);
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
        var found = positions.read(known);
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
        var written = positions.write(next, stored);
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
    synchronized void write(TargetShard target, List<Hit> documents, List<DocumentId> deletes, Advance advance)
            throws ClusterException, InterruptedException {
        var created = documents.stream().map(target::asCreated).toList();
        int exact = Arrays.mismatch(documents.toArray(), created.toArray());
        if (exact < 0) {
            write(target, documents, deletes, advance, expectsRepeats);
            return;
        }
        write(target, created, deletes, Advance.NONE, expectsRepeats);
        // The later documents are written again too, so that the target keeps the order of the source.
        var rejected = position().rejected();
        write(target, documents.stream().skip(exact).filter(hit -> !rejected.containsKey(hit.id())).toList(), List.of(),
                advance, true);
    }

    private void write(TargetShard target, List<Hit> documents, List<DocumentId> deletes, Advance advance,
            boolean mayAllExist) throws ClusterException, InterruptedException {
        requireNotStopped();
        var batch = new Batch(position(), documents, deletes);
        var existing = target.get(batch.toLookUp(mayAllExist));
        var writes = batch.writes(existing);
        var sent = writes.isEmpty() ? new Sent(position(), List.of()) : send(target, writes, existing);
        var deferred = sent.findDeferred();
        expectsRepeats = deferred.isPresent()
                || (expectsRepeats && documents.stream().allMatch(hit -> existing.containsKey(hit.id())));
        if (deferred.isPresent()) {
            store(sent.position());
            throw deferred.get().exception();
        }
        var rejected = batch.rejected(writes, sent.results());
        var written = sent.position();
        var higher = batch.findTooHigh(writes, sent.results());
        if (!higher.isEmpty()) {
            store(written.withUnverified(higher.stream().map(Hit::documentId).toList()));
            // Each document is sent twice.
            for (var part : BulkRequest.split(higher, hit -> 2 * hit.bytes())) {
                rejected.putAll(lowerVersions(target, part));
            }
            written = position();
        }
        var next = written.withRejected(batch.ids(), rejected);
        if (next.rejected().size() > Position.MAX_REJECTED) {
            store(written);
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
    private record Sent(Position position, List<TargetShard.Result> results) {

        Optional<WriteOutcome.Deferred> findDeferred() {
            for (var result : results) {
                if (result.outcome() instanceof WriteOutcome.Deferred deferred) {
                    return Optional.of(deferred);
                }
            }
            return Optional.empty();
        }
    }

    private Sent send(TargetShard target, List<Write> writes, Map<String, Hit> existing)
            throws ClusterException, InterruptedException {
        var unclaimed = position();
        var before = unclaimed.target();
        var claims = claim(target, writes, existing);
        var results = writeOrWithdraw(target, writes, unclaimed);
        var applied = new ArrayList<Claim>();
        var failed = new ArrayList<Claim>();
        for (int i = 0; i < writes.size(); i++) {
            (results.get(i).isApplied() ? applied : failed).add(claims.get(i));
        }
        long last = results.stream().mapToLong(TargetShard.Result::seqNo).reduce(before.ownUpTo(), Math::max);
        if (results.getLast().outcome() instanceof WriteOutcome.Refused) {
            // It may have used a sequence number, which the next batch must not take for a new write.
            last = Math.max(last, target.readEnd());
        }
        if (last != before.ownUpTo() + applied.size()) {
            return new Sent(audit(target, claims, results), results);
        }
        return new Sent(position().applied(applied, before.claims(), failed, clock.instant()), results);
    }

    /**
     * Sends the claimed writes, unless the shard has new ones. Those may include a foreign delete, which no lookup
     * shows and a create would undo. The claims are then withdrawn, so that the audit does not attribute it to them.
     */
    private List<TargetShard.Result> writeOrWithdraw(TargetShard target, List<Write> writes, Position unclaimed)
            throws ClusterException {
        if (target.readEnd() != unclaimed.target().ownUpTo()) {
            store(unclaimed);
            throw Batch.unchecked();
        }
        return target.write(writes);
    }

    private List<Claim> claim(TargetShard target, List<Write> writes, Map<String, Hit> existing)
            throws ClusterException {
        var claims = writes.stream().map(write -> Batch.claim(write, existing.get(write.id()), target)).toList();
        store(position().claiming(claims, clock.instant()));
        return claims;
    }

    /** Gives documents the lower versions of the source, and returns those that the target has rejected. */
    private Map<String, Position.Rejected> lowerVersions(TargetShard target, List<Hit> documents)
            throws ClusterException, InterruptedException {
        var existing = target.get(documents.stream().map(Hit::documentId).toList());
        var writes = documents.stream().flatMap(hit -> Batch.lowering(hit, existing.get(hit.id())).stream()).toList();
        var unclaimed = position();
        var claims = claim(target, writes, existing);
        var results = target.withoutTombstones(() -> writeOrWithdraw(target, writes, unclaimed));
        store(audit(target, claims, results));
        var rejected = Batch.refused(writes, results);
        var written = new HashMap<String, Long>();
        for (int i = 0; i < writes.size(); i++) {
            if (writes.get(i).source() != null && results.get(i).isApplied()) {
                written.put(writes.get(i).id(), results.get(i).version());
            }
        }
        tooHigh = null;
        for (var hit : documents) {
            var version = written.get(hit.id());
            if (version == null && !rejected.containsKey(hit.id())) {
                throw FailureCode.TRANSIENT.exception("the target has not taken document " + hit.id() + " again");
            }
            if (version != null && version != hit.version()) {
                tooHigh = hit.id();
            }
        }
        return rejected;
    }

    /**
     * Accounts for the sequence numbers that the target has used since the position was stored. Stops the shard if a
     * foreign write is among them.
     */
    synchronized void audit(TargetShard target) throws ClusterException, InterruptedException {
        store(audit(target, List.of(), List.of()));
    }

    private Position audit(TargetShard target, List<Claim> sent, List<TargetShard.Result> results)
            throws ClusterException, InterruptedException {
        try {
            return new ShardAudit(position(), sent, results).run(target);
        } catch (ClusterException failed) {
            var failure = Failure.of(failed);
            throw failure.code() == FailureCode.FOREIGN_WRITE ? stop(failure) : failed;
        }
    }
}
