package io.evenkeel.replication.shard;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.StateStore.Stored;
import io.evenkeel.replication.definition.IndexDefinition.Request;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.KeptVersions;
import io.evenkeel.replication.rules.Position;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A process that copies one {@link MemoryShard} to another with the real {@link ShardWriter}, as a pass does. */
final class ModelProcess implements TargetShard, TargetShard.PositionStore {

    /** What happens between a process and the target. */
    interface Network {

        /** Runs before and after each request. It may let others act, or crash the process. */
        void pause();

        /**
         * Delivers a bulk request, now or later.
         *
         * @param target applies writes
         */
        List<Result> send(List<Write> writes, Function<List<Write>, List<Result>> target) throws ClusterException;
    }

    private static final int PAGE = 3;

    private final MemoryShard source;
    private final MemoryShard target;
    private final boolean keepsVersions;
    private final Network network;
    private final ShardWriter writer = new ShardWriter(this, InstantSource.fixed(Instant.EPOCH));
    private boolean keepsTombstones = true;
    private long term;

    ModelProcess(MemoryShard source, MemoryShard target, boolean keepsVersions, Network network) {
        this.source = source;
        this.target = target;
        this.keepsVersions = keepsVersions;
        this.network = network;
    }

    /** Copies one page, and searches for deletes. Returns whether it has found the copy complete. */
    boolean poll() throws InterruptedException {
        try {
            verify();
            copyAgain(writer.position().findDue());
            copyPage();
            searchForDeletes();
            return writer.position().isComplete(stats(source)) && writer.position().target().ownUpTo() == readEnd();
        } catch (ClusterException _) {
            return false;
        }
    }

    private static ShardStats stats(MemoryShard shard) {
        return new ShardStats("node", "history", shard.readEnd(), shard.readEnd(), shard.documents.size());
    }

    private void verify() throws ClusterException, InterruptedException {
        if (!writer.load()) {
            writer.store(Position.start(stats(source), 1, stats(target))
                    .withVersions(keepsVersions ? KeptVersions.startingAfter(-1) : null));
        }
        writer.requireNotStopped();
        term = target.term();
        if (readEnd() > writer.position().target().ownUpTo()) {
            writer.audit(this);
        }
    }

    private void copyAgain(List<DocumentId> ids) throws ClusterException, InterruptedException {
        if (!ids.isEmpty()) {
            long copiedUpTo = writer.position().source().copiedUpTo();
            var found = source.get(ids).values().stream().filter(hit -> hit.seqNo() <= copiedUpTo).toList();
            writer.write(this, found, List.of(), ShardWriter.Advance.NONE);
            writer.update(position -> position.verified(ids.stream()
                    .map(DocumentId::id)
                    .filter(id -> found.stream().noneMatch(hit -> hit.id().equals(id)))
                    .toList()));
        }
    }

    private void copyPage() throws ClusterException, InterruptedException {
        long copiedUpTo = writer.position().source().copiedUpTo();
        var page = source.documents.values()
                .stream()
                .filter(hit -> hit.seqNo() > copiedUpTo)
                .sorted(Comparator.comparingLong(Hit::seqNo))
                .limit(PAGE)
                .toList();
        boolean isLast = page.size() < PAGE;
        long end = isLast ? source.readEnd() : page.getLast().seqNo();
        if (end > writer.position().source().writtenUpTo()) {
            writer.write(this, page, List.of(), position -> {
                var copied = position.copied(end, page.stream().map(Hit::seqNo).toList());
                return isLast ? copied.reachedEnd() : copied;
            });
        }
    }

    private void searchForDeletes() throws ClusterException, InterruptedException {
        var began = writer.position();
        if (began.mayLackDeletes() && began.unverified().isEmpty()) {
            var gone = target.documents.values()
                    .stream()
                    .filter(hit -> !source.documents.containsKey(hit.id()))
                    .map(Hit::documentId)
                    .toList();
            long sourceEnd = source.readEnd();
            writer.write(this, List.of(), gone, ShardWriter.Advance.NONE);
            if (writer.position().source().writtenUpTo() >= sourceEnd) {
                writer.update(position -> position.searchedForDeletes(began));
            }
        }
    }

    private <T> T respond(T response) {
        network.pause();
        return response;
    }

    @Override
    public @Nullable Stored<Position> read(@Nullable Stored<Position> known) {
        return respond(target.read(known));
    }

    @Override
    public @Nullable Stored<Position> write(Position next, @Nullable Stored<Position> expected)
            throws ClusterException {
        network.pause();
        return respond(target.write(next, expected));
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public long readEnd() {
        return respond(target.readEnd());
    }

    @Override
    public long digest(byte[] document) {
        return target.digest(document);
    }

    @Override
    public Map<String, Hit> get(List<DocumentId> ids) {
        return respond(target.get(ids));
    }

    @Override
    public List<Result> write(List<Write> writes) throws ClusterException {
        boolean seesTombstones = keepsTombstones;
        return respond(network.send(writes, sent -> target.write(sent, seesTombstones)));
    }

    @Override
    public <T> T withoutTombstones(Request<T> request) throws ClusterException {
        keepsTombstones = false;
        try {
            network.pause();
            return request.send();
        } finally {
            keepsTombstones = true;
        }
    }

    @Override
    public View open() {
        return target.open(network::pause);
    }

    static ClusterException timeout() {
        return FailureCode.TRANSIENT.exception("no response");
    }
}
