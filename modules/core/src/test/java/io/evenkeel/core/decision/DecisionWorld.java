package io.evenkeel.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.facts.WriteActivity;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import io.evenkeel.core.probe.FailureReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Two clusters and a service. Applies inputs to the rules and keeps the outputs. */
public final class DecisionWorld {

    public static final ClusterId PRIMARY = new ClusterId("primary");
    public static final ClusterId STANDBY = new ClusterId("standby");
    static final ServiceId SERVICE = new ServiceId("search");
    static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    final DecisionPolicy policy;
    final List<Decision> decisions = new ArrayList<>();
    final List<ActionRequest> requests = new ArrayList<>();
    final List<FailoverTransition> moves = new ArrayList<>();

    private final Map<String, NodeState> states = new HashMap<>();
    private final Map<ClusterId, ClusterState> clusterStates = new HashMap<>();
    private long version = 1;
    DecisionState state = new DecisionState(_ -> 0);
    Instant now = T0;

    /** {@code replaceAfter} is a minute, and there is no pause between replacements: each test sets what it needs. */
    static final DecisionPolicy POLICY = new DecisionPolicy("r1", false, Duration.ofMinutes(1), Duration.ofMinutes(1),
            Duration.ofMinutes(30), Duration.ofMinutes(15), 3, new FailoverPolicy(Duration.ZERO, false, false, null),
            List.of(new DecisionPolicy.Service(SERVICE, PRIMARY, STANDBY)))
            .with(SafetyPolicy.defaults()
                    .withReplaceCoolDown(Duration.ZERO)
                    .withRebuildWithin(Duration.ZERO)
                    .with(FactUse.OPTIONAL)
                    .with(new SafetyPolicy.Limits(3, 100, 3))
                    .with(new SafetyPolicy.CircuitBreaker(100, Duration.ofMinutes(10))));

    DecisionWorld(boolean armed) {
        this(POLICY.withArmed(armed));
    }

    DecisionWorld(DecisionPolicy policy) {
        this.policy = policy;
        policy.services().forEach(service -> apply(onPrimary(service)));
        cluster(PRIMARY, ClusterState.HEALTHY);
        cluster(STANDBY, ClusterState.HEALTHY);
        for (String master : List.of("m1", "m2", "m3")) {
            node(master, NodeState.UP);
        }
        node("d1", NodeState.UP);
        node("d2", NodeState.UP);
        now = now.plusSeconds(120);
    }

    /** The first check, which gives a service its state. */
    public static DecisionInput onPrimary(DecisionPolicy.Service service) {
        String primary = service.primary().value();
        return new DecisionInput.TrafficChecked(
                new TrafficCheck(service.id(), Duration.ZERO, primary, primary, true, List.of(), List.of()));
    }

    /** Continues this world with the default policy, in which the service has these clusters. */
    DecisionWorld withService(ClusterId primary, ClusterId standby) {
        var service = new DecisionPolicy.Service(SERVICE, primary, standby);
        var next = new DecisionWorld(DecisionPolicy.defaults("r2", List.of(service)).withArmed(true));
        next.state = state;
        next.now = now;
        next.version = version;
        return next;
    }

    DecisionWorld apply(DecisionInput input) {
        for (var output : DecisionRules.apply(state, policy, input, now)) {
            switch (output) {
                case DecisionOutput.Decided(var decision) -> decisions.add(decision);
                case DecisionOutput.Requested(var request) -> requests.add(request);
                case DecisionOutput.ServiceChanged(var move) -> moves.add(move);

            }
        }
        return this;
    }

    static final List<Vote> VOTES = List.of(new Vote("va", "z1", Vote.State.DOWN, 3),
            new Vote("vb", "z2", Vote.State.CONFIRMED_DOWN, 3), new Vote("vc", "z3", Vote.State.UP, 9));

    public static NodeTransition transition(String name, NodeState from, NodeState to, Instant at, long version) {
        return transition(new NodeId(PRIMARY, name), "z1", from, to, at, version);
    }

    public static NodeTransition withVotes(NodeTransition usual, List<Vote> votes) {
        return new NodeTransition(usual.target(), usual.from(), usual.to(), usual.at(), usual.version(),
                usual.previousVersion(), usual.firstFailureAt(), usual.cause(), usual.reason(), votes, List.of(), "r1");
    }

    /** The id of the instance that a node runs on. */
    static String instance(NodeId node) {
        return "i-" + (node.cluster().equals(PRIMARY) ? "" : node.cluster() + "-") + node.name();
    }

