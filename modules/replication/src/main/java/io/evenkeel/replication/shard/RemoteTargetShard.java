package io.evenkeel.replication.shard;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.PointInTime;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.cluster.StateStore.Stored;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.definition.ReadFormat;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.replication.rules.ShardListing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@link TargetShard} in a real cluster. */
record RemoteTargetShard(PrimaryShard shard, IndexDefinition definition, ReadFormat format, ConcurrencyLimits limits)
        implements TargetShard {

    /** The position of a shard in the hidden index of the target. */
    record Positions(StateStore store, String copyUuid, int number) implements PositionStore {

        @Override
        public @Nullable Stored<Position> read(@Nullable Stored<Position> known) throws ClusterException {
            return store.readPosition(copyUuid, number, known);
        }

        @Override
        public @Nullable Stored<Position> write(Position next, @Nullable Stored<Position> expected)
                throws ClusterException {
            return store.writePosition(copyUuid, number, next, expected);
        }
    }

    @Override
    public long term() {
        return shard.term();
    }

    @Override
    public long readEnd() throws ClusterException {
        return shard.cluster().readStats(shard.index(), shard.number()).maxSeqNo();
    }

    @Override
    public long digest(byte[] document) {
        return format.digester().digest(document).digest();
    }

    @Override
    public Hit asCreated(Hit document) {
        byte[] source = document.source();
        if (source == null || !shard.index().isBacking()) {
            return document;
        }
        byte[] stored = format.upserts().asStored(source);
        return Arrays.equals(stored, source)
                ? document
                : new Hit(document.id(), document.routing(), document.seqNo(), document.primaryTerm(),
                        document.version(), stored);
    }

    @Override
    public Map<String, Hit> get(List<DocumentId> ids) throws ClusterException {
        return shard.get(ids, format.maxHits());
    }

    @Override
    public List<Result> write(List<Write> writes) throws ClusterException {
        var request = new BulkRequest(writes, shard.index().name(), false);
        byte[] body = request.body();
        var response = shard.cluster().bulk(shard.index(), body);
        var results = new ArrayList<Result>();
        for (var outcome : request.evaluate(response)) {
            var item = response.body().path("items").path(results.size());
            results.add(new Result(outcome, item.findPath("_seq_no").asLong(-1), item.findPath("_version").asLong(-1)));
        }
        shard.cluster().counters().countBulk((int) results.stream().filter(Result::isApplied).count(), body.length);
        return results;
    }

    @Override
    public <T> T withoutTombstones(IndexDefinition.Request<T> request) throws ClusterException {
        return definition.withoutTombstones(shard.index(), request);
    }

    @Override
    public View open() throws ClusterException, InterruptedException {
        var durable = PrimaryShard.read(shard.cluster(), shard.index(), shard.number()).awaitDurable();
        durable.refresh();
        return new RemoteView(durable, new PointInTime(durable, format.maxHits(), limits), format);
    }

    private record RemoteView(PrimaryShard shard, PointInTime documents, ReadFormat format) implements View {

        @Override
        public long end() {
            return shard.stats().maxSeqNo();
        }

        @Override
        public long term() {
            return shard.term();
        }

        @Override
        public void readAbove(long seqNo, ShardListing.Visitor visitor) throws ClusterException, InterruptedException {
            documents.read(SeqNoRange.above(seqNo), format.inTarget(), visitor);
        }

        @Override
        public long countUpTo(long seqNo) throws ClusterException {
            return documents.countUpTo(seqNo);
        }

        @Override
        public Map<String, Long> lookUp(List<String> ids) throws ClusterException {
            return documents.lookUp(ids);
        }

        @Override
        public boolean isCurrent() throws ClusterException, InterruptedException {
            return shard.awaitDurable().stats().maxSeqNo() == end();
        }

        @Override
        public void close() throws ClusterException {
            documents.close();
        }
    }
}
