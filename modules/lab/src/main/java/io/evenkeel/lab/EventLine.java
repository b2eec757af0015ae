package io.evenkeel.lab;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.notification.Notification;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Formats an event as one line: time, kind, description. */
public final class EventLine {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private EventLine() {}

    /** Comparisons, heartbeats and notifications for programs. In a log, they would hide everything else. */
    static boolean isRoutine(LabEvents.Seen seen) {
        return switch (seen.event()) {
            case Notification notification ->
                notification.kind() == Notification.Kind.HEARTBEAT || notification.kind() == Notification.Kind.EVENT;
            case Delivery delivery -> delivery.incident().equals(Notification.HEARTBEATS)
                    || delivery.incident().startsWith(Notification.EVENTS);
            case DataComparison _ -> true;
            default -> false;
        };
    }

    public static String of(LabEvents.Seen seen) {
        return switch (seen.event()) {
            case NodeTransition t ->
                line(seen.at(), "node", t.node() + " " + t.from() + " -> " + t.to() + ": " + t.reason());
            case ClusterTransition t ->
                line(seen.at(), "cluster", t.cluster() + " " + t.from() + " -> " + t.to() + ": " + t.reason());
            case FailoverTransition t -> line(seen.at(), "service", ServiceStatus.of(t).describe());
            case Decision d ->
                line(seen.at(), "decision", d.result() + " " + d.label() + " " + d.subject() + ": " + d.reason());
            case ActionOutcome o -> line(seen.at(), "action", o.status() + " " + o.request().id() + ": " + o.detail());
            case Alert a -> line(seen.at(), "alert", a.severity() + " " + a.status() + " " + a.title() + " (#"
                    + a.sequence() + ": " + (a.lines().isEmpty() ? "" : a.lines().getFirst()) + ")");
            case Notification n -> line(seen.at(), "notify",
                    n.kind() + " " + n.title() + " (" + n.id() + " to " + String.join(", ", n.channels()) + ")");
            case Delivery d -> line(seen.at(), "delivery", d.outcome() + " " + d.incident() + "#" + d.sequence()
                    + " on " + d.via() + (d.detail().isEmpty() ? "" : ": " + d.detail()));
            default -> line(seen.at(), "event", seen.event().toString());
        };
    }

    /** Formats a line about the lab itself. */
    public static String line(Instant at, String kind, String text) {
        return "%s  %-8s  %s".formatted(TIME.format(at), kind, text);
    }
}
