package io.evenkeel.core.notification;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Alerts by name, a clock that a test sets, and what people were sent. */
final class NotificationWorld {

    static final Route.Pace PACE =
            new Route.Pace(Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofMinutes(30), Duration.ofHours(4));
    static final Route CHAT = route("route", List.of("chat"));
    static final Instant T0 = Instant.parse("2026-11-23T10:00:00Z");

    final List<Notification> sent = new ArrayList<>();
    final NotificationState state = new NotificationState();
    Instant now = T0;
    private final NotificationPolicy policy;
    private final Map<String, Alert> newest = new HashMap<>();
    /** Whether alerts suggest a command, another one each time. */
    boolean withCommands = true;
    /** The drill that marks the alerts; empty for none. */
    String drill = "";
    private int incidents;

    NotificationWorld(NotificationPolicy policy) {
        this.policy = policy;
    }

    /** One route to the channel {@code chat}. */
    static NotificationWorld withOneRoute() {
        return new NotificationWorld(policy());
    }

    /** Alerts that match none of the routes go to the channel {@code chat}. */
    static NotificationPolicy policy(Route... routes) {
        return new NotificationPolicy(List.of(routes), CHAT, Optional.empty(), List.of(), List.of(), List.of());
    }

    static Route route(String path, List<String> channels, String... matchers) {
        return new Route(path, Stream.of(matchers).map(Matcher::parse).toList(), channels, List.of("cluster"), PACE);
    }

    private void apply(NotificationInput input) {
        sent.addAll(NotificationRules.apply(state, input, policy, now));
    }

    private void apply(DecisionInput input) {
        apply(new NotificationInput.Shared(input));
    }

    /** Fires, or has a new sequence if it fires already. */
    void fires(AlertName name, String subject, Severity severity) {
        var before = newest.get(subject);
        alert(name, subject, severity, Alert.Status.FIRING, before == null ? 1 : before.sequence() + 1,
                before == null ? subject + "@" + ++incidents : before.key());
    }

    void ends(String subject) {
        var last = newest.get(subject);
        if (last != null) {
            apply(new NotificationInput.Alerted(
                    new Alert(last.key(), last.sequence() + 1, Alert.Status.RESOLVED, last.severity(), subject,
                            last.labels(), last.title(), List.of("it works again"), null, last.since(), now)));
            newest.remove(subject);
        }
    }

    private void alert(AlertName name, String subject, Severity severity, Alert.Status status, int sequence,
            String key) {
        var labels = new TreeMap<>(Map.of("name", name.label()));
        if (!drill.isEmpty()) {
            labels.put("drill", drill);
        }
        var parts = subject.split("/", -1);
        if (!parts[0].equals("*")) {
            labels.put("cluster", parts[0]);
        }
        if (parts.length == 2 && !parts[0].equals("*")) {
            labels.put("node", parts[1]);
            labels.put("zone", "z" + parts[1].charAt(parts[1].length() - 1));
        } else if (parts.length == 3) {
            labels.put(parts[1], parts[2]);
        }
        var alert = new Alert(key, sequence, status, severity, subject, labels, subject + " " + name.label(),
                List.of("line " + sequence), withCommands ? "evenkeel step " + sequence : null, now, now);
        newest.put(subject, alert);
        apply(new NotificationInput.Alerted(alert));
    }

    /** How far the replacement of {@code primary/d1} has come. */
    void reports(ActionOutcome.Status status) {
        var request = new ActionRequest("primary/d1@1/1", "primary/d1@1",
                new Command.ReplaceInstance(new NodeId(new ClusterId("primary"), "d1"), "group", "i-1"), now,
                now.plusSeconds(60), 1, "revision", "it is DOWN");
        apply(new DecisionInput.OutcomeReported(new ActionOutcome(request, status, "run-1", 1, now, now, "marked")));
    }

    void silence(String subject, Duration lasting) {
        apply(new DecisionInput.OverrideSet(new OperatorOverride.Silence(new OperatorOverride.Terms("1",
                Subject.parse(subject), Author.verified("ann"), "new disks", now, new Expiry.At(now.plus(lasting))))));
    }

    void release(String subject) {
        apply(new DecisionInput.OverrideReleased(
                OverrideKeys.of(OperatorOverride.Kind.SILENCE, Subject.parse(subject), "1")));
    }

    void acknowledge(String incident) {
        apply(new DecisionInput.OperatorCommandGiven(
                OperatorCommand.acknowledgement("o" + sent.size(), incident, Author.verified("ann"), "I look", now)));
    }

    void tick() {
        apply(new DecisionInput.Ticked());
    }

    /** Ticks each second. */
    void pass(Duration time) {
        for (var end = now.plus(time); now.isBefore(end);) {
            now = now.plusSeconds(1);
            tick();
        }
    }

    boolean remembersNothing() {
        return state.tables().all().stream().allMatch(table -> table.size() == 0);
    }

    boolean fires(String subject) {
        return newest.containsKey(subject);
    }

    /** Kind and title, and when, in seconds since T0. */
    List<String> lines() {
        return sent.stream()
                .map(each -> Duration.between(T0, each.at()).toSeconds() + " " + each.kind() + " " + each.title())
                .toList();
    }

    void retitles(String subject, String title) {
        var last = newest.get(subject);
        var next = new Alert(last.key(), last.sequence() + 1, last.status(), last.severity(), subject, last.labels(),
                title, last.lines(), last.command(), last.since(), now);
        newest.put(subject, next);
        apply(new NotificationInput.Alerted(next));
    }
}