    static NodeTransition transition(NodeId node, String zone, NodeState from, NodeState to, Instant at, long version) {
        boolean master = node.name().startsWith("m");
        var roles = master ? List.of("master") : List.of("data", "ingest");
        var target = new NodeTarget(node, instance(node), "http://127.0.0.1:9200", zone, roles,
                master ? null : "data-group", List.of(), NodeTarget.Phase.EXPECTED);
        var cause = new Cause(List.of(FailureReason.CONNECT_REFUSED), true, Consequence.REPLACE);
        return new NodeTransition(target, from, to, at, version, version - 1, at, cause, "because", VOTES, List.of(),
                "r1");
    }

    public static ClusterTransition transition(ClusterId cluster, ClusterState from, ClusterState to, Instant at,
            long version) {
        return new ClusterTransition(cluster, from, to, at, version, version - 1, at, "because", Voters.of(3, 1), VOTES,
                List.of(), "r1");
    }

    DecisionWorld node(ClusterId cluster, String zone, String name, NodeState to) {
        var from = states.put(cluster + "/" + name, to);
        return apply(new DecisionInput.NodeChanged(transition(new NodeId(cluster, name), zone,
                from == null ? NodeState.JOINING : from, to, now, version++)));
    }

    DecisionWorld downSince(String name, Instant firstFailureAt) {
        var down = transition(name, NodeState.UP, NodeState.DOWN, now, version++);
        return apply(new DecisionInput.NodeChanged(new NodeTransition(down.target(), down.from(), down.to(), down.at(),
                down.version(), down.previousVersion(), firstFailureAt, down.cause(), down.reason(), down.votes(),
                down.evidence(), down.policyRevision())));
    }

    DecisionWorld set(OperatorOverride.Kind kind, String subject) {
        return apply(new DecisionInput.OverrideSet(kind.with(new OperatorOverride.Terms("1", kind.subject(subject),
                Author.verified("alex"), "deploy", now, new Expiry.At(now.plus(Duration.ofHours(1)))))));
    }

