package io.evenkeel.core.notification;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.notification.Notification.Kind;
import io.evenkeel.core.notification.NotificationState.SentHeartbeat;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns alerts into notifications by routing, grouping, suppressing and repeating them.
 *
 * <p>
 * The rules are deterministic: they take the state, one input, the policy and the time, update the state, and return
 * the notifications to publish. Calls for the same {@link NotificationState} must not run concurrently.
 *
 * <p>
 * The alerts that a route groups together form one incident, which lasts from the first alert until all sent alerts are
 * resolved. Suppressed alerts are left out, and are sent if they still fire when the silence or inhibition ends.
 * RESOLVED is sent to every channel that received FIRING, even during a silence.
 *
 * <pre>
 * new group  an alert is a page, or has lasted for groupWait                                             FIRING
 * notified   the severity rises, or an urgent page joins: immediately. Clears the acknowledgement        UPDATED
 *            the cluster fails after a lesser page, such as for slow searches: as above                  UPDATED
 *            the operator's next step changes: groupInterval after the last notification                 UPDATED
 *            the pages are resolved, and a warning has outlasted them by groupWait: as above             UPDATED
 *            has an unacknowledged page: remind after the last notification                              REMINDER
 *            otherwise: repeat after the last notification                                               REMINDER
 *            an operator acknowledges it: immediately                                                    ACKNOWLEDGED
 *            all sent alerts are resolved: at the next tick                                              RESOLVED
 * </pre>
 *
 * <p>
 * Groups are evaluated on ticks, and immediately only for a page. A storm therefore costs one evaluation per second per
 * group.
 */
public final class NotificationRules {

    private static final Duration RELAPSE_AFTER = Duration.ofMinutes(5);

    private final NotificationState state;
    private final NotificationPolicy policy;
    private final Instant now;
    private final List<Notification> notifications = new ArrayList<>();

    private NotificationRules(NotificationState state, NotificationPolicy policy, Instant now) {
        this.state = state;
        this.policy = policy;
        this.now = now;
    }

    /**
     * Applies one input and returns the notifications to publish. If a rule throws an exception, the state is
     * unchanged.
     */
    public static List<Notification> apply(NotificationState state, NotificationInput input, NotificationPolicy policy,
            Instant now) {
        var rules = new NotificationRules(state, policy, now);
        state.tables().attempt(() -> rules.apply(input));
        return List.copyOf(rules.notifications);
    }

    private void apply(NotificationInput input) {
        switch (input) {
            case NotificationInput.Alerted(var alert) -> onAlert(policy.withServices(alert));
            case NotificationInput.Shared(DecisionInput.Ticked _) -> onTick();
            case NotificationInput.Shared(DecisionInput.OutcomeReported(var outcome)) -> onOutcome(outcome);
            case NotificationInput.Shared(DecisionInput.OperatorCommandGiven(var operatorCommand)) ->
                onOperatorCommand(operatorCommand);
            case NotificationInput.Shared(DecisionInput.OverrideSet(var override)) -> onOverride(override);
            case NotificationInput.Shared(DecisionInput.OverrideReleased(var key)) -> {
                var ended = state.silences().get(key);
                if (ended != null) {
                    end(ended);
                }
            }
            case NotificationInput.Shared _ -> {
                // Operators learn about these inputs through alerts.
            }
        }
    }

    private void onOutcome(ActionOutcome outcome) {
        // A step that waits for Elasticsearch, such as draining a node, is postponed repeatedly, so do not send an
        // event each time.
        boolean waits = outcome.request().command() instanceof Command.ClusterTask
                && outcome.status() == ActionOutcome.Status.POSTPONED;
        if (outcome.status().isEnd() && !waits && !policy.eventChannels().isEmpty()) {
            notifications.add(EventNotifications.of(outcome, policy.eventChannels(), now));
        }
    }

    private void onOverride(OperatorOverride override) {
        if (override instanceof OperatorOverride.Silence
                || (override instanceof OperatorOverride.Hold hold && hold.silencing())) {
            state.silences().put(override.key(), override);
        }
    }

    private void end(OperatorOverride silence) {
        state.silences().remove(silence.key());
        if (silence instanceof OperatorOverride.Hold hold) {
            waitAgain(alert -> Suppression.isExplained(alert, hold));
        }
    }

    private static boolean isSource(@Nullable Alert alert) {
        return alert != null && alert.fires()
                && Inhibition.ALL.stream().anyMatch(inhibition -> inhibition.isSource(alert));
    }

    /** Restarts {@code groupWait} for alerts that are no longer suppressed. */
    private void waitAgain(Predicate<Alert> explained) {
        state.alerts()
                .values()
                .stream()
                .filter(Alert::fires)
                .filter(explained)
                .forEach(alert -> state.explained().put(alert.key(), now));
    }

