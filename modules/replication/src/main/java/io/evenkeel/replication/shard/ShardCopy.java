package io.evenkeel.replication.shard;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.VersionSum;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.Pager;
import io.evenkeel.replication.cluster.Parallel;
import io.evenkeel.replication.cluster.PointInTime;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.Searchable;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.definition.ReadFormat;
import io.evenkeel.replication.definition.ViewWatch;
import io.evenkeel.replication.rules.DeleteSearch;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.SeqNoRange;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Replicates one shard. It reads changes from the source by sequence number, and hands them to a {@link ShardWriter}.
 * One thread may copy while another thread searches for deletes.
 *
 * <p>
 * A <em>pass</em> reads the global checkpoint, refreshes the source, and copies the documents above the stored position
 * in sequence number order. It does not stop at the checkpoint, because a document that is updated before every refresh
 * is always above the checkpoint, and would never be copied. Instead, a pass ends with a page that has no upper bound
 * and is not full. At that point, each document that existed at the checkpoint has been read, in that version or a
 * newer one, unless it was deleted in the meantime.
 *
 * <p>
 * The position itself advances only to the checkpoint. Above the checkpoint, a write with a lower sequence number may
 * not be searchable yet, so the next pass reads that range again.
 *
 * <p>
 * While one page is written, the next one is read. Pages are still read in order and written in order. Each page is
 * written only after {@link PrimaryShard#awaitDurable} has confirmed that no replica promotion in the source can roll
 * it back.
 *
 * <p>
 * Deleted documents do not appear in any page. A {@link DeleteSearch} finds them separately, and each one is confirmed
 * against the source before it is deleted from the target.
 */
public final class ShardCopy {

    private static final int IDS_AT_ONCE = 1_000;
    /**
     * A pass that has read this many sequence numbers past the global checkpoint at which it started ends without
     * advancing {@code writtenUpTo}. The next pass starts from a newer checkpoint.
     */
    private static final int MAX_ABOVE_CHECKPOINT = 50_000;

    /**
     * A shard that has never caught up is queued with the initial syncs only if its backlog exceeds this many sequence
     * numbers. So a nearly empty shard does not wait behind large ones.
     */
    private static final int SYNC_BACKLOG = 100;

    /**
     * The next page is read ahead only while a page of at most this many bytes is being written. A larger page has
     * unusually large documents, and two such pages would take too much memory.
     */
    private static final int MAX_BYTES_FOR_READ_AHEAD = 4 << 20;

    /**
     * A completed search for deletes, with the position at which it began.
     *
     * @param sourceEnd the highest sequence number of the source at the end of the search
     */
    private record FinishedSearch(Position began, long sourceEnd) {}

    private final Clusters clusters;
    private final IndexDefinition definition;
    private final ViewWatch view;
    private final int number;
    private final ShardWriter writer;
    private final VersionSync versions;
    private final Pager pager;
    /**
     * The sequence numbers above the stored position that this process has already copied. The next pass reads them
     * again, and uses this set only to avoid writing them again.
     */
    private final NavigableSet<Long> copiedAhead = new TreeSet<>();
    /**
     * The ids of the documents that are in a different order in the two shards, which {@link DeleteSearch} calls
     * displaced. Only the thread that searches for deletes uses this set.
     */
    private final Set<String> displaced = new HashSet<>();
    /**
     * The last delete search, until its result is {@linkplain Position#searchedForDeletes recorded in the position}.
     */
    private volatile @Nullable FinishedSearch search;

    public ShardCopy(Clusters clusters, IndexDefinition definition, ViewWatch view, IndexMetadata copy, int number,
            VersionChoice choice) {
        this.clusters = clusters;
        this.definition = definition;
        this.view = view;
        this.number = number;
        writer = new ShardWriter(new RemoteTargetShard.Positions(clusters.store(), copy.uuid(), number),
                clusters.clock());
        versions = new VersionSync(clusters, definition, number, writer, choice);
        pager = Pager.forDocuments(clusters.source());
    }

    public VersionSync versions() {
        return versions;
    }

    private TargetShard remote(PrimaryShard target, ReadFormat format) {
        return new RemoteTargetShard(target, definition, format, clusters.limits());
    }

    /** Returns the last known position, or empty before the first {@link #verify}. */
    public Optional<Position> position() {
        return writer.find();
    }

    /** Returns whether the next {@link #verify} must read the stored position, regardless of the statistics. */
    public boolean mayBeOutdated() {
        return writer.mayBeOutdated();
    }

    /**
     * Reads the stored position, and returns false if there is none. This works without an active primary shard.
     *
     * @throws ClusterException also if the shard is stopped
     */
    public boolean load() throws ClusterException {
        try {
            if (writer.load()) {
                writer.requireNotStopped();
                return true;
            }
        } catch (ClusterException failed) {
            forgetProgress();
            throw failed;
        }
        forgetProgress();
        return false;
    }

    /**
     * Discards the progress that is only in memory, because another process or a rewind may have changed the target.
     */
    private void forgetProgress() {
        copiedAhead.clear();
        search = null;
    }

    /**
     * Reads or creates the position, and verifies that neither shard has lost its history. A loss stops the shard. This
     * method writes nothing but the position.
     */
    public void verify(PrimaryShard source, PrimaryShard target) throws ClusterException {
        synchronized (writer) {
            if (!load()) {
                writer.store(Position.start(source.stats(), source.term(), target.stats()));
            }
            var position = writer.position();
            if (position.findLoss(source.stats(), target.stats()).isPresent()
                    || source.term() != position.source().term()) {
                requireHistories(PrimaryShard.read(clusters.source(), source.index(), number),
                        PrimaryShard.read(clusters.target(), target.index(), number));
            }
            versions.recognition().followChoice();
        }
    }

    private void requireHistories(PrimaryShard source, PrimaryShard target) throws ClusterException {
        var known = writer.position().source();
        var loss = writer.position().findLoss(source.stats(), target.stats());
        if (loss.isPresent()) {
            throw writer.stop(loss.get());
        }
        if (source.hasReused(known.highestCopied(), known.term())) {
            throw writer.stop(Position.SOURCE_LOSS);
        }
        writer.update(position -> position.withTerm(source.term()));
    }

    /** Checks any unexplained writes in the target, and stops the shard if they come from another program. */
    public void audit(PrimaryShard source, PrimaryShard target) throws ClusterException, InterruptedException {
        if (target.stats().maxSeqNo() > writer.position().target().ownUpTo()) {
            writer.audit(remote(target, definition.readFormat(source.index(), target.index())));
        }
    }

    /**
     * Runs one pass. The caller must refresh the source between reading its statistics and this call.
     *
     * @param proceed throws if the index must no longer be written
     */
    public void copy(PrimaryShard source, PrimaryShard target, ConcurrencyLimits.Work proceed)
            throws ClusterException, InterruptedException {
        if (source.term() != writer.position().source().term()) {
            throw source.replaced();
        }
        boolean readsAll = writer.position().source().copiedUpTo() < 0;
        new Pass(source, target, proceed).run();
        countFinishedSearch();
        if (readsAll) {
            versions.recognition().skipSample();
        }
        versions.sample(source, target);
    }

    /** One pass, which copies the documents above the stored position, page by page. */
    private final class Pass {

        private final PrimaryShard source;
        private final PrimaryShard target;
        private final ConcurrencyLimits.Work proceed;
        private final long checkpoint;
        private final boolean isSync;
        private final VersionSum evidence = new VersionSum();

        /** The pages read so far contain all documents up to this sequence number. */
        private long readUpTo;

        Pass(PrimaryShard source, PrimaryShard target, ConcurrencyLimits.Work proceed) {
            this.source = source;
            this.target = target;
            this.proceed = proceed;
            checkpoint = source.stats().checkpoint();
            var copied = writer.position().source();
            readUpTo = copied.copiedUpTo();
            isSync = copied.writtenUpTo() < 0 && checkpoint - readUpTo > SYNC_BACKLOG;
        }

        void run() throws ClusterException, InterruptedException {
            try {
                while (writer.position().source().writtenUpTo() < checkpoint && hasMore()) {
                    clusters.limits().runInSlot(chooseLane(), this::takeTurn);
                }
            } catch (ClusterException failed) {
                // Use smaller pages, because on a slow network the same batch would time out again.
                if (Failure.of(failed).code() == FailureCode.BATCH_DEFERRED
                        || failed.getCause() instanceof IOException) {
                    pager.shrink();
                }
                throw failed;
            }
        }

        private ConcurrencyLimits.Lane chooseLane() {
            if (isSync) {
                return ConcurrencyLimits.Lane.SYNC;
            }
            return checkpoint - readUpTo > SYNC_BACKLOG
                    ? ConcurrencyLimits.Lane.FOLLOW
                    : clusters.limits().chooseForFewWrites();
        }

        private boolean hasMore() {
            return readUpTo < checkpoint + MAX_ABOVE_CHECKPOINT;
        }

        /**
         * Copies pages until the pass ends, or until this shard must yield its slot to a waiting shard. It holds at
         * most two pages in memory, and none after it returns.
         */
        private void takeTurn(ConcurrencyLimits.Slot slot) throws ClusterException, InterruptedException {
            proceed.run();
            var next = new AtomicReference<>(read(slot::tradeIfSmall));
            while (hasMore() && !slot.isTurnOver() && countBytes(next.get().hits()) <= MAX_BYTES_FOR_READ_AHEAD) {
                var page = next.get();
                Parallel.run(List.of(() -> write(slot, page), () -> next.set(read(_ -> {}))));
                proceed.run();
            }
            slot.tradeIfSmall(countBytes(next.get().hits()));
            write(slot, next.get());
        }

        private Pager.Page read(LongConsumer beforeLast) throws ClusterException {
            var format = definition.follow(source.index(), target.index());
            var page = pager.next(source, new SeqNoRange(readUpTo, checkpoint), format.maxHits(), format.inSource(),
                    beforeLast);
            if (page.hits().stream().anyMatch(hit -> hit.primaryTerm() > source.term())) {
                throw source.replaced();
            }
            readUpTo = page.end();
            return page;
        }

        private void write(ConcurrencyLimits.Slot slot, Pager.Page page) throws ClusterException, InterruptedException {
            versions.recognition().observe(evidence, page.hits(), checkpoint);
            // Skip only the leading documents that were already copied. Everything after the first new document is
            // written again, so that the target keeps the order of the source.
            var documents = page.hits().stream().dropWhile(hit -> copiedAhead.contains(hit.seqNo())).toList();
            writeDurable(source, target, slot, documents, position -> advance(position, page));
            if (!documents.isEmpty()) {
                copiedAhead.tailSet(documents.getFirst().seqNo()).clear();
                documents.forEach(hit -> copiedAhead.add(hit.seqNo()));
            }
            copiedAhead.headSet(writer.position().source().copiedUpTo(), true).clear();
        }

        private Position advance(Position position, Pager.Page page) throws ClusterException {
            var copied =
                    position.copied(Math.min(page.end(), checkpoint), page.hits().stream().map(Hit::seqNo).toList());
            if (!page.isLast()) {
                return copied;
            }
            // The target may have added fields through dynamic mapping. That must be detected before the shard counts
            // as caught up.
            var _ = definition.follow(source.index(), clusters.target().state().reread(target.index()));
            return copied.reachedEnd();
        }
    }

    private static int countBytes(List<Hit> documents) {
        return documents.stream().mapToInt(Hit::bytes).sum();
    }

    /**
     * Waits until the documents are durable in the source, updates the mapping of the copy, and writes the documents.
     */
    private void writeDurable(PrimaryShard source, PrimaryShard target, ConcurrencyLimits.Slot slot,
            List<Hit> documents, ShardWriter.Advance advance) throws ClusterException, InterruptedException {
        // Count the size twice, because the page that is read ahead is about as large.
        var durable = source.awaitDurable(length -> slot.pause(length, 2 * countBytes(documents)));
        var format = definition.follow(durable.index(), target.index());

        var parts = BulkRequest.split(documents, Hit::bytes);
        for (int part = 0; part < parts.size(); part++) {
            writer.write(remote(target, format), parts.get(part), List.of(),
                    part == parts.size() - 1 ? advance : ShardWriter.Advance.NONE);
        }
    }

    /** Sends the rejected documents again. */
    public void retryRejected(PrimaryShard source, PrimaryShard target) throws ClusterException, InterruptedException {
        var _ = sendAgain(source, target, writer.position().rejectedIds());
    }

    /**
     * Undoes the writes that a rewind has saved, and those that may have come late, by replacing them with the versions
     * of the source. Refresh the source before this call.
     */
    public void replaceOutdated(PrimaryShard source, PrimaryShard target)
            throws ClusterException, InterruptedException {
        while (!writer.position().findDue().isEmpty()) {
            var part = writer.position().findDue().stream().limit(IDS_AT_ONCE).toList();
            var sent = sendAgain(source, target, part);
            // A write verifies its own document. Passes and delete searches take care of the others.
            var others = part.stream().map(DocumentId::id).filter(id -> !sent.contains(id)).toList();
            writer.update(position -> position.replaced(part).verified(others));
        }
    }

    /**
     * Copies the current version of these documents again, or deletes them if the source no longer has them. Documents
     * that changed after the stored position are left to {@link #copy}.
     *
     * @return the ids of the documents that were copied
     */
    private Set<String> sendAgain(PrimaryShard source, PrimaryShard target, List<DocumentId> ids)
            throws ClusterException, InterruptedException {
        var sent = new HashSet<String>();
        for (var part : ids.stream().gather(Gatherers.windowFixed(IDS_AT_ONCE)).toList()) {
            clusters.limits().runInSlot(ConcurrencyLimits.Lane.FOLLOW, slot -> {
                deleteIfGone(source, target, part);
                var format = definition.follow(source.index(), target.index());
                Pager.forDocuments(clusters.source())
                        .visit(source, Searchable.query(part.stream().map(DocumentId::id).toList()),
                                SeqNoRange.upTo(writer.position().source().copiedUpTo()), format.maxHits(),
                                format.inSource(), page -> {
                                    writeDurable(source, target, slot, page, ShardWriter.Advance.NONE);
                                    page.forEach(hit -> sent.add(hit.id()));
                                });
            });
        }
        return sent;
    }

    /**
     * Returns whether a delete search is due. None is due until a pass has caught up with the end of the last search,
     * and its result has been recorded in the position.
     */
    public boolean needsSearchForDeletes() {
        if (search != null) {
            return false;
        }
        var position = position();
        return position.isPresent() && position.get().mayLackDeletes() && position.get().outdated().isEmpty()
                && position.get().unverified().isEmpty();
    }

    /**
     * Finds the documents that the source has deleted, and deletes them from the target.
     *
     * @param began the position, read before the last refresh of the target
     */
    public void searchForDeletes(IndexMetadata original, IndexMetadata copy, Position began)
            throws ClusterException, InterruptedException {
        int maxHits = definition.follow(original, copy).maxHits();
        var source = PrimaryShard.read(clusters.source(), original, number);
        var target = PrimaryShard.read(clusters.target(), copy, number);
        if (source.term() != began.source().term() || began.findLoss(source.stats(), target.stats()).isPresent()) {
            throw source.replaced();
        }
        var gone = new LinkedHashSet<DocumentId>();
        try (var inTarget = new PointInTime(target, maxHits, clusters.limits());
                var inSource = new PointInTime(source, maxHits, clusters.limits())) {
            boolean isExplained = new DeleteSearch(inSource, inTarget, displaced, hits -> {
                hits.forEach(hit -> gone.add(hit.documentId()));
                if (gone.size() >= IDS_AT_ONCE) {
                    deleteIfGone(source, target, List.copyOf(gone));
                    gone.clear();
                }
            }).run(began);
            deleteIfGone(source, target, List.copyOf(gone));
            long sourceEnd = source.awaitDurable().stats().maxSeqNo();
            if (!isExplained) {
                throw FailureCode.TARGET_LOST_WRITES
                        .exception("shard " + number + " of the target lacks documents that were copied");
            }
            search = new FinishedSearch(began, sourceEnd);
        }
        countFinishedSearch();
    }

    /** Records the last delete search in the position, once the writes have caught up with the end of that search. */
    private void countFinishedSearch() throws ClusterException {
        synchronized (writer) {
            var finished = search;
            if (finished != null && writer.position().source().writtenUpTo() >= finished.sourceEnd()) {
                try {
                    writer.update(position -> position.searchedForDeletes(finished.began()));
                } finally {
                    search = null;
                }
            }
        }
    }

    /**
     * Deletes these documents from the target if a get confirms that the source lacks them. The lock prevents a
     * re-created document from being copied between the get and the delete.
     */
    private void deleteIfGone(PrimaryShard source, PrimaryShard target, List<DocumentId> ids)
            throws ClusterException, InterruptedException {
        synchronized (writer) {
            var existing = source.get(ids, definition.follow(source.index(), target.index()).maxHits());
            var gone = ids.stream().filter(id -> !existing.containsKey(id.id())).toList();
            if (!gone.isEmpty()) {
                view.requireMayDelete(source.index(), target.index(), number);
                writer.write(remote(target, definition.follow(source.awaitDurable().index(), target.index())),
                        List.of(), gone, ShardWriter.Advance.NONE);
            }
        }
    }
}
