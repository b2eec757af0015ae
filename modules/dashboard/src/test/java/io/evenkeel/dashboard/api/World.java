package io.evenkeel.dashboard.api;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Alert.Status;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.dashboard.model.AlertsView;
import io.evenkeel.events.kafka.OperatorLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Ports in memory: what fires, what is silenced, what was said, and a Kafka that can be away. */
final class World implements AlertsView, OperatorLog {

    static final Instant NOW = Instant.parse("2026-11-22T10:00:00.250Z");

    private static final NodeTarget NODE = new NodeTarget(new NodeId(new ClusterId("primary"), "d1"), "i-1",
            "http://10.0.0.1:9200", "z1", List.of("data"), "", List.of(), NodeTarget.Phase.EXPECTED);

    final List<Alert> firing = Collections.synchronizedList(new ArrayList<>());
    final Map<String, StandingOrder> silences = new ConcurrentHashMap<>();
    final List<OneTimeOrder> given = Collections.synchronizedList(new ArrayList<>());
    volatile boolean caughtUp = true;
    volatile List<String> problems = List.of();
    volatile Optional<RuntimeException> failure = Optional.empty();
    volatile IncidentLookup.Found found = new IncidentLookup.Found.Unknown("no such incident");

    ApiPorts ports() {
        return new ApiPorts(this, _ -> found, this, NotificationPolicy.oneRoute(),
                List.of(new ClusterId("primary"), new ClusterId("standby")), () -> problems, () -> NOW);
    }

    static Alert alert(String name, String subject, Severity severity) {
        return new Alert(subject + "@1", 1, Status.FIRING, severity, subject,
                new TreeMap<>(Map.of("name", name, "cluster", subject.split("/", -1)[0])), subject + ": " + name,
                List.of("a line"), "", NOW.minusSeconds(60), NOW);
    }

    void silenced(String subject, Instant until) {
        var silence =
                new StandingOrder(StandingOrder.Kind.SILENCE, subject, "bob", "known disk", NOW.minusSeconds(1), until);
        silences.put(silence.key(), silence);
    }

    @Override
    public Optional<Snapshot> now() {
        return caughtUp
                ? Optional.of(new Snapshot(firing, List.copyOf(silences.values()), List.of(NODE)))
                : Optional.empty();
    }

    private void checkKafka() {
        failure.ifPresent(away -> {
            throw away;
        });
    }

    @Override
    public StandingOrder set(StandingOrder order) {
        checkKafka();
        silences.put(order.key(), order);
        return order;
    }

    @Override
    public void release(String key) {
        checkKafka();
        silences.remove(key);
    }

    @Override
    public void give(OneTimeOrder order) {
        checkKafka();
        given.add(order);
    }
}
