package io.evenkeel.replication.shard;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.testing.ShopFixture;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends the same random operations to {@link MemoryShard} and to a real shard, and compares each response. */
@Tag("slow")
@Tag("on-whole-opensearch")
@Tag("on-elasticsearch-8")
final class TargetShardContractFaultIT extends ShopFixture {

    private final Random random = new Random(Long.getLong("seed", 0));
    private final MemoryShard model = new MemoryShard();
    @AutoClose
    private final ClusterClient client = replication.connectAsSuperuser(PRIMARY);
    private final ReplicatedCluster cluster = new ReplicatedCluster(client);
    private final Clusters context = new Clusters(cluster, cluster, 1, InstantSource.system());

    @Test
    void eachOperationOnDocumentsHasTheSameResult() throws Exception {
        shop.create("@", 1, "'mappings': {'properties': {'price': {'type': 'long'}}}");
        for (int round = 0; round < 3; round++) {
            // A promotion, and a request without tombstones, may or may not drop the tombstones of other documents.
            String prefix = round + "-";
            var ids = IntStream.range(0, 4).mapToObj(id -> new DocumentId(prefix + id, null)).toList();
            var real = connect();
            for (int request = 0; request < 8; request++) {
                var writes = IntStream.range(0, 8).mapToObj(_ -> chooseWrite(ids)).toList();
                assertThat(describe(real.write(writes))).isEqualTo(describe(model.write(writes)));
            }
            assertThat(read(real, ids)).isEqualTo(read(model, ids));

            var lowering = ids.stream()
                    .map(id -> new Hit(id.id(), null, 0, 0, 0, "{}".getBytes(UTF_8)))
                    .flatMap(hit -> Batch.lowering(hit, model.documents.get(hit.id())).stream())
                    .toList();
            assertThat(describe(real.withoutTombstones(() -> real.write(lowering))))
                    .isEqualTo(describe(model.withoutTombstones(() -> model.write(lowering))));
            assertThat(shop.get(PRIMARY, "/@/_settings").toString()).doesNotContain("gc_deletes");

            shop.call(PRIMARY, "POST", "/@/_close?wait_for_active_shards=1", "");
            shop.call(PRIMARY, "POST", "/@/_open?wait_for_active_shards=1", "");
            for (long term = connect().term(); model.term() < term;) {
                model.promote(0);
            }
            var old = model.documents.get(prefix + 0);
            var update = List.of(new Write(old.id(), null, old.source(), Hit.conditionToReplace(old, null)));
            assertThat(describe(connect().write(update))).isEqualTo(describe(model.write(update)));
            assertThat(read(connect(), ids)).isEqualTo(read(model, ids));
        }
    }

    @Test
    void aPositionIsWrittenOnlyOverTheOneThatWasRead() throws ClusterException {
        var stats = new ShardStats("node", "history", -1, -1, 0);
        var first = Position.start(stats, 1, stats);
        for (var store : List.of(model, new RemoteTargetShard.Positions(context.store(), shop.name, 0))) {
            assertThat(store.read(null)).isNull();
            var created = store.write(first, null);
            assertThat(store.write(first, null)).isNull();
            assertThat(store.read(created)).isSameAs(created);
            assertThat(store.write(first.withTerm(2), created)).isNotNull();
            assertThat(store.write(first.withTerm(3), created)).isNull();
            assertThat(store.read(created).value()).isEqualTo(first.withTerm(2));
        }
    }

    private TargetShard connect() throws ClusterException {
        var index = requireNonNull(cluster.state().readCatalog(shop.name).indices().get(shop.name));
        var definition = new IndexDefinition(context);
        return new RemoteTargetShard(PrimaryShard.read(cluster, index, 0), definition,
                definition.readFormat(null, index), context.limits());
    }

    private Write chooseWrite(List<DocumentId> ids) {
        String id = ids.get(random.nextInt(ids.size())).id();
        var existing = model.documents.get(id);
        long version = Math.max(0, (existing == null ? 3 : existing.version()) + random.nextInt(-2, 4));
        byte[] content =
                (random.nextInt(10) == 0 ? MemoryShard.MALFORMED : "{\"price\":" + version + "}").getBytes(UTF_8);
        return switch (random.nextInt(5)) {
            case 0 -> new Write(id, null, content, new Write.Absent());
            case 1 -> new Write(id, null, content, new Write.Newer(version));
            case 2 -> new Write(id, null, content, new Write.Version(version));
            default -> new Write(id, null, existing != null && random.nextBoolean() ? null : content,
                    Hit.conditionToReplace(existing, null));
        };
    }

    private static List<String> describe(List<TargetShard.Result> results) {
        return results.stream()
                .map(result -> result.outcome() instanceof WriteOutcome.Refused ? "refused" : result.toString())
                .toList();
    }

    private static List<Object> read(TargetShard shard, List<DocumentId> ids) throws Exception {
        var seen = new ArrayList<Object>(List.of(shard.readEnd()));
        var found = shard.get(ids);
        ids.stream()
                .map(id -> found.get(id.id()))
                .forEach(hit -> seen.add(hit == null ? "" : List.of(hit.seqNo(), hit.primaryTerm(), hit.version())));
        try (var view = shard.open()) {
            long middle = view.end() - 3;
            view.readAbove(middle,
                    page -> page.forEach(hit -> seen.add(hit.id() + new String(hit.source(), UTF_8) + hit.seqNo())));
            seen.addAll(List.of(view.end(), view.term(), view.countUpTo(middle),
                    view.lookUp(ids.stream().map(DocumentId::id).toList()), view.isCurrent()));
        }
        return seen;
    }
}
