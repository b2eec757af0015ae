package io.evenkeel.core.decision;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.state.RuleClock;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An input of the decision rules. The rules apply inputs in the order of the {@code decision-inputs} topic, which has a
 * single partition. Time is an input too: {@link Ticked} arrives every second.
 */
public sealed interface DecisionInput {

    record NodeChanged(NodeTransition transition) implements DecisionInput {}

    record ClusterChanged(ClusterTransition transition) implements DecisionInput {}

    record VantageChanged(VantageTransition transition) implements DecisionInput {}

    record OutcomeReported(ActionOutcome outcome) implements DecisionInput {}

    record OverrideSet(OperatorOverride override) implements DecisionInput {}

    /**
     * An override was released.
     *
     * @param key the {@link OperatorOverride#key()} of the override
     */
    record OverrideReleased(String key) implements DecisionInput {}

    /**
     * An agent has read facts about a cluster.
     *
     * @param receivedAt the append time of the agent's record, not of its copy in {@code decision-inputs}
     */
    record FactsRead(ClusterFacts facts, @Nullable String vantage, Instant receivedAt) implements DecisionInput {

        /** Creates the input for an unsigned record, whose vantage point is unknown. */
        public FactsRead(ClusterFacts facts, Instant receivedAt) {
            this(facts, null, receivedAt);
        }
    }

    /**
     * An agent has compared the data of the two clusters of a service.
     *
     * @param receivedAt the append time of the original record
     */
    record DataCompared(DataComparison comparison, @Nullable String vantage, Instant receivedAt)
            implements DecisionInput {

        /** Creates the input for an unsigned record, whose vantage point is unknown. */
        public DataCompared(DataComparison comparison, Instant receivedAt) {
            this(comparison, null, receivedAt);
        }
    }

    record QueueRead(QueueReading reading) implements DecisionInput {}

    record DefinitionsRead(DefinitionReading reading) implements DecisionInput {}

    record ReplicationRead(ReplicationReading reading) implements DecisionInput {}

    record TrafficChecked(TrafficCheck check) implements DecisionInput {}

    record FallbackAliasRead(FallbackAliasReading reading) implements DecisionInput {}

    record OperatorCommandGiven(OperatorCommand command) implements DecisionInput {}

    /** A rule threw an exception while it processed an input about this cluster. */
    record RuleFailed(ClusterId cluster, String error) implements DecisionInput {}

    /**
     * A partition of the HEALTH application has reported up to which time it has evaluated probe results. Many of these
     * records arrive per second, so the gates are evaluated only at the next tick.
     */
    record HealthProgressed(HealthProgress progress) implements DecisionInput {}

    record Ticked() implements DecisionInput {}

    /**
     * Advances the clock of the rules. Call this for each record before you apply the rules.
     *
     * @return the time to pass to the rules
     */
    default Instant advance(RuleClock clock, Instant appendedAt) {
        clock.advance(appendedAt);
        switch (this) {
            case Ticked _ -> clock.store();
            case HealthProgressed(var progress) -> clock.follow(progress);
            case NodeChanged(var transition) -> clock.follow(transition.node().cluster(), transition.at());
            case ClusterChanged(var transition) -> clock.follow(transition.cluster(), transition.at());
            case VantageChanged(var transition) -> clock.follow(transition.cluster(), transition.at());
            case DecisionInput _ -> {
                // The other inputs carry no timestamp from HEALTH.
            }
        }
        return clock.now().orElseThrow();
    }

    /** Returns the cluster that this input concerns, or empty if it may concern any cluster. */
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
                    FallbackAliasRead _,
                    OutcomeReported _,
                    OverrideSet _,
                    OverrideReleased _,
                    OperatorCommandGiven _,
                    HealthProgressed _,
                    Ticked _ ->
                Optional.empty();
        };
    }
}
