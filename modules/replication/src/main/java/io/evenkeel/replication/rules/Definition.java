package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.elasticsearch.index.IndexVersion;
import io.evenkeel.elasticsearch.index.Storage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings and the mapping of an index or a template. It computes the changes that a copy needs.
 *
 * @param tree the settings below {@code index}, as the cluster returned them
 * @param own the names of the settings that a copy also receives, such as {@link PerClusterSettings}; empty except in
 *     the results of {@link #forCopy} and {@link #withCopied}
 */
public record Definition(JsonNode tree, JsonNode mapping, Set<String> own) {

    /**
     * Extracts the settings and mappings from a cluster's description of an index.
     *
     * @param described an object with {@code settings} and {@code mappings}, as in the cluster state
     */
    public static Definition of(JsonNode described) {
        var tree = Sources.asTree(described);
        var mappings = tree.path("mappings");
        return new Definition(tree.at("/settings/index"), mappings.has("_doc") ? mappings.path("_doc") : mappings,
                Set.of());
    }

    /**
     * Returns the definition that the copy of this index or template must have. If only the source has a per-cluster
     * value for a setting, the copy keeps its current value, so that a failover does not carry the setting to the other
     * cluster.
     *
     * @param ofSource the {@link PerClusterSettings} that apply to this index in the source
     * @param ofTarget the {@link PerClusterSettings} that apply to it in the target
     * @param copy the current definition of the copy; null if it does not exist yet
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
     * Returns a message for each analysis setting, such as the path of a synonym file, in which this source index
     * differs from the per-cluster value that is configured for its cluster. The copy then uses an outdated file.
     */
    public List<String> findUnexpected(Map<String, String> own) {
        var settings = settings();
        return own.keySet()
                .stream()
                .filter(name -> IndexSettings.isAnalysis(name) && settings.containsKey(name))
                .filter(name -> !requireNonNull(settings.get(name)).asText().equals(own.get(name)))
                .map(name -> name + " is " + requireNonNull(settings.get(name)).asText()
                        + " in the source, but its per-cluster setting is " + own.get(name)
                        + ". If the source has a new file, name the new paths of both clusters")
                .toList();
    }

    /** Returns the settings by their dotted names below {@code index}, such as {@code sort.field}. */
    public SortedMap<String, JsonNode> settings() {
        return IndexSettings.flatten(tree);
    }

    /** Returns why not even an existing copy can follow this index. {@link RefusalRules} has all refusals. */
    public Optional<Refusal> findRefusal() {
        return RefusalRules.findUncopyable(this);
    }

    public boolean isReadOnly() {
        return is("blocks.write", "true") || is("blocks.read_only", "true");
    }

    public IndexVersion createdBy() {
        String created = value("version.created");
        return new IndexVersion(created == null ? 0 : Integer.parseInt(created));
    }

    /** Returns the explicit value of a setting, or null if the index has none. */
    public @Nullable String value(String setting) {
        var value = settings().get(setting);
        return value == null ? null : value.asText();
    }

    boolean is(String setting, String pattern) {
        String value = value(setting);
        return value != null && value.toLowerCase(Locale.ROOT).matches(pattern);
    }

    /**
     * Returns this definition with settings that a copy receives, whatever their kind.
     *
     * @param changes the new values by their dotted names. Null removes a setting
     */
    public Definition withCopied(Map<String, @Nullable JsonNode> changes) {
        var names = new HashSet<>(own);
        names.addAll(changes.keySet());
        return new Definition(IndexSettings.with(tree, changes), mapping, Set.copyOf(names));
    }

    /** Returns the maximum number of hits, and of terms, that one search of this index may have. */
    public int maxHits() {
        var settings = settings();
        var window = settings.get("max_result_window");
        var terms = settings.get("max_terms_count");
        int hits = window == null ? Storage.DEFAULT_MAX_HITS : window.asInt();
        return terms == null ? hits : Math.min(hits, terms.asInt());
    }

    /** Returns whether automatic refresh is on, so that writes become searchable without a request. */
    public boolean refreshesItself() {
        return !is("refresh_interval", "-1.*");
    }

    /** Returns the settings that a copy receives, by their full names. */
    public ObjectNode copiedSettings() {
        var copied = JsonNodeFactory.instance.objectNode();
        settings().forEach((name, value) -> {
            if (IndexSettings.isCopied(name) || own.contains(name)) {
                copied.set("index." + name, value);
            }
        });
        return copied;
    }

    /** Returns the mapping and the {@link #copiedSettings}, as a request for a new index or a template names them. */
    public ObjectNode toRequest() {
        var request = JsonNodeFactory.instance.objectNode();
        request.set("settings", copiedSettings());
        return request.set("mappings", mapping.isObject() ? mapping : request.objectNode());
    }

    /**
     * Returns the names of the settings that {@link IndexSettings} does not know, and that the given definition lacks
     * or has with a different value.
     */
    public List<String> findUnknownSettings(Definition other) {
        var theirs = other.settings();
        return settings().entrySet()
                .stream()
                .filter(each -> IndexSettings.kindOf(each.getKey()) == IndexSettings.Kind.UNKNOWN
                        && !each.getValue().equals(theirs.get(each.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the settings that an open copy must change to match this index. A null value resets a setting. */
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
        // Do not copy the number of replicas to an index with auto-expanding replicas, because the target would
        // immediately change it again.
        if (copy.is("auto_expand_replicas", "(?!false$).+")) {
            changes.remove("index.number_of_replicas");
        }
        // Force a synchronous translog. With an asynchronous one, a crash of the target could lose writes that a
        // position already counts as copied.
        if (copy.is("translog.durability", "async")) {
            changes.put("index.translog.durability", "request");
        }
        return changes;
    }

    /**
     * Returns the {@linkplain #changesFor changes} for a closed copy. They also remove the analyzers, similarities and
     * codec that this index no longer has.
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

    /**
     * Returns the settings update that reverts the given changes. Both use full setting names, and null to remove a
     * setting.
     */
    public ObjectNode undo(ObjectNode changes) {
        var settings = settings();
        var undo = changes.objectNode();
        changes.forEachEntry((name, _) -> undo.set(name, settings.get(name.substring("index.".length()))));
        return undo;
    }

    /** Returns the request body that gives a copy this mapping, or empty if the copy already has it. */
    public Optional<JsonNode> mappingFor(Definition copy) {
        if (!(mapping.deepCopy() instanceof ObjectNode update) || mapping.equals(copy.mapping())) {
            return Optional.empty();
        }
        // A mapping update keeps whatever it does not mention, so removals must be explicit.
        copy.mapping()
                .path("runtime")
                .forEachEntry((field, _) -> update.withObjectProperty("runtime").putIfAbsent(field, update.nullNode()));
        if (copy.mapping().has("dynamic_templates")) {
            update.putIfAbsent("dynamic_templates", update.arrayNode());
        }
        return Optional.of(update);
    }
}
