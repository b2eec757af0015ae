package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.waitUntil;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.state.Freeze;
import io.evenkeel.core.decision.state.NodeSituation;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Gates that block a replacement if too many nodes are already failing or being replaced. A node that is being replaced
 * does not count as UP.
 */
final class BlastRadiusGates {

    private static final Duration HOUR = Duration.ofHours(1);

    private BlastRadiusGates() {}

    static GateAnswer circuitBreaker(GateContext.NodeAction context) {
        var freeze = context.state().circuitBreaker().orElse(null);
        if (freeze == null) {
            return yes(GateName.CIRCUIT_BREAKER, "the circuit breaker has not tripped");
        }
        return notYet(GateName.CIRCUIT_BREAKER, "the circuit breaker has tripped: " + freeze.cause().finding())
                .endedBy(new Remedy.Resume(freeze.resumeSubject()));
    }

    static GateAnswer zone(GateContext.NodeAction context) {
        String zone = context.node().target().zone();
        var freeze = context.state().freeze(Freeze.Kind.ZONE, zone).orElse(null);
        if (freeze == null || freeze.resumed()) {
            return yes(GateName.ZONE, zone.equals(NodeTarget.UNKNOWN_ZONE) ? "unknown" : zone + " is not impaired");
        }
        return no(GateName.ZONE, "zone impaired: " + freeze.numbers() + " in " + zone + " since " + freeze.since())
                .endedBy(new Remedy.Resume(freeze.resumeSubject()));
    }

    static GateAnswer storm(GateContext.NodeAction context) {
        var storm = context.state().freeze(Freeze.Kind.STORM, context.clusterId().value()).orElse(null);
        if (storm == null || storm.resumed()) {
            return yes(GateName.STORM, "no storm stops replacements");
        }
        String numbers = storm.numbers() + " since " + storm.since()
                + (storm.isCalm() ? ", fewer since " + storm.calmSince() : "");
        return waitUntil(storm.overAt(context.safety().storm().coolDown()), GateName.STORM, numbers)
                .endedBy(new Remedy.Resume(storm.resumeSubject()));
    }

    static GateAnswer clusterState(GateContext.NodeAction context) {
        var state = context.cluster().state();
        return state == ClusterState.HEALTHY || state == ClusterState.DEGRADED
                ? yes(GateName.CLUSTER_STATE, state.name())
                : notYet(GateName.CLUSTER_STATE, "the cluster is " + state);
    }

    static GateAnswer otherDataNodes(GateContext.NodeAction context) {
        var excused = context.excused();
        var others = context.otherDataNodes()
                .stream()
                .filter(other -> !excused.contains(other.target().node().name()))
                .toList();
        long up = up(context, others);
        String numbers = up + " of " + others.size() + " other data nodes UP"
                + (excused.isEmpty() ? "" : ", not counting the resumed storm: " + String.join(", ", excused));
        return up == others.size() && up > 0
                ? yes(GateName.OTHER_DATA_NODES, numbers)
                : notYet(GateName.OTHER_DATA_NODES, numbers);
    }

    private static long up(GateContext.NodeAction context, List<NodeSituation> nodes) {
        return nodes.stream()
                .filter(node -> node.state() == NodeState.UP)
                .filter(node -> replacements(context)
                        .noneMatch(other -> other.command().node().equals(node.target().node())))
                .count();
    }

    static GateAnswer inFlight(GateContext.NodeAction context) {
        for (var other : replacements(context).toList()) {
            if (other.cluster().equals(context.clusterId())) {
                return blockedBy(other, context);
            }
        }
        return yes(GateName.IN_FLIGHT, "no other node of the cluster is being replaced");
    }

    private static GateAnswer blockedBy(Operation.Replacement other, GateContext.NodeAction context) {
        var cluster = Subject.of(other.cluster());
        String numbers = other.command().describe() + ", " + context.cluster().dataNodesUp(other.excused()) + " of "
                + other.dataNodes() + " data nodes UP";
        if (!other.progress().isPastDeadline(context.now())) {
            return notYet(GateName.IN_FLIGHT, "in progress: " + numbers);
        }
        return no(GateName.IN_FLIGHT, "overdue: " + numbers + ". If " + cluster + " needs no new node, resume it")
                .endedBy(new Remedy.Resume(cluster));
    }

    static GateAnswer atOnce(GateContext.NodeAction context) {
        int limit = context.safety().limits().atOnce();
        long inProgress = replacements(context).count();
        return answer(GateName.AT_ONCE, inProgress < limit,
                inProgress + " replacements in progress in all clusters, at most " + limit);
    }

    static GateAnswer perZone(GateContext.NodeAction context) {
        int limit = context.safety().limits().perZone();
        String zone = context.node().target().zone();
        long inProgress = replacements(context).filter(other -> zoneOf(context, other).equals(zone)).count();
        return answer(GateName.PER_ZONE, inProgress < limit,
                inProgress + " replacements in progress in zone " + zone + ", at most " + limit);
    }

    private static String zoneOf(GateContext.NodeAction context, Operation.Replacement other) {
        var node = context.state().cluster(other.cluster()).nodes().get(other.command().node().name());
        return node == null ? NodeTarget.UNKNOWN_ZONE : node.target().zone();
    }

    static GateAnswer perHour(GateContext.NodeAction context) {
        int limit = context.safety().limits().perHour();
        var countUntil = context.state()
                .recentActions()
                .values()
                .stream()
                .filter(action -> action.isReplacementIn(context.clusterId()))
                .map(action -> context.gaps().after(action.at(), HOUR))
                .filter(context.now()::isBefore)
                .sorted(Comparator.naturalOrder())
                .toList();
        String numbers = countUntil.size() + " replacements in the last hour, at most " + limit;
        return countUntil.size() < limit
                ? yes(GateName.PER_HOUR, numbers)
                : waitUntil(Objects.requireNonNull(countUntil.get(countUntil.size() - limit)), GateName.PER_HOUR,
                        numbers);
    }

    private static GateAnswer answer(GateName gate, boolean allowed, String numbers) {
        return allowed ? yes(gate, numbers) : notYet(gate, numbers);
    }

    private static Stream<Operation.Replacement> replacements(GateContext.NodeAction context) {
        return context.state()
                .operations(Operation.Replacement.class)
                .stream()
                .filter(other -> !context.continues(other));
    }
}
