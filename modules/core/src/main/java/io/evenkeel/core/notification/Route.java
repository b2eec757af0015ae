package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node of the routing tree, which works as in Alertmanager: an alert goes to the deepest routes that match. Among
 * siblings that is the first match, and further ones while each match says {@code continues}. Values that the
 * configuration leaves out are those of the parent, so every value is set here.
 *
 * @param path identifies the route, such as {@code route.routes[1]}
 * @param matchers all must match
 * @param hours when the route applies; empty: always
 * @param channels to notify at once
 * @param groupBy labels; alerts with the same values share one incident, and an alert that has none of them is alone
 * @param escalation soonest step first
 * @param continues whether the next sibling is tried too
 */
public record Route(String path, List<Matcher> matchers, Optional<OpeningHours> hours, List<String> channels,
        List<String> groupBy, Pace pace, List<Step> escalation, boolean continues, List<Route> routes) {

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

    /**
     * An escalation step.
     *
     * @param after the first notification, if the incident is not acknowledged by then
     * @param channels that are notified too from then on
     */
    public record Step(Duration after, List<String> channels) {
        public Step {
            channels = List.copyOf(channels);
        }
    }

    public Route {
        matchers = List.copyOf(matchers);
        channels = List.copyOf(channels);
        groupBy = List.copyOf(groupBy);
        escalation = List.copyOf(escalation);
        routes = List.copyOf(routes);
    }

    /** The routes that an alert takes; empty if this one does not match. */
    public List<Route> of(Alert alert, Instant now) {
        if (!matchers.stream().allMatch(matcher -> matcher.matches(alert))
                || hours.filter(open -> !open.openAt(now)).isPresent()) {
            return List.of();
        }
        var found = new ArrayList<Route>();
        for (var child : routes) {
            var deeper = child.of(alert, now);
            found.addAll(deeper);
            if (!deeper.isEmpty() && !child.continues()) {
                break;
            }
        }
        return found.isEmpty() ? List.of(this) : found;
    }

    /** The {@code groupBy} labels of an alert, in their order; empty if it has none. */
    public Map<String, String> group(Alert alert) {
        var labels = new LinkedHashMap<String, String>();
        groupBy.stream()
                .filter(label -> !alert.label(label).isEmpty())
                .forEach(label -> labels.put(label, alert.label(label)));
        return labels;
    }

    /** The channels of this route and all below it. */
    Stream<String> allChannels() {
        return Stream.concat(channels(escalation.size()).stream(), routes.stream().flatMap(Route::allChannels));
    }

    /** The channels after so many escalation steps. */
    List<String> channels(int steps) {
        return Stream
                .concat(channels.stream(), escalation.stream().limit(steps).flatMap(step -> step.channels().stream()))
                .distinct()
                .toList();
    }

    /** This route or one below it. */
    public Optional<Route> at(String wanted) {
        return path.equals(wanted)
                ? Optional.of(this)
                : routes.stream().flatMap(child -> child.at(wanted).stream()).findFirst();
    }
}
