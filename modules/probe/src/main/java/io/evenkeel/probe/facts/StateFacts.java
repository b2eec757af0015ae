package io.evenkeel.probe.facts;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ClusterFacts.Copies;
import io.evenkeel.core.facts.ClusterFacts.LastCopies;
import io.evenkeel.core.facts.ClusterFacts.Membership;
import io.evenkeel.core.facts.ClusterFacts.Shutdown;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.ClusterIdentity.Origin;
import io.evenkeel.probe.http.Elasticsearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads facts from one response of {@code _cluster/state}, so they all have the same version. The fields are those of
 * Elasticsearch 9.2.0. {@code node_shutdown} follows its source code and is untested, since the lab's server has no
 * shutdown API.
 */
final class StateFacts {

    static final String PATH = "/_cluster/state/" + Elasticsearch.MASTER_NODE
            + ",nodes,metadata,routing_table?local=true" + "&filter_path=cluster_name,cluster_uuid,"
            + Elasticsearch.MASTER_NODE + ",nodes.*.name," + "nodes.*.attributes,nodes.*.transport_address,"
            + "metadata.cluster_coordination.last_committed_config,metadata.node_shutdown.nodes,"
            + "routing_table.indices.*.shards.*.state,routing_table.indices.*.shards.*.node,"
            + "routing_table.indices.*.shards.*.unassigned_info.reason,"
            + "routing_table.indices.*.shards.*.unassigned_info.last_node";

    /** Reasons of unassigned copies that have never held data. */
    private static final Set<String> NEW = Set.of("INDEX_CREATED", "NEW_INDEX_RESTORED", "EXISTING_INDEX_RESTORED");
    private static final Set<String> STARTED = Set.of("STARTED", "RELOCATING");
    private static final int EXAMPLES = 10;

    private final JsonNode state;
    private final Map<String, String> names;
    private final ClusterIdentity cluster;
    private final Machines machines;

    /**
     * How to find the EC2 instance of a node: by its attribute, its name, or its address.
     *
     * @param scaling the instances of the cluster's Auto Scaling groups
     */
    record Machines(String attribute, ClusterFacts scaling) {

        private Optional<String> of(JsonNode node) {
            String stated = node.path("attributes").path(attribute).asText("");
            String name = node.path("name").asText();
            if (!stated.isEmpty() || scaling.instance(name).isPresent()) {
                return Optional.of(stated.isEmpty() ? name : stated);
            }
            String address = node.path("transport_address").asText("");
            return scaling.instanceAt(address.substring(0, Math.max(0, address.lastIndexOf(':'))));
        }
    }

    /**
     * @param names names of nodes by id, also from earlier responses, since a node that has left is only listed by its
     *     id. This response's are added
     */
    StateFacts(JsonNode state, Map<String, String> names, ClusterIdentity cluster, Machines machines) {
        this.state = state;
        this.names = names;
        this.cluster = cluster;
        this.machines = machines;
        state.path("nodes")
                .properties()
                .forEach(node -> names.put(node.getKey(),
                        cluster.nodeName(node.getKey(), node.getValue().path("name").asText())));
    }

    /** Without a master, the state may be old. */
    boolean hasMaster() {
        return Elasticsearch.hasMaster(state);
    }

    boolean isOf(String clusterName) {
        return cluster.origin(state.path("cluster_uuid").asText("")) == Origin.OWN
                && (clusterName.isEmpty() || state.path("cluster_name").asText().equals(clusterName));
    }

    Membership membership() {
        var members = new TreeSet<String>();
        state.path("nodes").properties().forEach(node -> members.add(name(node.getKey())));
        var voters = new TreeSet<String>();
        state.path("metadata")
                .path("cluster_coordination")
                .path("last_committed_config")
                .forEach(id -> voters.add(name(id.asText())));
        var known = new TreeMap<String, String>();
        state.path("nodes")
                .properties()
                .forEach(node -> machines.of(node.getValue())
                        .ifPresent(machine -> known.put(name(node.getKey()), machine)));
        return new Membership(members, voters, known);
    }

    /** The instance of a member; the id of the node if its instance is unknown, since it then counts as a machine. */
    private String machine(String nodeId) {
        return machines.of(state.path("nodes").path(nodeId)).orElse(nodeId);
    }

    SortedMap<String, Shutdown> shutdowns() {
        var shutdowns = new TreeMap<String, Shutdown>();
        state.path("metadata")
                .path("node_shutdown")
                .path("nodes")
                .properties()
                .forEach(entry -> shutdowns.put(name(entry.getValue().path("node_id").asText(entry.getKey())),
                        new Shutdown(entry.getValue().path("type").asText(),
                                entry.getValue().path("reason").asText())));
        return shutdowns;
    }

    /** @param leaving instances whose copies do not count */
    Copies copies(SortedSet<String> leaving) {
        var shards = new HashMap<String, Integer>();
        var examples = new HashMap<String, List<String>>();
        for (var index : state.path("routing_table").path("indices").properties()) {
            for (var shard : index.getValue().path("shards").properties()) {
                for (String holder : lastHolders(shard.getValue(), leaving)) {
                    shards.merge(holder, 1, Integer::sum);
                    var some = examples.computeIfAbsent(holder, _ -> new ArrayList<>());
                    if (some.size() < EXAMPLES) {
                        some.add(index.getKey() + "[" + shard.getKey() + "]");
                    }
                }
            }
        }
        var lastOn = new TreeMap<String, LastCopies>();
        shards.forEach(
                (holder, count) -> lastOn.put(holder, new LastCopies(count, examples.getOrDefault(holder, List.of()))));
        return new Copies(lastOn, leaving);
    }

    /** Nodes on the machine that may hold the last copy of a shard. An empty name stands for an unknown node. */
    private Set<String> lastHolders(JsonNode copies, Set<String> leaving) {
        var holders = new TreeSet<String>();
        var stayingOn = new TreeSet<String>();
        var candidates = new TreeSet<String>();
        boolean started = false;
        boolean heldSomething = false;
        for (var copy : copies) {
            String id = idIn(copy.path("node"));
            if (STARTED.contains(copy.path("state").asText())) {
                started = true;
                (leaving.contains(machine(id)) ? candidates : holders).add(name(id));
                stayingOn.add(machine(id));
            } else if (!NEW.contains(copy.path("unassigned_info").path("reason").asText())) {
                heldSomething = true;
                String last = idIn(copy.path("unassigned_info").path("last_node"));
                Stream.of(id, last)
                        .filter(known -> !known.isEmpty())
                        // A node that left before its name was read may be the one that is about to be replaced.
                        .forEach(known -> candidates.add(names.getOrDefault(known, "")));
            }
        }
        stayingOn.removeAll(leaving);
        if (!stayingOn.isEmpty()) {
            return stayingOn.size() == 1 ? holders : Set.of();
        }
        return candidates.isEmpty() && heldSomething && !started ? Set.of("") : candidates;
    }

    private static String idIn(JsonNode node) {
        return node.isNull() ? "" : node.asText("");
    }

    private String name(String id) {
        return names.getOrDefault(id, id);
    }
}
