package io.evenkeel.lab;

import io.evenkeel.testkit.aws.CallJournal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.ComparisonOperator;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.MetricDatum;
import software.amazon.awssdk.services.cloudwatch.model.Statistic;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.HealthCheckConfig;
import software.amazon.awssdk.services.route53.model.HealthCheckType;
import software.amazon.awssdk.services.route53.model.InsufficientDataHealthStatus;

/**
 * Creates the CloudWatch alarm and the seven health checks of the cloudwatch-alarm strategy, as the Terraform module
 * dns-failover does.
 *
 * @param primaryCheck the id of the health check for the PRIMARY record
 * @param standbyCheck the id of the health check for the SECONDARY record
 * @param primaryEndpointCheck the id of the health check on the primary's {@code /health}
 */
public record AlarmSwitch(String primaryCheck, String standbyCheck, String primaryEndpointCheck) {

    private static final String ALARM = "evenkeel-" + LabPlan.SERVICE;
    private static final String NAMESPACE = "Evenkeel";
    private static final String METRIC = "UsePrimary";
    private static final Dimension SERVICE = Dimension.builder().name("Service").value(LabPlan.SERVICE.value()).build();

    /**
     * Creates the alarm and the health checks.
     *
     * @param cloudWatch a client for the standby's Region
     * @param primaryHealth the health URL on the primary's load balancer, which returns OK
     */
    public static AlarmSwitch create(CloudWatchClient cloudWatch, Route53Client route53, Duration period,
            URI primaryHealth, URI standbyHealth) {
        cloudWatch.putMetricAlarm(alarm -> alarm.alarmName(ALARM)
                .namespace(NAMESPACE)
                .metricName(METRIC)
                .dimensions(SERVICE)
                .statistic(Statistic.MINIMUM)
                .period((int) period.toSeconds())
                .evaluationPeriods(1)
                .comparisonOperator(ComparisonOperator.LESS_THAN_THRESHOLD)
                .threshold(1.0));
        String last = check(route53, "last", onAlarm(InsufficientDataHealthStatus.LAST_KNOWN_STATUS, false));
        String fresh = check(route53, "fresh", onAlarm(InsufficientDataHealthStatus.UNHEALTHY, false));
        String moved = check(route53, "moved", onAlarm(InsufficientDataHealthStatus.LAST_KNOWN_STATUS, true));
        String primary = endpointCheck(route53, "primary-endpoint", primaryHealth, LabTimes.SHORT);
        String standby = endpointCheck(route53, "standby-endpoint", standbyHealth, LabTimes.SHORT);
        return new AlarmSwitch(check(route53, "primary", atLeast(2, List.of(last, fresh, primary))),
                check(route53, "standby", atLeast(1, List.of(moved, standby))), primary);
    }

    /** Publishes one value, as a person does with the AWS CLI: 1 for the primary, 0 for the standby. */
    public static void publish(CloudWatchClient cloudWatch, double value) {
        cloudWatch.putMetricData(request -> request.namespace(NAMESPACE)
                .metricData(MetricDatum.builder().metricName(METRIC).dimensions(SERVICE).value(value).build()));
    }

    /** Whether the simulated AWS has accepted this value since then. */
    public static boolean wasPublished(CallJournal journal, int value, Instant since) {
        return journal.calls("PutMetricData")
                .stream()
                .filter(call -> call.error().isEmpty() && call.time().isAfter(since))
                .map(CallJournal.Call::parameters)
                .filter(call -> METRIC.equals(call.get("MetricData.1.MetricName")))
                .anyMatch(call -> Double.parseDouble(call.getOrDefault("MetricData.1.Value", "NaN")) == value);
    }

    static String endpointCheck(Route53Client route53, String name, URI health, LabTimes times) {
        return check(route53, name, onEndpoint(health, times));
    }

    private static String check(Route53Client route53, String name, Consumer<HealthCheckConfig.Builder> config) {
        return route53
                .createHealthCheck(request -> request.callerReference(ALARM + "-" + name).healthCheckConfig(config))
                .healthCheck()
                .id();
    }

    private static Consumer<HealthCheckConfig.Builder> onAlarm(InsufficientDataHealthStatus withoutData,
            boolean inverted) {
        return check -> check.type(HealthCheckType.CLOUDWATCH_METRIC)
                .alarmIdentifier(alarm -> alarm.region(LabPlan.STANDBY_REGION).name(ALARM))
                .insufficientDataHealthStatus(withoutData)
                .inverted(inverted);
    }

    private static Consumer<HealthCheckConfig.Builder> onEndpoint(URI health, LabTimes times) {
        return check -> check.type(HealthCheckType.HTTP_STR_MATCH)
                .ipAddress(health.getHost())
                .port(health.getPort())
                .resourcePath(health.getPath())
                .searchString("OK")
                .requestInterval(times.checkIntervalSeconds())
                .failureThreshold(times.checkThreshold());
    }

    private static Consumer<HealthCheckConfig.Builder> atLeast(int healthy, List<String> children) {
        return check -> check.type(HealthCheckType.CALCULATED).healthThreshold(healthy).childHealthChecks(children);
    }
}
