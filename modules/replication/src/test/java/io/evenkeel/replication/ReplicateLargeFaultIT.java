package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopReplication;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.process.FreePorts;
import java.time.Duration;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Large documents after small ones crash no cluster with 1 GiB of heap, with the default batch size. */
@Tag("long")
@Tag("modules")
final class ReplicateLargeFaultIT {

    private static final int SMALL = 8_000;
    private static final int LARGE = 800;

    private final TwoClusters shared = TwoClusters.shared();
    private final List<ElasticsearchNode> nodes =
            Stream.of("large-primary", "large-standby")
                    .map(name -> shared.startAnother(ElasticsearchNodeSpec
                            .alone(name, name, "127.0.0.1", FreePorts.find(), FreePorts.find(), "a")
                            .withHeap(1_024)))
                    .toList();
    private final Shop shop = new Shop(nodes.getFirst().url(), nodes.getLast().url(), shared.processes());
    private final ShopReplication replication = new ShopReplication(shop);

    @AfterEach
    void stop() {
        nodes.forEach(ElasticsearchNode::loseDisk);
    }

    @Test
    void replicationTheComparisonAndTheRewindReadThemAll() throws Exception {
        replication.limit = Duration.ofMinutes(10);
        shop.create("@", 1, "'mappings': {'enabled': false}");
        write(0, "x");
        replication.catchUp();
        assertThat(shop.count(STANDBY, "@")).isEqualTo(SMALL + LARGE);
        replication.assertComparesEqual();

        write(1, "y");
        replication.rewind();

        assertThat(shop.count(PRIMARY, Registry.UNREPLICATED)).isEqualTo(SMALL + LARGE);
        assertThat(nodes).allMatch(ElasticsearchNode::isAlive);
    }

    @Test
    void severalIndicesWithAFewSmallAndThenHugeDocumentsAreCopiedAtOnce() {
        byte[] huge = ("{\"text\": \"" + "x".repeat(10_000_000) + "\"}").getBytes(UTF_8);
        var indices = Stream.generate(() -> new Shop(shop.source, shop.target, shared.processes())).limit(4).toList();
        for (var index : indices) {
            index.create("@", 1, "'mappings': {'enabled': false}");
            index.write("@", IntStream.range(0, 8), 1);
            assertThat(IntStream.range(0, 32)).allMatch(id -> index.put("huge-" + id, huge));
        }
        var all = replication.of("shop-*");
        all.limit = Duration.ofMinutes(10);

        all.catchUp();

        all.assertComparesEqual();
        assertThat(indices).allMatch(index -> index.count(STANDBY, "@") == 40);
        assertThat(nodes).allMatch(ElasticsearchNode::isAlive);
    }

    private void write(int price, String letter) {
        shop.write("@", IntStream.range(0, SMALL), price);
        String document = "{'text': '" + letter.repeat(1_000_000) + "'}";
        for (var ids : IntStream.range(0, LARGE).boxed().gather(Gatherers.windowFixed(10)).toList()) {
            shop.bulk(PRIMARY, "@", ids.stream().map(id -> "{'index': {'_id': 'large-" + id + "'}}\n" + document));
        }
    }
}
