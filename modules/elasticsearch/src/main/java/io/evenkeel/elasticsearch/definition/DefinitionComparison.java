package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.text.UrlText;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Concurrently;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.Rollover;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the definitions in two clusters: the mappings, settings and aliases of some indices, the templates and
 * lifecycle policies that they use, and the {@linkplain SharedComparison shared definitions}.
 *
 * <p>
 * Both users need {@code view_index_metadata} on the indices. Anything else that they may not read is skipped, and
 * listed in the result as not compared. Not reusable.
 */
public final class DefinitionComparison {

    /** In the path of a difference, this separates the index from the location in its definition. */
    static final String AFTER_INDEX = ": ";

    private static final JsonNode PRESENT = JsonNodeFactory.instance.objectNode();
    private static final JsonNode MISSING = JsonNodeFactory.instance.missingNode();

    /**
     * The result of a comparison.
     *
     * @param unmatched the names that match no index in either cluster
     * @param differences all differences, starting with those that break searches
     * @param notCompared what was skipped, and why
     */
    public record Result(List<IndexMatch> indices, List<String> unmatched, List<DefinitionDifference> differences,
            List<String> notCompared) {

        /** Adds the comparison of the users and roles. */
        public Result with(AccessComparison access) {
            return new Result(indices, unmatched,
                    Stream.concat(differences.stream(), access.differences().stream()).toList(),
                    Stream.concat(notCompared.stream(), access.notCompared().stream()).toList());
        }
    }

    private final ClusterClient primary;
    private final ClusterClient standby;
    private final PerClusterSettings ownOfPrimary;
    private final PerClusterSettings ownOfStandby;
    private final List<DefinitionDifference> found = new ArrayList<>();
    private final List<String> notCompared = new ArrayList<>();
    /** The templates that were already compared. Many indices share them, and each is compared only once. */
    private final Set<String> visited = new HashSet<>();

    public DefinitionComparison(ClusterClient primary, ClusterClient standby) {
        this(primary, PerClusterSettings.NONE, standby, PerClusterSettings.NONE);
    }

    public DefinitionComparison(ClusterClient primary, PerClusterSettings ownOfPrimary, ClusterClient standby,
            PerClusterSettings ownOfStandby) {
        this.primary = primary;
        this.ownOfPrimary = ownOfPrimary;
        this.standby = standby;
        this.ownOfStandby = ownOfStandby;
    }

    /**
     * Compares two indices that have already been read. No I/O.
     *
     * @param settings the settings of the first index, below {@code index}
     * @param otherSettings the same for the second index
     */
    public static List<DefinitionDifference> compare(JsonNode settings, JsonNode mapping, JsonNode otherSettings,
            JsonNode otherMapping) {
        var found = new ArrayList<DefinitionDifference>();
        var differences = new Differences(null, found);
        differences.compare("settings", Canonical.settings(settings), Canonical.settings(otherSettings));
        differences.compareMapping("mappings", Canonical.mapping(mapping), Canonical.mapping(otherMapping), false);
        return found;
    }

    /**
     * Compares the definitions of these indices between the primary and the standby. Differences that break searches
     * come first in the result.
     *
     * @param names names of indices, aliases or data streams, or patterns with optional exclusions
     */
    public Result compare(List<String> names) throws ClusterException {
        var matches = new TreeMap<String, IndexMatch>();
        var unmatched = new ArrayList<String>();
        for (String name : names) {
            var inPrimary = IndexGroup.read(primary, name);
            var inStandby = IndexGroup.read(standby, name);
            if (inPrimary.isEmpty() && inStandby.isEmpty()) {
                unmatched.add(name);
            }
            IndexMatch.of(name, inPrimary, inStandby).forEach(match -> matches.putIfAbsent(match.name(), match));
        }
        compareIndices(matches.values());
        found.removeIf(difference -> ownOfPrimary.ignores(difference) || ownOfStandby.ignores(difference));
        compareMetadata(names, matches.values());
        comparePolicies(matches.values());
        found.sort(Comparator.comparing(difference -> !difference.breaksSearches()));
        return new Result(List.copyOf(matches.values()), unmatched, found, notCompared);
    }

