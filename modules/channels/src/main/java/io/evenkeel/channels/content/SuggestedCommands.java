package io.evenkeel.channels.content;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the commands that an operator can run next, most useful first. The operator only has to add a reason. */
final class SuggestedCommands {

    private SuggestedCommands() {}

    static List<String> next(Notification notification) {
        var commands = new ArrayList<String>();
        if (notification.kind().isIncident() && notification.firing() > 0) {
            notification.alerts()
                    .stream()
                    .flatMap(alert -> Stream.ofNullable(alert.command()))
                    .findFirst()
                    .ifPresent(commands::add);
            if (notification.acknowledgedBy() == null) {
                commands.add(CommandLine.of(new Remedy.Acknowledge(notification.incident())));
            }
            silenceable(notification).ifPresent(subject -> commands.add(CommandLine.of(new Remedy.Silence(subject))));
        }
        var host = notification.host();
        return host == null ? commands : commands.stream().map(host::adapt).toList();
    }

    /**
     * Returns what to suggest silencing. If one alert fires, that is the alert or its node. If several fire, it is the
     * cluster that they have in common. Returns empty if any firing alert is a page, because pages must not be silenced
     * out of habit.
     */
    private static Optional<Subject> silenceable(Notification notification) {
        var firing = notification.alerts().stream().filter(Alert::fires).toList();
        if (firing.isEmpty() || firing.stream().anyMatch(alert -> alert.severity() == Alert.Severity.PAGE)) {
            return Optional.empty();
        }
        String cluster = firing.getFirst().label(Labels.CLUSTER);
        if (cluster.isEmpty() || firing.stream().anyMatch(alert -> !alert.label(Labels.CLUSTER).equals(cluster))) {
            return Optional.empty();
        }
        var first = firing.getFirst();
        if (notification.firing() > 1 || first.subject().equals(cluster)) {
            return Optional.of(new Subject.Named(cluster));
        }
        return Optional.of(first.label(Labels.NODE).isEmpty()
                ? new Subject.Matching(
                        Labels.NAME + "=" + first.label(Labels.NAME) + "," + Labels.CLUSTER + "=" + cluster)
                : Subject.parse(first.subject()));
    }
}