    DecisionWorld holdAndSilence(String subject) {
        return apply(new DecisionInput.OverrideSet(
                new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.parse(subject),
                        Author.verified("alex"), "deploy", now, new Expiry.At(now.plus(Duration.ofHours(1)))), true)));
    }

    DecisionWorld approve(String incident) {
        return apply(new DecisionInput.OperatorCommandGiven(approval(incident)));
    }

    DecisionWorld acknowledge(String incident) {
        return apply(new DecisionInput.OperatorCommandGiven(OperatorCommand.acknowledgement("command-" + version++,
                incident, Author.verified("alex"), "looked", now)));
    }

    /** With a new id each time. */
    OperatorCommand approval(String incident) {
        String of = incident.substring(0, incident.indexOf('@'));
        return new OperatorCommand("command-" + version++,
                new Instruction.Approve(incident, of.contains("/") ? of : SERVICE.value(), null),
                Author.verified("alex"), "looked", now, now.plusSeconds(1_800));
    }

    DecisionWorld resume(String subject) {
        return apply(new DecisionInput.OperatorCommandGiven(OperatorCommand.resumption("command-" + version++,
                Subject.parse(subject), Author.verified("alex"), "looked", now)));
    }

    DecisionWorld node(String name, NodeState to) {
        var from = states.put(name, to);
        return apply(new DecisionInput.NodeChanged(
                transition(name, from == null ? NodeState.JOINING : from, to, now, version++)));
    }

    DecisionWorld cluster(ClusterId id, ClusterState to) {
        var from = clusterStates.put(id, to);
        return apply(new DecisionInput.ClusterChanged(
                transition(id, from == null ? ClusterState.UNKNOWN : from, to, now, version++)));
    }

    DecisionWorld cluster(ClusterId id, ClusterState to, ClusterCause cause, Instant firstFailure) {
        var usual = transition(id, clusterStates.put(id, to), to, now, version++);
        return apply(new DecisionInput.ClusterChanged(new ClusterTransition(id, usual.from(), to, cause, now,
                usual.version(), usual.previousVersion(), firstFailure, usual.reason(), usual.voters(), usual.votes(),
                usual.evidence(), usual.policyRevision(), null, null)));
    }

    /** The cluster is DEGRADED only because some index lacks a primary shard. */
    DecisionWorld red(ClusterId id) {
        return degraded(id, ClusterCause.RED, null);
    }

    /** The cluster is DEGRADED because of these searches. */
    DecisionWorld searches(ClusterId id, SearchQuality searches) {
        return degraded(id, ClusterCause.SEARCHES, searches);
    }

    private DecisionWorld degraded(ClusterId id, ClusterCause cause, @Nullable SearchQuality searches) {
        var from = clusterStates.put(id, ClusterState.DEGRADED);
        return apply(new DecisionInput.ClusterChanged(new ClusterTransition(id, from, ClusterState.DEGRADED, cause, now,
                version, version++ - 1, now, "because", Voters.of(3, 3), VOTES, List.of(), "r1", null, searches)));
    }

    /** HEALTH processes everything up to the new time. */
    DecisionWorld later(int seconds) {
        now = now.plusSeconds(seconds);
        return evaluatedUpTo(now).apply(new DecisionInput.Ticked());
    }

    DecisionWorld evaluatedUpTo(Instant time) {
        return apply(new DecisionInput.HealthProgressed(new HealthProgress(0, time)));
    }

    /** HEALTH makes no progress. */
    DecisionWorld laterUnjudged(int seconds) {
        now = now.plusSeconds(seconds);
        return apply(new DecisionInput.Ticked());
    }

    DecisionWorld outcome(ActionRequest request, ActionOutcome.Status status) {
        return apply(new DecisionInput.OutcomeReported(
                new ActionOutcome(request, status, "owner", 1, now.plusSeconds(60), now, status.name())));
    }

    DecisionWorld hold(String subject) {
        return set(OperatorOverride.Kind.HOLD, subject);
    }

    DecisionWorld release(String subject) {
        return apply(new DecisionInput.OverrideReleased(
                OverrideKeys.of(OperatorOverride.Kind.HOLD, Subject.parse(subject), "1")));
    }

    /** The newest decision, which must be a verdict. */
    ActionVerdict last() {
        return (ActionVerdict) decisions.getLast();
    }

    /** The newest decision, which must be the progress of an operation. */
    OperationProgress progress() {
        return (OperationProgress) decisions.getLast();
    }

    /** The newest decision, which must be a stop. */
    Stop stop() {
        return (Stop) decisions.getLast();
    }

    List<ActionVerdict> verdicts() {
        return published(ActionVerdict.class);
    }

    <T extends Decision> List<T> published(Class<T> type) {
        return decisions.stream().filter(type::isInstance).map(type::cast).toList();
    }

    OperationPlan plan(OperatorCommand operatorCommand) {
        return OperationPlan.of(state, policy, operatorCommand, (Instruction.Start) operatorCommand.instruction(), now);
    }

    OperatorCommand switchTo(String service, String to, GateName... forced) {
        return operate(service,
                incident -> new Instruction.Switch(incident, service, to, List.of(forced), Duration.ofMinutes(2)));
    }

    OperatorCommand unblock(String service, GateName... forced) {
        return operate(service, incident -> new Instruction.Unblock(incident, service, List.of(forced)));
    }

    OperatorCommand replace(String node, String instance, GateName... forced) {
        return operate(node,
                incident -> new Instruction.Replace(incident, node, instance, List.of(forced), Duration.ofMinutes(2)));
    }

    private OperatorCommand operate(String subject, Function<String, Instruction.Start> inIncident) {
        later(1);
        var operatorCommand = OperatorCommand.operation("command-" + version++,
                inIncident.apply(new IncidentId(subject, now).toString()), Author.verified("alex"), "planned", now);
        apply(new DecisionInput.OperatorCommandGiven(operatorCommand));
        return operatorCommand;
    }

    /** Ends the newest request. */
    DecisionWorld answer(ActionOutcome.Status status) {
        return outcome(requests.getLast(), status);
    }

    /** Lets requests succeed until the only operation is at this step. */
    DecisionWorld proceedTo(OperationStep step) {
        for (int i = 0; i < OperationStep.values().length
                && !(decisions.getLast() instanceof OperationProgress progress && progress.step() == step); i++) {
            answer(ActionOutcome.Status.SUCCEEDED);
        }
        assertThat(progress().step()).isEqualTo(step);
        return this;
    }

    List<String> requested() {
        return requests.stream().map(request -> request.command().describe()).toList();
    }

    /** The cluster loses its master, and an agent sees that it blocks all writes, as Elasticsearch does. */
    public DecisionWorld loseMaster(ClusterId cluster) {
        cluster(cluster, ClusterState.QUORUM_LOST);
        apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO, List.of(), "no master",
                List.of(), now, List.of(new WriteActivity(cluster, true, null))), now));
        return this;
    }
}
