package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.simulator.world.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rule 4: a replacement is requested at the earliest {@code replaceAfter} after the first failure, or 60 s if its
 * machine is gone, and only while all other data nodes of the cluster are UP, the cluster is HEALTHY or DEGRADED, and
 * no other replacement is in flight. A replacement is in flight until it fails, or until the cluster has all its data
 * nodes again. During a storm, and after the circuit breaker has tripped, nothing is replaced until an operator
 * resumes. Then the nodes of a storm no longer block one another.
 */
final class LimitsRule extends Rule {

    /** A node that restarts often can look down all the time to a probe every 30 s. Milliseconds. */
    private static final long BEFORE = 5 * 60_000;
    /** The first failure may be a lost probe, shortly before the node really fails. Milliseconds. */
    private static final long LOST_PROBE = 35_000;
    /** A node whose machine has ended is replaced sooner. Milliseconds. */
    private static final long MACHINE_LOST = 60_000;

    private final RuleContext context;
    private final Map<ClusterId, ClusterHistory> histories = new HashMap<>();
    private boolean tripped;

    private static final class ClusterHistory {
        private final Map<String, NodeTransition> nodes = new HashMap<>();
        private final Map<String, Long> firstFailures = new HashMap<>();
        /** Nodes of a resumed storm that have not been UP since. */
        private final Set<String> resumed = new HashSet<>();
        /** Incident of the storm that blocks replacements; empty when there is none. */
        private String storm = "";
        private final List<Flight> flights = new ArrayList<>();
        private ClusterState state = ClusterState.UNKNOWN;
        private long version;

        private List<NodeTransition> dataNodes() {
            return nodes.values()
                    .stream()
                    .filter(node -> node.target().holdsData() && node.to() != NodeState.RETIRED
                            && node.to() != NodeState.DRAINING)
                    .toList();
        }

        private boolean isOver(Flight flight) {
            return (flight.effective || flight.overdue) && flight.needed <= dataNodes().stream()
                    .filter(node -> node.to() == NodeState.UP && !flight.excused.contains(node.node().name()))
                    .count();
        }
    }

    private static final class Flight {
        private final ActionRequest request;
        private final long needed;
        private final Set<String> excused;
        private boolean effective;
        private boolean overdue;

        private Flight(ActionRequest request, long needed, Set<String> excused) {
            this.request = request;
            this.needed = needed;
            this.excused = excused;
        }
    }

