package io.evenkeel.replication.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.LabException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Numbered log lines under one name, with a ledger of what the clusters have acknowledged. */
public final class Logs {

    /** {@link Shop} would replace the at sign. */
    public static final String TIMESTAMP = "\\u0040timestamp";

    /** @param text the value of the field {@code text} */
    public record Line(String index, String id, String text) {}

    public final String name;

    /** By the number of the line. */
    public final NavigableMap<Integer, Line> ledger = new ConcurrentSkipListMap<>();
    private final Shop shop;
    private final AtomicInteger numbers = new AtomicInteger();

    public Logs(Shop shop, String name) {
        this.shop = shop;
        this.name = shop.expand(name);
    }

    /** Creates or replaces the template of the data stream. */
    public void define(ClusterId cluster, int shards, String fields) {
        shop.call(cluster, "PUT", "/_index_template/" + name, """
                {'index_patterns': ['%s'], 'data_stream': {}, 'template': {
                  'settings': {'number_of_shards': %d, 'number_of_replicas': 0}, 'mappings': {'properties': {%s}}}}"""
                .formatted(name, shards, fields));
    }

    /** Returns the numbers of the new lines. Every seventh has a number that an upsert would shorten. */
    public List<Integer> ship(ClusterId cluster, int lines) {
        return ship(cluster, name, lines);
    }

    public List<Integer> ship(ClusterId cluster, String index, int lines) {
        var shipped = IntStream.generate(numbers::incrementAndGet).limit(lines).boxed().toList();
        for (var part : shipped.stream().gather(Gatherers.windowFixed(5_000)).toList()) {
            var items = shop.call(cluster, "POST", "/" + index + "/_bulk",
                    part.stream()
                            .map(n -> "{'create': {}}\n{'%s': '2027-01-01', 'n': %d, 'text': 'new', 'took': %s}\n"
                                    .formatted(TIMESTAMP, n, n % 7 == 0 ? "1.10" : "0.5"))
                            .collect(Collectors.joining()))
                    .path("items");
            for (int i = 0; i < part.size(); i++) {
                var item = items.path(i).path("create");
                assertThat(item.path("status").asInt()).as("%s", item).isEqualTo(201);
                ledger.put(part.get(i), new Line(item.path("_index").asText(), item.path("_id").asText(), "new"));
            }
        }
        return shipped;
    }

    public void update(ClusterId cluster, int number, String text) {
        var line = ledger.get(number);
        shop.call(cluster, "POST", "/" + line.index() + "/_update/" + line.id(), "{'doc': {'text': '" + text + "'}}");
        ledger.put(number, new Line(line.index(), line.id(), text));
    }

    public void delete(ClusterId cluster, int number) {
        var line = ledger.remove(number);
        shop.call(cluster, "DELETE", "/" + line.index() + "/_doc/" + line.id(), "");
    }

    public void rollOver(ClusterId cluster) {
        shop.call(cluster, "POST", "/" + name + "/_rollover", "");
    }

    /** Deletes the oldest generation, as a policy does. */
    public void expire(ClusterId cluster) {
        String oldest = indexOf(generations(cluster).getFirst());
        var numbersInIt =
                shop.documents(cluster, oldest).values().stream().map(line -> line.path("n").asInt()).toList();
        shop.call(cluster, "DELETE", "/" + oldest, "");
        numbersInIt.forEach(ledger::remove);
    }

    public String indexOf(int generation) {
        return ".ds-%s-%06d".formatted(name, generation);
    }

    /** The members of the stream, or an empty list if the cluster has no such stream. */
    public List<Integer> generations(ClusterId cluster) {
        return shop.get(cluster, "/_data_stream/" + name)
                .findValuesAsText("index_name")
                .stream()
                .map(index -> Integer.valueOf(index.substring(index.length() - 6)))
                .toList();
    }

    /** Checks that a search of the name finds each line of the ledger once, and no other. */
    public void assertComplete(ClusterId cluster) {
        shop.call(cluster, "POST", "/" + name + "/_refresh", "");
        var found = shop.documents(cluster, name).values();
        assertThat(shop.count(cluster, name)).as("the lines in %s", cluster).isEqualTo(ledger.size());
        assertThat(
                found.stream().map(line -> line.path("n").asInt() + "=" + line.path("text").asText()).sorted().toList())
                .isEqualTo(ledger.entrySet()
                        .stream()
                        .map(each -> each.getKey() + "=" + each.getValue().text())
                        .sorted()
                        .toList());
    }

    /** The same for both clusters, which must also have each line in the same index, with the same digits. */
    public void assertCompleteInBoth() {
        TwoClusters.BOTH.forEach(this::assertComplete);
        assertThat(describe(TwoClusters.STANDBY)).isEqualTo(describe(TwoClusters.PRIMARY));
    }

    public void awaitCompleteInBoth() {
        await().atMost(Shop.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(LabException.class)
                .untilAsserted(this::assertCompleteInBoth);
    }

    /** The first 10,000 lines, unparsed. */
    private String describe(ClusterId cluster) {
        return Indices
                .call(shop.url(cluster), "GET", "/" + name
                        + "/_search?size=10000&sort=n&filter_path=hits.hits._index,hits.hits._id,hits.hits._source", "")
                .replace(" ", "");
    }
}
