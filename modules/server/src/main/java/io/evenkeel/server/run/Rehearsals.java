package io.evenkeel.server.run;

import io.evenkeel.actions.DnsStrategy;
import io.evenkeel.actions.NameLookup;
import io.evenkeel.actions.RoutingCheck;
import io.evenkeel.actions.WriteBlockClient;
import io.evenkeel.actions.aws.AwsAdapters;
import io.evenkeel.actions.elasticsearch.ClusterWriteBlock;
import io.evenkeel.core.cluster.AwsPlace;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.PreflightProbe;
import io.evenkeel.probe.ElasticsearchPreflight;
import io.evenkeel.probe.discovery.TargetCache;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AgentSetup;
import io.evenkeel.server.process.AwsScalingGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Creates the {@link RoutingCheck} of each service, with which a command can read and move traffic without Kafka. It
 * uses the AWS credentials of the calling process.
 */
public final class Rehearsals implements AutoCloseable {
    private final AwsAdapters aws;
    private final ElasticsearchPreflight clusters;
    private final Duration timeout;

    /**
     * Opens the AWS and cluster clients.
     *
     * @throws IllegalStateException if AWS cannot be called, for example because no Region is set
     */
    public Rehearsals(EvenkeelConfig config) {
        this(config, AwsAdapters::open);
    }

    private Rehearsals(EvenkeelConfig config, Function<Duration, AwsAdapters> openAws) {
        timeout = config.actions().times().callTimeout();
        try {
            aws = openAws.apply(timeout);
            clusters = new ElasticsearchPreflight(AgentSetup.clusters(config), AwsScalingGroups.over(aws, timeout),
                    new TargetCache());
        } catch (RuntimeException failed) {
            throw uncheckable(failed);
        }
    }

    /** Like the constructor, but reads each hosted zone only once. Do not move traffic with the result. */
    public static Rehearsals withCachedZones(EvenkeelConfig config) {
        return new Rehearsals(config, AwsAdapters::openWithCachedZones);
    }

    /**
     * Rehearses the failover of each service once, without changing anything.
     *
     * @throws IllegalStateException if AWS cannot be called
     */
    public static List<RoutingCheck.Result> once(EvenkeelConfig config) throws InterruptedException {
        var checks = new ArrayList<RoutingCheck.Result>();
        try (var rehearsals = withCachedZones(config)) {
            for (var service : config.services()) {
                checks.add(rehearsals.run(service));
            }
        }
        return checks;
    }

    private RoutingCheck.Result run(EvenkeelConfig.Service service) throws InterruptedException {
        try {
            return of(service).run(() -> {});
        } catch (RuntimeException failed) {
            throw uncheckable(failed);
        }
    }

    /** Wraps any runtime exception, because only the adapters may depend on the exception types of the AWS SDK. */
    private static IllegalStateException uncheckable(RuntimeException failed) {
        return new IllegalStateException("Route 53 can't be checked: " + AwsAdapters.text(failed), failed);
    }

    public AwsAdapters adapters() {
        return aws;
    }

    public RoutingCheck of(EvenkeelConfig.Service service) {
        return of(service, aws, clusters, timeout);
    }

    static RoutingCheck of(EvenkeelConfig.Service service, AwsAdapters aws, PreflightProbe probe, Duration timeout) {
        var traffic = aws.in(new AwsPlace(null, service.role())).trafficSwitch(strategy(service));
        return new RoutingCheck(service.policy(), traffic, new NameLookup(service.resolver()), probe, timeout);
    }

    /** Opens the write block of a service for a command. It trusts the addresses, because the UUIDs are in Kafka. */
    public static WriteBlockClient writeBlock(EvenkeelConfig.Cluster cluster, ServiceId service) {
        return new ClusterWriteBlock(ActionSetup.admin(cluster), service, _ -> true);
    }

    private static DnsStrategy strategy(EvenkeelConfig.Service service) {
        return switch (service.dns()) {
            case EvenkeelConfig.Dns.CloudWatchAlarm(_, var name, var values, var healthChecks) ->
                new DnsStrategy.CloudWatchAlarm(service.policy(), name, values, healthChecks);
            case EvenkeelConfig.Dns.HealthCheck(var id, var zone, var name) ->
                new DnsStrategy.HealthCheck(id, service.primary(), service.standby(), zone, name);
        };
    }

    @Override
    public void close() {
        clusters.close();
        aws.close();
    }
}
