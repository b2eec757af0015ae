package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines which alerts are not sent at one point in time: those that an operator has silenced, and those that a
 * broader failure inhibits.
 *
 * <p>
 * A silence names either a subject or comma-separated {@link Matcher} conditions, which must all match. A hold for
 * planned work suppresses alerts about unavailable nodes, but not an alert about a cluster outage.
 */
public final class Suppression {

    private static final Set<String> PLANNED = Stream
            .of(AlertName.NODE_DOWN, AlertName.NODE_UNREACHABLE, AlertName.NODE_UNHEALTHY, AlertName.NODE_FLAPPING,
                    AlertName.NODE_UNKNOWN, AlertName.STORM, AlertName.ZONE_IMPAIRED, AlertName.CLUSTER_DEGRADED)
            .map(AlertName::label)
            .collect(Collectors.toUnmodifiableSet());

    private final List<OperatorOverride> silences;
    private final List<ActiveInhibition> inhibitions;
    private final Map<String, Predicate<Alert>> conditions = new HashMap<>();

    /**
     * An inhibition rule, together with the firing alerts that can currently suppress other alerts through it.
     *
     * @param sources the firing source alerts, by the label values that they share with their targets
     */
    private record ActiveInhibition(Inhibition inhibition, Map<String, Alert> sources) {}

    /**
     * @param alerts the alerts; resolved ones are ignored
     * @param overrides the overrides; only active silences and silencing holds are used
     */
    public Suppression(Collection<Alert> alerts, Collection<OperatorOverride> overrides, Instant now) {
        this.silences = overrides.stream().filter(override -> override.activeAt(now)).toList();
        this.inhibitions = Inhibition.ALL.stream()
                .map(inhibition -> active(inhibition, alerts))
                .filter(active -> !active.sources().isEmpty())
                .toList();
    }

    private ActiveInhibition active(Inhibition inhibition, Collection<Alert> alerts) {
        var sources = new HashMap<String, Alert>();
        for (var alert : alerts) {
            if (alert.fires() && inhibition.isSource(alert) && inhibition.hasLabels(alert) && !isPlanned(alert)) {
                sources.putIfAbsent(inhibition.sharedValues(alert), alert);
            }
        }
        return new ActiveInhibition(inhibition, sources);
    }

    /**
     * Returns whether a hold for planned work suppresses the alert. Such an alert must not inhibit others: for example,
     * the zone of a held cluster has nodes of other clusters too.
     */
    private boolean isPlanned(Alert alert) {
        return silences.stream()
                .anyMatch(override -> override instanceof OperatorOverride.Hold hold && hold.silencing()
                        && isExplained(alert, hold));
    }

    boolean suppresses(Alert alert) {
        return silence(alert).isPresent() || inhibits(alert);
    }

    /** Returns whether the alert of a broader failure inhibits this alert, regardless of silences. */
    boolean inhibits(Alert alert) {
        return source(alert).isPresent();
    }

    /** Returns why an alert is suppressed, in one line, or empty if it is not. */
    public Optional<String> reason(Alert alert) {
        return silence(alert)
                .map(silence -> (silence instanceof OperatorOverride.Hold ? "held by " : "silenced by ") + silence.by()
                        + ": " + silence.reason())
                .or(() -> source(alert).map(source -> "explained by " + source.title()));
    }

    /** No silence covers ClockJumped, because silences do not expire while the time of the rules stands still. */
    static boolean canSilence(Alert alert) {
        return !alert.label(Labels.NAME).equals(AlertName.CLOCK_JUMPED.label());
    }

    /** Returns the silence or hold that suppresses the alert. */
    private Optional<OperatorOverride> silence(Alert alert) {
        if (!canSilence(alert)) {
            return Optional.empty();
        }
        return silences.stream().filter(override -> switch (override) {
            case OperatorOverride.Silence silence -> matches(silence, alert);
            case OperatorOverride.Hold hold -> hold.silencing() && isExplained(alert, hold);
            case OperatorOverride.Mode _ -> false;
        }).findFirst();
    }

    /** Returns whether planned work on a cluster or node explains the alert. A hold on a service covers no nodes. */
    static boolean isExplained(Alert alert, OperatorOverride.Hold hold) {
        return PLANNED.contains(alert.label(Labels.NAME))
                && (hold.covers(alert.subject()) || hold.covers(alert.label(Labels.CLUSTER)));
    }

    private boolean matches(OperatorOverride.Silence silence, Alert alert) {
        return silence.subject() instanceof Subject.Matching(var text)
                ? conditions.computeIfAbsent(text, Suppression::compiled).test(alert)
                : silence.silences(alert.subject());
    }

    /** Compiles the conditions. Invalid conditions, which another program may have published, match nothing. */
    private static Predicate<Alert> compiled(String conditions) {
        try {
            var matchers = Matcher.list(conditions);
            return alert -> matchers.stream().allMatch(matcher -> matcher.matches(alert));
        } catch (IllegalArgumentException _) {
            return _ -> false;
        }
    }

    private Optional<Alert> source(Alert alert) {
        return inhibitions.stream()
                .filter(active -> active.inhibition().mayInhibit(alert))
                .flatMap(active -> Optional.ofNullable(active.sources().get(active.inhibition().sharedValues(alert)))
                        .stream())
                .findFirst();
    }
}
