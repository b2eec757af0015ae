package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.testing.Shop;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Writes nested and routed documents to the index {@code @}, and remembers them. It shares no code with replication.
 */
final class SeedLedger {

    private final Shop shop;
    private final Map<String, JsonNode> documents = new ConcurrentHashMap<>();
    private final AtomicInteger price = new AtomicInteger();

    SeedLedger(Shop shop) {
        this.shop = shop;
    }

    void create(int shards, String settings) {
        documents.clear();
        shop.call(PRIMARY, "PUT", "/@", """
                {'settings': {'number_of_shards': %d, %s},
                 'mappings': {'properties': {'parts': {'type': 'nested'}}}}""".formatted(shards, settings));
    }

    /** Creates or updates these documents. Two threads must not write the same one. */
    void write(ClusterId cluster, int from, int to) {
        var written = new HashMap<String, JsonNode>();
        shop.bulk(cluster, "@", IntStream.range(from, to).mapToObj(id -> {
            String document = "{'price': %d, 'parts': [{'n': 1}, {'n': 2}]}".formatted(price.incrementAndGet());
            written.put(key(id), Json.tree(shop.expand(document)));
            return action("index", id) + "\n" + document;
        }));
        documents.putAll(written);
    }

    void delete(ClusterId cluster, int from, int to) {
        shop.bulk(cluster, "@", IntStream.range(from, to).mapToObj(id -> action("delete", id)));
        IntStream.range(from, to).forEach(id -> documents.remove(key(id)));
    }

    /** Creates, updates and deletes some documents. */
    void change(ClusterId cluster) {
        int first = price.get() % 90;
        write(cluster, first, first + 5);
        write(cluster, 1_000 + price.get(), 1_005 + price.get());
        delete(cluster, first + 3, first + 8);
    }

    private static String action(String kind, int id) {
        return "{'%s': {'_id': '%d'%s}}".formatted(kind, id, id % 5 == 0 ? ", 'routing': 'r" + id % 7 + "'" : "");
    }

    private static String key(int id) {
        return id + (id % 5 == 0 ? "/r" + id % 7 : "");
    }

    void assertHeldBy(ClusterId cluster) {
        assertThat(Shop.differences(documents, shop.documents(cluster, "@"))).isEmpty();
    }
}
