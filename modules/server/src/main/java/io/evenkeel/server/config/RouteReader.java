package io.evenkeel.server.config;

import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.notification.Matcher;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.core.notification.Route;
import io.evenkeel.core.notification.Silences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads {@code alerts.route}, which is the default route, and the list of routes in it. */
final class RouteReader {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration MONTH = Duration.ofDays(30);

    private final Map<String, Alerts.Channel> channels;

    /** @param channels the configured channels by name */
    RouteReader(Map<String, Alerts.Channel> channels) {
        this.channels = channels;
    }

    Route defaultRoute(Section section) {
        if (!section.has("channels")) {
            section.reportError("channels",
                    "is missing: list the channels for alerts that match no other route, or none: []");
        }
        var usual = NotificationPolicy.oneRoute().defaultRoute();
        return read(section, usual.path(), usual, List.of());
    }

    /**
     * Reads the alert routes under {@code routes}. Each route must have at least one condition.
     *
     * @param defaultRoute provides the values that a route omits
     */
    List<Route> routes(Section section, Route defaultRoute) {
        var routes = new ArrayList<Route>();
        for (var each : section.sections("routes")) {
            var matchers = matchers(each);
            if (matchers.isEmpty()) {
                each.reportError("match", "must have a condition: otherwise all alerts would take this route");
            }
            routes.add(read(each, defaultRoute.path() + ".routes[" + routes.size() + "]", defaultRoute, matchers));
        }
        return routes;
    }

    private Route read(Section section, String path, Route usual, List<Matcher> matchers) {
        return new Route(path, matchers, section.has("channels") ? channelNames(section, "channels") : usual.channels(),
                section.has("groupBy") ? groupBy(section) : usual.groupBy(), pace(section, usual.pace()));
    }

    private static Route.Pace pace(Section section, Route.Pace usual) {
        return new Route.Pace(section.duration("groupWait", usual.groupWait(), Duration.ZERO, HOUR),
                section.duration("groupInterval", usual.groupInterval(), SECOND, DAY),
                section.duration("remind", usual.remind(), SECOND, MONTH),
                section.duration("repeat", usual.repeat(), SECOND, MONTH));
    }

    /** Reads a list of channel names, which must all accept alerts and not only heartbeats. */
    private List<String> channelNames(Section section, String key) {
        var names = known(section, key);
        names.stream()
                .filter(name -> channel(name).filter(ChannelConfig::takesHeartbeatsOnly).isPresent())
                .findFirst()
                .ifPresent(name -> section.reportError(key,
                        "must not list a channel for heartbeats only, was '" + name + "'"));
        return names;
    }

    List<String> eventChannels(Section section) {
        var names = channelNames(section, "eventChannels");
        names.stream()
                .filter(name -> channel(name).filter(ChannelConfig.PagerDuty.class::isInstance).isPresent())
                .findFirst()
                .ifPresent(name -> section.reportError("eventChannels",
                        "must not list a pager, which would open an incident for each event, was '" + name + "'"));
        return names;
    }

    /** Reads a list of channel names, which must all be configured. */
    List<String> known(Section section, String key) {
        var names = section.texts(key);
        names.stream()
                .filter(name -> channel(name).isEmpty())
                .findFirst()
                .ifPresent(name -> section.reportError(key, "must list channels of this file ("
                        + String.join(", ", channels.keySet()) + "), was '" + name + "'"));
        return names.stream().distinct().toList();
    }

    private Optional<ChannelConfig> channel(String name) {
        return Optional.ofNullable(channels.get(name)).map(Alerts.Channel::config);
    }

    private static List<String> groupBy(Section section) {
        var labels = section.texts("groupBy");
        checkLabels(section, "groupBy", labels);
        return labels;
    }

    private static void checkLabels(Section section, String key, List<String> labels) {
        // A misspelled label would never match.
        labels.stream()
                .filter(label -> !Labels.ALL.contains(label))
                .findFirst()
                .ifPresent(label -> section.reportError(key,
                        "label must be one of " + String.join(", ", Labels.ALL) + ", was '" + label + "'"));
    }

    private static List<Matcher> matchers(Section section) {
        var matchers = new ArrayList<Matcher>();
        for (String text : section.texts("match")) {
            try {
                var matcher = Matcher.parse(text);
                checkLabels(section, "match", List.of(matcher.label()));
                matchers.add(matcher);
            } catch (IllegalArgumentException refused) {
                section.reportError("match", refused.getMessage() + ", was '" + text + "'");
            }
        }
        matchers.forEach(matcher -> checkValue(section, matcher));
        return matchers;
    }

    private static void checkValue(Section section, Matcher matcher) {
        try {
            Silences.checkValue(matcher, List.of());
        } catch (IllegalArgumentException refused) {
            section.reportError("match", String.valueOf(refused.getMessage()));
        }
    }
}
