package io.evenkeel.lab;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.eventbridge.EventBridgeClient;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.HealthCheckType;
import software.amazon.awssdk.services.route53.model.RRType;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;
import software.amazon.awssdk.services.route53.model.ResourceRecordSetFailover;
import software.amazon.awssdk.services.sns.SnsClient;

/**
 * Creates the resources in the simulated AWS that a user creates before running Evenkeel: the hosted zone, health
 * checks, DNS records, SNS topic and event bus.
 */
final class AwsProvision {

    private final URI endpoint;
    private final String region;
    private final int healthPort;
    private final long ttlSeconds;
    private final RRType type;
    private final List<String> primary;
    private final String standby;

    /**
     * @param region the Region of the topic and the event bus
     * @param healthPort the port of {@code /health} on both clusters
     */
    AwsProvision(URI endpoint, String region, int healthPort, LabTimes times) {
        this(endpoint, region, healthPort, times.ttl().toSeconds(), RRType.A, List.of(LabPlan.balancerHost()),
                LabPlan.standbyHost());
    }

    /** @param type of the records that lead to {@code primary} or {@code standby} */
    AwsProvision(URI endpoint, RRType type, List<String> primary, String standby) {
        this(endpoint, LabPlan.REGION, 8080, 5, type, primary, standby);
    }

    private AwsProvision(URI endpoint, String region, int healthPort, long ttlSeconds, RRType type,
            List<String> primary, String standby) {
        this.ttlSeconds = ttlSeconds;
        this.region = region;
        this.healthPort = healthPort;
        this.endpoint = endpoint;
        this.type = type;
        this.primary = primary;
        this.standby = standby;
    }

    /**
     * @param healthCheckId the health check that Evenkeel inverts. With cloudwatch-alarm it is the one on the primary's
     *     endpoint
     */
    record Made(String hostedZoneId, String healthCheckId, String topicArn) {}

    private record Routing(String healthCheckId, List<ResourceRecordSet> records) {}

    private <B extends AwsClientBuilder<B, C>, C> C client(B builder) {
        return client(builder, endpoint, region);
    }

