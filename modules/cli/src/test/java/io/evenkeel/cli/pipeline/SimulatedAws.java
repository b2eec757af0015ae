package io.evenkeel.cli.pipeline;

import io.evenkeel.actions.aws.AwsAdapters;
import io.evenkeel.channels.Channel;
import io.evenkeel.channels.aws.AwsChannels;
import io.evenkeel.testkit.aws.AutoScalingGroupSpec;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.InstancesWithoutProcess;
import io.evenkeel.testkit.aws.SdkClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.HealthCheckType;

/** An Auto Scaling group, a Route 53 health check and an SNS topic, which Evenkeel calls with the AWS SDK over HTTP. */
final class SimulatedAws implements AutoCloseable {

    /** {@link FakeAgent} names a group after its cluster. */
    private static final String GROUP = "primary";
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
    private static final Map<String, String> SDK_PROPERTIES =
            Map.of("aws.region", "us-east-1", "aws.accessKeyId", "lab", "aws.secretAccessKey", "lab");

    private final AwsEndpoint endpoint = AwsEndpoint
            .start(AwsEndpointSettings.defaults().withRoute53RequestsPerSecond(1000), new InstancesWithoutProcess());
    private final Route53Client route53 = new SdkClients(endpoint.uri()).route53();
    private final String instance;
    private final String healthCheckId;
    private final String topicArn;
    private final AwsAdapters adapters;
    private final Channel sns;

    SimulatedAws() {
        endpoint.defineGroup(new AutoScalingGroupSpec(GROUP, 1, 1, 1, List.of("us-east-1a"), Duration.ZERO, Map.of()))
                .join();
        instance = endpoint.instances(GROUP).getFirst().id();
        healthCheckId = route53
                .createHealthCheck(request -> request.callerReference("search")
                        .healthCheckConfig(check -> check.type(HealthCheckType.CALCULATED).healthThreshold(0)))
                .healthCheck()
                .id();
        try (var client = new SdkClients(endpoint.uri()).sns()) {
            topicArn = client.createTopic(request -> request.name("alerts")).topicArn();
        }
        SDK_PROPERTIES.forEach(System::setProperty);
        adapters = AwsAdapters.open(CALL_TIMEOUT, endpoint.uri());
        sns = AwsChannels.sns(topicArn, new AwsChannels.Settings(CALL_TIMEOUT, Optional.of(endpoint.uri()), null));
    }

    AwsAdapters adapters() {
        return adapters;
    }

    Channel sns() {
        return sns;
    }

    String healthCheckId() {
        return healthCheckId;
    }

    String topicArn() {
        return topicArn;
    }

    String instanceOfDataNode() {
        return instance;
    }

    List<String> instancesSetToUnhealthy() {
        return endpoint.journal()
                .calls("SetInstanceHealth")
                .stream()
                .filter(call -> "Unhealthy".equals(call.parameters().get("HealthStatus")))
                .map(call -> call.parameters().get("InstanceId"))
                .toList();
    }

    List<String> snsSubjects() {
        return endpoint.journal().calls("Publish").stream().map(call -> call.parameters().get("Subject")).toList();
    }

    /** Route 53 returns the standby's record while the health check of the primary's record is inverted. */
    String clusterInRoute53() {
        var check = route53.getHealthCheck(request -> request.healthCheckId(healthCheckId)).healthCheck();
        return check.healthCheckConfig().inverted() ? "standby" : "primary";
    }

    @Override
    public void close() {
        try (endpoint; route53; adapters; sns) {
            SDK_PROPERTIES.keySet().forEach(System::clearProperty);
        }
    }
}
