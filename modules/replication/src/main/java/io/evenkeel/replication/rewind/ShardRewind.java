package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.PointInTime;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.ReadFormat;
import io.evenkeel.replication.rules.Claim;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.replication.rules.ShardListing;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Finds the writes and deletes in one shard of the target that the source lacks. It changes nothing by itself, and is
 * not reusable.
 *
 * <p>
 * Unreplicated writes are the documents above the {@link Fork} that differ from the source. Unreplicated deletes are
 * the documents that the source has not changed since the fork, and that the target no longer has. The search fails if
 * the target receives a write while it runs.
 *
 * @param source null if the source has deleted the index
 */
record ShardRewind(Clusters clusters, ServiceId service, @Nullable PrimaryShard source, PrimaryShard target,
        ReadFormat format, Fork fork, DeleteScanCache scans) {

    private static final int IDS_AT_ONCE = 1_000;

    /**
     * The last point that the histories of both shards have in common.
     *
     * @param position the position at that point, in the new direction
     * @param deletedUpTo the source has each delete of the target up to this sequence number
     * @param differing the documents of the target below the position that the source may lack
     * @param isExact false if the source was itself in the middle of a rewind. A difference may then come from a write
     *     in the source
     * @param at a time at or before that point; null if none is known
     * @param highestCopied the source may have received the documents of the target up to this sequence number
     * @param claimed the ids of further documents that replication may have written
     */
    record Fork(Position position, long deletedUpTo, List<DocumentId> differing, boolean isExact, @Nullable Instant at,
            long highestCopied, Set<String> claimed) {

        /**
         * Derives the last common point of both shards when replication reverses.
         *
         * @param old the last position of the old direction
         */
        static Fork turning(Position old, long term, @Nullable Instant at) {
            return new Fork(old.turned(term), old.source().deletedUpTo(), old.findDiffering(), !old.awaitsUndo(),
                    old.awaitsUndo() ? null : at, old.source().highestCopied(), listClaimed(old));
        }

        static Fork resuming(Position position) {
            return new Fork(position, position.target().ownUpTo(), List.of(), !position.awaitsUndo(), null,
                    position.target().ownUpTo(), listClaimed(position));
        }

        private static Set<String> listClaimed(Position position) {
            return position.target().claims().stream().map(Claim::id).collect(Collectors.toSet());
        }

        boolean mayHaveCopied(Hit inTarget) {
            return inTarget.seqNo() <= highestCopied || claimed.contains(inTarget.id());
        }
    }

    @FunctionalInterface
    interface Visitor {
        /**
         * Receives one batch of the unreplicated writes that were found in the shard.
         *
         * @param writes by a key that stays the same if the search is repeated
         */
        void visit(Map<String, UnreplicatedWrite> writes) throws ClusterException, InterruptedException;
    }

    /** Receives the log lines that the source has never had. */
    @FunctionalInterface
    interface Carrier {

        /** Returns the lines that it has not carried over. They are visited like any other unreplicated write. */
        Map<String, UnreplicatedWrite> carry(Map<String, UnreplicatedWrite> lines)
                throws ClusterException, InterruptedException;
    }

    /**
     * Passes all unreplicated writes to the visitor, and returns the position from which the target can follow the
     * source. Store that position only after every visited write has been saved.
     *
     * @param carrier null unless the index has logs
     */
    Position run(Visitor visitor, @Nullable Carrier carrier) throws ClusterException, InterruptedException {
        long end = target.awaitDurable().stats().maxSeqNo();
        var ids = new LinkedHashSet<DocumentId>();
        Visitor keepingIds = writes -> {
            for (var write : writes.values()) {
                if (!Position.isTooMany(ids.size())) {
                    ids.add(write.documentId());
                }
            }
            visitor.visit(writes);
        };
        try (var inTarget = open(target); var inSource = source == null ? null : open(source)) {
            ShardListing.Visitor writes = page -> keepingIds.visit(findWrites(page, inSource));
            var aboveFork = SeqNoRange.above(fork.position().target().ownUpTo());
            if (carrier == null || inSource == null) {
                inTarget.read(aboveFork, format.inTarget(), writes);
            } else {
                boolean mayHaveDeleted = mayHaveDeleted(inSource);
                inTarget.read(aboveFork, format.inTarget(),
                        page -> keepingIds.visit(carry(page, findWrites(page, inSource), mayHaveDeleted, carrier)));
            }
            for (var part : fork.differing()
                    .stream()
                    .map(DocumentId::id)
                    .gather(Gatherers.windowFixed(IDS_AT_ONCE))
                    .toList()) {
                inTarget.read(part, format.inTarget(),
                        page -> writes.visit(page.stream().filter(this::isBelowFork).toList()));
            }
            long scanned = inSource != null && mayHaveDeletes(inTarget, end)
                    ? visitDeletes(inSource, inTarget, end, keepingIds)
                    : 0;
            scans.advance(Math.max(0, target.stats().documents() - scanned));
            long documents = inTarget.countUpTo(end);
            if (target.awaitDurable().stats().maxSeqNo() != end) {
                throw FailureCode.TRANSIENT.exception(
                        target.index().name() + " still gets writes in " + clusters.target().client().name());
            }
            var rewound = fork.position().rewound(end, documents, ids);
            boolean mayHaveCarried = carrier != null && source != null && end > fork.position().target().ownUpTo()
                    && source.term() == rewound.source().term();
            return mayHaveCarried
                    ? rewound.carriedOver(requireNonNull(source).awaitDurable().stats().maxSeqNo())
                    : rewound;
        }
    }

    /** Passes the new lines among the writes to the carrier, and returns the writes that remain to be saved. */
    private Map<String, UnreplicatedWrite> carry(List<Hit> page, Map<String, UnreplicatedWrite> writes,
            boolean mayHaveDeleted, Carrier carrier) throws ClusterException, InterruptedException {
        var lines = new LinkedHashMap<String, UnreplicatedWrite>();
        for (var hit : page) {
            var write = writes.get(key(hit));
            // The source may lack a line because it has deleted it, and must not get that one back.
            if (write != null && write.wasAbsent() && hit.version() == 1
                    && !(mayHaveDeleted && fork.mayHaveCopied(hit))) {
                lines.put(key(hit), write);
            }
        }
        writes.keySet().removeAll(lines.keySet());
        writes.putAll(carrier.carry(lines));
        return writes;
    }

    /** Returns false if each write to the source since the fork has left a document, so that none was a delete. */
    private boolean mayHaveDeleted(PointInTime inSource) throws ClusterException {
        long from = fork.position().source().copiedUpTo();
        long upTo = Math.max(from, requireNonNull(source).stats().checkpoint());
        return inSource.count(new SeqNoRange(from, upTo)) != upTo - from;
    }

    /**
     * Visits the unreplicated deletes, and returns the number of ids that it scanned. That number is 0 if the plan has
     * already found the deletes, and nothing has changed since.
     */
    private long visitDeletes(PointInTime inSource, PointInTime inTarget, long end, Visitor visitor)
            throws ClusterException, InterruptedException {
        var unchanged = SeqNoRange.upTo(fork.position().source().copiedUpTo());
        var key = new DeleteScanCache.Key(target.index().uuid(), target.number(), target.term(),
                target.stats().history(), end, fork);
        var known = scans.findDeletes(key);
        if (known.isPresent()) {
            for (var part : known.get().stream().gather(Gatherers.windowFixed(IDS_AT_ONCE)).toList()) {
                inSource.read(part, false, page -> visitor.visit(
                        findDeletes(page.stream().filter(hit -> unchanged.contains(hit.seqNo())).toList(), inTarget)));
            }
            return 0;
        }
        var found = new ArrayList<String>();
        var scanned = new AtomicLong();
        inSource.list(List.of(unchanged), page -> {
            var deletes = findDeletes(page, inTarget);
            // Keep collecting ids until the list is too large for the cache. The cache then rejects it, and so never
            // stores an incomplete list.
            if (scans.hasRoomFor(found.size())) {
                deletes.values().forEach(delete -> found.add(delete.id()));
            }
            visitor.visit(deletes);
            scanned.addAndGet(page.size());
            scans.advance(page.size());
        });
        scans.remember(key, found);
        return scanned.get();
    }

    private boolean isBelowFork(Hit inTarget) {
        return inTarget.seqNo() <= fork.position().target().ownUpTo();
    }

    private PointInTime open(PrimaryShard shard) throws ClusterException {
        shard.refresh();
        return new PointInTime(shard, format.maxHits(), clusters.limits());
    }

    /**
     * Returns whether the target may have unreplicated deletes. Document counts cannot locate them, because deletes in
     * the two clusters cancel each other out. A count can rule them out, though: a delete uses a sequence number
     * without leaving a document, so there is none if every new sequence number belongs to a document.
     */
    private boolean mayHaveDeletes(PointInTime inTarget, long end) throws ClusterException {
        return !fork.isExact() || !fork.differing().isEmpty()
                || inTarget.count(new SeqNoRange(fork.deletedUpTo(), end)) != end - fork.deletedUpTo();
    }

    private Map<String, UnreplicatedWrite> findWrites(List<Hit> page, @Nullable PointInTime inSource)
            throws ClusterException, InterruptedException {
        var unpaired = new LinkedHashMap<String, Hit>();
        page.forEach(hit -> unpaired.put(hit.id(), hit));
        var writes = new LinkedHashMap<String, UnreplicatedWrite>();
        // The versions in the source may be far larger than this page, so keep only one page of them in memory at a
        // time.
        if (inSource != null) {
            inSource.read(List.copyOf(unpaired.keySet()), format.inSource(), others -> {
                for (var other : others) {
                    addIfUnreplicated(requireNonNull(unpaired.remove(other.id())), other, writes);
                }
            });
        }
        for (var hit : unpaired.values()) {
            addIfUnreplicated(hit, null, writes);
        }
        return writes;
    }

    private void addIfUnreplicated(Hit hit, @Nullable Hit other, Map<String, UnreplicatedWrite> writes)
            throws ClusterException {
        byte[] document = hit.source();
        UnreplicatedStore.requireSavable(hit, target.index(), clusters.target());
        if (other == null || !other.matches(hit.routing(), document, format.digester())
                || (keepsVersions() && hit.version() > other.version())) {
            writes.put(key(hit), describe(hit, document, other));
        }
    }

    private Map<String, UnreplicatedWrite> findDeletes(List<Hit> page, PointInTime inTarget) throws ClusterException {
        var ids = page.stream().map(Hit::id).toList();
        if (inTarget.hasAll(ids)) {
            return Map.of();
        }
        var kept = new HashSet<>(inTarget.lookUp(ids).keySet());
        // The target never received these documents, so their absence is not a delete.
        fork.position().findDiffering().forEach(id -> kept.add(id.id()));
        var deletes = new LinkedHashMap<String, UnreplicatedWrite>();
        page.stream()
                .filter(hit -> !kept.contains(hit.id()))
                .forEach(hit -> deletes.put(key(hit), describe(hit, null, hit)));
        return deletes;
    }

    private UnreplicatedWrite describe(Hit hit, byte @Nullable [] document, @Nullable Hit other) {
        var base = other != null && fork.isExact() && other.seqNo() <= fork.position().source().copiedUpTo()
                ? new Write.Unchanged(other.seqNo(), other.primaryTerm())
                : null;
        // A document that differed before the fork may have been written at any time.
        boolean isAfterFork = document == null ? fork.differing().isEmpty() : !isBelowFork(hit);
        return new UnreplicatedWrite(service.value(), target.index().name(), target.index().aliases(), hit.id(),
                hit.routing(), document, source == null ? null : source.index().uuid(), base, other == null,
                clusters.clock().instant(), null, document != null && keepsVersions() ? hit.version() : null,
                isAfterFork ? fork.at() : null);
    }

    private boolean keepsVersions() {
        return fork.position().versions() != null;
    }

    private String key(Hit hit) {
        return UnreplicatedStore.key(target.index(), target.number(), fork.position().target().ownUpTo(), hit);
    }
}
