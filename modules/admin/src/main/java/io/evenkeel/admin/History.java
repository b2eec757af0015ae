package io.evenkeel.admin;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.admin.past.Acknowledgement;
import io.evenkeel.admin.past.Approval;
import io.evenkeel.admin.past.LastMonth;
import io.evenkeel.admin.past.RecentLag;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The read model of the past: the decisions, alerts and events of incidents, and past probe results.
 *
 * <p>
 * An incident id contains the time at which the incident began, so a lookup seeks to that time and skips all earlier
 * records. Thread-safe. Each method may throw {@link ReadFailedException}.
 */
public final class History {
    /**
     * A lookup starts reading this long before the time in the incident id. That time may come from a different clock
     * than the append times of the incident's records.
     */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private final Topics topics;
    private final EventLog log;
    private final InstantSource clock;

    public History(Topics topics, EventLog log, InstantSource clock) {
        this.topics = topics;
        this.log = log;
        this.clock = clock;
    }

    /** Returns a reader for the last 30 days. Keep the instance, because it caches what it has read. */
    public LastMonth lastMonth() {
        return new LastMonth(topics, log);
    }

    /** Returns a reader for the lag of the last hour. Keep the instance, because it caches what it has read. */
    public RecentLag recentLag() {
        return new RecentLag(topics, log);
    }

    /** Returns the error message for an unknown incident. */
    public static String unknown(String incident) {
        return "there is no incident '" + incident + "'. 'evenkeel alerts' lists them in the column INCIDENT";
    }

    /**
     * Returns the decisions of one incident, oldest first.
     *
     * <p>
     * An alert keeps the key of its first symptom, but the cluster may have failed later, under a new incident id. If
     * the key belongs to a firing alert and has no decisions, this method therefore returns the decisions of the
     * subject's latest incident.
     */
    public List<Decision> decisions(String incident) {
        var subject = IncidentId.parse(incident).map(IncidentId::subject);
        var byIncident = readSince(topics.decisions(), incident,
                key -> IncidentId.parse(key).map(IncidentId::subject).equals(subject)).stream()
                .collect(Collectors.groupingBy(LogRecord::key, TreeMap::new, Collectors.toList()));
        var records = byIncident.getOrDefault(incident, List.of());
        if (records.isEmpty() && byIncident.higherKey(incident) != null && fires(incident)) {
            records = byIncident.lastEntry().getValue();
        }
        return records.stream().flatMap(record -> record.event().stream()).toList();
    }

    /** Returns the approvals of the incident that these decisions belong to, oldest first. */
    public List<Approval> approvals(List<Decision> decisions) {
        if (decisions.isEmpty()) {
            return List.of();
        }
        String incident = decisions.getFirst().incident();
        return readSince(topics.operatorCommands(), incident, _ -> true).stream()
                .flatMap(record -> record.event().flatMap(Approval::of).stream())
                .filter(approval -> approval.incident().equals(incident))
                .toList();
    }

    /** Returns the acknowledgements of an incident, by its id or by the key of one of its alerts, oldest first. */
    public List<Acknowledgement> acknowledgements(String incident, List<Alert> alerts) {
        var keys = Stream.concat(Stream.of(incident), alerts.stream().map(Alert::key)).toList();
        return readSince(topics.operatorCommands(), incident, _ -> true).stream()
                .flatMap(record -> record.event().flatMap(Acknowledgement::of).stream())
                .filter(given -> keys.contains(given.incident()))
                .toList();
    }

    /**
     * Returns the newest version of the alert with this key, and of the alerts in the latest notification about this
     * incident. Firing alerts come first, the most urgent one at the top. An incident keeps the id of its first alert,
     * so the link in a page about an outage may have the key of an older warning.
     */
    public List<Alert> groupedAlerts(String incident) {
        var alerts = new LinkedHashMap<String, Alert>();
        newest(topics.notifications(), incident)
                .ifPresent(sent -> sent.alerts().forEach(alert -> alerts.put(alert.key(), alert)));
        readSince(topics.alerts(), incident, key -> key.equals(incident) || alerts.containsKey(key))
                .forEach(record -> record.event().ifPresent(alert -> alerts.put(alert.key(), alert)));
        // The sort is stable, so alerts of one severity keep the order of the notification.
        return alerts.values()
                .stream()
                .sorted(Comparator.comparing((Alert alert) -> !alert.fires()).thenComparing(Alert::severity))
                .toList();
    }

