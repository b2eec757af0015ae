package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.index.BackingIndex;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The per-cluster index settings of one cluster, such as its number of replicas or the path of its synonym file.
 * Replication applies them to the copies in that cluster, and never copies them to the other cluster. A comparison
 * ignores them. No I/O.
 *
 * <p>
 * All names are relative to {@code index}, and all JSON trees are the settings below {@code index} as a cluster returns
 * them.
 *
 * @param entries if two entries set the same name for an index, the later one applies
 * @param ignoredDefinitions the pipelines, stored scripts, synonym sets, aliases, fields, users and roles that may
 *     differ, such as {@code pipelines.old-*} or {@code shop-*:aliases.reports}
 * @param snapshotRepository the repository into which this cluster writes the snapshots that seed its copies; null if
 *     it has none
 */
public record PerClusterSettings(List<Entry> entries, List<String> ignoredDefinitions,
        @Nullable String snapshotRepository) {

    public static final PerClusterSettings NONE = new PerClusterSettings(List.of());

    /** An ignored alias or field, optionally only in some indices. A bare {@code *} never hides one of these. */
    private static final Pattern IN_INDEX = Pattern.compile("(?:([^:\\s]+): ?)?((?:aliases|mappings)\\..+)");

    public PerClusterSettings(List<Entry> entries) {
        this(entries, List.of());
    }

    public PerClusterSettings(List<Entry> entries, List<String> ignoredDefinitions) {
        this(entries, ignoredDefinitions, null);
    }

    /**
     * Returns these settings with a snapshot repository.
     *
     * @throws IllegalArgumentException with a message for the user, if the text cannot name exactly one repository
     */
    public PerClusterSettings withSnapshotRepository(String name) {
        if (!name.matches("(?![-_]|\\.+$)[^/\\\\*?\"<>|#,\\s]{1,255}")) {
            throw new IllegalArgumentException(
                    "must be the name of one registered repository, such as evenkeel-primary; was '" + name + "'");
        }
        return new PerClusterSettings(entries, ignoredDefinitions, name);
    }

    /**
     * Checks an entry of {@link #ignoredDefinitions}, and returns it.
     *
     * @throws IllegalArgumentException with a message for the user, if it could never match a definition
     */
    public static String checkIgnored(String pattern) {
        if (!pattern.matches("(?s)\\*.*|(pipelines|search_pipelines|scripts|synonyms|policies)\\..+")
                && !IN_INDEX.matcher(pattern).matches() && !DefinitionDifference.isAboutAccess(pattern)) {
            throw new IllegalArgumentException(
                    "must begin with pipelines., search_pipelines., scripts., synonyms., policies., aliases., mappings., users., roles., role_mappings. or action_groups., as in pipelines.old-*; was '"
                            + pattern + "'");
        }
        return pattern;
    }

    private record Format(String pattern, String description) {}

    /**
     * The valid formats of the common settings. They are checked up front, because a value that the cluster rejects
     * would stop every copy.
     */
    private static final Map<String, Format> FORMATS = Map.of("number_of_replicas", new Format("\\d{1,3}", "a number"),
            "priority", new Format("\\d{1,9}", "a number"), "refresh_interval",
            new Format("-1|\\d{1,9}(ms|s|m|h|d)", "a time with its unit, such as 30s, or -1"), "auto_expand_replicas",
            new Format("false|\\d{1,3}-(\\d{1,3}|all)", "a range such as 0-1, or false"));

    /**
     * One setting for the indices that match a pattern.
     *
     * @param pattern an index name, in which {@code *} matches any text. It is not matched against aliases
     */
    public record Entry(String pattern, String name, String value) {

        /** @throws IllegalArgumentException with a message for the user, if the entry is not allowed */
        public Entry {
            name = name.replaceFirst("^index\\.", "");
            if (!pattern.matches("[a-z0-9*][a-z0-9._*-]*")) {
                throw new IllegalArgumentException(
                        "the indices must be one name or pattern, such as shop-*; was '" + pattern + "'");
            }
            if (!name.matches("[\\w-]+(\\.[\\w-]+)*") || value.isBlank()) {
                throw new IllegalArgumentException(
                        "a setting needs a name and a value, such as refresh_interval and 30s; was '" + name + "'");
            }
            if (!IndexSettings.mayBeOwn(name)) {
                throw new IllegalArgumentException(name + " cannot be set per cluster. These can: "
                        + String.join(", ", IndexSettings.OWN) + ", and settings of plugins");
            }
            var format = FORMATS.get(name);
            if (format != null && !value.matches(format.pattern())) {
                throw new IllegalArgumentException(name + " must be " + format.description() + "; was '" + value + "'");
            }
        }
    }

    /** Returns whether this pipeline, stored script or synonym set is neither copied nor compared. */
    public boolean ignores(String path) {
        return !ClusterMetadata.isTemplate(path)
                && ignoredDefinitions.stream().anyMatch(pattern -> IndexPattern.matches(pattern, path));
    }

    /** Returns whether a user, a role or a part of one may differ. A bare {@code *} never hides one of these. */
    boolean ignoresAccess(String path) {
        return ignoredDefinitions.stream()
                .anyMatch(
                        pattern -> DefinitionDifference.isAboutAccess(pattern) && IndexPattern.matches(pattern, path));
    }

    /** Returns whether this is an intended difference in a shared definition, or in an alias or a field of an index. */
    public boolean ignores(DefinitionDifference found) {
        if (SharedComparison.isShared(found)) {
            return ignores(found.path());
        }
        var parts = found.path().split(DefinitionComparison.AFTER_INDEX, 2);
        if (found.index() == null || parts.length < 2) {
            return false;
        }
        // An entry also covers the parts of its alias or field. But the name of a missing alias may contain a dot.
        boolean mayBePart = !found.breaksSearches() || parts[1].startsWith("mappings.");
        for (String pattern : ignoredDefinitions) {
            var entry = IN_INDEX.matcher(pattern);
            if (entry.matches() && (entry.group(1) == null || IndexPattern.matches(entry.group(1), parts[0]))
                    && (IndexPattern.matches(entry.group(2), parts[1])
                            || (mayBePart && IndexPattern.matches(entry.group(2) + ".*", parts[1])))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the settings that apply to these indices, by name.
     *
     * @param indices names or patterns. An entry applies only if it covers all of them
     */
    public SortedMap<String, String> find(Collection<String> indices) {
        var found = new TreeMap<String, String>();
        entries.stream()
                .filter(entry -> indices.stream()
                        .allMatch(index -> IndexPattern.matches(entry.pattern(), BackingIndex.streamOrIndex(index))))
                .forEach(entry -> found.put(entry.name(), entry.value()));
        return found;
    }

    /**
     * Returns why these settings are inconsistent with the per-cluster settings of the service's second cluster. An
     * analysis setting, such as the path of a synonym file, must be specified for both clusters. Otherwise a copy could
     * not be created in the opposite direction, and a new file in the source would go unnoticed.
     */
    public Optional<String> findMismatch(PerClusterSettings other) {
        return Stream.concat(findUnpaired(other), other.findUnpaired(this))
                .findFirst()
                .map(entry -> entry.name() + " is named for " + entry.pattern()
                        + " in only one cluster. Name the value that the other cluster has too");
    }

    private Stream<Entry> findUnpaired(PerClusterSettings other) {
        return entries.stream()
                .filter(entry -> IndexSettings.isAnalysis(entry.name())
                        && !other.find(List.of(entry.pattern())).containsKey(entry.name()));
    }

    /**
     * Returns the settings of both clusters without the values that are allowed to differ. If a cluster does not have
     * the value that it should have, both values are kept, so that the difference is reported.
     */
    static List<JsonNode> hide(JsonNode one, Map<String, String> ownOfOne, JsonNode other,
            Map<String, String> ownOfOther) {
        var hidden = new HashMap<String, @Nullable JsonNode>();
        Stream.concat(ownOfOne.keySet().stream(), ownOfOther.keySet().stream())
                .filter(name -> hasOwnValue(one, name, ownOfOne) && hasOwnValue(other, name, ownOfOther))
                // Hide an analysis setting only if both indices have it. Otherwise an index that has lost the setting
                // would equal one that has it.
                .filter(name -> !IndexSettings.isAnalysis(name)
                        || Stream.of(one, other).allMatch(tree -> IndexSettings.flatten(tree).containsKey(name)))
                .forEach(name -> hidden.put(name, null));
        return List.of(IndexSettings.with(one, hidden), IndexSettings.with(other, hidden));
    }

    private static boolean hasOwnValue(JsonNode tree, String name, Map<String, String> own) {
        var value = IndexSettings.flatten(tree).get(name);
        return value == null || !own.containsKey(name) || value.asText().equals(own.get(name));
    }
}
