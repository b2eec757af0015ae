package io.evenkeel.dashboard.api;

import io.evenkeel.admin.History;
import io.evenkeel.admin.OperatorActions;
import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Alert.Status;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The real view and operator actions, on topics in memory. */
final class World {

    static final Instant NOW = Instant.parse("2026-11-22T10:00:00.250Z");

    private static final NodeTarget NODE = new NodeTarget(new NodeId(new ClusterId("primary"), "d1"), "i-1",
            "http://10.0.0.1:9200", "z1", List.of("data"), null, List.of(), NodeTarget.Phase.EXPECTED);

    private static final Topics TOPICS = new Topics();

    final InMemoryLog log = new InMemoryLog(() -> NOW);
    volatile List<String> problems = List.of();

    ApiPorts ports() {
        log.publish(TOPICS.targets(), NODE);
        var fleet = log.view("primary", "standby");
        var history = new History(TOPICS, log, () -> NOW);
        return new ApiPorts(fleet, history, new OperatorActions(fleet, history, log, () -> NOW),
                _ -> Duration.ofSeconds(2), () -> problems, _ -> Optional.empty(), Map::of);
    }

    static Alert alert(String name, String subject, Severity severity) {
        return new Alert(subject + "@1", 1, Status.FIRING, severity, subject,
                new TreeMap<>(Map.of("name", name, "cluster", subject.split("/", -1)[0])), subject + ": " + name,
                List.of("a line"), null, NOW.minusSeconds(60), NOW);
    }

    void silenced(String subject, Instant until) {
        var silence = new OperatorOverride.Silence(new OperatorOverride.Terms("1", Subject.parse(subject),
                Author.verified("bob"), "known disk", NOW.minusSeconds(1), new Expiry.At(until)));
        log.set(silence);
    }

    void fire(Alert alert) {
        log.publish(TOPICS.alerts(), alert);
    }

    void resolved(String key, String title) {
        log.publish(TOPICS.alerts(), new Alert(key, 2, Status.RESOLVED, Severity.WARN, "primary", new TreeMap<>(),
                title, List.of(), null, NOW, NOW));
    }

    List<OperatorOverride> silences() {
        return log.view().overrides().all();
    }
}