    private boolean fires(String alert) {
        return newest(topics.alerts(), alert).filter(Alert::fires).isPresent();
    }

    /**
     * Returns the alert with this key. If there is none, returns the alerts of the latest notification about this
     * incident.
     */
    public List<Alert> alerts(String incident) {
        return newest(topics.alerts(), incident).map(List::of)
                .or(() -> newest(topics.notifications(), incident).map(Notification::alerts))
                .orElse(List.of());
    }

    /**
     * Returns a one-line description from the incident's latest decision, notification or alert, in that order of
     * preference.
     */
    Optional<String> describe(String incident) {
        return newest(topics.decisions(), incident)
                .map(found -> found.subject() + ": " + found.result() + ", " + found.reason())
                .or(() -> newest(topics.notifications(), incident).map(Notification::title))
                .or(() -> newest(topics.alerts(), incident).map(Alert::title));
    }

    /** Returns whether the incident has a decision. Works without the schema registry. */
    boolean hasDecision(String incident) {
        return has(topics.decisions(), incident);
    }

    /** Returns whether the incident has a decision, a notification or an alert. Works without the schema registry. */
    boolean knows(String incident) {
        return hasDecision(incident) || has(topics.notifications(), incident) || has(topics.alerts(), incident);
    }

    /**
     * Returns the latest delivery of each notification channel. It first reads only the last day, and reads the whole
     * topic if one of these channels has no delivery in that day.
     */
    public Map<String, Delivery> lastDeliveries(Set<String> channels) {
        var recent = deliveriesSince(clock.instant().minus(Duration.ofDays(1)));
        return recent.keySet().containsAll(channels) ? recent : deliveriesSince(null);
    }

    private Map<String, Delivery> deliveriesSince(@Nullable Instant from) {
        var newest = new HashMap<String, Delivery>();
        var later = BinaryOperator.maxBy(Comparator.comparing(Delivery::at));
        log.readPeriod(topics.alertDeliveries(), 0, from, null,
                record -> record.event().ifPresent(delivery -> newest.merge(delivery.channel(), delivery, later)));
        return newest;
    }

    /**
     * Returns the transitions, decisions, outcomes, alerts, notifications and operator commands of a period, oldest
     * first.
     */
    public List<PastEvent> events(Instant from, Instant to) {
        var events = new ArrayList<PastEvent>();
        for (var topic : List.of(topics.nodeTransitions(), topics.clusterTransitions(), topics.decisions(),
                topics.actionOutcomes(), topics.failoverTransitions(), topics.alerts(), topics.notifications(),
                topics.operatorCommands())) {
            readPartitions(topic, from, to,
                    record -> record.event().ifPresent(event -> events.add(new PastEvent(record.appendedAt(), event))));
        }
        events.sort(Comparator.comparing(PastEvent::at));
        return events;
    }

    /**
     * Returns the ids of the writes that were queued on this topic since the given time. An id that was queued twice
     * appears twice.
     */
    public List<String> queuedIds(TopicSpec<?> writes, Instant from) {
        var ids = new ArrayList<String>();
        readPartitions(writes, from.minus(CLOCK_SKEW), null, record -> ids.add(record.key()));
        return ids;
    }

    private <V> void readPartitions(TopicSpec<V> topic, Instant from, @Nullable Instant to,
            Consumer<LogRecord<V>> listener) {
        for (int partition = 0; partition < topic.partitions(); partition++) {
            log.readPeriod(topic, partition, from, to, listener);
        }
    }

    /** Returns the past inputs of the HEALTH application for one cluster. */
    public ProbeHistory probes(ClusterId cluster) {
        return new ProbeHistory(topics, log, cluster);
    }

    private boolean has(TopicSpec<?> topic, String incident) {
        return !readSince(topic, incident, incident::equals).isEmpty();
    }

    private <V> Optional<V> newest(TopicSpec<V> topic, String incident) {
        return readSince(topic, incident, incident::equals).reversed()
                .stream()
                .flatMap(record -> record.event().stream())
                .findFirst();
    }

    private <V> List<LogRecord<V>> readSince(TopicSpec<V> topic, String incident, Predicate<String> keys) {
        var found = new ArrayList<LogRecord<V>>();
        IncidentId.parse(incident).ifPresent(id -> {
            var from = Collections.min(List.of(id.openedAt(), clock.instant())).minus(CLOCK_SKEW);
            log.readPeriod(topic, 0, from, null, record -> {
                if (keys.test(record.key())) {
                    found.add(record);
                }
            });
        });
        return found;
    }
}
