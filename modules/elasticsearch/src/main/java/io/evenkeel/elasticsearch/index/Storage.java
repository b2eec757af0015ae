package io.evenkeel.elasticsearch.index;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.Sources;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a reader must know about how an index stores its documents.
 *
 * @param altersSource whether {@code _source} is filtered, disabled or synthetic
 * @param vectors see {@link Digester}
 * @param hidesVectors whether a read must request vectors explicitly. Since 9.2, Elasticsearch omits them by default
 * @param maxHits the maximum number of hits per search
 * @param refreshInterval how long a write may stay invisible to searches; null if there is no limit
 * @param shards the primary shards of the index, or of all open indices behind the alias or data stream, starting with
 *     the newest index
 */
public record Storage(boolean hasPipeline, boolean hasFinalPipeline, boolean hasSource, boolean altersSource,
        Map<String, Double> vectors, boolean hidesVectors, int maxHits, @Nullable Duration refreshInterval,
        List<Shard> shards) {

    /**
     * The relative storage error by field type. A float has 24 significant bits, and is scaled twice for cosine
     * similarity. A sparse vector keeps 9 bits of each weight.
     */
    private static final Map<String, Double> PRECISIONS =
            Map.of("dense_vector", 5e-7, "knn_vector", 5e-7, "rank_vectors", 5e-7, "sparse_vector", 1 / 256.0);
    public static final int DEFAULT_MAX_HITS = 10_000;

    /** @param index the name of the concrete index, not of an alias */
    public record Shard(String index, int number) {}

    public static Storage read(IndexClient index) throws ClusterException {
        var members = index.cluster()
                .get(index.path() + "/_settings")
                .orThrow()
                .propertyStream()
                .filter(member -> !member.getValue().at("/settings/index/verified_before_close").asBoolean())
                .sorted(Comparator.comparingLong(member -> -Rollover.number(member.getKey())))
                .map(member -> Map.entry(member.getKey(), member.getValue().at("/settings/index")))
                .toList();
        if (members.isEmpty()) {
            throw ClusterException.Kind.REFUSED.exception(index.name() + " is closed");
        }
        var all = members.stream().map(Map.Entry::getValue).toList();
        String newest = index.pathOf(members.getFirst().getKey());
        var mapping = index.cluster().get(newest + "/_mapping").orThrow().findPath("mappings");
        var vectors = findVectors(mapping);
        var shards = members.stream()
                .flatMap(member -> IntStream.range(0, member.getValue().path("number_of_shards").asInt())
                        .mapToObj(number -> new Shard(member.getKey(), number)));
        return new Storage(all.stream().anyMatch(settings -> !pipelines(settings).isEmpty()),
                all.stream().anyMatch(settings -> !settings.path("final_pipeline").asText("_none").equals("_none")),
                Sources.asTree(mapping.path("_source")).path("enabled").asBoolean(true),
                mapping.has("_source") || all.stream().anyMatch(Storage::isSynthetic), vectors,
                !vectors.isEmpty() && canHideVectors(index.cluster(), newest),
                all.stream()
                        .mapToInt(settings -> settings.path("max_result_window").asInt(DEFAULT_MAX_HITS))
                        .min()
                        .orElseThrow(),
                Durations.parse(all.getFirst().path("refresh_interval").asText("1s")).orElse(null), shards.toList());
    }

    /**
     * Returns the ids of the default and the final ingest pipeline of an index, if it has them.
     *
     * @param settings the settings below {@code index}
     */
    public static List<String> pipelines(JsonNode settings) {
        return Stream.of("default_pipeline", "final_pipeline")
                .map(key -> settings.path(key).asText("_none"))
                .filter(name -> !name.equals("_none"))
                .toList();
    }

    private static boolean isSynthetic(JsonNode settings) {
        return settings.path("mode").asText().matches("logsdb|time_series")
                || settings.at("/derived_source/enabled").asBoolean()
                || !settings.at("/mapping/source/mode").asText("stored").equalsIgnoreCase("stored");
    }

    /** Returns the vector fields of a mapping with their precisions, in the form that {@link Digester} expects. */
    public static Map<String, Double> findVectors(JsonNode mapping) {
        var vectors = new HashMap<String, Double>();
        findVectors("", mapping, vectors);
        return vectors;
    }

    private static void findVectors(String prefix, JsonNode object, Map<String, Double> found) {
        object.path("properties").forEachEntry((name, field) -> {
            Optional.ofNullable(PRECISIONS.get(field.path("type").asText()))
                    .ifPresent(precision -> found.put(prefix + name, precision));
            findVectors(prefix + name + ".", field, found);
        });
    }

    /**
     * Returns whether the cluster supports the setting {@code index.mapping.exclude_source_vectors}. Only such a
     * cluster accepts the option that requests vectors explicitly. The value of the setting is ignored, because the
     * cluster reports a wrong default.
     */
    public static boolean canHideVectors(ClusterClient cluster, String path) throws ClusterException {
        return !cluster.get(path + "/_settings/index.mapping.exclude_source_vectors?include_defaults=true")
                .orThrow()
                .findPath("exclude_source_vectors")
                .isMissingNode();
    }

    /** Returns the value of {@code _source} for a search that must return whole documents. */
    public static Object wholeSource(boolean hidesVectors) {
        return hidesVectors ? Map.of("exclude_vectors", false) : true;
    }

    /** Returns whether the {@code _source} that the index returns may differ from the document that was sent to it. */
    public boolean changesDocuments() {
        return hasPipeline || altersSource;
    }

    /**
     * Returns whether a document that is copied from this index could lose fields, or pass through a final pipeline
     * again.
     */
    public boolean changesCopies() {
        return hasFinalPipeline || altersSource;
    }

    /**
     * Returns one digester for both indices, so that a field is treated the same even if only one of them maps it as a
     * vector.
     */
    public Digester digesterWith(Storage other) {
        var both = new HashMap<>(vectors);
        other.vectors.forEach((field, precision) -> both.merge(field, precision, Math::max));
        return new Digester(both);
    }
}
