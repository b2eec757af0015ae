package io.evenkeel.actions;

/**
 * Reads the state of an instance in its Auto Scaling group, and marks it unhealthy. Calls block up to {@code
 * actions.callTimeout}. They return errors of AWS and never throw them.
 */
public interface InstanceHealth {

    /** Reads the current state. */
    PreState read(String instanceId);

    /** Makes the group replace the instance. Idempotent. */
    Marking markUnhealthy(String instanceId);

    /** State of an instance. */
    sealed interface PreState permits PreState.Healthy, PreState.AlreadyUnhealthy, PreState.NotInService, PreState.Gone,
            PreState.Unlisted, CallFailure {

        /** InService and healthy: the only state in which an instance may be marked. */
        record Healthy(String autoScalingGroup) implements PreState {}

        /** Already marked unhealthy, or terminating. */
        record AlreadyUnhealthy(String autoScalingGroup, String lifecycleState) implements PreState {}

        /** Pending, Standby, Detaching or in a warm pool: AWS would ignore the mark, or apply it later. */
        record NotInService(String autoScalingGroup, String lifecycleState) implements PreState {}

        /** Terminated, according to EC2. */
        record Gone() implements PreState {}

        /** No group lists it, which proves nothing: it may be in another Region or account. */
        record Unlisted(String region) implements PreState {}
    }

    /** Result of marking an instance. */
    sealed interface Marking permits Marking.Marked, Marking.Deferred, CallFailure {

        record Marked() implements Marking {}

        /** AWS ignored the call, because the instance is in its health check grace period. */
        record Deferred(String detail) implements Marking {}
    }
}
