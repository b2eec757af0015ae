package io.evenkeel.replication.shard;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.cluster.Pager;
import io.evenkeel.replication.cluster.Parallel;
import io.evenkeel.replication.cluster.PointInTime;
import io.evenkeel.replication.cluster.Primary;
import io.evenkeel.replication.cluster.Searchable;
import io.evenkeel.replication.definition.IndexDefinition;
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
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Follows one shard. One thread may copy while another one searches for deletes.
 *
 * <p>
 * A <em>pass</em> reads the global checkpoint, refreshes the source, and copies the documents above the position in the
 * order of their sequence numbers. It does not stop at the checkpoint, because a document that is updated before each
 * refresh is always above it. It ends with a page that has no upper bound and is not full. Each document that existed
 * at the checkpoint has then been read, as it was or in a newer version, unless it was deleted meanwhile.
 *
 * <p>
 * The position still stops at the checkpoint. Above it, a write with a lower number may not be searchable yet, so the
 * next pass reads those numbers again.
 *
 * <p>
 * While one page is written, the next one is read. The pages are still read in order and written in order, and each is
 * written only after its own check that no promotion in the source can undo it.
 */
public final class ShardCopy {

    private static final int IDS_AT_ONCE = 1_000;
    /**
     * A pass that is so many numbers above its checkpoint ends without a proof. The next one has a newer checkpoint.
     */
    private static final int MAX_ABOVE_CHECKPOINT = 50_000;

    /**
     * A shard that has never caught up counts as an initial sync if it is so many numbers behind. A nearly empty one
     * need not wait behind the large ones.
     */
    private static final int SYNC_BACKLOG = 100;

    /** No page is read ahead beside a larger one, which has unusually large documents. */
    private static final int MAX_BYTES_FOR_READ_AHEAD = 4 << 20;

    /** @param sourceEnd the highest sequence number of the source when the search had ended */
    private record FinishedSearch(Position began, long sourceEnd) {}

    private final Clusters clusters;
    private final IndexDefinition definition;
    private final int number;
    private final ShardWriter writer;
    private final Pager pager;
    /** The numbers above the position whose documents this process has copied. It only avoids repeated writes. */
    private final NavigableSet<Long> copiedAhead = new TreeSet<>();
    /** See {@link DeleteSearch}. Only the thread that searches uses it. */
    private final Set<String> displaced = new HashSet<>();
    /** The last search for deletes, until it {@linkplain Position#searchedForDeletes counts}. */
    private volatile @Nullable FinishedSearch search;
    private volatile boolean hasExternalVersions;

    public ShardCopy(Clusters clusters, IndexDefinition definition, IndexMetadata copy, int number) {
        this.clusters = clusters;
        this.definition = definition;
        this.number = number;
        writer = new ShardWriter(clusters, copy.uuid(), number);
        pager = Pager.forDocuments(clusters.source());
    }

    /** Whether this process has copied a document with an external version. */
    public boolean hasExternalVersions() {
        return hasExternalVersions;
    }

    /** Empty before the first {@link #verify}. */
    public Optional<Position> position() {
        return writer.find();
    }

    /** Whether the next {@link #verify} must read the position, whatever the statistics say. */
    public boolean mayBeOutdated() {
        return writer.mayBeOutdated();
    }

    /** Reads the position, and throws if it is stopped. Returns false if there is none. It needs no active shard. */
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

    /** Another process or a rewind may have changed the target. */
    private void forgetProgress() {
        copiedAhead.clear();
        search = null;
    }

    /** Reads the position, and checks that both shards have kept their histories. It only writes the position. */
    public void verify(Primary source, Primary target) throws ClusterException {
        synchronized (writer) {
            if (!load()) {
                writer.store(Position.start(source.stats(), source.term(), target.stats()));
            }
            var position = writer.position();
            if (position.findLoss(source.stats(), target.stats()).isPresent()
                    || source.term() != position.source().term()) {
                requireHistories(Primary.read(clusters.source(), source.index(), number),
                        Primary.read(clusters.target(), target.index(), number));
            }
        }
    }