    /** A client of the lab's endpoint, with any credentials. */
    static <B extends AwsClientBuilder<B, C>, C> C client(B builder, URI endpoint, String region) {
        return builder.endpointOverride(endpoint)
                .region(Region.of(region))
                // Route 53 allows only five calls per second.
                .overrideConfiguration(settings -> settings.retryStrategy(retries -> retries.maxAttempts(10)))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("lab", "lab")))
                .build();
    }

    /**
     * Creates everything.
     *
     * @param subscriber where SNS delivers to
     */
    Made make(LabDnsStrategy strategy, URI subscriber) {
        String topicArn;
        try (var sns = client(SnsClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder()));
                var events = client(EventBridgeClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder()))) {
            topicArn = sns.createTopic(request -> request.name(LabPlan.TOPIC)).topicArn();
            String arn = topicArn;
            sns.subscribe(request -> request.topicArn(arn).protocol("http").endpoint(subscriber.toString()));
            events.createEventBus(request -> request.name(LabPlan.EVENT_BUS));
        }
        try (var route53 = client(Route53Client.builder().httpClientBuilder(UrlConnectionHttpClient.builder()))) {
            String zone =
                    route53.createHostedZone(request -> request.name(LabPlan.DNS_ZONE).callerReference("evenkeel-lab"))
                            .hostedZone()
                            .id();
            var routing = switch (strategy) {
                case HEALTH_CHECK -> {
                    String check = createSwitch(route53, LabPlan.DNS_NAME);
                    yield new Routing(check, failoverPair(primary, check, null));
                }
                case CLOUDWATCH_ALARM -> createAlarmSwitch(route53);
            };
            create(route53, zone, routing.records());
            return new Made(zone.substring(zone.lastIndexOf('/') + 1), routing.healthCheckId(), topicArn);
        }
    }

    private static void create(Route53Client route53, String zone, List<ResourceRecordSet> records) {
        var changes = records.stream()
                .map(set -> Change.builder().action(ChangeAction.CREATE).resourceRecordSet(set).build())
                .toList();
        route53.changeResourceRecordSets(
                request -> request.hostedZoneId(zone).changeBatch(batch -> batch.changes(changes)));
    }

    /** Creates {@link LabPlan#PLAIN_NAME}, as a team does that has no Evenkeel. */
    void addPlainName(Made made, LabTimes times) {
        try (var route53 = client(Route53Client.builder().httpClientBuilder(UrlConnectionHttpClient.builder()))) {
            var pair = failoverPair(List.of(LabPlan.plainBalancerHost()),
                    AlarmSwitch.endpointCheck(route53, "plain-primary", health(primary.getFirst()), times),
                    AlarmSwitch.endpointCheck(route53, "plain-standby", health(standby), times));
            create(route53, made.hostedZoneId(),
                    pair.stream().map(set -> set.toBuilder().name(LabPlan.PLAIN_NAME).build()).toList());
        }
    }

    /** Creates another DNS name in the zone, and returns the id of the health check that controls it. */
    String addName(Made made, String name) {
        try (var route53 = client(Route53Client.builder().httpClientBuilder(UrlConnectionHttpClient.builder()))) {
            String check = createSwitch(route53, name);
            create(route53, made.hostedZoneId(),
                    failoverPair(primary, check, null).stream()
                            .map(set -> set.toBuilder().name(name).build())
                            .toList());
            return check;
        }
    }

    /** Moves traffic back to the primary, as a person does. */
    void leadToPrimary(Made made) {
        try (var route53 = client(Route53Client.builder().httpClientBuilder(UrlConnectionHttpClient.builder()))) {
            route53.updateHealthCheck(request -> request.healthCheckId(made.healthCheckId()).inverted(false));
        }
    }

    /** A calculated health check with threshold 0 is always healthy until Evenkeel inverts it. */
    private static String createSwitch(Route53Client route53, String dnsName) {
        return route53.createHealthCheck(request -> request.callerReference("evenkeel-lab-" + dnsName)
                .healthCheckConfig(check -> check.type(HealthCheckType.CALCULATED)
                        .healthThreshold(0)
                        .childHealthChecks(List.of())))
                .healthCheck()
                .id();
    }

    private Routing createAlarmSwitch(Route53Client route53) {
        try (var cloudWatch = client(CloudWatchClient.builder().httpClientBuilder(UrlConnectionHttpClient.builder()),
                endpoint, LabPlan.STANDBY_REGION)) {
            var checks = AlarmSwitch.create(cloudWatch, route53, LabPlan.ALARM_PERIOD, health(primary.getFirst()),
                    health(standby));
            return new Routing(checks.primaryEndpointCheck(),
                    failoverPair(primary, checks.primaryCheck(), checks.standbyCheck()));
        }
    }

    private URI health(String host) {
        return URI.create("http://" + host + ":" + healthPort + "/health");
    }

    private List<ResourceRecordSet> failoverPair(List<String> primaryValues, String primaryCheck,
            @Nullable String standbyCheck) {
        return List.of(
                record(primaryValues).toBuilder()
                        .setIdentifier("primary")
                        .failover(ResourceRecordSetFailover.PRIMARY)
                        .healthCheckId(primaryCheck)
                        .build(),
                record(List.of(standby)).toBuilder()
                        .setIdentifier("standby")
                        .failover(ResourceRecordSetFailover.SECONDARY)
                        .healthCheckId(standbyCheck)
                        .build());
    }

    private ResourceRecordSet record(List<String> addresses) {
        return ResourceRecordSet.builder()
                .name(LabPlan.DNS_NAME)
                .type(type)
                .ttl(ttlSeconds)
                .resourceRecords(
                        addresses.stream().map(address -> ResourceRecord.builder().value(address).build()).toList())
                .build();
    }
}
