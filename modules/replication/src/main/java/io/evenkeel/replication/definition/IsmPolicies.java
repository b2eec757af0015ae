package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Selection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the indices that OpenSearch's Index State Management (ISM) manages. Their settings do not show the policy, so
 * replication copies them like any other index, and only warns.
 */
public final class IsmPolicies {

    private static final String POLICY = "index.plugins.index_state_management.policy_id";

    private IsmPolicies() {}

    /**
     * Returns a warning for each policy that manages some of these indices in one of the clusters. It finds nothing in
     * a cluster that has no ISM, or whose user may not call its explain API.
     */
    public static List<String> findWarnings(Clusters clusters, Selection selection, Collection<String> indices)
            throws ClusterException {
        var warnings = new ArrayList<String>();
        read(clusters.source(), selection, indices).forEach((policy, names) -> warnings.add(describe(clusters.source(),
                policy, names)
                + ". Replication copies the documents, but not the policy or its progress, so nothing manages these indices after a failover"));
        read(clusters.target(), selection, indices).forEach((policy, names) -> warnings.add(describe(clusters.target(),
                policy, names)
                + ". These are copies, and replication stops if the policy changes or deletes one. Remove the policy from them"));
        return warnings;
    }

    private static String describe(ReplicatedCluster cluster, String policy, SortedSet<String> names) {
        return "in " + cluster.client().name() + ", the ISM policy " + policy + " manages " + names.first()
                + (names.size() > 1 ? " and " + (names.size() - 1) + " more" : "");
    }

    /** Returns the managed indices by policy. */
    private static Map<String, SortedSet<String>> read(ReplicatedCluster cluster, Selection selection,
            Collection<String> indices) throws ClusterException {
        var managed = new TreeMap<String, SortedSet<String>>();
        for (String pattern : selection.patterns()) {
            var response = cluster.client().get("/_plugins/_ism/explain" + ReplicatedCluster.path(pattern));
            for (String index : indices) {
                var policy = response.body().path(index).path(POLICY);
                if (policy.isTextual()) {
                    managed.computeIfAbsent(policy.asText(), _ -> new TreeSet<>()).add(index);
                }
            }
        }
        return managed;
    }
}