    private void onOperatorCommand(OperatorCommand operatorCommand) {
        if (!(operatorCommand.instruction() instanceof Instruction.Acknowledge(var incident))
                || !operatorCommand.activeAt(now)) {
            return;
        }
        var suppression = suppression();
        for (var group : state.groups().values()) {
            if ((incident.equals(group.incident()) || group.has(incident)) && !group.isAcknowledged()) {
                var acknowledged = group.acknowledged(operatorCommand.by().toString());
                state.put(acknowledged);
                if (group.isNotified()) {
                    send(Kind.ACKNOWLEDGED, GroupAlerts.of(acknowledged, state, suppression));
                }
            }
        }
    }

    private void onAlert(Alert alert) {
        if (!policy.eventChannels().isEmpty()) {
            notifications.add(EventNotifications.of(alert, policy.eventChannels()));
        }
        if (isSource(state.alerts().get(alert.key())) && !isSource(alert)) {
            waitAgain(suppression()::inhibits);
        }
        if (!alert.fires() || becomesPage(alert)) {
            state.explained().remove(alert.key());
        }
        boolean pagesAgain = isRelapse(alert) || outlastsDrill(alert);
        groupsWith(alert.key()).stream()
                .filter(group -> pagesAgain || group.isFirstFailure(alert))
                .forEach(group -> state.put(group.withoutPage(alert.key())));
        leaveGroups(alert);
        if (alert.fires() || !groupsWith(alert.key()).isEmpty()) {
            state.alerts().put(alert.key(), alert);
        } else {
            state.alerts().remove(alert.key());
        }
        if (alert.fires()) {
            var group = join(alert);
            if (AlertName.isUrgent(alert) && (!group.hasPaged(alert.key()) || group.severity() != Severity.PAGE)) {
                evaluate(group, suppression());
            }
        }
    }

    /**
     * Returns whether the alert changes its severity after it has been below PAGE for 5 minutes or more. Its next page
     * is then sent again, even if it has paged before.
     */
    private boolean isRelapse(Alert alert) {
        var before = state.alerts().get(alert.key());
        return before != null && before.severity() != Severity.PAGE && before.severity() != alert.severity()
                && !now.isBefore(before.at().plus(RELAPSE_AFTER));
    }

    /**
     * An alert that outlasts its drill pages again, because the person on call may have ignored a page labeled as a
     * drill.
     */
    private boolean outlastsDrill(Alert alert) {
        var before = state.alerts().get(alert.key());
        return before != null && before.hasDrill() && !alert.hasDrill();
    }

    private boolean becomesPage(Alert alert) {
        var before = state.alerts().get(alert.key());
        return alert.severity() == Severity.PAGE && before != null && before.severity() != Severity.PAGE;
    }

    /**
     * Removes the alert from groups that it no longer belongs to. A new severity or new labels may select another route
     * or group. A group that has already sent the alert keeps it until it is resolved.
     */
    private void leaveGroups(Alert alert) {
        String key = groupKey(policy.routeOf(alert), alert);
        for (var group : groupsWith(alert.key())) {
            boolean belongs = alert.fires() && group.key().equals(key);
            if (!belongs && !group.hasSent(alert.key())) {
                state.put(group.without(alert.key()));
            }
        }
    }

    private List<AlertGroup> groupsWith(String alert) {
        return state.groups().rows().values().stream().filter(group -> group.has(alert)).toList();
    }

    private AlertGroup join(Alert alert) {
        var route = policy.routeOf(alert);
        String key = groupKey(route, alert);
        var known = state.groups().get(key);
        var group = (known == null ? AlertGroup.opened(key, route, new TreeMap<>(route.group(alert)), now) : known)
                .with(alert.key());
        state.put(group);
        return group;
    }

    /**
     * Returns the key of the alert's group: the route and the values of its {@code groupBy} labels. An alert that has
     * none of these labels forms its own group.
     */
    private static String groupKey(Route route, Alert alert) {
        var labels = new TreeMap<>(route.group(alert));
        return route.path() + (labels.isEmpty() ? "/" + alert.subject() : labels.toString());
    }

    private Suppression suppression() {
        return new Suppression(state.alerts().rows().values(), state.silences().rows().values(), now);
    }

    private void onTick() {
        state.silences().values().stream().filter(silence -> !silence.activeAt(now)).forEach(this::end);
        var suppression = suppression();
        state.groups().values().forEach(group -> evaluate(group, suppression));
        policy.heartbeat().ifPresent(this::sendHeartbeat);
    }

