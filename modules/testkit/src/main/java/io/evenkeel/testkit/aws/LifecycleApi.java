package io.evenkeel.testkit.aws;

import io.evenkeel.testkit.aws.AutoScalingInstance.Lifecycle;
import java.time.Duration;
import java.util.List;

/** The calls of Auto Scaling that take instances out of service or hold them back. */
final class LifecycleApi implements ServiceApi {
    private static final int HEARTBEAT_SECONDS = 3600;

    private final AutoScalingState groups;

    LifecycleApi(AutoScalingState groups) {
        this.groups = groups;
    }

    @Override
    public AwsResponse handle(AwsRequest request) {
        var group = request.required("AutoScalingGroupName");
        switch (request.action()) {
            case "DescribeInstanceRefreshes" -> {
                return refreshes(request, group);
            }
            case "StartInstanceRefresh" -> refresh(group, "InProgress");
            case "CancelInstanceRefresh" -> refresh(group, "");
            case "PutLifecycleHook" -> {
                if (request.required("LifecycleTransition").equals("autoscaling:EC2_INSTANCE_TERMINATING")) {
                    int heartbeat = request.integer("HeartbeatTimeout", HEARTBEAT_SECONDS);
                    groups.change(group, (changed, _) -> changed.hookTerminations(Duration.ofSeconds(heartbeat)));
                }
            }
            case "CompleteLifecycleAction" -> complete(group, request.required("InstanceId"));
            case "EnterStandby" -> {
                request.required("ShouldDecrementDesiredCapacity");
                groups.standby(group, request.members("InstanceIds"), Lifecycle.IN_SERVICE, Lifecycle.STANDBY,
                        request.flag("ShouldDecrementDesiredCapacity", false) ? -1 : 0);
            }
            case "ExitStandby" ->
                groups.standby(group, request.members("InstanceIds"), Lifecycle.STANDBY, Lifecycle.IN_SERVICE, 1);
            case "PutWarmPool" ->
                groups.change(group, (changed, now) -> changed.warm(request.integer("MinSize", 0), now));
            default -> throw ServiceApi.unknown(request);
        }
        return AwsResponse.query(request, _ -> {});
    }

    private void complete(String group, String instanceId) {
        groups.change(group, (changed, now) -> {
            var instance = changed.instances().get(instanceId);
            if (instance == null || instance.lifecycle() != Lifecycle.TERMINATING_WAIT) {
                throw AwsFault.validation("No active Lifecycle Action found with instance ID " + instanceId);
            }
            changed.completeHook(instance, now);
        });
    }

    private void refresh(String group, String status) {
        groups.change(group, (changed, _) -> {
            if (!status.isEmpty() && !changed.refresh().isEmpty()) {
                throw new AwsFault(400, "InstanceRefreshInProgress",
                        "An Instance Refresh is already in progress and blocks the execution of this Instance Refresh.");
            }
            changed.refresh(status);
        });
    }

    private AwsResponse refreshes(AwsRequest request, String group) {
        var running = groups.refresh(group);
        return AwsResponse.query(request,
                result -> result.list("InstanceRefreshes", "member",
                        running.isEmpty() ? List.<String>of() : List.of(running),
                        (out, status) -> out.text("InstanceRefreshId", "refresh-" + group)
                                .text("AutoScalingGroupName", group)
                                .text("Status", status)));
    }
}
