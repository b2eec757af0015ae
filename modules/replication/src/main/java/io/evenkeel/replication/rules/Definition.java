package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.elasticsearch.definition.OwnSettings;
import io.evenkeel.elasticsearch.index.Storage;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings and the mapping of an index or a template.
 *
 * @param tree the settings below {@code index}, as the cluster has returned them
 * @param own the names of the {@link OwnSettings} that a copy gets too; empty except after {@link #forCopy}
 */
public record Definition(JsonNode tree, JsonNode mapping, Set<String> own) {

    private static final Pattern LIFECYCLE = Pattern.compile(
            "lifecycle\\.name|(plugins|opendistro)\\.index_state_management\\.(policy_id|rollover_alias|auto_manage)");
    private static final String USE_THE_QUEUE = "Write it through the queue, or restore snapshots";

    /** Why the documents of an index cannot be copied exactly, and what to use instead. */
    public record Refusal(String cause, String advice) {}

    /** @param described has {@code settings} and {@code mappings}, as in the cluster state */
    public static Definition of(JsonNode described) {
        var tree = Sources.asTree(described);
        var mappings = tree.path("mappings");
        return new Definition(tree.at("/settings/index"), mappings.has("_doc") ? mappings.path("_doc") : mappings,
                Set.of());
    }

    /**
     * Returns what the copy of this index or template must have. A setting that only the source has for itself stays as
     * it is in the copy, so that a failover does not carry it to the other cluster.
     *
     * @param ofSource the {@link OwnSettings} that apply to it in the source; likewise {@code ofTarget}
     * @param copy null if it does not exist yet
     */
    public Definition forCopy(Map<String, String> ofSource, Map<String, String> ofTarget, @Nullable Definition copy) {
        var inSource = settings();
        var inCopy = copy == null ? Map.<String, JsonNode>of() : copy.settings();
        var changes = new HashMap<String, @Nullable JsonNode>();
        ofSource.keySet()
                .stream()
                .filter(name -> !IndexSettings.isAnalysis(name))
                .forEach(name -> changes.put(name, inCopy.get(name)));
        ofTarget.forEach((name, value) -> changes.put(name, TextNode.valueOf(value)));
        changes.keySet().removeIf(name -> IndexSettings.isAnalysis(name) && !inSource.containsKey(name));
        return new Definition(IndexSettings.with(tree, changes), mapping, Set.copyOf(ofTarget.keySet()));
    }

    /**
     * Names the parts of analyzers in which this index has another value than its cluster should have. Its copy then
     * has an outdated file.
     */
    public List<String> findUnexpected(Map<String, String> own) {
        var settings = settings();
        return own.keySet()
                .stream()
                .filter(name -> IndexSettings.isAnalysis(name) && settings.containsKey(name))
                .filter(name -> !requireNonNull(settings.get(name)).asText().equals(own.get(name)))
                .map(name -> name + " is " + requireNonNull(settings.get(name)).asText()
                        + " in the source, but its own setting names " + own.get(name)
                        + ". If the source has a new file, name the new paths of both clusters")
                .toList();
    }

    /** By their names below {@code index}, such as {@code sort.field}. */
    public SortedMap<String, JsonNode> settings() {
        return IndexSettings.flatten(tree);
    }

    /** Empty if its documents can be copied exactly. */
    public Optional<Refusal> findRefusal() {
        var source = mapping.path("_source");
        Refusal refusal = null;
        if (settings().entrySet()
                .stream()
                .anyMatch(setting -> LIFECYCLE.matcher(setting.getKey()).matches()
                        && !setting.getValue().asText().matches("|false"))) {
            refusal = new Refusal("it has a lifecycle policy", "Write logs through the queue, with mode: append");
        } else if (is("disable_sequence_numbers", "true")) {
            refusal = new Refusal("it has no sequence numbers", USE_THE_QUEUE);
        } else if (!source.path("enabled").asBoolean(true) || is("mapping.source.mode", "disabled")) {
            refusal = new Refusal("it stores no _source", USE_THE_QUEUE);
        } else if (!source.path("includes").isEmpty() || !source.path("excludes").isEmpty()) {
            refusal = new Refusal("its _source is filtered, so a copy would lack fields", USE_THE_QUEUE);
        } else if (source.path("mode").asText().equals("synthetic") || is("mapping.source.mode", "synthetic")
                || is("mode", "logsdb|time_series") || is("derived_source.enabled", "true")) {
            refusal = new Refusal("it rebuilds _source from its fields, so a copy would differ", USE_THE_QUEUE);
        } else if (is("final_pipeline", "(?!_none$).+")) {
            refusal = new Refusal("it has a final pipeline, which would run again in the target",
                    "Make that its default_pipeline");
        } else if (mapping.path("properties")
                .findValuesAsText("type")
                .stream()
                .anyMatch(type -> type.matches("semantic(_text)?"))) {
            refusal = new Refusal("it has a semantic field, which the target would compute again", USE_THE_QUEUE);
        }
        return Optional.ofNullable(refusal);
    }

    private boolean is(String setting, String pattern) {
        var value = settings().get(setting);
        return value != null && value.asText().toLowerCase(Locale.ROOT).matches(pattern);
    }

    /** The most hits, and the most terms, of one search. */
    public int maxHits() {
        var settings = settings();
        int hits = Optional.ofNullable(settings.get("max_result_window"))
                .map(JsonNode::asInt)
                .orElse(Storage.DEFAULT_MAX_HITS);
        return Math.min(hits, Optional.ofNullable(settings.get("max_terms_count")).map(JsonNode::asInt).orElse(hits));
    }

    /** Whether its writes become searchable without a request. */
    public boolean refreshesItself() {
        return !is("refresh_interval", "-1.*");
    }

    /** By their full names. */
    public ObjectNode copiedSettings() {
        var copied = JsonNodeFactory.instance.objectNode();
        settings().forEach((name, value) -> {
            if (IndexSettings.isCopied(name) || own.contains(name)) {
                copied.set("index." + name, value);
            }
        });
        return copied;
    }

    /** The settings that {@link IndexSettings} does not know, and that have another value in the other definition. */
    public List<String> findUnknownSettings(Definition other) {
        var theirs = other.settings();
        return settings().entrySet()
                .stream()
                .filter(each -> IndexSettings.kindOf(each.getKey()) == IndexSettings.Kind.UNKNOWN
                        && !each.getValue().equals(theirs.get(each.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The settings that a copy must change to follow this index. Null resets one. */
    public ObjectNode changesFor(Definition copy) {
        var changes = copiedSettings();
        var settings = settings();
        copy.settings().forEach((name, value) -> {
            if (value.equals(settings.get(name))) {
                changes.remove("index." + name);
            } else if (!settings.containsKey(name) && IndexSettings.isReset(name)) {
                changes.putNull("index." + name);
            }
        });
        // The target would change the number again at once.
        if (copy.is("auto_expand_replicas", "(?!false$).+")) {
            changes.remove("index.number_of_replicas");
        }
        // Otherwise a crash of the target could lose writes that a position already counts.
        if (copy.is("translog.durability", "async")) {
            changes.put("index.translog.durability", "request");
        }
        return changes;
    }

    /**
     * The {@linkplain #changesFor changes} for a closed copy. They also remove the analyzers, similarities and codec
     * that this index no longer has.
     */
    public ObjectNode changesForClosed(Definition copy) {
        var changes = changesFor(copy);
        var settings = settings();
        copy.settings()
                .keySet()
                .stream()
                .filter(name -> IndexSettings.isCopied(name) && !settings.containsKey(name))
                .forEach(name -> changes.putNull("index." + name));
        return changes;
    }

    /** The changes that undo these ones. Both use the full names of the settings, and null to remove one. */
    public ObjectNode undo(ObjectNode changes) {
        var settings = settings();
        var undo = changes.objectNode();
        changes.forEachEntry((name, _) -> undo.set(name, settings.get(name.substring("index.".length()))));
        return undo;
    }

    /** The body of the request that gives a copy this mapping. Empty if it has it. */
    public Optional<JsonNode> mappingFor(Definition copy) {
        if (!(mapping.deepCopy() instanceof ObjectNode update) || mapping.equals(copy.mapping())) {
            return Optional.empty();
        }
        // An update keeps what it does not name.
        copy.mapping()
                .path("runtime")
                .forEachEntry((field, _) -> update.withObjectProperty("runtime").putIfAbsent(field, update.nullNode()));
        if (copy.mapping().has("dynamic_templates")) {
            update.putIfAbsent("dynamic_templates", update.arrayNode());
        }
        return Optional.of(update);
    }
}
