package io.evenkeel.elasticsearch.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.index.Digester;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Normalizes definitions for comparison. It removes everything that does not affect search results, and the defaults
 * that each engine version fills in by itself. No I/O.
 */
public final class Canonical {

    private static final Map<String, String> MAPPING_DEFAULTS =
            Map.of("dynamic", "true", "date_detection", "true", "numeric_detection", "false", "subobjects", "true");
    /**
     * The default {@code index_options} types of a vector field, which a comparison ignores. If a mapping names no
     * type, Elasticsearch 8 and 9 fill in different ones.
     */
    private static final Set<String> DEFAULT_GRAPHS = Set.of("hnsw", "int8_hnsw", "bbq_hnsw");
    private static final List<String> NOTES = List.of("_meta", "description", "version", "deprecated", "created_date",
            "created_date_millis", "modified_date", "modified_date_millis");

    private Canonical() {}

    /**
     * Returns the index settings that are compared, with defaults filled in. Unknown settings are included.
     *
     * @param settings the settings below {@code index}
     */
    static ObjectNode settings(JsonNode settings) {
        var kept = JsonNodeFactory.instance.objectNode();
        IndexSettings.SECTIONS.stream().filter(settings::has).forEach(name -> kept.set(name, settings.get(name)));
        IndexSettings.DEFAULTS.forEach(kept::put);
        IndexSettings.flatten(settings).forEach((name, value) -> {
            var single = value.size() == 1 ? value.path(0) : value;
            if (IndexSettings.DEFAULTS.containsKey(name) || IndexSettings.FLAGS.contains(name)
                    || IndexSettings.kindOf(name) == IndexSettings.Kind.UNKNOWN) {
                kept.set(name, single.isArray() ? single : kept.textNode(single.asText()));
            }
        });
        return kept;
    }

    static ObjectNode mapping(JsonNode mapping) {
        var kept = copy(mapping.has("_doc") ? mapping.path("_doc") : mapping);
        kept.remove(List.of("_meta", "_data_stream_timestamp"));
        MAPPING_DEFAULTS.forEach((key, byDefault) -> {
            if (!kept.has(key)) {
                kept.put(key, byDefault);
            }
        });
        if (kept.has("_source")) {
            kept.set("_source", Sources.asTree(kept.path("_source")));
        }
        cleanFields(kept.withObjectProperty("properties"));
        return kept;
    }

    private static void cleanFields(JsonNode fields) {
        for (var each : fields) {
            if (each instanceof ObjectNode field) {
                field.putIfAbsent("type", field.textNode("object"));
                field.remove("meta");
                var graph = field.path("index_options");
                if (DEFAULT_GRAPHS.contains(graph.path("type").asText()) && graph.path("m").asInt(16) == 16
                        && graph.path("ef_construction").asInt(100) == 100) {
                    field.remove("index_options");
                }
                cleanFields(field.path("properties"));
                cleanFields(field.path("fields"));
            }
        }
    }

    /** Normalizes an alias. The write index is ignored, because it differs while only one cluster has rolled over. */
    static ObjectNode alias(JsonNode alias) {
        return copy(alias).remove(List.of("is_write_index", "is_hidden"));
    }

    /** Normalizes an index template, a component template or a legacy template. */
    public static ObjectNode template(JsonNode template) {
        return template(template, content(template).at("/settings/index"));
    }

    /** Normalizes a template, using these settings instead of its own. */
    static ObjectNode template(JsonNode template, JsonNode settings) {
        var content = content(template);
        var kept = copy(template).retain("index_patterns", "composed_of", "priority", "order");
        kept.put("data_stream", template.has("data_stream"));
        kept.putIfAbsent("composed_of", kept.arrayNode());
        kept.set("settings", settings(settings));
        kept.set("mappings", mapping(content.path("mappings")));
        kept.set("aliases", aliases(content.path("aliases")));
        return kept;
    }

    /** Returns the part of a template that has its settings, mappings and aliases. */
    public static JsonNode content(JsonNode template) {
        return template.has("template") ? template.path("template") : template;
    }

    /** Returns the aliases of an index or a template, without those that have a reserved name. */
    public static ObjectNode aliases(JsonNode aliases) {
        return copy(aliases)
                .remove(aliases.propertyStream().map(Map.Entry::getKey).filter(ReservedNames::contains).toList());
    }

    /** Normalizes a pipeline, a stored script or a synonym set. */
    static ObjectNode shared(String path, JsonNode definition) {
        if (SynonymSets.isSet(path)) {
            return SynonymSets.normalize(definition);
        }
        return ClusterMetadata.isScript(path) ? script(definition) : copy(definition).remove(NOTES);
    }

    /** The content type decides how a search template escapes its parameters. Each version spells JSON differently. */
    private static ObjectNode script(JsonNode script) {
        var kept = copy(script).retain("lang", "source");
        String type = script.at("/options/content_type").asText("application/json");
        return type.startsWith("application/json") ? kept : kept.put("content_type", type);
    }

    /** Returns the digest of a pipeline, a stored script or a synonym set. It is equal if they have the same effect. */
    public static long digest(String path, JsonNode definition) {
        return digest(shared(path, Sources.asTree(definition)));
    }

    /** Returns the digest of a normalized definition. Replication stores it, so it must never change. */
    public static long digest(JsonNode normalized) {
        return Digester.PLAIN.digest(normalized.toString().getBytes(UTF_8)).digest();
    }

    /** Returns whether the engine installed this template or pipeline. Built-in definitions differ between versions. */
    public static boolean isBuiltIn(JsonNode definition) {
        return definition.at("/_meta/managed").asBoolean() && definition.at("/_meta/package").isMissingNode();
    }

    /** Kibana also labels the pipelines that it creates for a user's index as built-in, but adds its own name. */
    public static boolean isOfTheEngine(JsonNode definition) {
        return isBuiltIn(definition) && definition.at("/_meta/managed_by").isMissingNode();
    }

    private static ObjectNode copy(JsonNode node) {
        return node instanceof ObjectNode object ? object.deepCopy() : JsonNodeFactory.instance.objectNode();
    }
}
