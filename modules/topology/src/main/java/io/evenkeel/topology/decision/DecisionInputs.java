package io.evenkeel.topology.decision;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.decision.DecisionInput;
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
import io.evenkeel.core.operator.OverrideKeys;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.events.Tick;
import io.evenkeel.events.signing.Signer;
import io.evenkeel.topology.copy.Origin;
import io.evenkeel.topology.decode.Tombstone;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.streams.processor.api.Record;

/** Turns records of {@code decision-inputs} into inputs of the decision rules. */
public final class DecisionInputs {

    private DecisionInputs() {}

    /**
     * Converts a record to an input of the decision rules. Returns empty for a record type from a newer Evenkeel
     * version, and for a tombstone, unless the tombstone releases an override such as a hold.
     */
    public static Optional<DecisionInput> of(Record<String, Object> record) {
        return switch (record.value()) {
            case NodeTransition transition -> Optional.of(new DecisionInput.NodeChanged(transition));
            case ClusterTransition transition -> Optional.of(new DecisionInput.ClusterChanged(transition));
            case VantageTransition transition -> Optional.of(new DecisionInput.VantageChanged(transition));
            case HealthProgress progress -> Optional.of(new DecisionInput.HealthProgressed(progress));
            case ActionOutcome outcome -> Optional.of(new DecisionInput.OutcomeReported(outcome));
            case OperatorOverride override -> Optional.of(new DecisionInput.OverrideSet(override));
            case OperatorCommand command -> Optional.of(new DecisionInput.OperatorCommandGiven(command));
            case ClusterFacts facts ->
                Optional.of(new DecisionInput.FactsRead(facts, Signer.vantageIn(record.headers()), writtenAt(record)));
            case DataComparison comparison -> Optional.of(
                    new DecisionInput.DataCompared(comparison, Signer.vantageIn(record.headers()), writtenAt(record)));
            case TrafficCheck check -> Optional.of(new DecisionInput.TrafficChecked(check));
            case FallbackAliasReading reading -> Optional.of(new DecisionInput.FallbackAliasRead(reading));
            case ReplicationReading reading -> Optional.of(new DecisionInput.ReplicationRead(reading));
            case DefinitionReading reading -> Optional.of(new DecisionInput.DefinitionsRead(reading));
            case QueueReading reading -> Optional.of(new DecisionInput.QueueRead(reading));
            case Tick _ -> Optional.of(new DecisionInput.Ticked());
            case OverrideRelease release -> Optional.of(new DecisionInput.OverrideReleased(release.key()));
            case Tombstone released when OverrideKeys.endsByTombstone(released.key()) ->
                Optional.of(new DecisionInput.OverrideReleased(released.key()));
            default -> Optional.empty();
        };
    }

    /**
     * Returns when the record was appended to its original topic, because its copy in {@code decision-inputs} may have
     * been written much later.
     */
    private static Instant writtenAt(Record<String, Object> record) {
        return Origin.writtenAt(record.headers(), record.timestamp());
    }
}
