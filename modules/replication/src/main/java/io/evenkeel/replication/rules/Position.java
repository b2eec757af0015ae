package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.ShardStats;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The durable replication state of one shard: how far the source has been copied, and which writes in the target are
 * known to come from replication.
 *
 * <p>
 * The target stores one position per shard, and every update is a conditional write. A batch is sent only after its
 * {@link Claim}s have been stored here, so the position also fences a process that has been superseded. Because the
 * position pairs a sequence number of the source with one of the target, a rewind can derive the position for the
 * opposite direction from it. Immutable.
 *
 * @param rejected the documents that the target has rejected or that are unreadable, by id
 * @param outdated the documents that a rewind has saved, and that must still be replaced with the versions of the
 *     source
 * @param rewoundAt the sequence number of the source that replication must pass to complete the last rewind; null if
 *     there was no rewind
 * @param stopped why the shard is stopped until an operator decides; null while it may be copied
 * @param versions null unless the copy gets the versions of its source
 */
public record Position(Source source, Target target, Map<String, Rejected> rejected, List<DocumentId> outdated,
        @Nullable Long rewoundAt, @Nullable Failure stopped, @Nullable KeptVersions versions) {

    /** Maximum number of rejected documents per shard. More suggest a mapping problem, so replication stops. */
    public static final int MAX_REJECTED = 10_000;

    public static final Failure SOURCE_LOSS = FailureCode.SOURCE_LOST_WRITES
            .because("the source was restored or has lost writes, so the target may have newer documents");
    public static final Failure REVERSED =
            FailureCode.REVERSED.because("replication has reversed, so applications may have written to the target");

    /**
     * Maximum number of documents per shard that a rewind may list for replacement, because every write of the position
     * includes their ids. If a rewind saves more, the whole shard is copied again.
     */
    private static final int MAX_OUTDATED = 10_000;
    private static final int REASONS_KEPT = 10;

    public Position {
        requireNonNull(source);
        requireNonNull(target);
        requireNonNull(rejected);
        requireNonNull(outdated);
    }

    /**
     * How far the source shard has been copied, in sequence numbers of the source.
     *
     * <p>
     * An update moves a document to a higher sequence number, and its old version disappears. A document that keeps
     * changing can therefore stay above {@code copiedUpTo} forever. So {@code copiedUpTo} is only a read cursor, and
     * the reported lag is based on {@code writtenUpTo} and {@code deletedUpTo}.
     *
     * @param history the {@code history_uuid} of the source shard
     * @param term the primary term under which the history was last verified
     * @param copiedUpTo the target has each document whose current sequence number is at most this. Reading continues
     *     above it
     * @param highestCopied the highest sequence number that may have been copied. It exceeds {@code copiedUpTo} after a
     *     read beyond the global checkpoint
     * @param writtenUpTo the target has each write up to this number, or a newer version of that document, unless the
     *     document is rejected or the source has deleted it since
     * @param deletedUpTo the same guarantee for deletes. While it is below {@code copiedUpTo}, a delete search is due
     */
    public record Source(String history, long term, long copiedUpTo, long highestCopied, long writtenUpTo,
            long deletedUpTo) {

        public Source {
            requireNonNull(history);
        }

        /** Returns the state in which the target has exactly the writes and deletes up to this sequence number. */
        public static Source at(String history, long term, long seqNo) {
            return new Source(history, term, seqNo, seqNo, seqNo, seqNo);
        }

        /** Returns whether the source shard still has the same history, and every sequence number that was copied. */
        public boolean isKeptBy(ShardStats shard) {
            return shard.history().equals(history) && shard.maxSeqNo() >= highestCopied;
        }

        /** Returns the sequence number up to which the target has both the writes and the deletes. */
        public long completeUpTo() {
            return Math.min(writtenUpTo, deletedUpTo);
        }
    }

    /**
     * What is known about the target shard, in sequence numbers of the target.
     *
     * @param history the {@code history_uuid} of the target shard
     * @param ownUpTo each write up to this sequence number is proven to come from replication, or was saved by a rewind
     * @param documents the number of documents that the shard had at {@code ownUpTo}
     * @param claims the writes that may appear above {@code ownUpTo} without being foreign
     */
    public record Target(String history, long ownUpTo, long documents, Claims claims) {

        public Target {
            requireNonNull(history);
            requireNonNull(claims);
        }

        /** Returns whether the target shard still has the same history, and every write that is accounted for. */
        public boolean isKeptBy(ShardStats shard) {
            return shard.history().equals(history) && shard.maxSeqNo() >= ownUpTo;
        }
    }

    /**
     * A document that the target has refused to index.
     *
     * @param reason why the document was rejected. To keep the position small, it is null except for the first few
     *     documents
     */
    public record Rejected(@Nullable String routing, @Nullable String reason) {}

    /**
     * Returns the position of a shard that was restored from a snapshot. It is that of an initial sync whose cursor has
     * reached the noted checkpoint, so everything above that is read again before the shard has caught up.
     *
     * @param documents the number of documents in the restored shard, without nested ones
     */
    public static Position seeded(Seed.Shard noted, ShardStats restored, long documents) {
        return new Position(
                new Source(noted.history(), noted.term(), noted.checkpoint(), restored.maxSeqNo(), -1,
                        noted.checkpoint()),
                new Target(restored.history(), restored.maxSeqNo(), documents, Claims.NONE), Map.of(), List.of(), null,
                null, null);
    }

    /** Returns the position of a shard that has received writes before, but has no documents left. */
    public static Position startEmptied(ShardStats source, long term, ShardStats target) {
        return start(source, term, target).with(new Target(target.history(), target.maxSeqNo(), 0, Claims.NONE));
    }

    public static Position start(ShardStats source, long term, ShardStats target) {
        return new Position(Source.at(source.history(), term, -1), new Target(target.history(), -1, 0, Claims.NONE),
                Map.of(), List.of(), null, null, null);
    }

    /**
     * Returns a failure if either shard has lost data that this position relies on. The statistics must be read after
     * the position, because older statistics can look like a loss.
     */
    public Optional<Failure> findLoss(ShardStats inSource, ShardStats inTarget) {
        if (!source.isKeptBy(inSource)) {
            return Optional.of(SOURCE_LOSS);
        }
        if (!target.isKeptBy(inTarget)) {
            return Optional.of(FailureCode.TARGET_LOST_WRITES.because("the target was restored or has lost writes"));
        }
        return Optional.empty();
    }

    /** Returns whether the only changes since this position are new writes in the source. */
    public boolean explains(ShardStats inSource, long term, ShardStats inTarget) {
        return stopped == null && findLoss(inSource, inTarget).isEmpty() && term == source.term()
                && inTarget.maxSeqNo() == target.ownUpTo();
    }

    /**
     * Returns the position after a page has been copied.
     *
     * @param upTo the page contained all documents between the old position and this sequence number
     * @param seqNos the sequence numbers of the documents in the page, which may exceed {@code upTo}
     */
    public Position copied(long upTo, List<Long> seqNos) {
        long next = Math.max(upTo, source.copiedUpTo());
        // Any sequence number without a document may be a delete. If every number in the copied range belongs to a
        // document, no delete search is needed.
        long used = seqNos.stream().filter(new SeqNoRange(source.copiedUpTo(), next)::contains).distinct().count();
        boolean hasNoDeletes = !mayLackDeletes() && next - source.copiedUpTo() == used;
        long highest = seqNos.stream().reduce(Math.max(next, source.highestCopied()), Math::max);
        return with(new Source(source.history(), source.term(), next, highest, source.writtenUpTo(),
                hasNoDeletes ? next : source.deletedUpTo()));
    }

    /**
     * Returns the position after the last page of a pass, which had no upper bound and contained all remaining
     * documents of the shard.
     */
    public Position reachedEnd() {
        return withWrittenUpTo(source.copiedUpTo());
    }

    private Position withWrittenUpTo(long seqNo) {
        return with(new Source(source.history(), source.term(), source.copiedUpTo(), source.highestCopied(), seqNo,
                source.deletedUpTo()));
    }

    /**
     * Returns the position with this primary term of the source. Call this after the history of the new primary shard
     * has been verified.
     */
    public Position withTerm(long term) {
        return with(new Source(source.history(), term, source.copiedUpTo(), source.highestCopied(),
                source.writtenUpTo(), source.deletedUpTo()));
    }

    /**
     * Returns why the target may lack documents, or empty if both shards have the same documents. The statistics must
     * be read after the position.
     */
    public Optional<String> findMissing(ShardStats inSource, long term, ShardStats inTarget) {
        if (stopped != null) {
            return Optional.of(stopped.message());
        }
        if (!rejected.isEmpty()) {
            return Optional.of("replication has rejected " + Counts.exact(rejected.size(), "document"));
        }
        if (!explains(inSource, term, inTarget) || !isComplete(inSource)) {
            return Optional.of("writes or deletes are not copied yet");
        }
        return Optional.empty();
    }

    public boolean needsRead(ShardStats inSource) {
        return source.writtenUpTo() < inSource.checkpoint() || !findDue().isEmpty();
    }

    public boolean mayLackDeletes() {
        return source.deletedUpTo() < source.copiedUpTo();
    }

    /**
     * Returns the position after a delete search. Call this only when {@code writtenUpTo} has passed every write from
     * before the end of the search. The search skips a document that was deleted and created again, so the target keeps
     * the old version until the new one is copied.
     *
     * @param began the position at the start of the search. If an audit has run since then, the search does not count,
     *     and another one is needed
     */
    public Position searchedForDeletes(Position began) {
        return source.deletedUpTo() == began.source().deletedUpTo()
                ? withDeletedUpTo(began.source().copiedUpTo())
                : this;
    }

    /**
     * Returns a position that forces another delete search, because a late write may have re-created a document that
     * the source has deleted.
     */
    public Position needingSearchForDeletes() {
        return withDeletedUpTo(source.deletedUpTo() - 1);
    }

    private Position withDeletedUpTo(long seqNo) {
        return with(new Source(source.history(), source.term(), source.copiedUpTo(), source.highestCopied(),
                source.writtenUpTo(), seqNo));
    }

    /**
     * Returns the position after a bulk request whose writes received exactly the next sequence numbers of the target.
     * The absence of a gap proves that no other write came in between.
     *
     * @param applied the claims of the writes that the target has applied
     * @param before the claims from before this request
     * @param failed the claims of the other writes of the request. They are kept, because a failure does not prove that
     *     a write was not applied
     */
    public Position applied(List<Claim> applied, Claims before, List<Claim> failed, Instant now) {
        var ids = applied.stream().map(Claim::id).collect(Collectors.toSet());
        var seqNos = new HashMap<String, Long>();
        for (int i = 0; i < applied.size(); i++) {
            if (applied.get(i).digest() != null) {
                seqNos.put(applied.get(i).id(), target.ownUpTo() + 1 + i);
            }
        }
        long growth = applied.stream()
                .mapToLong(claim -> (claim.replaces() == null ? 1 : 0) - (claim.digest() == null ? 1 : 0))
                .sum();
        return with(new Target(target.history(), target.ownUpTo() + applied.size(), target.documents() + growth,
                before.after(claim -> ids.contains(claim.id()), seqNos).withoutExpired(now).plus(failed, now)))
                .verified(ids);
    }

    /** Returns the position in which these documents are {@linkplain KeptVersions#unverified unverified} too. */
    public Position withUnverified(List<DocumentId> ids) {
        return versions == null ? this : withVersions(versions.withUnverified(ids, source.highestCopied()));
    }

    public Position claiming(List<Claim> claims, Instant now) {
        return with(
                new Target(target.history(), target.ownUpTo(), target.documents(), target.claims().plus(claims, now)));
    }

    /**
     * Updates the rejected documents after a batch.
     *
     * @param sent all ids of the batch
     * @param refused the documents of the batch that were rejected
     */
    public Position withRejected(Collection<String> sent, Map<String, Rejected> refused) {
        var all = new LinkedHashMap<>(rejected);
        sent.forEach(all::remove);
        long reasons = all.values().stream().filter(each -> each.reason() != null).count();
        for (var each : refused.entrySet()) {
            all.put(each.getKey(),
                    reasons++ < REASONS_KEPT ? each.getValue() : new Rejected(each.getValue().routing(), null));
        }
        return new Position(source, target, all, outdated, rewoundAt, stopped, versions).verified(refused.keySet());
    }

    /**
     * Returns the ids of the documents that may differ between source and target although copying has passed them:
     * rejected and unverified documents, and those that a rewind has not replaced yet.
     */
    public List<DocumentId> findDiffering() {
        return Stream.of(outdated, rejectedIds(), unverified()).flatMap(List::stream).distinct().toList();
    }

    public List<DocumentId> unverified() {
        return versions == null ? List.of() : versions.unverified();
    }

    /** Returns the documents that must be copied again now, because the target may have something else. */
    public List<DocumentId> findDue() {
        return outdated.isEmpty() && versions != null && source.copiedUpTo() >= versions.dueAt()
                ? versions.unverified()
                : outdated;
    }

    /** Returns whether documents that were copied earlier may still lack their versions. */
    public boolean lacksVersions() {
        return versions != null && versions.checkedUpTo() != null;
    }

    public List<DocumentId> rejectedIds() {
        return rejected.entrySet()
                .stream()
                .map(each -> new DocumentId(each.getKey(), each.getValue().routing()))
                .toList();
    }

    /**
     * Returns the same point in both histories, for the opposite direction. The result is stopped, and becomes usable
     * only through {@link #rewound}.
     *
     * @param term the primary term of the new source
     */
    public Position turned(long term) {
        return new Position(Source.at(target.history(), term, target.ownUpTo()),
                new Target(source.history(), source.copiedUpTo(), 0, Claims.NONE), Map.of(), List.of(), null, REVERSED,
                reverseVersions());
    }

    /**
     * Returns whether the target has received everything that this source shard has. If so, replication can reverse
     * without a rewind of that shard.
     */
    public boolean isComplete(ShardStats inSource) {
        return rejected.isEmpty() && outdated.isEmpty() && !awaitsUndo() && source.isKeptBy(inSource)
                && source.completeUpTo() == inSource.maxSeqNo();
    }

    /**
     * Returns the position from which replication can immediately continue in the opposite direction. It is valid only
     * if this position {@link #isComplete}.
     *
     * @param term the primary term of the new source
     */
    public Position reversed(long term) {
        return new Position(Source.at(target.history(), term, target.ownUpTo()),
                new Target(source.history(), source.completeUpTo(), target.documents(), Claims.NONE), Map.of(),
                List.of(), null, null, reverseVersions());
    }

    private @Nullable KeptVersions reverseVersions() {
        return versions == null ? null : versions.reversed(target.ownUpTo());
    }

    /**
     * Returns the position after a rewind has saved the unreplicated writes of the target. All existing writes of the
     * target now count as replication's own, so they may be overwritten. The position requires a read to the end of the
     * source and a delete search, which verify the result.
     *
     * @param end the highest sequence number of the target
     * @param documents the number of documents in the target
     * @param saved the ids of the saved writes. If there are {@linkplain #isTooMany too many}, the list may be
     *     incomplete, because the whole shard is then copied again
     */
    public Position rewound(long end, long documents, Collection<DocumentId> saved) {
        var all = Stream.concat(outdated.stream(), saved.stream()).distinct().toList();
        var from = isTooMany(all.size())
                ? new Source(source.history(), source.term(), -1, source.highestCopied(), -1, -1)
                : source;
        return new Position(from, new Target(target.history(), end, documents, target.claims()), rejected,
                isTooMany(all.size()) ? List.of() : all,
                Math.max(source.copiedUpTo(), Objects.requireNonNullElse(rewoundAt, -1L)), null, versions)
                .withWrittenUpTo(-1)
                .needingSearchForDeletes();
    }

    /**
     * Returns the position after a rewind has carried documents over to the source, up to this sequence number. The
     * target already has them, so it must look them up instead of trying to create them.
     */
    public Position carriedOver(long seqNo) {
        return with(new Source(source.history(), source.term(), source.copiedUpTo(),
                Math.max(source.highestCopied(), seqNo), source.writtenUpTo(), source.deletedUpTo()));
    }

    /** Returns whether the target may still contain writes that a rewind has saved but not yet undone. */
    public boolean awaitsUndo() {
        return rewoundAt != null && source.completeUpTo() < rewoundAt;
    }

    /** Returns whether the target may have writes that the source lacks, because a rewind has not undone them yet. */
    public boolean needsRewind() {
        return awaitsUndo() || !outdated.isEmpty() || isStoppedBy(FailureCode.REVERSED);
    }

    public boolean isStoppedBy(FailureCode code) {
        return stopped != null && stopped.code() == code;
    }

    /** Returns whether there are too many outdated ids to store, in which case a rewind can stop collecting them. */
    public static boolean isTooMany(int outdated) {
        return outdated > MAX_OUTDATED;
    }

    public Position replaced(Collection<DocumentId> ids) {
        var done = Set.copyOf(ids);
        return new Position(source, target, rejected, outdated.stream().filter(id -> !done.contains(id)).toList(),
                rewoundAt, stopped, versions);
    }

    /** Returns the position in which these documents are no longer {@linkplain #unverified unverified}. */
    public Position verified(Collection<String> ids) {
        return versions == null ? this : withVersions(versions.verified(ids));
    }

    public Position withVersions(@Nullable KeptVersions next) {
        return new Position(source, target, rejected, outdated, rewoundAt, stopped, next);
    }

    public Position stop(Failure failure) {
        return new Position(source, target, rejected, outdated, rewoundAt, failure, versions);
    }

    private Position with(Source next) {
        return new Position(next, target, rejected, outdated, rewoundAt, stopped, versions);
    }

    public Position with(Target next) {
        return new Position(source, next, rejected, outdated, rewoundAt, stopped, versions);
    }
}
