package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.CallResult.Blocked;
import io.evenkeel.core.action.CallResult.Done;
import io.evenkeel.core.action.CallResult.NotDone;
import io.evenkeel.core.action.Command.ReplaceInstance;

/** Marks an instance unhealthy, so that its Auto Scaling group replaces it. */
final class ReplaceInstanceEffect implements Effect {

    private final ReplaceInstance command;
    private final InstanceHealth instances;

    ReplaceInstanceEffect(ReplaceInstance command, InstanceHealth instances) {
        this.command = command;
        this.instances = instances;
    }

    @Override
    public CallResult read() {
        return switch (instances.read(command.instanceId())) {
            case InstanceHealth.PreState.Healthy(var group) -> group.equals(command.autoScalingGroup())
                    ? new NotDone("InService and healthy in " + group)
                    : new Blocked(wrongGroup(group));
            case InstanceHealth.PreState.AlreadyUnhealthy(var group, var lifecycle) ->
                group.equals(command.autoScalingGroup())
                        ? new Done(group + " lists " + command.instanceId() + " as unhealthy, " + lifecycle)
                        : new Blocked(wrongGroup(group));
            case InstanceHealth.PreState.NotInService(var group, var lifecycle) -> new Blocked(
                    "lifecycle: " + command.instanceId() + " is " + lifecycle + " in " + group + ", not InService");
            case InstanceHealth.PreState.Gone() -> new Done("EC2 has terminated " + command.instanceId());
            case InstanceHealth.PreState.Unlisted(var region) -> new Blocked("region: no Auto Scaling group in "
                    + region + " lists " + command.instanceId() + ". Check clusters.aws.region and the account");
            case CallFailure failure -> failure.finding();
        };
    }

    private String wrongGroup(String found) {
        return "group: " + command.instanceId() + " is in " + found + ", not in " + command.autoScalingGroup();
    }

    @Override
    public CallResult call() {
        return switch (instances.markUnhealthy(command.instanceId())) {
            case InstanceHealth.Marking.Marked() -> new Done("marked " + command.instanceId() + " Unhealthy");
            case InstanceHealth.Marking.Deferred(var detail) -> new Blocked("grace-period: " + detail);
            case CallFailure failure -> failure.finding();
        };
    }
}
