package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.AlertPolicy;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.notification.Notification.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who is notified, and when: the section {@code alerts} of the configuration without the channels.
 *
 * @param route root of the routes; it has no matchers, so every alert has a route
 * @param eventChannels get every change of every alert and the end of every action, silenced or not
 * @param links that every notification of an incident has
 */
public record NotificationPolicy(Route route, List<Inhibition> inhibitions, Optional<Heartbeat> heartbeat,
        Optional<TestPage> testPage, List<String> eventChannels, List<LinkTemplate> links, List<Service> services) {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final int HOURS_OF_A_WEEK = 168;

    /** @param channels dead-man's switches */
    public record Heartbeat(List<String> channels, Duration every) {
        public Heartbeat {
            channels = List.copyOf(channels);
        }

        Notification notification(int sequence, Instant now) {
            return Notification.plain(Notification.HEARTBEATS, sequence, Kind.HEARTBEAT, channels,
                    "Evenkeel is running", now);
        }
    }

    public NotificationPolicy {
        inhibitions = List.copyOf(inhibitions);
        eventChannels = List.copyOf(eventChannels);
        links = List.copyOf(links);
        services = List.copyOf(services);
    }

    /** The defaults, with one route that sends every alert to these channels. */
    public static NotificationPolicy oneRoute(String... channels) {
        return new NotificationPolicy(
                new Route("route", List.of(), Optional.empty(), List.of(channels), List.of("cluster"),
                        Route.Pace.DEFAULT, List.of(), false, List.of()),
                Inhibition.DEFAULTS, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());
    }

    public NotificationPolicy with(List<Service> next) {
        return new NotificationPolicy(route, inhibitions, heartbeat, testPage, eventChannels, links, next);
    }

    /** What the alert rules need. Takes a while, so ask once. */
    public AlertPolicy forAlerts() {
        return new AlertPolicy(services, pagers());
    }

    /** The channels that get a page about a failed cluster at any hour of the week. */
    private Set<String> pagers() {
        var clusters = services.stream()
                .flatMap(service -> Stream.of(service.primary(), service.standby()))
                .map(ClusterId::value)
                .distinct()
                .toList();
        var found = new TreeSet<String>();
        for (String cluster : clusters.isEmpty() ? List.of("") : clusters) {
            var page = withServices(Alert.example(AlertName.CLUSTER_FAILED, Alert.Severity.PAGE, cluster));
            for (int hour = 0; hour < HOURS_OF_A_WEEK; hour++) {
                route.of(page, Instant.EPOCH.plus(HOUR.multipliedBy(hour)))
                        .forEach(each -> found.addAll(each.channels(0)));
            }
        }
        return found;
    }

    /** Adds the services of its cluster. */
    public Alert withServices(Alert alert) {
        String cluster = alert.label(Labels.CLUSTER);
        String using = services.stream()
                .filter(service -> service.primary().value().equals(cluster)
                        || service.standby().value().equals(cluster))
                .map(service -> service.id().value())
                .collect(Collectors.joining(","));
        return using.isEmpty() ? alert : alert.withLabel(Labels.SERVICE, using);
    }
}
