package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.ShardStats;
import java.time.Instant;
import java.util.Collection;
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
 * How far one shard is copied. The target stores it, and each change is a conditional write.
 *
 * @param rejected the documents that the target has refused or that are unreadable, by id
 * @param outdated the documents that a rewind has saved, and that must still be replaced by those of the source
 * @param rewoundAt up to this sequence number of the source, the last rewind replaces documents; null without one
 * @param stopped why a person must decide; null while it may be copied
 */
public record Position(Source source, Target target, Map<String, Rejected> rejected, List<DocumentId> outdated,
        @Nullable Long rewoundAt, @Nullable Failure stopped) {

    /** Maximum number of rejected documents per shard. More suggest a mapping problem, so replication stops. */
    public static final int MAX_REJECTED = 10_000;

    public static final Failure SOURCE_LOSS = FailureCode.SOURCE_LOST_WRITES
            .because("the source was restored or has lost writes, so the target may have newer documents");
    public static final Failure REVERSED =
            FailureCode.REVERSED.because("replication has reversed, so applications may have written to the target");

    /** Of one shard. Each write of the position has them, so a rewind of more copies the whole shard again. */
    private static final int MAX_OUTDATED = 10_000;
    private static final int REASONS_KEPT = 10;

    public Position {
        requireNonNull(source);
        requireNonNull(target);
        requireNonNull(rejected);
        requireNonNull(outdated);
    }

    /**
     * How far the source is copied, in its sequence numbers.
     *
     * <p>
     * An update moves a document to a higher number, and its old version disappears. So a document that keeps changing
     * can always be above {@code copiedUpTo}, and only {@code writtenUpTo} and {@code deletedUpTo} prove anything about
     * the target.
     *
     * @param term the primary term under which the history was last checked
     * @param copiedUpTo the target has each document whose current number is at most this. Reading continues above it
     * @param highestCopied the highest number that the target may have. It is above {@code copiedUpTo} after a read
     *     beyond the global checkpoint
     * @param writtenUpTo the target has each write up to this number, or a newer version of its document, unless the
     *     document is rejected or the source has deleted it since
     * @param deletedUpTo the same for deletes. While it is below {@code copiedUpTo}, a search for deletes is due
     */
    public record Source(String history, long term, long copiedUpTo, long highestCopied, long writtenUpTo,
            long deletedUpTo) {

        public Source {
            requireNonNull(history);
        }

        /** The target has exactly the writes and deletes up to this number. */
        public static Source at(String history, long term, long seqNo) {
            return new Source(history, term, seqNo, seqNo, seqNo, seqNo);
        }

        public boolean isKeptBy(ShardStats shard) {
            return shard.history().equals(history) && shard.maxSeqNo() >= highestCopied;
        }

        /** The target has both the writes and the deletes up to this number. */
        public long completeUpTo() {
            return Math.min(writtenUpTo, deletedUpTo);
        }
    }

    /**
     * @param ownUpTo each write up to this sequence number in the target is proved to be ours
     * @param documents that the shard had then
     */
    public record Target(String history, long ownUpTo, long documents, Claims claims) {

        public Target {
            requireNonNull(history);
            requireNonNull(claims);
        }

        public boolean isKeptBy(ShardStats shard) {
            return shard.history().equals(history) && shard.maxSeqNo() >= ownUpTo;
        }
    }

    /** @param reason null except for the first few */
    public record Rejected(@Nullable String routing, @Nullable String reason) {}

    public static Position start(ShardStats source, long term, ShardStats target) {
        return new Position(Source.at(source.history(), term, -1), new Target(target.history(), -1, 0, Claims.NONE),
                Map.of(), List.of(), null, null);
    }

    /** Why the shards no longer have what this position counts on. Read their statistics after the position. */
    public Optional<Failure> findLoss(ShardStats inSource, ShardStats inTarget) {
        if (!source.isKeptBy(inSource)) {
            return Optional.of(SOURCE_LOSS);
        }
        return target.isKeptBy(inTarget)
                ? Optional.empty()
                : Optional.of(FailureCode.TARGET_LOST_WRITES.because("the target was restored or has lost writes"));
    }

    /** Whether the shards have only changed by new writes in the source. */
    public boolean explains(ShardStats inSource, long term, ShardStats inTarget) {
        return stopped == null && findLoss(inSource, inTarget).isEmpty() && term == source.term()
                && inTarget.maxSeqNo() == target.ownUpTo();
    }

    /**
     * After a page was copied.
     *
     * @param upTo the page has all documents between the old position and this number
     * @param seqNos of the documents in the page, which may be above {@code upTo}
     */
    public Position copied(long upTo, List<Long> seqNos) {
        long next = Math.max(upTo, source.copiedUpTo());
        // Each number without a document may be a delete.
        long used = seqNos.stream().filter(new SeqNoRange(source.copiedUpTo(), next)::contains).distinct().count();
        boolean hasNoDeletes = !mayLackDeletes() && next - source.copiedUpTo() == used;
        long highest = seqNos.stream().reduce(Math.max(next, source.highestCopied()), Math::max);
        return with(new Source(source.history(), source.term(), next, highest, source.writtenUpTo(),
                hasNoDeletes ? next : source.deletedUpTo()));
    }

    /** After the last page: one without an upper bound, which has had all remaining documents of the shard. */
    public Position reachedEnd() {
        return withWrittenUpTo(source.copiedUpTo());
    }

    private Position withWrittenUpTo(long seqNo) {
        return with(new Source(source.history(), source.term(), source.copiedUpTo(), source.highestCopied(), seqNo,
                source.deletedUpTo()));
    }

    /** After the history of a new primary was checked. */
    public Position withTerm(long term) {
        return with(new Source(source.history(), term, source.copiedUpTo(), source.highestCopied(),
                source.writtenUpTo(), source.deletedUpTo()));
    }

    /** Empty if both shards have the same documents. Read their statistics after the position. */
    public Optional<String> findMissing(ShardStats inSource, long term, ShardStats inTarget) {
        if (stopped != null) {
            return Optional.of(stopped.message());
        }
        if (!rejected.isEmpty()) {
            return Optional.of("replication has rejected " + Counts.exact(rejected.size(), "document"));
        }
        return explains(inSource, term, inTarget) && isComplete(inSource)
                ? Optional.empty()
                : Optional.of("writes or deletes are not copied yet");
    }

    public boolean needsRead(ShardStats inSource) {
        return source.writtenUpTo() < inSource.checkpoint() || !outdated.isEmpty();
    }

    public boolean mayLackDeletes() {
        return source.deletedUpTo() < source.copiedUpTo();
    }

    /**
     * Call it only when {@code writtenUpTo} has passed all writes from before the end of the search. The search skips a
     * document that was deleted and created again, so the target keeps its old version until the new one is copied.
     *
     * @param began the position at the start of the search. An audit since then makes another search necessary
     */
    public Position searchedForDeletes(Position began) {
        return source.deletedUpTo() == began.source().deletedUpTo()
                ? withDeletedUpTo(began.source().copiedUpTo())
                : this;
    }

    /** A late write may have created a document that the source has deleted. */
    public Position needingSearchForDeletes() {
        return withDeletedUpTo(source.deletedUpTo() - 1);
    }

    private Position withDeletedUpTo(long seqNo) {
        return with(new Source(source.history(), source.term(), source.copiedUpTo(), source.highestCopied(),
                source.writtenUpTo(), seqNo));
    }

    /**
     * After a bulk request without a gap: the target has given the next sequence numbers to our writes.
     *
     * @param applied the claims of those writes
     * @param before the claims without those of this request
     * @param failed the claims of its other writes. A failure does not prove that a write was not applied
     */
    public Position applied(List<Claim> applied, Claims before, List<Claim> failed, Instant now) {
        var ids = applied.stream().map(Claim::id).collect(Collectors.toSet());
        long growth = applied.stream()
                .mapToLong(claim -> (claim.replaces() == null ? 1 : 0) - (claim.digest() == null ? 1 : 0))
                .sum();
        return with(new Target(target.history(), target.ownUpTo() + applied.size(), target.documents() + growth,
                before.without(claim -> ids.contains(claim.id())).withoutExpired(now).plus(failed, now)));
    }

    public Position claiming(List<Claim> claims, Instant now) {
        return with(
                new Target(target.history(), target.ownUpTo(), target.documents(), target.claims().plus(claims, now)));
    }

    /** @param sent the ids of a batch, of which the target has refused some */
    public Position withRejected(Collection<String> sent, Map<String, Rejected> refused) {
        var all = new LinkedHashMap<>(rejected);
        sent.forEach(all::remove);
        long reasons = all.values().stream().filter(each -> each.reason() != null).count();
        for (var each : refused.entrySet()) {
            all.put(each.getKey(),
                    reasons++ < REASONS_KEPT ? each.getValue() : new Rejected(each.getValue().routing(), null));
        }
        return new Position(source, target, all, outdated, rewoundAt, stopped);
    }

    /** The ids whose documents may differ although they are below this position. */
    public List<DocumentId> findDiffering() {
        return Stream.concat(outdated.stream(), rejectedIds().stream()).distinct().toList();
    }

    public List<DocumentId> rejectedIds() {
        return rejected.entrySet()
                .stream()
                .map(each -> new DocumentId(each.getKey(), each.getValue().routing()))
                .toList();
    }

    /**
     * The same point in both histories, for the other direction. It counts only after {@link #rewound}.
     *
     * @param term of the primary of the new source
     */
    public Position turned(long term) {
        return new Position(Source.at(target.history(), term, target.ownUpTo()),
                new Target(source.history(), source.copiedUpTo(), 0, Claims.NONE), Map.of(), List.of(), null, REVERSED);
    }

    /** Whether the target had got everything that this source shard has. The source then needs no rewind. */
    public boolean isComplete(ShardStats inSource) {
        return rejected.isEmpty() && outdated.isEmpty() && !awaitsUndo() && source.isKeptBy(inSource)
                && source.completeUpTo() == inSource.maxSeqNo();
    }

    /**
     * The position from which the other direction continues at once, if this one {@link #isComplete}.
     *
     * @param term of the primary of the new source
     */
    public Position reversed(long term) {
        return new Position(Source.at(target.history(), term, target.ownUpTo()),
                new Target(source.history(), source.completeUpTo(), target.documents(), Claims.NONE), Map.of(),
                List.of(), null, null);
    }

    /**
     * Makes all writes of the target our own, because the unreplicated ones are saved. A read up to the end of the
     * source and a search for deletes then check the result.
     *
     * @param end the highest sequence number of the target
     * @param documents that it has
     * @param saved the ids of those writes. Any number above the limit has the same effect
     */
    public Position rewound(long end, long documents, Collection<DocumentId> saved) {
        var all = Stream.concat(outdated.stream(), saved.stream()).distinct().toList();
        var from = isTooMany(all.size())
                ? new Source(source.history(), source.term(), -1, source.highestCopied(), -1, -1)
                : source;
        return new Position(from, new Target(target.history(), end, documents, target.claims()), rejected,
                isTooMany(all.size()) ? List.of() : all,
                Math.max(source.copiedUpTo(), Objects.requireNonNullElse(rewoundAt, -1L)), null).withWrittenUpTo(-1)
                .needingSearchForDeletes();
    }

    /** Whether the target may still have writes that a rewind has saved. */
    public boolean awaitsUndo() {
        return rewoundAt != null && source.completeUpTo() < rewoundAt;
    }

    /** Whether the target may have writes that the source lacks, because a rewind has not undone them yet. */
    public boolean needsRewind() {
        return awaitsUndo() || !outdated.isEmpty() || isStoppedBy(FailureCode.REVERSED);
    }

    public boolean isStoppedBy(FailureCode code) {
        return stopped != null && stopped.code() == code;
    }

    /** Whether a rewind may forget further ids. */
    public static boolean isTooMany(int outdated) {
        return outdated > MAX_OUTDATED;
    }

    public Position replaced(Collection<DocumentId> ids) {
        var done = Set.copyOf(ids);
        return new Position(source, target, rejected, outdated.stream().filter(id -> !done.contains(id)).toList(),
                rewoundAt, stopped);
    }

    public Position stop(Failure failure) {
        return new Position(source, target, rejected, outdated, rewoundAt, failure);
    }

    private Position with(Source next) {
        return new Position(next, target, rejected, outdated, rewoundAt, stopped);
    }

    public Position with(Target next) {
        return new Position(source, next, rejected, outdated, rewoundAt, stopped);
    }
}
