package io.evenkeel.testkit.aws;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** CloudWatch's alarms in all Regions. They have a state, and run no actions. Thread-safe. */
final class Alarms {

    private final Map<Id, Alarm> alarms = new HashMap<>();
    private final Metrics metrics;
    private final InstantSource clock;
    private final MetricDelays delays;

    record Id(String region, String name) {}

    /** @param input of PutMetricAlarm, without tags; nothing changes it */
    record Alarm(Id id, MetricAlarm condition, ObjectNode input, Instant updated, Map<String, String> tags) {}

    Alarms(Metrics metrics, InstantSource clock, MetricDelays delays) {
        this.metrics = metrics;
        this.clock = clock;
        this.delays = delays;
    }

    /** Creates or replaces an alarm. As on AWS, an alarm that exists keeps its tags. */
    synchronized void put(Id id, ObjectNode input, Map<String, String> tags) {
        alarms.put(id, new Alarm(id, MetricAlarm.parse(id.region(), input), input, clock.instant(),
                find(id).map(Alarm::tags).orElse(tags)));
    }

    synchronized Optional<Alarm> find(Id id) {
        return Optional.ofNullable(alarms.get(id));
    }

    synchronized Alarm get(Id id) {
        return find(id).orElseThrow(() -> new AwsFault(404, "ResourceNotFoundException", "No alarm " + id.name()));
    }

    /** Ordered by name. */
    synchronized List<Alarm> list(String region) {
        return alarms.values()
                .stream()
                .filter(alarm -> alarm.id().region().equals(region))
                .sorted(Comparator.comparing(alarm -> alarm.id().name()))
                .toList();
    }

    synchronized void delete(Id id) {
        alarms.remove(id);
    }

    synchronized void changeTags(Id id, Map<String, String> added, List<String> removed) {
        var alarm = get(id);
        var tags = new TreeMap<>(alarm.tags());
        tags.putAll(added);
        removed.forEach(tags::remove);
        alarms.put(id, new Alarm(id, alarm.condition(), alarm.input(), alarm.updated(), tags));
    }

    Optional<MetricAlarm.Evaluation> evaluate(MetricAlarm condition, Instant now) {
        return condition.evaluate(metrics, now, delays);
    }

    /** OK, ALARM or INSUFFICIENT_DATA. */
    String state(Alarm alarm) {
        var now = clock.instant();
        var newest = evaluate(alarm.condition(), now);
        var known = newest.map(evaluation -> evaluation.breaching() ? "ALARM" : "OK").orElse("INSUFFICIENT_DATA");
        if (newest.filter(evaluation -> now.isBefore(evaluation.silentFrom())).isPresent()) {
            return known;
        }
        return switch (alarm.input().path("TreatMissingData").asText()) {
            case "breaching" -> "ALARM";
            case "notBreaching" -> "OK";
            case "ignore" -> known;
            default -> "INSUFFICIENT_DATA";
        };
    }
}
