package io.evenkeel.server.writer;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.compare.DirectComparison;
import io.evenkeel.elasticsearch.definition.AccessComparison;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.elasticsearch.definition.DefinitionRepairs;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.elasticsearch.definition.UncopiedDefinitions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The clients of the two clusters that a comparison reads. */
public record ClusterPair(DirectComparison.Names names, ClusterClient primary, ClusterClient standby)
        implements AutoCloseable {

    public static ClusterPair of(ClusterId primary, ClusterId standby, Function<ClusterId, ClusterAccess> access) {
        var both = List.of(access.apply(primary), access.apply(standby));
        return new ClusterPair(new DirectComparison.Names(primary, standby),
                new ClusterClient(both.getFirst(), primary.value()),
                new ClusterClient(both.getLast(), standby.value()));
    }

    /** Compares the definitions of these indices, which are given as names or patterns. */
    public DefinitionComparison.Result compareDefinitions(List<String> indices,
            Function<ClusterId, PerClusterSettings> own) throws ClusterException {
        return new DefinitionComparison(primary, own.apply(names.primary()), standby, own.apply(names.standby()))
                .compare(indices);
    }

    /** Compares the users and roles. */
    public AccessComparison compareAccess(Function<ClusterId, PerClusterSettings> own) throws ClusterException {
        return AccessComparison.read(primary, own.apply(names.primary()), standby, own.apply(names.standby()));
    }

    /**
     * Returns the paths of the differences that broke searches, and that are repaired or ignored by now. Use it when a
     * comparison has failed.
     *
     * @param cause why it has failed. A cluster that did not respond is not asked again, because a failover may be
     *     waiting for the result
     */
    public List<String> findRepaired(List<DefinitionDifference> known, Function<ClusterId, PerClusterSettings> own,
            Exception cause) {
        var breaking = known.stream().filter(DefinitionDifference::breaksSearches).toList();
        var repaired = new ArrayList<>(breaking.stream()
                .filter(found -> own.apply(names.primary()).ignores(found) || own.apply(names.standby()).ignores(found))
                .toList());
        if (!isUnavailable(names.standby(), cause)) {
            repaired.addAll(new DefinitionRepairs(standby).find(breaking, DefinitionDifference::primary));
        }
        if (!isUnavailable(names.primary(), cause)) {
            repaired.addAll(new DefinitionRepairs(primary).find(breaking, DefinitionDifference::standby));
        }
        return repaired.stream().map(DefinitionDifference::path).distinct().toList();
    }

    private static boolean isUnavailable(ClusterId cluster, Exception cause) {
        return cause instanceof ClusterException failed && failed.isUnavailable(cluster.value());
    }

    /** Returns the pipelines, stored scripts and synonym sets that the standby lacks or has differently. */
    public UncopiedDefinitions findUncopied(Function<ClusterId, PerClusterSettings> own) {
        return UncopiedDefinitions.read(primary, own.apply(names.primary()), standby, own.apply(names.standby()));
    }

    @Override
    public void close() {
        primary.close();
        standby.close();
    }
}