    private void sendHeartbeat(NotificationPolicy.Heartbeat heartbeat) {
        var last = state.lastHeartbeat();
        boolean isBlind = state.alerts()
                .rows()
                .values()
                .stream()
                .anyMatch(alert -> alert.fires() && (AlertName.isBlindness(alert) || AlertName.reachesNoPager(alert)));
        if (!isBlind && (last == null || !now.isBefore(last.at().plus(heartbeat.every())))) {
            int sequence = last == null ? 1 : last.sequence() + 1;
            state.put(new SentHeartbeat(sequence, now));
            notifications.add(heartbeat.notification(sequence, now));
        }
    }

    private void evaluate(AlertGroup group, Suppression suppression) {
        var alerts = GroupAlerts.of(group, state, suppression);
        if (group.isNotified() && alerts.active().isEmpty() && alerts.sentFiring() == 0) {
            end(alerts);
        } else if (group.members().isEmpty()) {
            state.groups().remove(group.key());
        } else if (alerts.active().isEmpty()) {
            // Send nothing, because all firing alerts are silenced or inhibited.
        } else if (group.isNotified()) {
            evaluateNotified(group, alerts);
        } else if (!alerts.due(state.explained(), policy.routeOf(group).pace().groupWait(), now).isEmpty()) {
            send(Kind.FIRING, alerts.with(group.named(unused(alerts.incident()))));
        }
    }

    private void evaluateNotified(AlertGroup group, GroupAlerts alerts) {
        var last = Objects.requireNonNull(group.last());
        var pace = policy.routeOf(group).pace();
        var reminder = !group.isAcknowledged() && alerts.severity() == Severity.PAGE ? pace.remind() : pace.repeat();
        var news = alerts.due(state.explained(), pace.groupWait(), now).stream().filter(alerts::isNews).toList();
        boolean hasNews = !news.isEmpty() || alerts.hasOutlastedPages(pace.groupWait(), now);
        if (news.stream().anyMatch(alert -> isWorse(group, alert))) {
            send(Kind.UPDATED, alerts.with(group.reopened(alerts.severity() == Severity.PAGE)));
        } else if (hasNews && !now.isBefore(last.at().plus(pace.groupInterval()))) {
            send(Kind.UPDATED, alerts);
        } else if (!now.isBefore(last.at().plus(reminder))) {
            send(Kind.REMINDER, alerts);
        }
    }

    private static boolean isWorse(AlertGroup group, Alert alert) {
        boolean isNewPage = alert.severity() == Severity.PAGE && !group.hasPaged(alert.key());
        return alert.severity().compareTo(group.severity()) < 0
                || (isNewPage && (group.isAcknowledged() || AlertName.isUrgent(alert)));
    }

    /**
     * Resolves the incident. Alerts that were suppressed throughout start a new incident when they are eventually sent.
     */
    private void end(GroupAlerts alerts) {
        var group = alerts.group();
        send(Kind.RESOLVED, alerts);
        state.groups().remove(group.key());
        alerts.neverSent()
                .stream()
                .filter(alert -> policy.routeOf(alert).path().equals(group.route()))
                .forEach(this::join);
    }

    private String unused(String incident) {
        String name = incident;
        for (int i = 2; isUsed(name); i++) {
            name = IncidentId.numbered(incident, i);
        }
        return name;
    }

    private boolean isUsed(String incident) {
        return state.groups().rows().values().stream().anyMatch(group -> Objects.equals(group.incident(), incident));
    }

    private void send(Kind kind, GroupAlerts alerts) {
        var group = alerts.group();
        var severity = alerts.active().isEmpty() ? group.severity() : alerts.severity();
        var next = group.notified(alerts.active(), alerts.resolved(), severity, now);
        var last = Objects.requireNonNull(next.last());
        state.put(next);
        // The resolved alerts count too, because their resolution must reach the same channels as their page.
        var channels = alerts.shown().stream().anyMatch(AlertName::isBlindness)
                ? policy.allChannels()
                : policy.routeOf(group).channels();
        // Publish even if there is no channel, because the dashboard lists past incidents from these records.
        notifications.add(new Notification(next.name(), last.sequence(), last.worsened() + 1, kind, severity, channels,
                next.labels(), alerts.title(), alerts.shown(), alerts.active().size(), alerts.resolved().size(),
                next.acknowledgedBy(), links(alerts), alerts.since(now), now));
        alerts.resolved()
                .stream()
                .map(Alert::key)
                .filter(key -> groupsWith(key).isEmpty())
                .forEach(state.alerts()::remove);
    }

    /** Fills the link templates from the group labels, and any remaining labels from the most urgent alert. */
    private List<Link> links(GroupAlerts alerts) {
        var values = new TreeMap<String, String>();
        alerts.shown()
                .stream()
                .findFirst()
                .ifPresent(alert -> Labels.ALL.forEach(label -> values.put(label, alert.label(label))));
        values.putAll(alerts.group().labels());
        values.put(LinkTemplate.INCIDENT, alerts.group().name());
        return policy.links(values);
    }
}
