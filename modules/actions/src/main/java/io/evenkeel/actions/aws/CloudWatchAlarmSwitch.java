package io.evenkeel.actions.aws;

import io.evenkeel.actions.DnsRouting;
import io.evenkeel.actions.DnsStrategy;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.MetricRules;
import io.evenkeel.core.decision.policy.MetricPolicy;
import io.evenkeel.core.facts.MetricHistory;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataQuery;
import software.amazon.awssdk.services.cloudwatch.model.MetricDataResult;
import software.amazon.awssdk.services.cloudwatch.model.MetricDatum;
import software.amazon.awssdk.services.cloudwatch.model.StatusCode;

/** Moves traffic with the metric {@code UsePrimary}. See {@link DnsStrategy.CloudWatchAlarm}. Thread-safe. */
final class CloudWatchAlarmSwitch implements TrafficSwitch {
    private static final String NAMESPACE = "Evenkeel";
    private static final String METRIC = "UsePrimary";
    /** Three hours. A person's 1 is only known to be a failback if the 0 before it is read too. */
    private static final int PERIODS_READ = 180;

    private final CloudWatchClient client;
    private final HealthCheckStatus healthChecks;
    private final DnsStrategy.CloudWatchAlarm strategy;
    private final MetricPolicy policy;
    private final Dimension dimension;
    /** Of the newest call that published a value; null if it worked. */
    private volatile @Nullable String publishError;

    CloudWatchAlarmSwitch(CloudWatchClient client, HealthCheckStatus healthChecks,
            DnsStrategy.CloudWatchAlarm strategy) {
        this.client = client;
        this.healthChecks = healthChecks;
        this.strategy = strategy;
        policy = strategy.metric();
        dimension = Dimension.builder().name("Service").value(strategy.service().id().value()).build();
    }

    @Override
    public Position position(ClusterId to) {
        try {
            var history = read();
            if (new MetricRules(strategy.service(), policy, history, null, Instant.now()).isSilent()) {
                return new Position.Elsewhere(METRIC + " has no current value");
            }
            int value = history.endsWithZero() ? 0 : 1;
            String detail = METRIC + " is " + value;
            return value == value(to) ? new Position.OnTarget(detail) : new Position.Elsewhere(detail);
        } catch (SdkException e) {
            return CallFailures.of(e);
        }
    }

    @Override
    public Switching switchTo(ClusterId to) {
        // With its time, the value of a process that is paused in this call lands in a period that has passed.
        var datum = MetricDatum.builder()
                .timestamp(Instant.now())
                .metricName(METRIC)
                .dimensions(dimension)
                .value((double) value(to))
                .storageResolution(policy.period().compareTo(MetricPolicy.PERIOD) < 0 ? 1 : 60)
                .build();
        try {
            client.putMetricData(request -> request.namespace(NAMESPACE).metricData(datum));
            publishError = null;
            var service = strategy.service();
            return new Switching.Switched(CommandLine.of(new Remedy.SwitchDirectly(service.id(), service.other(to))));
        } catch (SdkException e) {
            var failure = CallFailures.of(e);
            publishError = METRIC + " cannot be published in " + policy.region() + ": " + failure.detail();
            return failure;
        }
    }

    /** Does not wait for its turn: the limit of five calls a second is that of Route 53. */
    @Override
    public DnsRouting route(Runnable turn) {
        try {
            var problems = Optional.ofNullable(publishError).stream().toList();
            return new DnsRouting(null, strategy.recordName(), strategy.values(), problems,
                    List.of("whether the health checks of the records follow " + METRIC), true, read());
        } catch (SdkException e) {
            return DnsRouting.unknown(strategy.recordName(), strategy.values(),
                    METRIC + " cannot be read in " + policy.region() + ": " + CallFailures.of(e).detail());
        }
    }

    @Override
    public List<ClusterId> failingHealthChecks(Consumer<String> notChecked) {
        if (!policy.route53Checks()) {
            return List.of();
        }
        if (strategy.healthChecks().isEmpty()) {
            notChecked.accept("Route 53's checks of /health, because dns.healthCheckIds is not set");
        }
        try {
            return Stream.of(strategy.service().primary(), strategy.service().standby())
                    .filter(cluster -> strategy.healthChecks().containsKey(cluster)
                            && !healthChecks.isHealthy(strategy.healthChecks().get(cluster)))
                    .toList();
        } catch (SdkException e) {
            notChecked.accept("Route 53's checks of /health: " + CallFailures.of(e).detail());
            return List.of();
        }
    }

    private int value(ClusterId cluster) {
        return cluster.equals(strategy.service().primary()) ? 1 : 0;
    }

    private MetricHistory read() {
        // CloudWatch counts periods from the start time, so it must be aligned like those of the alarm.
        long period = policy.period().toSeconds();
        var end = Instant.ofEpochSecond((Instant.now().getEpochSecond() / period + 1) * period);
        var results = client.getMetricData(request -> request.metricDataQueries(query("Minimum"), query("Maximum"))
                .startTime(end.minusSeconds(PERIODS_READ * period))
                .endTime(end)).metricDataResults();
        return MetricHistory.of(periods(results, "minimum", value -> value < 1),
                periods(results, "maximum", value -> value >= 1));
    }

    private MetricDataQuery query(String statistic) {
        return MetricDataQuery.builder()
                .id(statistic.toLowerCase(Locale.ROOT))
                .metricStat(stat -> stat.stat(statistic)
                        .period(Math.toIntExact(policy.period().toSeconds()))
                        .metric(metric -> metric.namespace(NAMESPACE).metricName(METRIC).dimensions(dimension)))
                .build();
    }

    /** A query can fail although its call succeeds. That must not look like a silent metric. */
    private static List<Instant> periods(List<MetricDataResult> results, String id, DoublePredicate wanted) {
        var result = results.stream()
                .filter(it -> it.id().equals(id) && it.statusCode() == StatusCode.COMPLETE)
                .findFirst()
                .orElseThrow(() -> SdkException.create("the query for the " + id + " is not complete", null));
        return IntStream.range(0, result.values().size())
                .filter(index -> wanted.test(result.values().get(index)))
                .mapToObj(result.timestamps()::get)
                .toList();
    }
}
