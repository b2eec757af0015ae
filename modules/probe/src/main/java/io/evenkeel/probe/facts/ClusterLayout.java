package io.evenkeel.probe.facts;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.health.event.Voters;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where the voters and the shard copies of a cluster are. The facts of an agent only name the last copies of single
 * nodes, which says nothing about a zone.
 *
 * @param voters ids of the nodes in the voting configuration
 * @param shards ids of the nodes with a started copy, by {@code index[shard]}
 * @param nodes ids of all nodes
 * @param left ids of the nodes whose shard copies have not been rebuilt since they left. They may have returned
 */
public record ClusterLayout(Set<String> voters, SortedMap<String, Set<String>> shards, Set<String> nodes,
        Set<String> left) {

    /** Needs only the cluster privilege {@code monitor}. */
    public static final String PATH = "/_cluster/state/nodes,metadata,routing_table?local=true&filter_path="
            + "nodes.*.name,metadata.cluster_coordination.last_committed_config,"
            + "routing_table.indices.*.shards.*.state,routing_table.indices.*.shards.*.node,"
            + "routing_table.indices.*.shards.*.unassigned_info.details";

    private static final Set<String> STARTED = Set.of("STARTED", "RELOCATING");
    private static final Pattern NODE_LEFT = Pattern.compile("node_left ?\\[([^]]+)]");

    public static ClusterLayout of(JsonNode state) {
        var shards = new TreeMap<String, Set<String>>();
        var left = new HashSet<String>();
        for (var index : state.at("/routing_table/indices").properties()) {
            for (var shard : index.getValue().path("shards").properties()) {
                shards.put(index.getKey() + "[" + shard.getKey() + "]",
                        shard.getValue()
                                .valueStream()
                                .filter(copy -> STARTED.contains(copy.path("state").asText()))
                                .map(copy -> copy.path("node").asText())
                                .collect(Collectors.toSet()));
                shard.getValue()
                        .valueStream()
                        .flatMap(copy -> NODE_LEFT.matcher(copy.at("/unassigned_info/details").asText()).results())
                        .forEach(found -> left.add(found.group(1)));
            }
        }
        return new ClusterLayout(
                state.at("/metadata/cluster_coordination/last_committed_config")
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.toSet()),
                shards, state.path("nodes").propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet()), left);
    }

    /** Whether the cluster lists this node, counts its vote, or still lacks its shard copies. */
    public boolean needs(String id) {
        return nodes.contains(id) || voters.contains(id) || left.contains(id);
    }

    /**
     * What would break if these nodes failed together; empty if nothing would.
     *
     * @param lost ids of nodes
     * @param members ids of all nodes that run now
     */
    public List<String> damage(Set<String> lost, Set<String> members) {
        var damage = new ArrayList<String>();
        var remaining = new HashSet<>(voters);
        remaining.retainAll(members);
        boolean losesVoter = remaining.removeAll(lost);
        var quorum = Voters.of(voters.size(), remaining.size());
        if (losesVoter && quorum.up() < quorum.needed()) {
            damage.add("no master could be elected: " + quorum);
        }
        var gone = lastCopies(lost);
        if (!gone.isEmpty()) {
            damage.add(gone.size() == 1
                    ? "it has the last copy of the shard " + gone.getFirst()
                    : "it has the last copy of " + gone.size() + " shards, such as " + gone.getFirst());
        }
        return damage;
    }

    /** The shards that have copies only on these nodes. */
    public List<String> lastCopies(Set<String> nodes) {
        return shards.entrySet()
                .stream()
                .filter(shard -> !shard.getValue().isEmpty() && nodes.containsAll(shard.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
