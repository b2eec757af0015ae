package io.evenkeel.replication.shard;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Pager;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;

/** Follows one shard. One thread may copy while another one searches for deletes. */
public final class ShardCopy {

    private static final int IDS_AT_ONCE = 1_000;

    private final Clusters clusters;
    private final IndexDefinition definition;
    private final int number;
    private final ShardWriter writer;
    private final Pager pager = Pager.forDocuments();

    public ShardCopy(Clusters clusters, IndexDefinition definition, IndexMetadata copy, int number) {
        this.clusters = clusters;
        this.definition = definition;
        this.number = number;
        writer = new ShardWriter(clusters, copy.uuid(), number);
    }

    /** Empty before the first {@link #verify}. */
    public Optional<Position> position() {
        return writer.find();
    }

    /** Whether the next {@link #verify} must read the position, whatever the statistics say. */
    public boolean mayBeOutdated() {
        return writer.mayBeOutdated();
    }

    /** Reads the position, and checks that both shards have kept their histories. It only writes the position. */
    public void verify(Primary source, Primary target) throws ClusterException {
        synchronized (writer) {
            writer.load(Position.start(source.stats(), source.term(), target.stats()));
            var position = writer.position();
            writer.requireNotStopped();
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
        if (source.hasReused(known.copiedUpTo(), known.term())) {
            throw writer.stop(Position.SOURCE_LOSS);
        }
        writer.update(position -> position.copied(known.copiedUpTo(), 0, source.term()));
    }

    /** Stops if another program has written to the target. */
    public void audit(Primary source, Primary target) throws ClusterException, InterruptedException {
        if (target.stats().maxSeqNo() > writer.position().target().ownUpTo()) {
            writer.audit(target.index(), definition.follow(source.index(), target.index()));
        }
    }

    /** Copies the documents up to the global checkpoint. Refresh the source between reading that and this call. */
    public void copy(Primary source, Primary target) throws ClusterException, InterruptedException {
        if (source.term() != writer.position().source().term()) {
            throw source.replaced();
        }
        while (writer.position().source().copiedUpTo() < source.stats().checkpoint()) {
            clusters.limits().runBatch(() -> {
                var format = definition.follow(source.index(), target.index());
                var range = new SeqNoRange(writer.position().source().copiedUpTo(), source.stats().checkpoint());
                var page = pager.next(source, DocumentReader.ALL, range, format.maxHits(), format.inSource());
                if (page.hits().stream().anyMatch(hit -> hit.primaryTerm() > source.term())) {
                    throw source.replaced();
                }
                long used = page.hits().stream().mapToLong(Hit::seqNo).distinct().count();
                write(source, target, page.hits(),
                        position -> position.copied(page.end(), used, position.source().term()));
            });
        }
    }

    private void write(Primary source, Primary target, List<Hit> documents, UnaryOperator<Position> advance)
            throws ClusterException, InterruptedException {
        var format = definition.follow(source.awaitDurable().index(), target.index());
        try {
            writer.write(target, format, documents, List.of(), advance);
        } catch (ClusterException failed) {
            if (Failure.of(failed).code() == FailureCode.BATCH_DEFERRED) {
                pager.shrink();
            }
            throw failed;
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

    /** As the source has them now. It leaves those above the position to {@link #copy}. */
    private void sendAgain(Primary source, Primary target, List<DocumentId> ids)
            throws ClusterException, InterruptedException {
        for (var part : ids.stream().gather(Gatherers.windowFixed(IDS_AT_ONCE)).toList()) {
            clusters.limits().runBatch(() -> {
                deleteIfGone(source, target, part);
                var format = definition.follow(source.index(), target.index());
                Pager.forDocuments()
                        .visit(source, Searchable.query(part.stream().map(DocumentId::id).toList()),
                                SeqNoRange.upTo(writer.position().source().copiedUpTo()), format.maxHits(),
                                format.inSource(), page -> write(source, target, page, UnaryOperator.identity()));
            });
        }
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
            boolean isExplained = new DeleteSearch(inSource, inTarget, hits -> {
                hits.forEach(hit -> gone.add(hit.documentId()));
                if (gone.size() >= IDS_AT_ONCE) {
                    deleteIfGone(source, target, List.copyOf(gone));
                    gone.clear();
                }
            }).run(began);
            deleteIfGone(source, target, List.copyOf(gone));
            var _ = source.awaitDurable();
            if (!isExplained) {
                throw FailureCode.TARGET_LOST_WRITES
                        .exception("shard " + number + " of the target lacks documents that were copied");
            }
        }
        writer.update(position -> position.searchedForDeletes(began));
    }

    /** The lock keeps a document that is created again from being copied between the get and the delete. */
    private void deleteIfGone(Primary source, Primary target, List<DocumentId> ids)
            throws ClusterException, InterruptedException {
        synchronized (writer) {
            var existing = source.get(ids);
            var gone = ids.stream().filter(id -> !existing.containsKey(id.id())).toList();
            if (!gone.isEmpty()) {
                writer.write(target, definition.follow(source.awaitDurable().index(), target.index()), List.of(), gone,
                        UnaryOperator.identity());
            }
        }
    }
}
