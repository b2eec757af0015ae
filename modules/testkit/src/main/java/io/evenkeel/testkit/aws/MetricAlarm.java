package io.evenkeel.testkit.aws;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.testkit.aws.Metrics.Metric;
import io.evenkeel.testkit.aws.Metrics.Statistic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The condition of a CloudWatch alarm on one metric. It is what Route 53 copies into a health check.
 *
 * @param period whole seconds, at least one. AWS requires 60 s or more for a health check
 * @param evaluationPeriods how many datapoints in a row must breach
 * @param comparison a {@code ComparisonOperator} of the API
 */
record MetricAlarm(Metric metric, Statistic statistic, Duration period, int evaluationPeriods, String comparison,
        double threshold) {

    private static final List<String> COMPARISONS = List.of("LessThanThreshold", "LessThanOrEqualToThreshold",
            "GreaterThanThreshold", "GreaterThanOrEqualToThreshold");

    MetricAlarm {
        if (!period.isPositive() || evaluationPeriods < 1) {
            throw CloudWatchApi.invalid("Period and EvaluationPeriods must be at least 1.");
        }
        if (!COMPARISONS.contains(comparison)) {
            throw CloudWatchApi.invalid("The lab has the operators " + COMPARISONS + ", not " + comparison + ".");
        }
    }

    /** @param json the input of PutMetricAlarm */
    static MetricAlarm parse(String region, JsonNode json) {
        return new MetricAlarm(Metric.parse(region, CloudWatchApi.required(json, "Namespace").asText(), json),
                Statistic.parse(CloudWatchApi.required(json, "Statistic").asText()),
                Duration.ofSeconds(CloudWatchApi.required(json, "Period").asLong()),
                CloudWatchApi.required(json, "EvaluationPeriods").asInt(),
                CloudWatchApi.required(json, "ComparisonOperator").asText(),
                CloudWatchApi.required(json, "Threshold").asDouble());
    }

    /** @param silentFrom from then on, the data is insufficient */
    record Evaluation(boolean breaching, Instant silentFrom) {}

    /** Evaluates the newest complete periods that have data. Empty if there has never been one. */
    Optional<Evaluation> evaluate(Metrics metrics, Instant now, MetricDelays delays) {
        var complete = Metrics.startOfPeriod(now.minus(delays.value()), period);
        var datapoints = metrics.newest(metric, statistic, period, Instant.EPOCH, complete, evaluationPeriods);
        boolean breaching = datapoints.stream().allMatch(datapoint -> breaches(datapoint.value()));
        // The silence begins when the period after the newest datapoint has ended empty.
        return datapoints.stream()
                .findFirst()
                .map(newest -> new Evaluation(breaching,
                        newest.start().plus(period.multipliedBy(2)).plus(delays.value()).plus(delays.silence())));
    }

    private boolean breaches(double value) {
        if (value == threshold) {
            return comparison.contains("OrEqualTo");
        }
        return comparison.startsWith("Less") ? value < threshold : value > threshold;
    }
}
