package io.evenkeel.events;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.ServiceStatus;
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
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OverrideRecord;
import io.evenkeel.core.probe.ProbeResult;

/** Builds the record keys of events, and parses keys when the value of a record is missing or must not be decoded. */
public final class Keys {

    private Keys() {}

    /**
     * Returns the record key of an event.
     *
     * @throws IllegalArgumentException if the object is not an event
     */
    public static String of(Object event) {
        return switch (event) {
            case ProbeResult result -> result.cluster().value();
            case Tick tick -> tick.writer();
            case NodeTarget target -> target.node().toString();
            case ClusterExpected expected -> expected.cluster().value();
            case NodeTransition transition -> transition.node().toString();
            case NodeStatus status -> status.target().node().toString();
            case ClusterTransition transition -> transition.cluster().value();
            case ClusterStatus status -> status.cluster().value();
            case VantageTransition transition -> transition.cluster() + "/" + transition.vantage().name();
            case HealthProgress progress -> Integer.toString(progress.partition());
            case FailoverTransition transition -> transition.service().value();
            case ServiceStatus status -> status.service().value();
            case Decision decision -> decision.incident();
            case ActionRequest request -> request.serialKey();
            case ActionOutcome outcome -> outcome(outcome.request().serialKey(), outcome.request().id());
            case Alert alert -> alert.key();
            case ProblemReported problem -> problem.key();
            case DrillRun run -> run.id();
            case Notification notification -> notification.incident();
            case Delivery delivery -> delivery.incident();
            case OverrideRecord record -> record.key();
            case OperatorCommand command -> command.id();
            case FallbackAliasReading reading -> reading.service().value();
            case TrafficCheck check -> check.service().value();
            case ReplicationReading reading -> reading.service().value();
            case DefinitionReading reading -> reading.service().value();
            case QueueReading reading -> reading.service().value();
            case DataComparison comparison -> comparison.service().value();
            case ClusterFacts facts -> facts.cluster().value();
            case PolicyRecord policy -> policy.revision() + "/" + policy.part();
            default -> throw new IllegalArgumentException("not an event: " + event.getClass().getName());
        };
    }

    /** Builds a key of {@code action-outcomes}. */
    public static String outcome(String serialKey, String requestId) {
        return serialKey + "/" + requestId;
    }

    /** Returns the ID of the action request from a key of {@code action-outcomes}. */
    public static String requestIdOf(String outcomeKey) {
        return outcomeKey.substring(outcomeKey.indexOf('/') + 1);
    }

    /**
     * Returns the string whose hash selects an event's partition. That is the cluster ID for events about nodes and
     * vantage points, and the request's serial key for action outcomes. For all other events it is the record key.
     */
    public static String partitionKey(Object event) {
        return switch (event) {
            case NodeTarget target -> target.node().cluster().value();
            case NodeTransition transition -> transition.node().cluster().value();
            case NodeStatus status -> status.target().node().cluster().value();
            case VantageTransition transition -> transition.cluster().value();
            case ActionOutcome outcome -> outcome.request().serialKey();
            default -> of(event);
        };
    }
}