    LimitsRule(RuleContext context) {
        super(4, "limits of replacements");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.InputRead(var input) -> read(input, now);
            case PipelineEvent.Decided(Stop stop) -> storm(stop);
            case PipelineEvent.Requested(var request) when request.command() instanceof ReplaceInstance replace ->
                requested(request, replace);
            default -> {
                // Not about limits.
            }
        }
    }

    private void read(DecisionInput input, long now) {
        switch (input) {
            case DecisionInput.NodeChanged(var transition) -> node(transition);
            case DecisionInput.ClusterChanged(var transition) -> {
                var history = history(transition.cluster());
                if (transition.version() > history.version) {
                    history.version = transition.version();
                    history.state = transition.to();
                }
            }
            case DecisionInput.OutcomeReported(var outcome) when outcome.status().isEnd()
                    && outcome.request().command() instanceof ReplaceInstance replace ->
                ended(history(replace.node().cluster()), outcome);
            case DecisionInput.OperatorCommandGiven(var operatorCommand) when operatorCommand
                    .instruction() instanceof Instruction.Resume(var subject) -> {
                resumed(subject.toString());
                forgetOverdue(subject.toString(), now + context.world().clocks().error());
            }
            case DecisionInput.Ticked _ -> noteOverdue(now + context.world().clocks().error());
            default -> {
                // Not about limits.
            }
        }
    }

    private ClusterHistory history(ClusterId cluster) {
        return histories.computeIfAbsent(cluster, _ -> new ClusterHistory());
    }

    private void node(NodeTransition transition) {
        var history = history(transition.node().cluster());
        String name = transition.node().name();
        var known = history.nodes.get(name);
        if (known != null && known.version() >= transition.version()) {
            return;
        }
        history.nodes.put(name, transition);
        switch (transition.to()) {
            case DOWN -> history.firstFailures.putIfAbsent(name, transition.firstFailureAt().toEpochMilli());
            case UP, JOINING, DRAINING, RETIRED -> {
                history.firstFailures.remove(name);
                history.resumed.remove(name);
            }
            case SUSPECT, RECOVERING, FLAPPING, UNKNOWN, UNREACHABLE -> {
                // The failure continues.
            }
        }
        history.flights.removeIf(history::isOver);
    }

    private void storm(Stop stop) {
        tripped |= stop.cause().kind() == StopCause.Kind.CIRCUIT_BREAKER && stop.status() == Stop.Status.IMPOSED;
        histories.forEach((cluster, history) -> {
            if (stop.subject().equals(cluster + "/*")) {
                boolean over = stop.status() == Stop.Status.ENDED;
                history.storm = over ? "" : stop.incident();
                if (!over) {
                    history.resumed.clear();
                }
            }
        });
    }

    private void resumed(String subject) {
        tripped &= !subject.equals("*");
        histories.forEach((cluster, history) -> {
            if (cluster.value().equals(subject) && !history.storm.isEmpty()) {
                history.storm = "";
                history.resumed.clear();
                history.nodes.values()
                        .stream()
                        .filter(node -> node.to() == NodeState.DOWN || node.to() == NodeState.UNREACHABLE)
                        .forEach(node -> history.resumed.add(node.node().name()));
            }
        });
    }

    private void ended(ClusterHistory history, ActionOutcome outcome) {
        for (var flight : List.copyOf(history.flights)) {
            if (flight.request.id().equals(outcome.request().id())) {
                switch (outcome.status()) {
                    case REFUSED, POSTPONED, FAILED -> history.flights.remove(flight);
                    case SUCCEEDED, ALREADY_DONE -> flight.effective = true;
                    case STARTED, UNKNOWN_EFFECT -> {
                        // It may have taken effect: it stays in flight.
                    }
                }
            }
        }
        history.flights.removeIf(history::isOver);
    }

    /** If the answer of AWS was lost, no outcome may ever say that the request has taken effect. */
    private void noteOverdue(long now) {
        for (var history : histories.values()) {
            history.flights.forEach(flight -> flight.overdue = isOverdue(flight, now));
            history.flights.removeIf(history::isOver);
        }
    }

    private boolean isOverdue(Flight flight, long now) {
        return flight.request.issuedAt().plus(context.policy().decision().replaceWithin()).toEpochMilli() <= now;
    }

    /** An operator has resumed the cluster: its overdue replacements no longer count. */
    private void forgetOverdue(String subject, long now) {
        histories.forEach((cluster, history) -> history.flights
                .removeIf(flight -> cluster.value().equals(subject) && isOverdue(flight, now)));
    }

    private void requested(ActionRequest request, ReplaceInstance replace) {
        var history = history(replace.node().cluster());
        String name = replace.node().name();
        long first = history.firstFailures.getOrDefault(name, Long.MAX_VALUE);
        long failing = request.issuedAt().toEpochMilli() - first;
        var machine = context.world().node(replace.node());
        long replaceAfter = context.policy().decision().replaceAfter().toMillis();
        long needed =
                machine.process() == Node.Condition.HOST_GONE ? Math.min(replaceAfter, MACHINE_LOST) : replaceAfter;
        require(failing >= needed, request.id() + " was requested " + failing + " ms after the first failure");
        long due = request.issuedAt().toEpochMilli() - needed;
        long error = context.world().clocks().error();
        require(machine.gone().within(due - BEFORE - error, due + LOST_PROBE + error),
                request.id() + " was requested, but the node was healthy " + needed + " ms before");
        require(history.state == ClusterState.HEALTHY || history.state == ClusterState.DEGRADED,
                request.id() + " was requested while the cluster is " + history.state);
        require(!tripped, request.id() + " was requested after the circuit breaker had tripped");
        require(history.storm.isEmpty(), request.id() + " was requested in the storm " + history.storm);
        // The next request for the same failure reads what came of an earlier one.
        history.flights.removeIf(flight -> !flight.effective && flight.request.incident().equals(request.incident()));
        require(history.flights.isEmpty(), request.id() + " was requested while another is in flight");
        var others = history.dataNodes().stream().filter(node -> !node.node().name().equals(name)).toList();
        var excused = new HashSet<String>();
        if (history.resumed.contains(name)) {
            others.stream()
                    .filter(node -> node.to() != NodeState.UP)
                    .map(node -> node.node().name())
                    .filter(history.resumed::contains)
                    .forEach(excused::add);
        }
        require(others.size() > excused.size()
                && others.stream().allMatch(node -> node.to() == NodeState.UP || excused.contains(node.node().name())),
                request.id() + " was requested while others are "
                        + others.stream().map(node -> node.node().name() + " " + node.to()).toList());
        history.flights.add(new Flight(request, history.dataNodes().size() - excused.size(), excused));
    }
}
