package io.evenkeel.events.codec;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.PolicyRecord;
import io.evenkeel.events.Tick;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.UndecodableEventException.Reason;
import org.apache.avro.specific.SpecificRecord;

/**
 * Converts events between their domain objects and their Avro records. Overrides and operator commands are the
 * exception: they are written as JSON by {@link OperatorJson}.
 */
public final class EventCodec {

    private EventCodec() {}

    /**
     * Converts an event to its Avro record.
     *
     * @throws IllegalArgumentException if the object is not an event
     */
    public static SpecificRecord encode(Object event) {
        return switch (event) {
            case ProbeResult result -> ProbeCodec.encode(result);
            case Tick(var writer, var sequence, var policy, var repeat) ->
                new io.evenkeel.events.avro.Tick(writer, sequence, policy == null ? null : policy.revision(),
                        policy == null ? null : policy.version(), repeat);
            case NodeTarget target -> TargetCodec.encode(target);
            case ClusterExpected expected -> TargetCodec.encode(expected);
            case NodeTransition transition -> NodeCodec.encode(transition);
            case NodeStatus status -> NodeCodec.encode(status);
            case VantageTransition transition -> VantageCodec.encode(transition);
            case ClusterTransition transition -> ClusterCodec.encode(transition);
            case ClusterStatus status -> ClusterCodec.encode(status);
            case HealthProgress progress -> new io.evenkeel.events.avro.HealthProgress(progress.partition(),
                    AvroValues.micros(progress.evaluatedUpTo()));
            case FailoverTransition transition -> FailoverCodec.encode(transition);
            case ServiceStatus status -> FailoverCodec.encode(status);
            case ActionVerdict verdict -> DecisionCodec.encode(verdict);
            case OperationProgress progress -> DecisionCodec.encode(progress);
            case Stop stop -> DecisionCodec.encode(stop);
            case ActionRequest request -> ActionCodec.encode(request);
            case ActionOutcome outcome -> ActionCodec.encode(outcome);
            case Alert alert -> AlertCodec.encode(alert);
            case ProblemReported problem -> AlertCodec.encode(problem);
            case DrillRun run -> DrillCodec.encode(run);
            case Notification notification -> NotificationCodec.encode(notification);
            case Delivery delivery -> NotificationCodec.encode(delivery);
            case TrafficCheck check -> FailoverCodec.encode(check);
            case FallbackAliasReading reading -> FailoverCodec.encode(reading);
            case QueueReading reading -> ComparisonCodec.encode(reading);
            case ReplicationReading reading -> ReplicationCodec.encode(reading);
            case DefinitionReading reading -> ComparisonCodec.encode(reading);
            case DataComparison comparison -> ComparisonCodec.encode(comparison);
            case ClusterFacts facts -> FactsCodec.encode(facts);
            case PolicyRecord policy -> new io.evenkeel.events.avro.Policy(policy.revision(), policy.part(),
                    policy.parts(), policy.content(), policy.publishedBy().name());
            default -> throw new IllegalArgumentException("not an event: " + event.getClass().getName());
        };
    }

    /**
     * Converts an Avro record to its domain object.
     *
     * @throws UndecodableEventException if the record is not an event, or contains an invalid value
     */
    public static Object decode(SpecificRecord avro) {
        try {
            return decoded(avro);
        } catch (IllegalArgumentException e) {
            throw new UndecodableEventException(Reason.REJECTED,
                    avro.getSchema().getName() + " rejected: " + e.getMessage(), e);
        }
    }

    private static Object decoded(SpecificRecord avro) {
        return switch (avro) {
            case io.evenkeel.events.avro.ProbeResult result -> ProbeCodec.decode(result);
            case io.evenkeel.events.avro.Tick tick -> new Tick(tick.getWriter(), tick.getSequence(),
                    tick.getPolicyRevision() == null || tick.getPolicyVersion() == null
                            ? null
                            : new Tick.PolicyPointer(tick.getPolicyRevision(), tick.getPolicyVersion()),
                    tick.getRepeat());
            case io.evenkeel.events.avro.Target target -> TargetCodec.decode(target);
            case io.evenkeel.events.avro.NodeTransition transition -> NodeCodec.decode(transition);
            case io.evenkeel.events.avro.NodeStatus state -> NodeCodec.decode(state);
            case io.evenkeel.events.avro.VantageTransition transition -> VantageCodec.decode(transition);
            case io.evenkeel.events.avro.ClusterTransition transition -> ClusterCodec.decode(transition);
            case io.evenkeel.events.avro.ClusterStatus state -> ClusterCodec.decode(state);
            case io.evenkeel.events.avro.HealthProgress progress ->
                new HealthProgress(progress.getPartition(), AvroValues.instant(progress.getEvaluatedUpToMicros()));
            case io.evenkeel.events.avro.FailoverTransition transition -> FailoverCodec.decode(transition);
            case io.evenkeel.events.avro.ServiceStatus state -> FailoverCodec.decode(state);
            case io.evenkeel.events.avro.ActionVerdict verdict -> DecisionCodec.decode(verdict);
            case io.evenkeel.events.avro.OperationProgress progress -> DecisionCodec.decode(progress);
            case io.evenkeel.events.avro.Stop stop -> DecisionCodec.decode(stop);
            case io.evenkeel.events.avro.ActionRequest request -> ActionCodec.decode(request);
            case io.evenkeel.events.avro.ActionOutcome outcome -> ActionCodec.decode(outcome);
            case io.evenkeel.events.avro.Alert alert -> AlertCodec.decode(alert);
            case io.evenkeel.events.avro.ProblemReported problem -> AlertCodec.decode(problem);
            case io.evenkeel.events.avro.DrillRun run -> DrillCodec.decode(run);
            case io.evenkeel.events.avro.Notification notification -> NotificationCodec.decode(notification);
            case io.evenkeel.events.avro.Delivery delivery -> NotificationCodec.decode(delivery);
            case io.evenkeel.events.avro.TrafficCheck check -> FailoverCodec.decode(check);
            case io.evenkeel.events.avro.FallbackAliasReading reading -> FailoverCodec.decode(reading);
            case io.evenkeel.events.avro.ReplicationReading reading -> ReplicationCodec.decode(reading);
            case io.evenkeel.events.avro.DefinitionReading reading -> ComparisonCodec.decode(reading);
            case io.evenkeel.events.avro.QueueReading reading -> ComparisonCodec.decode(reading);
            case io.evenkeel.events.avro.DataComparison comparison -> ComparisonCodec.decode(comparison);
            case io.evenkeel.events.avro.ClusterFacts facts -> FactsCodec.decode(facts);
            case io.evenkeel.events.avro.Policy policy ->
                new PolicyRecord(policy.getRevision(), policy.getPart(), policy.getParts(), policy.getContent(),
                        policy.getPublishedBy().isBlank() ? Author.UNKNOWN : Author.typed(policy.getPublishedBy()));
            default -> throw new UndecodableEventException(Reason.UNKNOWN_TYPE,
                    "not an event of Evenkeel: " + avro.getSchema().getFullName());
        };
    }
}
