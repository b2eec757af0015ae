package io.evenkeel.replication.shard;

import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Pager;
import io.evenkeel.replication.cluster.PointInTime;
import io.evenkeel.replication.cluster.Primary;
import io.evenkeel.replication.cluster.Searchable;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.DeleteSearch;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.elasticsearch.DocumentId;
import io.evenkeel.writer.elasticsearch.DocumentReader;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;

/** Follows one shard. One thread may copy while another one searches for deletes. */
public final class ShardCopy {

    /** Another process has moved the position. */
    public static final Obstacle TAKEN = Obstacle.Kind.STALLED.because("another process is copying it");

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
    public void verify(Primary source, Primary target) throws ObstacleException {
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

    private void requireHistories(Primary source, Primary target) throws ObstacleException {
        var known = writer.position().source();
        var loss = writer.position().findLoss(source.stats(), target.stats());
        if (loss.isPresent()) {
            throw writer.stop(loss.get());
        }
        // An older disk image keeps the history, and gives copied sequence numbers to new writes.
        clusters.source().index(source.index().name()).refresh();
        var last = source.find(Searchable.query(SeqNoRange.upTo(known.copiedUpTo())), 1,
                Map.of("sort", Map.of("_seq_no", "desc")), false);
        if (source.term() < known.term() || last.stream().anyMatch(hit -> hit.primaryTerm() > known.term())) {
            throw writer.stop(Position.SOURCE_LOSS);
        }
        writer.update(position -> position.copied(known.copiedUpTo(), 0, source.term()));
    }

    /** Stops if another program has written to the target. */
    public void audit(Primary source, Primary target) throws ObstacleException, InterruptedException {
        if (target.stats().maxSeqNo() > writer.position().target().ownUpTo()) {
            writer.audit(target.index(), definition.follow(source.index(), target.index()));
        }
    }

    /** Copies the documents up to the global checkpoint. Refresh the source between reading that and this call. */
    public void copy(Primary source, Primary target) throws ObstacleException, InterruptedException {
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
            throws ObstacleException, InterruptedException {
        var format = definition.follow(source.awaitDurable().index(), target.index());
        try {
            writer.write(target, format, documents, List.of(), advance);
        } catch (ObstacleException failed) {
            if (failed.obstacle().kind() == Obstacle.Kind.STALLED) {
                pager.shrink();
            }
            throw failed;
        }
    }

    /** Sends the rejected documents again, as the source has them now. */
    public void retryRejected(Primary source, Primary target) throws ObstacleException, InterruptedException {
        var rejected = writer.position()
                .rejected()
                .entrySet()
                .stream()
                .map(each -> new DocumentId(each.getKey(), each.getValue().routing()));
        for (var part : rejected.gather(Gatherers.windowFixed(IDS_AT_ONCE)).toList()) {
            clusters.limits().runBatch(() -> {
                deleteIfGone(source, target, part);
                var format = definition.follow(source.index(), target.index());
                long end = writer.position().source().copiedUpTo();
                var retries = Pager.forDocuments();
                for (long after = -1; after < end;) {
                    var page = retries.next(source, Searchable.query(part.stream().map(DocumentId::id).toList()),
                            new SeqNoRange(after, end), format.maxHits(), format.inSource());
                    if (!page.hits().isEmpty()) {
                        write(source, target, page.hits(), UnaryOperator.identity());
                    }
                    after = page.end();
                }
            });
        }
    }

    /** @param began read before the last refresh of the target */
    public void searchForDeletes(IndexMetadata original, IndexMetadata copy, Position began)
            throws ObstacleException, InterruptedException {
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
                throw Obstacle.Kind.NEEDS_RESTORE
                        .exception("shard " + number + " of the target lacks documents that were copied");
            }
        }
        writer.update(position -> position.searchedForDeletes(began));
    }

    /** The lock keeps a document that is created again from being copied between the get and the delete. */
    private void deleteIfGone(Primary source, Primary target, List<DocumentId> ids)
            throws ObstacleException, InterruptedException {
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
