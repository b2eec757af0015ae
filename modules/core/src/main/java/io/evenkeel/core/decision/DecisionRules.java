package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.EndedStop;
import io.evenkeel.core.decision.state.Isolation;
import io.evenkeel.core.decision.state.KnownFallbackAlias;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.remedy.CommandLine;
import java.time.Instant;
import java.util.List;

/**
 * The entry point of the decision rules, which decide when to replace a node and when to fail over a service.
 *
 * <p>
 * {@link #apply} takes the state, the policy, one input and the time. It updates the state and returns the records to
 * publish. It does no I/O and reads no clock: {@code now} is the append time on the Kafka broker. The same inputs
 * therefore always give the same decisions.
 *
 * <p>
 * <b>Faults.</b> A node that is DOWN opens a fault. A cluster that is FAILED, OVERLOADED or QUORUM_LOST opens one fault
 * for each service that uses it. A high search error rate also opens a fault, if the service is configured to fail over
 * at that rate. While a fault is open, its {@linkplain Gates gates} are evaluated at each input about its cluster and
 * at each tick. A decision is published when the verdict or the deciding gate changes.
 *
 * <p>
 * <b>Operations.</b> When all gates pass, an {@link Operation} begins. {@link ReplacementRules} and {@link SwitchRules}
 * implement its steps, and {@link ServiceRules} implements the states of a service.
 *
 * <p>
 * <b>Automatic stops.</b> The rules stop their own actions in four cases:
 * <ul>
 * <li>Isolation: a rule threw an exception for a cluster, here or in the HEALTH application. The cluster stays isolated
 * until an operator resumes it.
 * <li>Storm: too many nodes of a cluster fail. The storm becomes calm when few enough nodes fail, and ends
 * {@code coolDown} later. If an operator resumes it, the storm blocks nothing, and its nodes do not block each other's
 * replacement.
 * <li>Impaired zone: like a storm, but for one zone across all clusters.
 * <li>Circuit breaker: more incidents have needed a replacement than its window allows. It stops all replacements until
 * an operator resumes them.
 * </ul>
 */
public final class DecisionRules {

    /**
     * Only every fifth tick updates the fallback aliases and the readiness of the services. Without a new comparison or
     * lag reading, they do not change urgently.
     */
    private static final int TICKS_APART = 5;

    private DecisionRules() {}

    /**
     * Applies one input atomically, and returns the records to publish.
     *
     * <p>
     * If this method throws, the state is unchanged. The caller must then apply {@link DecisionInput.RuleFailed} for
     * the cluster of the input. If a rule throws while it evaluates a single fault, only the cluster of that fault is
     * isolated, and this method returns normally.
     */
    public static List<DecisionOutput> apply(DecisionState state, DecisionPolicy policy, DecisionInput input,
            Instant now) {
        return apply(state, policy, input, now, true);
    }

    /**
     * Like {@link #apply}, for a copy of the state from which only the decisions are read. It leaves out the fallback
     * aliases and the readiness of the services, which no decision depends on, and which take most of the time.
     */
    public static List<DecisionOutput> simulate(DecisionState state, DecisionPolicy policy, DecisionInput input,
            Instant now) {
        return apply(state, policy, input, now, false);
    }

    private static List<DecisionOutput> apply(DecisionState state, DecisionPolicy policy, DecisionInput input,
            Instant now, boolean judgesData) {
        var step = new DecisionStep(state, policy, now);
        step.attempt(() -> {
            new ServiceRules(step).followConfiguration();
            apply(step, input);
            if (!(input instanceof DecisionInput.HealthProgressed)) {
                new Operations(step).advance();
                new GateEvaluator(step).evaluate(input.about());
                new FenceRules(step).update();
                new Operations(step).publishRequests();
                new SteeringRules(step).update();
                new RewindPermitRules(step).update();
                if (judgesData) {
                    judgeData(step, input);
                }
            }
        });
        return step.outputs();
    }

    /** Updates the fallback aliases and the failover readiness of each service that the input may affect. */
    private static void judgeData(DecisionStep step, DecisionInput input) {
        for (var service : step.policy().services()) {
            var known = step.state().services().get(service.id().value());
            if (known != null && (concerns(input, service, step.now()) || known.status().readiness() == null)) {
                var active = known.status().active();
                step.state()
                        .put(known.with(FallbackAliasRules.decide(step, service, active))
                                .withReadiness(ReadinessRules.decide(step, service, active)));
            }
        }
    }

