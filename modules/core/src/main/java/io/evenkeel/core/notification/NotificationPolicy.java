package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.AlertPolicy;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.Titles;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.notification.Notification.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How alerts are routed: the {@code alerts} section of the configuration, without the channel definitions.
 *
 * @param routes an alert takes the first route that matches
 * @param defaultRoute the route for alerts that match none of {@code routes}
 * @param eventChannels the channels that receive every change of every alert and the end of every action, even if
 *     silenced
 * @param links the links that are added to every notification of an incident
 */
public record NotificationPolicy(List<Route> routes, Route defaultRoute, Optional<Heartbeat> heartbeat,
        List<String> eventChannels, List<LinkTemplate> links, List<Service> services) {

    /**
     * Where and how often Evenkeel reports that it is running, so that a receiver can alert when the reports stop.
     *
     * @param channels the channels that act as dead-man's switches
     */
    public record Heartbeat(List<String> channels, Duration every) {
        public Heartbeat {
            channels = List.copyOf(channels);
        }

        Notification notification(int sequence, Instant now) {
            return new Notification(Notification.HEARTBEATS, sequence, Kind.HEARTBEAT, Alert.Severity.INFO, channels,
                    new TreeMap<>(), "Evenkeel is running", List.of(), 0, 0, null, List.of(), now, now);
        }
    }

    public NotificationPolicy {
        routes = List.copyOf(routes);
        eventChannels = List.copyOf(eventChannels);
        links = List.copyOf(links);
        services = List.copyOf(services);
    }

    /** Returns the default policy, with one route that sends every alert to these channels. */
    public static NotificationPolicy oneRoute(String... channels) {
        return new NotificationPolicy(List.of(),
                new Route("route", List.of(), List.of(channels), List.of("cluster"), Route.Pace.DEFAULT),
                Optional.empty(), List.of(), List.of(), List.of());
    }

    public NotificationPolicy with(List<Service> next) {
        return new NotificationPolicy(routes, defaultRoute, heartbeat, eventChannels, links, next);
    }

    Route routeOf(Alert alert) {
        return routeOf(alert::label);
    }

    private Route routeOf(UnaryOperator<String> labels) {
        return routes.stream().filter(route -> route.matches(labels)).findFirst().orElse(defaultRoute);
    }

    /** Returns the route of a group, or the default route if its route was removed from the configuration. */
    Route routeOf(AlertGroup group) {
        return routes.stream().filter(route -> route.path().equals(group.route())).findFirst().orElse(defaultRoute);
    }

    /** The channels of all routes. */
    List<String> allChannels() {
        return Stream.concat(Stream.of(defaultRoute), routes.stream())
                .flatMap(route -> route.channels().stream())
                .distinct()
                .toList();
    }

    /**
     * Builds a page, or its resolution, that a process sends directly, bypassing the ALERT application. No state is
     * available to count notifications, so the sequence is derived from the current minute. Two processes therefore
     * send the same notification, while a later stall produces a new one.
     *
     * @param incident must be the same in every process, so that any of them can resolve the page
     */
    public Notification directPage(String incident, ProblemReported problem, String channel, Instant now) {
        int firing = problem.status() == Alert.Status.FIRING ? 1 : 0;
        int sequence = Math.toIntExact(now.getEpochSecond() / 60 * 2 + 1 - firing);
        var labels = new TreeMap<>(problem.labels());
        labels.put(Labels.NAME, problem.name().label());
        var alert = new Alert(incident, sequence, problem.status(), Alert.Severity.PAGE, "*/" + problem.key(), labels,
                Titles.fit(problem.title()), problem.lines(), problem.command(), now, now);
        var values = new TreeMap<>(Map.of(LinkTemplate.INCIDENT, incident));
        Labels.ALL.forEach(label -> values.put(label, alert.label(label)));
        return new Notification(incident, sequence, alert.fires() ? Kind.FIRING : Kind.RESOLVED, Alert.Severity.PAGE,
                List.of(channel), labels, alert.title(), List.of(alert), firing, 1 - firing, null, links(values), now,
                now);
    }

    List<Link> links(SortedMap<String, String> values) {
        return links.stream().map(template -> template.of(values)).flatMap(Optional::stream).toList();
    }

    /** Returns the part of this policy that the alert rules need. */
    public AlertPolicy forAlerts() {
        return new AlertPolicy(services, pagers());
    }

    /** Returns the channels that would receive a page about a failed cluster. */
    private Set<String> pagers() {
        var clusters = services.stream()
                .flatMap(service -> Stream.of(service.primary(), service.standby()))
                .map(ClusterId::value)
                .distinct()
                .toList();
        var found = new TreeSet<String>();
        if (clusters.isEmpty()) {
            found.addAll(pagers(Map.of()));
        }
        for (String cluster : clusters) {
            found.addAll(pagers(Map.of(Labels.CLUSTER, cluster, Labels.SERVICE, servicesOf(cluster))));
        }
        return found;
    }

    private List<String> pagers(Map<String, String> labels) {
        var page = new HashMap<>(labels);
        page.put(Labels.NAME, AlertName.CLUSTER_FAILED.label());
        page.put(Labels.SEVERITY, Alert.Severity.PAGE.label());
        return routeOf(label -> page.getOrDefault(label, "")).channels();
    }

    /** Adds a service label that lists the services of the alert's cluster, unless the alert names its own service. */
    public Alert withServices(Alert alert) {
        String using = servicesOf(alert.label(Labels.CLUSTER));
        boolean needsLabel = alert.label(Labels.SERVICE).isEmpty() && !using.isEmpty();
        return needsLabel ? alert.withLabel(Labels.SERVICE, using) : alert;
    }

    private String servicesOf(String cluster) {
        return services.stream()
                .filter(service -> service.primary().value().equals(cluster)
                        || service.standby().value().equals(cluster))
                .map(service -> service.id().value())
                .collect(Collectors.joining(","));
    }
}