    /** Reads several indices at a time, and keeps the differences in the order of the indices. */
    private void compareIndices(Collection<IndexMatch> all) throws ClusterException {
        var inPrimary = listNames(all, IndexMatch::primary);
        var inStandby = listNames(all, IndexMatch::standby);
        Concurrently
                .map(all, Concurrently.READS,
                        match -> compareIndex(match, match.primary() == null ? inPrimary : inStandby))
                .forEach(found::addAll);
        for (var match : all) {
            if (match.rollsOver() && match.sides().count() == 2) {
                notCompared.add("the mappings and settings of the older indices of " + match.name());
            }
        }
    }

    private static Set<String> listNames(Collection<IndexMatch> all, Function<IndexMatch, @Nullable IndexGroup> side) {
        return all.stream()
                .flatMap(match -> Stream.ofNullable(side.apply(match)))
                .flatMap(IndexGroup::names)
                .collect(Collectors.toSet());
    }

    /** @param opposite the indices and aliases of the cluster that lacks this index, if one does */
    private List<DefinitionDifference> compareIndex(IndexMatch match, Set<String> opposite) throws ClusterException {
        var own = new ArrayList<DefinitionDifference>();
        var differences = new Differences(match.asked(), own);
        String prefix = match.name() + AFTER_INDEX;
        var one = match.primary();
        var other = match.standby();
        if (one == null || other == null) {
            differences.add(prefix + "the index", one == null ? describeAbsent(primary, match.name()) : PRESENT,
                    other == null ? describeAbsent(standby, match.name()) : PRESENT, false);
            // A missing alias is harmless if the cluster that lacks this index has that alias on another index, because
            // searches on it still work.
            compareAliases(differences, prefix, one, other, opposite::contains);
            return own;
        }
        // Ignore aliases that are index names. After a shrink, the old name of an index becomes its alias, and each
        // cluster shrinks at its own time.
        var names = List.of(one.index().name(), one.newest(), other.index().name(), other.newest());
        compareAliases(differences, prefix, one, other,
                alias -> names.contains(alias) || (match.rollsOver() && Rollover.number(alias) > 0));
        var settings = PerClusterSettings.hide(one.settings(), ownOfPrimary.find(List.of(one.newest())),
                other.settings(), ownOfStandby.find(List.of(other.newest())));
        differences.compare(prefix + "settings", Canonical.settings(settings.getFirst()),
                Canonical.settings(settings.getLast()));
        var mapping = Canonical.mapping(one.readMapping());
        // After a rollover, dynamic fields reappear one by one as documents arrive, so ignore a field that only one
        // cluster has.
        differences.compareMapping(prefix + "mappings", mapping, Canonical.mapping(other.readMapping()),
                match.rollsOver() && IndexGroup.isDynamic(mapping));
        return own;
    }

    /**
     * Returns "closed" for a closed index, and a missing node otherwise. A pattern skips closed indices, so they would
     * look lost without this check.
     */
    private static JsonNode describeAbsent(ClusterClient cluster, String index) throws ClusterException {
        var settings = cluster.get("/" + UrlText.encode(index) + "/_settings/index.verified_before_close").body();
        return settings.findPath("verified_before_close").asBoolean() ? TextNode.valueOf("closed") : MISSING;
    }

    /**
     * Records the index aliases that are defined differently in the two clusters, or that only one cluster has.
     *
     * @param isHarmless whether it is harmless that only one cluster has the alias with a given name
     */
    private static void compareAliases(Differences differences, String prefix, @Nullable IndexGroup one,
            @Nullable IndexGroup other, Predicate<String> isHarmless) {
        var own = one == null ? MISSING : one.aliases();
        var theirs = other == null ? MISSING : other.aliases();
        for (String alias : Differences.keys(own, theirs)) {
            String path = prefix + "aliases." + alias;
            if (own.has(alias) && theirs.has(alias)) {
                differences.compare(path, Canonical.alias(own.path(alias)), Canonical.alias(theirs.path(alias)));
            } else if (!isHarmless.test(alias) && !ReservedNames.contains(alias)) {
                differences.add(path, own.has(alias) ? PRESENT : MISSING, theirs.has(alias) ? PRESENT : MISSING, true);
            }
        }
    }

