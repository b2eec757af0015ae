package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Where alerts are sent, and how often. Values that the configuration leaves out are those of the default route, so
 * every value is set here.
 *
 * @param path identifies the route, such as {@code route.routes[1]}
 * @param matchers all must match; the default route has none
 * @param groupBy labels; alerts with the same values share one incident, and an alert that has none of them is alone
 */
public record Route(String path, List<Matcher> matchers, List<String> channels, List<String> groupBy, Pace pace) {

    /**
     * Times between notifications.
     *
     * @param groupWait how long an alert must last before it is sent, unless it is a page; a restart takes less
     * @param groupInterval shortest time between two notifications of a group, unless it gets more severe or is
     *     resolved
     * @param remind time until a page that is not acknowledged is sent again
     * @param repeat the same for everything else
     */
    public record Pace(Duration groupWait, Duration groupInterval, Duration remind, Duration repeat) {
        public static final Pace DEFAULT =
                new Pace(Duration.ofMinutes(2), Duration.ofSeconds(30), Duration.ofMinutes(30), Duration.ofHours(4));
    }

    public Route {
        matchers = List.copyOf(matchers);
        channels = List.copyOf(channels);
        groupBy = List.copyOf(groupBy);
    }

    boolean matches(UnaryOperator<String> labels) {
        return matchers.stream().allMatch(matcher -> matcher.matches(labels));
    }

    /** The {@code groupBy} labels of an alert, in their order; empty if it has none. */
    Map<String, String> group(Alert alert) {
        var labels = new LinkedHashMap<String, String>();
        groupBy.stream()
                .filter(label -> !alert.label(label).isEmpty())
                .forEach(label -> labels.put(label, alert.label(label)));
        return labels;
    }
}
