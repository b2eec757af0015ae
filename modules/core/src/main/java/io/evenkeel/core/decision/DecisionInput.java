package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.state.RuleClock;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.MarkReading;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.StandingOrder;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The inputs of the decision rules, in the order of the {@code decision-inputs} topic. */
public sealed interface DecisionInput {

    record NodeChanged(NodeTransition transition) implements DecisionInput {}

    record ClusterChanged(ClusterTransition transition) implements DecisionInput {}

    record VantageChanged(VantageTransition transition) implements DecisionInput {}

    record OutcomeReported(ActionOutcome outcome) implements DecisionInput {}

    record StandingOrderSet(StandingOrder order) implements DecisionInput {}

    /** @param key of {@link StandingOrder#key()} */
    record StandingOrderReleased(String key) implements DecisionInput {}

    /** @param receivedAt append time of the agent's record, not of its copy in {@code decision-inputs} */
    record FactsRead(ClusterFacts facts, @Nullable String vantage, Instant receivedAt) implements DecisionInput {

        /** Without a signature, so that its vantage is unknown. */
        public FactsRead(ClusterFacts facts, Instant receivedAt) {
            this(facts, null, receivedAt);
        }
    }

    /** @param receivedAt append time of the original record */
    record DataCompared(DataComparison comparison, @Nullable String vantage, Instant receivedAt)
            implements DecisionInput {

        /** Without a signature, so that its vantage is unknown. */
        public DataCompared(DataComparison comparison, Instant receivedAt) {
            this(comparison, null, receivedAt);
        }
    }

    record QueueRead(QueueReading reading) implements DecisionInput {}

    record DefinitionsRead(DefinitionReading reading) implements DecisionInput {}

    record ReplicationRead(ReplicationReading reading) implements DecisionInput {}

    record TrafficChecked(TrafficCheck check) implements DecisionInput {}

    record MarkRead(MarkReading reading) implements DecisionInput {}

    record OneTimeOrderGiven(OneTimeOrder order) implements DecisionInput {}

    /** A rule threw for an input about this cluster. */
    record RuleFailed(ClusterId cluster, String error) implements DecisionInput {}

    /** Progress of a partition of HEALTH. Many arrive each second, so the gates are asked only at the next tick. */
    record HealthProgressed(HealthProgress progress) implements DecisionInput {}

    record Ticked() implements DecisionInput {}

    /** Call this for each record, before the rules. Returns the time to pass to them. */
    default Instant advance(RuleClock clock, Instant appendedAt) {
        clock.advance(appendedAt);
        switch (this) {
            case Ticked _ -> clock.store();
            case HealthProgressed(var progress) -> clock.follow(progress);
            case NodeChanged(var transition) -> clock.follow(transition.node().cluster(), transition.at());
            case ClusterChanged(var transition) -> clock.follow(transition.cluster(), transition.at());
            case VantageChanged(var transition) -> clock.follow(transition.cluster(), transition.at());
            case DecisionInput _ -> {
                // It has no time of HEALTH.
            }
        }
        return clock.now().orElseThrow();
    }

    /** The cluster that it concerns; empty when it may concern any. */
    default Optional<ClusterId> about() {
        return switch (this) {
            case NodeChanged(var transition) -> Optional.of(transition.node().cluster());
            case ClusterChanged(var transition) -> Optional.of(transition.cluster());
            case VantageChanged(var transition) -> Optional.of(transition.cluster());
            case FactsRead(var facts, _, _) -> Optional.of(facts.cluster());
            case RuleFailed(var cluster, _) -> Optional.of(cluster);
            case TrafficChecked _,
                    DataCompared _,
                    QueueRead _,
                    DefinitionsRead _,
                    ReplicationRead _,
                    MarkRead _,
                    OutcomeReported _,
                    StandingOrderSet _,
                    StandingOrderReleased _,
                    OneTimeOrderGiven _,
                    HealthProgressed _,
                    Ticked _ ->
                Optional.empty();
        };
    }
}