    private void comparePolicies(Collection<IndexMatch> matches) throws ClusterException {
        try {
            found.addAll(new PolicyComparison(primary, ownOfPrimary, standby, ownOfStandby).compareMatches(matches));
        } catch (ClusterException failed) {
            if (failed.kind() != ClusterException.Kind.REFUSED) {
                throw failed;
            }
            notCompared.add("lifecycle policies. " + failed.getMessage());
        }
    }

    private void compareMetadata(List<String> names, Collection<IndexMatch> matches) throws ClusterException {
        List<ClusterMetadata> both;
        try {
            both = List.of(ClusterMetadata.read(primary), ClusterMetadata.read(standby));
        } catch (ClusterException failed) {
            if (failed.kind() != ClusterException.Kind.REFUSED && !(failed instanceof UnreadableResponseException)) {
                throw failed;
            }
            notCompared.add("templates, pipelines and scripts, which need the cluster privilege monitor. "
                    + failed.getMessage());
            return;
        }
        var shared = new SharedComparison(new SharedComparison.Side(primary, ownOfPrimary, both.getFirst()),
                new SharedComparison.Side(standby, ownOfStandby, both.getLast()), found, notCompared);
        for (var match : matches) {
            var differences = new Differences(match.asked(), found);
            for (var cluster : both) {
                cluster.withDependencies(match.sides().flatMap(side -> findTemplates(cluster, match, side)))
                        .stream()
                        .filter(ClusterMetadata::isTemplate)
                        .forEach(path -> compareTemplate(differences, path, both));
            }
            shared.addUsers(match.asked(), findUsed(both.getFirst(), match, match.primary()),
                    findUsed(both.getLast(), match, match.standby()));
        }
        for (String name : names) {
            shared.addUsers(name, findInside(both.getFirst(), name), findInside(both.getLast(), name));
        }
        shared.compare();
    }

    private static Stream<String> findTemplates(ClusterMetadata cluster, IndexMatch match, IndexGroup side) {
        return cluster.findTemplates(
                side.settings().path("provided_name").asText().startsWith(".ds-") ? match.name() : side.newest());
    }

    /** Returns the paths of what the settings of an index name, and of its templates. */
    private static Stream<String> findUsed(ClusterMetadata cluster, IndexMatch match, @Nullable IndexGroup side) {
        return side == null
                ? Stream.empty()
                : Stream.concat(ClusterMetadata.findNamed(side.settings()), findTemplates(cluster, match, side));
    }

    /** Returns the templates for future indices that this name or pattern selects. */
    private static Stream<String> findInside(ClusterMetadata cluster, String name) {
        var selected = IndexPattern.parse(name);
        return cluster.listTemplates()
                .filter(path -> !cluster.find(path).has("data_stream")
                        && !ReservedNames.contains(ClusterMetadata.nameOf(path))
                        && cluster.patternsOf(path)
                                .stream()
                                .allMatch(pattern -> IndexPattern.matches(selected.inclusion(), pattern)
                                        && !selected.excludes(pattern)));
    }

    private void compareTemplate(Differences differences, String path, List<ClusterMetadata> both) {
        var own = both.getFirst().find(path);
        var theirs = both.getLast().find(path);
        if (!visited.add(path)
                || Stream.of(own, theirs).allMatch(each -> each.isMissingNode() || Canonical.isBuiltIn(each))) {
            return;
        }
        if (own.isMissingNode() || theirs.isMissingNode()) {
            differences.add(path, presence(own), presence(theirs), false);
        } else {
            var settings = PerClusterSettings.hide(Canonical.content(own).at("/settings/index"),
                    ownOfPrimary.find(both.getFirst().findScope(path)), Canonical.content(theirs).at("/settings/index"),
                    ownOfStandby.find(both.getLast().findScope(path)));
            differences.compare(path, Canonical.template(own, settings.getFirst()),
                    Canonical.template(theirs, settings.getLast()));
        }
    }

    static JsonNode presence(JsonNode definition) {
        return definition.isMissingNode() ? MISSING : PRESENT;
    }
}
