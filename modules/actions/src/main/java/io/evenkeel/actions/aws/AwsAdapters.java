package io.evenkeel.actions.aws;

import io.evenkeel.actions.CallFailure;
import io.evenkeel.actions.DnsStrategy;
import io.evenkeel.actions.InstanceHealth;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.core.cluster.AwsPlace;
import io.evenkeel.core.cluster.AwsSetup;
import io.evenkeel.core.cluster.Regions;
import io.evenkeel.events.proxy.EnvironmentProxy;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;

/**
 * Creates the AWS implementations of the interfaces in {@code actions}, which share one set of SDK clients.
 *
 * <p>
 * The SDK finds the endpoint, Region and credentials as usual: {@code AWS_ENDPOINT_URL}, {@code AWS_REGION}, a profile
 * or a role. Each call ends within its timeout, including the SDK's retries. This class is thread-safe. Closing it also
 * closes the adapters that it has created.
 */
public final class AwsAdapters implements AutoCloseable {

    /**
     * The number of SDK attempts, including the first. {@code ActionAttempt} retries calls that are still throttled.
     */
    private static final int MAX_ATTEMPTS = 3;

    private final SdkHttpClient http;
    private final AutoScalingClient autoScaling;
    private final Ec2Client ec2;
    private final Route53Client route53;
    private final ZoneRecords zones;
    private final CloudWatchClient cloudWatch;

    private final Settings settings;
    private final Optional<StsClient> sts;
    private final Optional<StsAssumeRoleCredentialsProvider> role;
    private final Map<AwsPlace, AwsAdapters> others = new HashMap<>();

    private AwsAdapters(Settings settings) {
        this.settings = settings;
        http = UrlConnectionHttpClient.create(
                target -> EnvironmentProxy.OWN.open(target, settings.attemptTimeout(), settings.attemptTimeout()));
        sts = Optional.ofNullable(settings.place().role())
                .map(_ -> settings.build(StsClient.builder(), http, Optional.empty()));
        role = sts.map(client -> StsAssumeRoleCredentialsProvider.builder()
                .stsClient(client)
                .refreshRequest(request -> request.roleArn(settings.place().role()).roleSessionName("evenkeel"))
                .build());
        autoScaling = settings.build(AutoScalingClient.builder(), http, role);
        ec2 = settings.build(Ec2Client.builder(), http, role);
        route53 = settings.build(Route53Client.builder(), http, role);
        zones = settings.cachesZones() ? new ZoneRecords.Cached(route53) : new ZoneRecords.Live(route53);
        cloudWatch = settings.build(CloudWatchClient.builder(), http, role);
    }

    /**
     * Opens the clients.
     *
     * @param callTimeout the timeout of one call, including retries ({@code actions.callTimeout})
     * @throws software.amazon.awssdk.core.exception.SdkClientException if no Region is configured
     */
    public static AwsAdapters open(Duration callTimeout) {
        return new AwsAdapters(new Settings(callTimeout, Optional.empty(), AwsPlace.OWN, false));
    }

    /** Like {@link #open(Duration)}, with one endpoint for all services. */
    public static AwsAdapters open(Duration callTimeout, URI endpoint) {
        return new AwsAdapters(new Settings(callTimeout, Optional.of(endpoint), AwsPlace.OWN, false));
    }

    /**
     * Like {@link #open(Duration)}, but reads each hosted zone only once. Use it only for a short command that changes
     * nothing.
     */
    public static AwsAdapters openWithCachedZones(Duration callTimeout) {
        return new AwsAdapters(new Settings(callTimeout, Optional.empty(), AwsPlace.OWN, true));
    }

    /**
     * Describes a failed call in one line. The SDK's own message lists every place where it looked for a Region or
     * credentials.
     */
    public static String text(RuntimeException failure) {
        return AwsSetup.missing(failure.getMessage())
                .orElseGet(() -> String.valueOf(failure.getMessage()).lines().findFirst().orElse(""));
    }

    /** Returns the adapters for another Region or role. They are closed together with this instance. */
    public synchronized AwsAdapters in(AwsPlace place) {
        return place.equals(settings.place())
                ? this
                : others.computeIfAbsent(place, other -> new AwsAdapters(settings.in(other)));
    }

    public InstanceHealth instanceHealth() {
        return new AwsInstanceHealth(autoScaling, new Ec2Instances(ec2));
    }

    /** Terminates an instance without checking any gate. Its Auto Scaling group then launches a new one. */
    public Optional<CallFailure> terminate(String instanceId) {
        return new InstanceTermination(autoScaling).terminate(instanceId);
    }

    public AwsAutoScalingGroups autoScalingGroups() {
        return new AwsAutoScalingGroups(autoScaling, new Ec2Instances(ec2));
    }

    public TrafficSwitch trafficSwitch(DnsStrategy strategy) {
        return switch (strategy) {
            case DnsStrategy.HealthCheck check -> new Route53HealthCheckSwitch(route53, zones, check);
            case DnsStrategy.CloudWatchAlarm alarm ->
                new CloudWatchAlarmSwitch(in(new AwsPlace(alarm.metric().region(), settings.place().role())).cloudWatch,
                        new HealthCheckStatus(
                                () -> in(new AwsPlace(Regions.OF_ROUTE_53, settings.place().role())).cloudWatch),
                        alarm);
        };
    }

    @Override
    public synchronized void close() {
        others.values().forEach(AwsAdapters::close);
        autoScaling.close();
        ec2.close();
        route53.close();
        cloudWatch.close();
        role.ifPresent(StsAssumeRoleCredentialsProvider::close);
        sts.ifPresent(StsClient::close);
        http.close();
    }

    private record Settings(Duration callTimeout, Optional<URI> endpoint, AwsPlace place, boolean cachesZones) {

        Settings {
            if (!callTimeout.isPositive()) {
                throw new IllegalArgumentException("timeout of calls to AWS must be over 0, was " + callTimeout);
            }
        }

        Settings in(AwsPlace next) {
            return new Settings(callTimeout, endpoint, next, cachesZones);
        }

        Duration attemptTimeout() {
            return callTimeout.dividedBy(2);
        }

        <B extends AwsClientBuilder<B, C> & SdkSyncClientBuilder<B, C>, C> C build(B builder, SdkHttpClient shared,
                Optional<? extends AwsCredentialsProvider> credentials) {
            UnaryOperator<B> endpointed = b -> endpoint.map(b::endpointOverride).orElse(b);
            credentials.ifPresent(builder::credentialsProvider);
            if (place.region() != null) {
                builder.region(Region.of(place.region()));
            }
            return endpointed.apply(builder.httpClient(shared).overrideConfiguration(overrides())).build();
        }

        private ClientOverrideConfiguration overrides() {
            return ClientOverrideConfiguration.builder()
                    .apiCallTimeout(callTimeout)
                    .apiCallAttemptTimeout(attemptTimeout())
                    .retryStrategy(
                            AwsRetryStrategy.standardRetryStrategy().toBuilder().maxAttempts(MAX_ATTEMPTS).build())
                    .build();
        }
    }
}
