package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a cluster, its nodes and its vantage points, as reported by their newest transitions.
 *
 * @param cause the cause of the state
 * @param since when the cluster entered this state, or began to serve searches; null before its first transition
 * @param votes the votes of the vantage points on the cluster as a whole
 * @param searches the quality of searches; null if it was not measured
 * @param nodes the nodes by name
 * @param vantages the states of the vantage points by name
 * @param zones the node counts by zone. They are kept up to date because each node failure needs the counts of all
 *     clusters
 */
public record ClusterSituation(ClusterId cluster, ClusterState state, ClusterCause cause, @Nullable Instant since,
        long version, List<Vote> votes, @Nullable SearchQuality searches, SortedMap<String, NodeSituation> nodes,
        SortedMap<String, VantageState> vantages, SortedMap<String, NodeCount> zones) {

    private static final Duration KEEP_RETIRED = Duration.ofDays(1);

    public ClusterSituation {
        votes = List.copyOf(votes);
        nodes = Collections.unmodifiableSortedMap(nodes);
        vantages = Collections.unmodifiableSortedMap(vantages);
        zones = Collections.unmodifiableSortedMap(zones);
    }

    static ClusterSituation unknown(ClusterId cluster) {
        return new ClusterSituation(cluster, ClusterState.UNKNOWN, ClusterCause.NONE, null, 0, List.of(), null,
                new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    public ClusterSituation with(NodeTransition transition) {
        String name = transition.node().name();
        var next = new TreeMap<>(nodes);
        var node = NodeSituation.after(nodes.get(name), transition);
        next.put(name, node);
        // A retired node is kept for a while, so that a repeated transition cannot bring it back.
        next.values()
                .removeIf(old -> old.state() == NodeState.RETIRED
                        && old.since().plus(KEEP_RETIRED).isBefore(transition.at()));
        return new ClusterSituation(cluster, state, cause, since, version, votes, searches, next, vantages,
                counted(node));
    }

    private SortedMap<String, NodeCount> counted(NodeSituation next) {
        var counts = new TreeMap<>(zones);
        var before = nodes.get(next.target().node().name());
        if (before != null) {
            counts.computeIfPresent(before.target().zone(), (_, count) -> count.without(before));
        }
        counts.merge(next.target().zone(), NodeCount.NONE.with(next), NodeCount::plus);
        return counts;
    }

    public ClusterSituation with(ClusterTransition transition) {
        if (transition.to() == ClusterState.RETIRED) {
            return new ClusterSituation(cluster, transition.to(), transition.cause(), transition.at(),
                    transition.version(), List.of(), null, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        }
        boolean serves = serves(transition.to(), transition.cause(), transition.searches());
        // Keep "since" only if no transition was missed. Otherwise nothing proves that the cluster has served searches
        // the whole time.
        boolean continues = state == transition.from() && servesSearches() == serves && (serves
                || (transition.isUpdate() && (cause == ClusterCause.RED) == (transition.cause() == ClusterCause.RED)));
        return new ClusterSituation(cluster, transition.to(), transition.cause(),
                continues && since != null ? since : transition.at(), transition.version(), transition.votes(),
                transition.searches(), nodes, vantages, zones);
    }

    public ClusterSituation with(VantageTransition transition) {
        var next = new TreeMap<>(vantages);
        next.put(transition.vantage().name(), transition.to());
        return new ClusterSituation(cluster, state, cause, since, version, votes, searches, nodes, next, zones);
    }

    /**
     * Returns whether the cluster is healthy, or most of its searches work. This includes a cluster whose status is
     * unknown, for example because its license has expired.
     */
    public boolean servesSearches() {
        return serves(state, cause, searches);
    }

    /** Returns whether the cluster would serve searches, except that some index lacks a primary shard. */
    public boolean isOnlyRed() {
        return state == ClusterState.DEGRADED && cause == ClusterCause.RED && servesMost(searches);
    }

    private static boolean serves(ClusterState state, ClusterCause cause, @Nullable SearchQuality searches) {
        return state == ClusterState.HEALTHY || (state == ClusterState.DEGRADED
                && (cause == ClusterCause.STATUS_REFUSED || cause == ClusterCause.SEARCHES) && servesMost(searches));
    }

    private static boolean servesMost(@Nullable SearchQuality searches) {
        return searches == null || searches.failedPercent() < 50;
    }

    /**
     * Returns the vantage points that probe the cluster's nodes, sorted by name. If it has no nodes, returns those that
     * voted in its last transition.
     */
    public List<Vantage> expectedVantages() {
        var byName = new TreeMap<String, Vantage>();
        nodes.values()
                .stream()
                .filter(NodeSituation::expected)
                .flatMap(node -> node.target().vantages().stream())
                .forEach(vantage -> byName.putIfAbsent(vantage.name(), vantage));
        if (byName.isEmpty()) {
            votes.forEach(vote -> byName.put(vote.vantage(), new Vantage(vote.vantage(), vote.zone())));
        }
        return List.copyOf(byName.values());
    }

    public int dataNodesExpected() {
        return (int) nodes.values().stream().filter(node -> node.expected() && node.target().holdsData()).count();
    }

    /**
     * Returns the number of data nodes that are UP.
     *
     * @param besides the names of nodes to leave out
     */
    public int dataNodesUp(Set<String> besides) {
        return (int) nodes.values()
                .stream()
                .filter(NodeSituation::holdsDataUp)
                .filter(node -> !besides.contains(node.target().node().name()))
                .count();
    }

    public Voters voters() {
        return Voters.count(nodes.values().stream().filter(node -> node.target().isVoter()).map(NodeSituation::state));
    }

    /**
     * Returns whether the cluster is dead or has no master. It then cannot get a write block.
     */
    public boolean isLost() {
        return state.isLost();
    }
}
