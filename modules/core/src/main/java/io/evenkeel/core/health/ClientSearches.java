package io.evenkeel.core.health;

import io.evenkeel.core.health.SearchWindow.Counts;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.policy.SearchPolicy;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchSample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the test searches of a probe that best represent client traffic. It prefers searches through the endpoint,
 * then searches on nodes that serve searches, then all searches. Failures caused by a node restart are excluded,
 * because clients retry those.
 */
final class ClientSearches {

    /**
     * For this long after a node has died or begun to drain, unanswered searches through the load balancer are not
     * counted as failures. With default settings, an AWS load balancer removes a dead node after two checks, 30 s
     * apart.
     */
    private static final Duration BALANCER_NOTICES = Duration.ofSeconds(60);

    private static final Set<SearchSample.Result> ANSWERED =
            Set.of(SearchSample.Result.SERVED, SearchSample.Result.FAILED);

    private final ClusterHealth health;
    private final Duration slowAfter;
    private final Instant now;
    private final Map<String, NodeHealth> nodesByUrl = new HashMap<>();

    ClientSearches(ClusterHealth health, SearchPolicy policy, Instant now) {
        this.health = health;
        this.slowAfter = policy.slowAfter();
        this.now = now;
        health.nodes()
                .stream()
                .filter(node -> node.target().isWatched() && node.state() != NodeState.RETIRED)
                .forEach(node -> nodesByUrl.put(node.target().watchedUrl(), node));
    }

    /** Returns the search window of a vantage point after adding this probe. */
    SearchWindow add(ClusterTally tally, ClusterView view) {
        var cluster = health.clusterLevel();
        boolean isOut = cluster.state().failsSearches();
        // Do not count searches during an outage or while the test search is rejected. Both have their own alerts, and
        // the counted failures would fire another alert after they end. The exception is a flapping cluster: it is
        // never down long enough to fail over, so its error rate must show what clients experience.
        if ((isOut && !cluster.relapsed()) || view.canary() == Proof.ALIVE) {
            return tally.searches().plus(Counts.NONE, Map.of(), _ -> false);
        }
        var byNode = new HashMap<String, Counts>();
        for (var sample : view.searches()) {
            node(sample).ifPresent(node -> byNode.put(node.target().node().name(), Counts.of(sample, slowAfter)));
        }
        var counts = ofClients(view, tally.provenEndpointAfter(view));
        // Count the timeouts of a FAILED cluster as errors, because they do not indicate overload.
        return tally.searches()
                .plus(cluster.state() == ClusterState.FAILED ? counts.withoutCongestion() : counts, byNode,
                        name -> health.node(name).filter(ClientSearches::takesSearches).isPresent());
    }

    private Counts ofClients(ClusterView view, @Nullable String provenEndpoint) {
        Predicate<SearchSample> throughEndpoint = sample -> sample.url().equals(provenEndpoint);
        if (view.searches().stream().anyMatch(throughEndpoint)) {
            boolean excused = view.canary() == Proof.SERVED && hasJustLostANode();
            return count(view, throughEndpoint.and(sample -> !excused || ANSWERED.contains(sample.result())));
        }
        var onServingNodes = count(view, sample -> node(sample).filter(ClientSearches::takesSearches).isPresent());
        if (onServingNodes.searches() > 0) {
            return onServingNodes;
        }
        var onAnyNode = count(view, sample -> node(sample).isPresent());
        if (onAnyNode.searches() > 0) {
            return onAnyNode;
        }
        var unproven = view.endpoint();
        return count(view, sample -> unproven == null || !sample.url().equals(unproven.url()));
    }

    private Counts count(ClusterView view, Predicate<SearchSample> wanted) {
        return view.searches()
                .stream()
                .filter(wanted)
                .map(sample -> Counts.of(sample, slowAfter))
                .reduce(Counts.NONE, Counts::plus);
    }

    private Optional<NodeHealth> node(SearchSample sample) {
        return Optional.ofNullable(nodesByUrl.get(sample.url()));
    }

    private static boolean takesSearches(NodeHealth node) {
        return NodeRole.of(node.target()) != NodeRole.MASTER && switch (node.state()) {
            case UP, SUSPECT, FLAPPING, UNKNOWN, UNREACHABLE -> true;
            case DOWN -> !node.isVotedDead();
            case JOINING, RECOVERING, DRAINING, RETIRED -> false;
        };
    }

    private boolean hasJustLostANode() {
        return nodesByUrl.values()
                .stream()
                .filter(node -> node.isVotedDead() || node.state() == NodeState.DRAINING)
                .anyMatch(node -> now.isBefore(node.current().since().plus(BALANCER_NOTICES)));
    }
}
