package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An alert that is currently firing.
 *
 * @param suppressed why the alert is not sent, in one line, or null if it is sent
 */
public record FiringAlert(Alert alert, @Nullable String suppressed) {

    /**
     * Lists the firing alerts, with suppressed alerts last and otherwise the most urgent first.
     *
     * @param alerts the alerts; resolved ones are ignored
     * @param overrides the overrides; only those that currently silence alerts are used
     */
    public static List<FiringAlert> of(NotificationPolicy policy, Collection<Alert> alerts,
            Collection<OperatorOverride> overrides, Instant now) {
        var suppression = new Suppression(alerts, overrides, now);
        return alerts.stream()
                .filter(Alert::fires)
                .sorted(Alert.MOST_URGENT_FIRST)
                .map(alert -> new FiringAlert(alert, suppression.reason(policy.withServices(alert)).orElse(null)))
                .sorted(Comparator.comparing(each -> each.suppressed() != null))
                .toList();
    }
}
