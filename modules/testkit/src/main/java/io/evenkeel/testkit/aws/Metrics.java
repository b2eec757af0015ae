package io.evenkeel.testkit.aws;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The values of CloudWatch's custom metrics, in all Regions. Thread-safe. */
final class Metrics {

    private final Map<Metric, NavigableMap<Instant, List<Double>>> values = new HashMap<>();

    /** Identifies a metric. Each Region has its own metrics, and all dimensions must match. */
    record Metric(String region, String namespace, String name, Map<String, String> dimensions) {

        /** @param json has {@code MetricName}, and may have {@code Dimensions} */
        static Metric parse(String region, String namespace, JsonNode json) {
            return new Metric(region, namespace, CloudWatchApi.required(json, "MetricName").asText(),
                    CloudWatchApi.pairs(json.path("Dimensions"), "Name"));
        }
    }

    /** How the values of one period become one datapoint. */
    enum Statistic {
        MINIMUM("Minimum", DoubleSummaryStatistics::getMin),
        MAXIMUM("Maximum", DoubleSummaryStatistics::getMax),
        AVERAGE("Average", DoubleSummaryStatistics::getAverage),
        SUM("Sum", DoubleSummaryStatistics::getSum),
        SAMPLE_COUNT("SampleCount", DoubleSummaryStatistics::getCount);

        private final String title;
        // Method references have no state.
        @SuppressWarnings("ImmutableEnumChecker")
        private final ToDoubleFunction<DoubleSummaryStatistics> function;

        Statistic(String title, ToDoubleFunction<DoubleSummaryStatistics> function) {
            this.title = title;
            this.function = function;
        }

        static Statistic parse(String title) {
            return Stream.of(values())
                    .filter(statistic -> statistic.title.equals(title))
                    .findFirst()
                    .orElseThrow(() -> CloudWatchApi
                            .invalid("The lab has the statistics " + List.of(values()) + ", not " + title + "."));
        }

        @Override
        public String toString() {
            return title;
        }
    }

    /** @param start of its period */
    record Datapoint(Instant start, double value) {}

    synchronized void put(Metric metric, Instant at, double value) {
        values.computeIfAbsent(metric, _ -> new TreeMap<>()).computeIfAbsent(at, _ -> new ArrayList<>()).add(value);
    }

    /**
     * The newest datapoints, newest first. A period without a value has no datapoint.
     *
     * @param from inclusive; the first period starts here
     * @param to exclusive
     */
    synchronized List<Datapoint> newest(Metric metric, Statistic statistic, Duration period, Instant from, Instant to,
            int limit) {
        var all = Optional.ofNullable(values.get(metric)).orElse(Collections.emptyNavigableMap());
        var rest = all.subMap(from, true, to, false);
        var found = new ArrayList<Datapoint>();
        while (!rest.isEmpty() && found.size() < limit) {
            var start = from.plus(period.multipliedBy(Duration.between(from, rest.lastKey()).dividedBy(period)));
            var summary = new DoubleSummaryStatistics();
            rest.tailMap(start).values().forEach(same -> same.forEach(summary::accept));
            found.add(new Datapoint(start, statistic.function.applyAsDouble(summary)));
            rest = rest.headMap(start, false);
        }
        return found;
    }

    /** The start of the period that contains this time. Periods are whole seconds, counted from 1970. */
    static Instant startOfPeriod(Instant time, Duration period) {
        return Instant.ofEpochSecond(time.getEpochSecond() - time.getEpochSecond() % period.toSeconds());
    }
}
