package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.order.StandingOrder;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An alert that fires now.
 *
 * @param suppressed why it is not sent, in one line; null if it is sent
 */
public record FiringAlert(Alert alert, @Nullable String suppressed) {

    /**
     * Lists the alerts that fire. Suppressed alerts come last. In both groups, the most urgent comes first.
     *
     * @param alerts resolved ones are ignored
     * @param standingOrders all but active silences are ignored
     */
    public static List<FiringAlert> of(NotificationPolicy policy, Collection<Alert> alerts,
            Collection<StandingOrder> standingOrders, Instant now) {
        var suppression = new Suppression(alerts, standingOrders, now);
        return alerts.stream()
                .filter(Alert::fires)
                .sorted(Alert.MOST_URGENT_FIRST)
                .map(alert -> new FiringAlert(alert, suppression.reason(policy.withServices(alert)).orElse(null)))
                .sorted(Comparator.comparing(each -> each.suppressed() != null))
                .toList();
    }
}
