package io.evenkeel.channels;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Alert.Status;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.notification.Link;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.Notification.Kind;
import io.evenkeel.core.testing.SampleAlerts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notifications as the pipeline makes them. */
public final class Notifications {

    public static final Instant T0 = SampleAlerts.T0;
    public static final String INCIDENT = SampleAlerts.INCIDENT;

    private static final Instant NOW = T0.plusSeconds(200);

    private static final List<Link> LINKS =
            List.of(new Link("Runbook", "https://runbooks.example.org/evenkeel#ClusterFailed"),
                    new Link("Dashboard", "https://grafana.example.org/d/es?var-cluster=primary&from=now-1h"));

    private Notifications() {}

    public static Notification of(Kind kind) {
        var failedOver = SampleAlerts.failedAndFailedOver(Status.FIRING);
        return switch (kind) {
            case FIRING -> notification(1, kind, null, List.of(SampleAlerts.failed()), 1, 0);
            case UPDATED -> notification(2, kind, null, List.of(failedOver, SampleAlerts.down(Status.FIRING)), 2, 0);
            case REMINDER -> notification(3, kind, null, List.of(failedOver, SampleAlerts.down(Status.FIRING)), 2, 0);
            case ACKNOWLEDGED -> notification(5, kind, "ops@example.org", List.of(failedOver), 1, 1);
            case RESOLVED -> notification(6, kind, "ops@example.org",
                    List.of(SampleAlerts.failedAndFailedOver(Status.RESOLVED), SampleAlerts.down(Status.RESOLVED)), 0,
                    2);
            case TEST -> new Notification("test/pager@1795342503250000", 1, kind, Severity.INFO, List.of("pager"),
                    new TreeMap<>(), "ops@example.org tests channel pager", List.of(), 0, 0, null, List.of(), T0, NOW);
            case EVENT ->
                new Notification("event/primary/data-2@1795342503250000/1", 1, kind, Severity.INFO, List.of("bus"),
                        new TreeMap<>(Map.of("action", "replace", Labels.CLUSTER, "primary", Labels.NODE, "data-2",
                                "status", "SUCCEEDED", "detail", "marked unhealthy, its group replaces it")),
                        "SUCCEEDED: replace instance i-0123456789abcdef0 of primary/data-2", List.of(), 0, 0, null,
                        List.of(), T0, NOW);
            case HEARTBEAT -> new Notification("heartbeat@1795342503250000", 7, kind, Severity.INFO, List.of("switch"),
                    new TreeMap<>(), "Evenkeel is running", List.of(), 0, 0, null, List.of(), T0, NOW);
        };
    }

    /** One alert of every name, and more than are described. */
    public static Notification ofEveryName() {
        var alerts =
                Stream.concat(Stream.of(AlertName.values()).map(SampleAlerts::of), SampleAlerts.otherCauses().stream())
                        .toList();
        return new Notification(INCIDENT, 8, Kind.UPDATED, Severity.PAGE, List.of("pager"), new TreeMap<>(),
                "everything at once", alerts, alerts.size() + 4, 1, null, LINKS, T0, NOW);
    }

    /** As another, but with these alerts. */
    public static Notification with(String incident, int sequence, String title, List<Alert> alerts) {
        return new Notification(incident, sequence, Kind.FIRING, Severity.PAGE, List.of("pager"), labels(), title,
                alerts, alerts.size(), 0, null, LINKS, T0, NOW);
    }

    private static Notification notification(int sequence, Kind kind, @Nullable String by, List<Alert> alerts,
            int firing, int resolved) {
        return new Notification(INCIDENT, sequence, kind, Severity.PAGE, List.of("pager", "chat"), labels(),
                alerts.getFirst().title(), alerts, firing, resolved, by, LINKS, T0, NOW.plusSeconds(60L * sequence));
    }

    private static SortedMap<String, String> labels() {
        return new TreeMap<>(Map.of(Labels.CLUSTER, "primary", Labels.SERVICE, "shop"));
    }

    /** A node that is DOWN, with this text. */
    public static Alert alert(String subject, String title, List<String> lines) {
        var labels = new TreeMap<>(Map.of(Labels.NAME, AlertName.NODE_DOWN.label()));
        if (subject.startsWith("primary")) {
            labels.put(Labels.CLUSTER, "primary");
        }
        return new Alert(subject + "@1795342503250000", 2, Status.FIRING, Severity.WARN, subject, labels, title, lines,
                null, T0, NOW);
    }
}
