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
import io.evenkeel.core.decision.state.KnownMark;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.remedy.CommandLine;
import java.time.Instant;
import java.util.List;

/**
 * The decision rules: state, policy, input and time in; a changed state and outputs out. {@code now} is broker append
 * time.
 *
 * <p>
 * A node that is DOWN is a fault, and so is a cluster that is FAILED, OVERLOADED or QUORUM_LOST, once for each service
 * that uses it. So is a share of failed searches, for a service that fails over at this share. While a fault is open,
 * its {@linkplain Gates gates} are asked at each input about its cluster and at each tick. A decision is published when
 * the verdict or the deciding gate changes, and an {@link Operation} begins when all gates pass.
 * {@link ReplacementRules} and {@link SwitchRules} have its steps, and {@link ServiceRules} the states of a service.
 *
 * <pre>
 * cluster: isolated                     a rule threw for it, here or in HEALTH; until a person resumes it
 * storm:   begun -> calm -> over        too many nodes fail; few enough do; coolDown later
 *          begun -> resumed -> over  a person resumed it: it blocks nothing, nor do its nodes block one another
 * zone:    the same, for one zone over all clusters
 * brake:   tripped -> over              more incidents with a replacement than its window allows; a person resumes
 * </pre>
 */
public final class DecisionRules {

    /** Time alone changes nothing urgent in the data of a service. */
    private static final int TICKS_APART = 5;

    private DecisionRules() {}

    /**
     * Applies one input, or throws and changes nothing. The caller then applies {@link DecisionInput.RuleFailed} for
     * the input's cluster. If a rule throws while one fault is evaluated, only the fault's cluster is isolated, and
     * this does not throw.
     */
    public static List<DecisionOutput> apply(DecisionState state, DecisionPolicy policy, DecisionInput input,
            Instant now) {
        var step = new DecisionStep(state, policy, now);
        step.attempt(() -> {
            new ServiceRules(step).followConfiguration();
            apply(step, input);
            if (!(input instanceof DecisionInput.HealthProgressed)) {
                new Operations(step).advance();
                new GateEvaluator(step).evaluate(input.about());
                new Operations(step).publishRequests();
                new SteeringRules(step).update();
                new PermitRules(step).update();
                judgeData(step, input);
            }
        });
        return step.outputs();
    }

    /** Updates the fallback aliases and the readiness of each service whose data may be judged differently now. */
    private static void judgeData(DecisionStep step, DecisionInput input) {
        for (var service : step.policy().services()) {
            var known = step.state().services().get(service.id().value());
            if (known != null && (concerns(input, service, step.now()) || known.status().readiness() == null)) {
                var active = known.status().active();
                step.state()
                        .put(known.with(MarkRules.decide(step, service, active))
                                .withReadiness(ReadinessRules.decide(step, service, active)));
            }
        }
    }

    /** Judging the data of every service at every input would make DECISION slow. */
    private static boolean concerns(DecisionInput input, DecisionPolicy.Service service, Instant now) {
        return switch (input) {
            case DecisionInput.DataCompared compared -> compared.comparison().service().equals(service.id());
            case DecisionInput.QueueRead(var reading) -> reading.service().equals(service.id());
            case DecisionInput.DefinitionsRead(var reading) -> reading.service().equals(service.id());
            case DecisionInput.ReplicationRead(var reading) -> reading.service().equals(service.id());
            case DecisionInput.Ticked() -> now.getEpochSecond() % TICKS_APART == 0;
            case DecisionInput.NodeChanged _,
                    DecisionInput.FactsRead _,
                    DecisionInput.MarkRead _ -> false;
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
            case DecisionInput.StandingOrderSet(var order) -> state.put(order);
            case DecisionInput.StandingOrderReleased(var key) -> new OperatorInputs(step).onReleased(key);
            case DecisionInput.OneTimeOrderGiven(var order) -> new OperatorInputs(step).onOneTimeOrder(order);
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
            case DecisionInput.MarkRead(var reading) -> state.put(new KnownMark(reading, step.now()));
            case DecisionInput.RuleFailed(var cluster, var error) -> isolate(step, cluster, error);
            case DecisionInput.HealthProgressed(var progress) ->
                state.watermarks().advance(progress.partition(), progress.evaluatedUpTo());
            case DecisionInput.Ticked() -> {
                new OperatorInputs(step).expire();
                new Freezes(step).expire();
            }
        }
    }

    /** A node that somebody has taken out of service gets all of {@code replaceAfter} to start again. */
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

    /** HEALTH has judged a partition up to its newest transition. */
    private static void advanceWatermark(DecisionState state, ClusterId cluster, Instant upTo) {
        state.watermarks().advance(state.watermarks().partition(cluster), upTo);
    }

    /** Published once for each cluster, with the first error. */
    static void isolate(DecisionStep step, ClusterId cluster, String error) {
        if (step.state().isolations().contains(cluster.value())) {
            return;
        }
        var isolation = new Isolation(cluster, error, step.now());
        step.state().isolations().put(cluster.value(), isolation);
        step.publish(isolation.incident(), isolation.cause(), Stop.Status.IMPOSED, "a rule of Evenkeel failed for "
                + cluster + ": " + error + "; it does nothing there until: " + CommandLine.of(isolation.remedy()));
    }
}
