package io.evenkeel.lab.bench.kafka;

import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * An index of generated documents, whose ids are 0 and up.
 *
 * @param words in the text of each document. Each takes 7 bytes, and is one of 5,000
 */
record BenchIndex(String name, int shards, int documents, int words) {

    static final int BULK = 2_000;

    private static final List<String> WORDS = IntStream.range(0, 5_000)
            .mapToObj(seed -> new Random(seed).ints(6, 'a', 'z')
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining()))
            .toList();

    BenchIndex named(String other) {
        return new BenchIndex(other, shards, documents, words);
    }

    void create(URI cluster) {
        Indices.call(cluster, "PUT", "/" + name, definition());
    }

    String definition() {
        return """
                {"settings": {"number_of_shards": %d, "number_of_replicas": 0, "refresh_interval": "30s"},
                 "mappings": {"properties": {"price": {"type": "long"}, "text": {"type": "text"}}}}"""
                .formatted(shards);
    }

    /** Creates it with all its documents. */
    void load(URI cluster) {
        create(cluster);
        IntStream.range(0, documents)
                .mapToObj(id -> action(id, id))
                .gather(Gatherers.windowFixed(BULK))
                .forEach(bulk -> send(cluster, bulk));
    }

    String action(int id, long price) {
        String text = new SplittableRandom(price + id).ints(words, 0, WORDS.size())
                .mapToObj(WORDS::get)
                .collect(Collectors.joining(" "));
        return "{\"index\": {\"_id\": \"" + id + "\"}}\n{\"price\": " + price + ", \"text\": \"" + text + "\"}\n";
    }

    void send(URI cluster, List<String> actions) {
        if (Json.tree(Indices.call(cluster, "POST", "/" + name + "/_bulk?filter_path=errors", String.join("", actions)))
                .path("errors")
                .asBoolean()) {
            throw new IllegalStateException(cluster + " has rejected documents");
        }
    }

    void setRefreshInterval(URI cluster, String interval) {
        Indices.call(cluster, "PUT", "/" + name + "/_settings", "{\"refresh_interval\": \"" + interval + "\"}");
    }

    long count(URI cluster) {
        Indices.call(cluster, "POST", "/" + name + "/_refresh", "");
        return Json.tree(Indices.call(cluster, "GET", "/" + name + "/_count", "")).path("count").asLong();
    }

    void delete(URI cluster) {
        Indices.call(cluster, "DELETE", "/" + name, "");
    }
}