    private void requireHistories(Primary source, Primary target) throws ClusterException {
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

    /** Stops if another program has written to the target. */
    public void audit(Primary source, Primary target) throws ClusterException, InterruptedException {
        if (target.stats().maxSeqNo() > writer.position().target().ownUpTo()) {
            writer.audit(target.index(), definition.readFormat(source.index(), target.index()));
        }
    }

    /**
     * Runs one pass. Refresh the source between reading its statistics and this call.
     *
     * @param proceed throws if the index must not be written any more
     */
    public void copy(Primary source, Primary target, Limits.Work proceed)
            throws ClusterException, InterruptedException {
        if (source.term() != writer.position().source().term()) {
            throw source.replaced();
        }
        new Pass(source, target, proceed).run();
        countFinishedSearch();
    }

    /** One pass over the documents above the position. */
    private final class Pass {

        private final Primary source;
        private final Primary target;
        private final Limits.Work proceed;
        private final long checkpoint;
        private final Limits.Lane lane;

        /** The pages that were read have all documents up to this sequence number. */
        private long readUpTo;

        Pass(Primary source, Primary target, Limits.Work proceed) {
            this.source = source;
            this.target = target;
            this.proceed = proceed;
            checkpoint = source.stats().checkpoint();
            var copied = writer.position().source();
            readUpTo = copied.copiedUpTo();
            lane = copied.writtenUpTo() < 0 && checkpoint - readUpTo > SYNC_BACKLOG
                    ? Limits.Lane.SYNC
                    : Limits.Lane.FOLLOW;
        }

        void run() throws ClusterException, InterruptedException {
            try {
                while (writer.position().source().writtenUpTo() < checkpoint && hasMore()) {
                    clusters.limits().run(lane, this::takeTurn);
                }
            } catch (ClusterException failed) {
                // On a slow link, the same batch would time out again.
                if (Failure.of(failed).code() == FailureCode.BATCH_DEFERRED
                        || failed.getCause() instanceof IOException) {
                    pager.shrink();
                }
                throw failed;
            }
        }

        private boolean hasMore() {
            return readUpTo < checkpoint + MAX_ABOVE_CHECKPOINT;
        }

        /** It holds at most two pages, and none after it has returned. */
        private void takeTurn() throws ClusterException, InterruptedException {
            var isOver = clusters.limits().startTurn(lane);
            proceed.run();
            var next = new AtomicReference<>(read());
            while (hasMore() && !isOver.getAsBoolean() && countBytes(next.get().hits()) <= MAX_BYTES_FOR_READ_AHEAD) {
                var page = next.get();
                Parallel.run(List.of(() -> write(page), () -> next.set(read())));
                proceed.run();
            }
            write(next.get());
        }

        private Pager.Page read() throws ClusterException {
            var format = definition.follow(source.index(), target.index());
            var page = pager.next(source, new SeqNoRange(readUpTo, checkpoint), format.maxHits(), format.inSource());
            if (page.hits().stream().anyMatch(hit -> hit.primaryTerm() > source.term())) {
                throw source.replaced();
            }
            readUpTo = page.end();
            return page;
        }

        private void write(Pager.Page page) throws ClusterException, InterruptedException {
            hasExternalVersions |= page.hits().stream().anyMatch(Hit::hasExternalVersion);
            // Everything after the first new document is written again, so that the target keeps the order of the
            // source.
            var documents = page.hits().stream().dropWhile(hit -> copiedAhead.contains(hit.seqNo())).toList();
            writeDurable(source, target, lane, documents, position -> advance(position, page));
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
            // The target may have added fields by itself. That must be known before the shard counts as caught up.
            var _ = definition.follow(source.index(), clusters.target().reread(target.index()));
            return copied.reachedEnd();
        }
    }

    private static int countBytes(List<Hit> documents) {
        return documents.stream().mapToInt(Hit::bytes).sum();
    }

    /** @param lane in which the caller has a place */
    private void writeDurable(Primary source, Primary target, Limits.Lane lane, List<Hit> documents,
            ShardWriter.Advance advance) throws ClusterException, InterruptedException {
        // The page that is read ahead has about the same size.
        var durable = source.awaitDurable(length -> clusters.limits().pause(lane, length, 2 * countBytes(documents)));
        var format = definition.follow(durable.index(), target.index());

        var parts = BulkRequest.split(documents, Hit::bytes);
        for (int part = 0; part < parts.size(); part++) {
            writer.write(target, format, parts.get(part), List.of(),
                    part == parts.size() - 1 ? advance : ShardWriter.Advance.NONE);
        }

    }

    /** Sends the rejected documents again. */
    public void retryRejected(Primary source, Primary target) throws ClusterException, InterruptedException {
        sendAgain(source, target, writer.position().rejectedIds());
    }

    /** Undoes the writes that a rewind has saved. Refresh the source before this call. */
    public void replaceOutdated(Primary source, Primary target) throws ClusterException, InterruptedException {
        while (!writer.position().outdated().isEmpty()) {
            var part = writer.position().outdated().stream().limit(IDS_AT_ONCE).toList();
            sendAgain(source, target, part);
            writer.update(position -> position.replaced(part));
        }
    }

    /** Copies the current version of these documents again. Those above the position are left to {@link #copy}. */
    private void sendAgain(Primary source, Primary target, List<DocumentId> ids)
            throws ClusterException, InterruptedException {
        for (var part : ids.stream().gather(Gatherers.windowFixed(IDS_AT_ONCE)).toList()) {
            clusters.limits().run(Limits.Lane.FOLLOW, () -> {
                deleteIfGone(source, target, part);
                var format = definition.follow(source.index(), target.index());
                Pager.forDocuments(clusters.source())
                        .visit(source, Searchable.query(part.stream().map(DocumentId::id).toList()),
                                SeqNoRange.upTo(writer.position().source().copiedUpTo()), format.maxHits(),
                                format.inSource(), page -> writeDurable(source, target, Limits.Lane.FOLLOW, page,
                                        ShardWriter.Advance.NONE));
            });
        }
    }

    /** Whether a search for deletes is due. It is not while the result of the last one waits for a pass. */
    public boolean needsSearchForDeletes() {
        return search == null
                && position().filter(position -> position.mayLackDeletes() && position.outdated().isEmpty())
                        .isPresent();
    }

    /** @param began read before the last refresh of the target */
    public void searchForDeletes(IndexMetadata original, IndexMetadata copy, Position began)
            throws ClusterException, InterruptedException {
        int maxHits = definition.follow(original, copy).maxHits();
        var source = Primary.read(clusters.source(), original, number);
        var target = Primary.read(clusters.target(), copy, number);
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

    /** Advances the position once the writes have caught up with the end of the last search. */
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

    /** The lock keeps a document that is created again from being copied between the get and the delete. */
    private void deleteIfGone(Primary source, Primary target, List<DocumentId> ids)
            throws ClusterException, InterruptedException {
        synchronized (writer) {
            var existing = source.get(ids, definition.follow(source.index(), target.index()).maxHits());
            var gone = ids.stream().filter(id -> !existing.containsKey(id.id())).toList();
            if (!gone.isEmpty()) {
                writer.write(target, definition.follow(source.awaitDurable().index(), target.index()), List.of(), gone,
                        ShardWriter.Advance.NONE);
            }
        }
    }
}
