package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.IndexVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares lifecycle policies. Users create them in both clusters, and replication never copies one. */
public record PolicyComparison(ClusterClient primary, PerClusterSettings ownOfPrimary, ClusterClient standby,
        PerClusterSettings ownOfStandby) {

    /** Compares the policies that manage the newest index of each match, in either cluster. */
    List<DefinitionDifference> compareMatches(Collection<IndexMatch> matches) throws ClusterException {
        var used = new ArrayList<>(readUsed(primary, matches, IndexMatch::primary));
        used.addAll(readUsed(standby, matches, IndexMatch::standby));
        return compare(used);
    }

    private static Collection<Lifecycle> readUsed(ClusterClient cluster, Collection<IndexMatch> matches,
            Function<IndexMatch, @Nullable IndexGroup> side) throws ClusterException {
        var settings = new TreeMap<String, JsonNode>();
        matches.stream()
                .flatMap(match -> Stream.ofNullable(side.apply(match)))
                .forEach(group -> settings.put(group.newest(), group.settings()));
        var client = new LifecycleClient(cluster);
        boolean isOpenSearch = settings.values()
                .stream()
                .anyMatch(tree -> new IndexVersion(tree.at("/version/created").asInt()).isOpenSearch());
        return client.read(settings, isOpenSearch && client.hasIsm()).values();
    }

    /** No difference breaks searches. */
    public List<DefinitionDifference> compare(Collection<Lifecycle> used) throws ClusterException {
        var kinds = new TreeMap<String, Lifecycle.Kind>();
        for (var lifecycle : used) {
            if (lifecycle.policy() != null) {
                kinds.put(lifecycle.policy(), lifecycle.kind());
            }
        }
        var found = new ArrayList<DefinitionDifference>();
        for (var each : kinds.entrySet()) {
            var own = new LifecycleClient(primary).readPolicy(each.getValue(), each.getKey());
            var theirs = new LifecycleClient(standby).readPolicy(each.getValue(), each.getKey());
            if (ownOfPrimary.ignores(own.path()) || ownOfStandby.ignores(own.path())) {
                continue;
            }
            var differences = new Differences(null, found);
            if (own.definition().isMissingNode() || theirs.definition().isMissingNode()) {
                differences.compare(own.path(), DefinitionComparison.presence(own.definition()),
                        DefinitionComparison.presence(theirs.definition()));
            } else {
                differences.compareCode(own.path(), own.definition(), theirs.definition());
            }
        }
        return found;
    }
}