    /**
     * Returns whether the input can change the fallback aliases or the failover readiness of the service. Evaluating
     * every service at every input would make the DECISION application slow.
     */
    private static boolean concerns(DecisionInput input, DecisionPolicy.Service service, Instant now) {
        return switch (input) {
            case DecisionInput.DataCompared compared -> compared.comparison().service().equals(service.id());
            case DecisionInput.QueueRead(var reading) -> reading.service().equals(service.id());
            case DecisionInput.DefinitionsRead(var reading) -> reading.service().equals(service.id());
            case DecisionInput.ReplicationRead(var reading) -> reading.service().equals(service.id());
            case DecisionInput.Ticked() -> now.getEpochSecond() % TICKS_APART == 0;
            case DecisionInput.NodeChanged _,
                    DecisionInput.FactsRead _,
                    DecisionInput.FallbackAliasRead _ -> false;
            case DecisionInput _ -> input.about().map(service::uses).orElse(true);
        };
    }

    private static void apply(DecisionStep step, DecisionInput input) {
        var state = step.state();
        switch (input) {
            case DecisionInput.NodeChanged(var transition) -> {
                new Faults(step).onNode(transition);
                advanceWatermark(state, transition.node().cluster(), transition.at());
            }
            case DecisionInput.ClusterChanged(var transition) -> {
                boolean isNew = state.cluster(transition.cluster()).version() < transition.version();
                state.comparisons().noteOutage(transition);
                new Faults(step).onCluster(transition);
                if (isNew && transition.ruleError() != null) {
                    isolate(step, transition.cluster(), transition.ruleError());
                }
                advanceWatermark(state, transition.cluster(), transition.at());
            }
            case DecisionInput.VantageChanged(var transition) -> {
                state.put(state.cluster(transition.cluster()).with(transition));
                advanceWatermark(state, transition.cluster(), transition.at());
            }
            case DecisionInput.OutcomeReported(var outcome) -> new Operations(step).onOutcome(outcome);
            case DecisionInput.OverrideSet(var override) -> state.put(override);
            case DecisionInput.OverrideReleased(var key) -> new OperatorInputs(step).onReleased(key);
            case DecisionInput.OperatorCommandGiven(var command) -> new OperatorInputs(step).onOperatorCommand(command);
            case DecisionInput.FactsRead(var facts, var vantage, var receivedAt) -> {
                var before = state.facts(facts.cluster()).facts();
                state.put(state.facts(facts.cluster()).with(facts, receivedAt).withVote(vantage, facts));
                endExcuses(step, before);
                new FactProblems(step).check(facts.cluster());
            }
            case DecisionInput.DataCompared(var comparison, var vantage, var receivedAt) ->
                state.comparisons().add(comparison, vantage, receivedAt);
            case DecisionInput.QueueRead(var reading) -> state.comparisons().add(reading, step.now());
            case DecisionInput.DefinitionsRead(var reading) -> state.comparisons().add(reading, step.now());
            case DecisionInput.ReplicationRead(var reading) -> state.comparisons().add(reading, step.now());
            case DecisionInput.TrafficChecked(var check) -> new TrafficChecks(step).on(check);
            case DecisionInput.FallbackAliasRead(var reading) -> state.put(new KnownFallbackAlias(reading, step.now()));
            case DecisionInput.RuleFailed(var cluster, var error) -> isolate(step, cluster, error);
            case DecisionInput.HealthProgressed(var progress) ->
                state.watermarks().advance(progress.partition(), progress.evaluatedUpTo());
            case DecisionInput.Ticked() -> {
                new OperatorInputs(step).expire();
                new Freezes(step).expire();
            }
        }
    }

    /**
     * Records the end of a planned node outage. A node that an operator has taken out of service gets the full
     * {@code replaceAfter} to start again.
     */
    private static void endExcuses(DecisionStep step, ClusterFacts before) {
        var after = step.state().facts(before.cluster()).facts();
        for (var node : step.state().cluster(before.cluster()).nodes().values()) {
            if (isExcused(node.target(), before) && !isExcused(node.target(), after)) {
                String subject = node.target().node().toString();
                step.state().endedStops().put(subject, new EndedStop(subject, step.now()));
            }
        }
    }

    private static boolean isExcused(NodeTarget node, ClusterFacts facts) {
        return facts.shutdowns().containsKey(node.node().name())
                || facts.instance(node.incarnation()).filter(ScalingInstance::isExcused).isPresent();
    }

    /**
     * Records how far the HEALTH application has progressed. A transition shows that HEALTH has processed the cluster's
     * partition at least up to the time of that transition.
     */
    private static void advanceWatermark(DecisionState state, ClusterId cluster, Instant upTo) {
        state.watermarks().advance(state.watermarks().partition(cluster), upTo);
    }

    /** Stops all actions for a cluster after a rule error. Only the first error of a cluster is published. */
    static void isolate(DecisionStep step, ClusterId cluster, String error) {
        if (step.state().isolations().contains(cluster.value())) {
            return;
        }
        var isolation = new Isolation(cluster, error, step.now());
        step.state().isolations().put(cluster.value(), isolation);
        step.publish(isolation.incident(), isolation.cause(), Stop.Status.IMPOSED,
                "a rule of Evenkeel failed for " + cluster + ": " + error + "; all actions there are stopped until: "
                        + CommandLine.of(isolation.remedy()));
    }
}
