package io.evenkeel.dashboard.api;

import io.evenkeel.core.notification.FiringAlert;
import io.evenkeel.core.notification.Matcher;
import io.evenkeel.core.notification.Silences;
import io.evenkeel.core.order.DurationLimits;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.dashboard.api.RequestInput.Given;
import io.evenkeel.dashboard.api.RequestInput.Keys;
import io.evenkeel.dashboard.api.RequestInput.Wrong;
import io.evenkeel.dashboard.model.AlertsView.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The endpoints of the API. */
final class Endpoints {

    private static final Logger LOG = LoggerFactory.getLogger(Endpoints.class);
    private static final Snapshot NOTHING = new Snapshot(List.of(), List.of(), List.of());
    private static final Keys MATCH = new Keys(List.of(), List.of("match"));
    private static final Keys NONE = new Keys(List.of(), List.of());
    private static final Keys SILENCE = new Keys(List.of("subject", "reason"), List.of("for"));
    private static final Keys SUBJECT = new Keys(List.of("subject"), List.of("by"));
    private static final Keys INCIDENT = new Keys(List.of("incident", "reason"), List.of());

    private final ApiPorts ports;
    private final Map<String, SortedMap<String, Endpoint>> paths;

    /**
     * One method of one path.
     *
     * @param access that the token needs
     * @param takesBody whether the request has a JSON body
     */
    record Endpoint(Permission access, boolean takesBody, Handler handler) {}

    record Acknowledged(String incident, String title, String by) {}

    @FunctionalInterface
    interface Handler {
        /** @throws io.evenkeel.events.kafka.NotAcknowledgedException if Kafka did not store the request */
        ApiResponse handle(ApiRequest call) throws InterruptedException;
    }

    Endpoints(ApiPorts ports) {
        this.ports = ports;
        paths = Map.of("/api/v1/alerts",
                new TreeMap<>(Map.of("GET", new Endpoint(Permission.READ, false, this::alerts))), "/api/v1/silences",
                new TreeMap<>(Map.of("GET", new Endpoint(Permission.READ, false, this::silences), "POST",
                        new Endpoint(Permission.OPERATE, true, this::silence), "DELETE",
                        new Endpoint(Permission.OPERATE, false, this::endSilence))),
                "/api/v1/incidents/acknowledge",
                new TreeMap<>(Map.of("POST", new Endpoint(Permission.OPERATE, true, this::acknowledge))));
    }

    /** The methods of a path; empty if there is no such path. */
    SortedMap<String, Endpoint> of(String path) {
        return paths.getOrDefault(path, new TreeMap<>());
    }

    SortedSet<String> paths() {
        return new TreeSet<>(paths.keySet());
    }

    ApiResponse ready() throws InterruptedException {
        var problems = ports.problems().get();
        return problems.isEmpty()
                ? ports.alerts()
                        .now()
                        .map(_ -> ApiResponse.of(200, Map.of("status", "ready")))
                        .orElseGet(Endpoints::unavailable)
                : ApiResponse.error(503, String.join("; ", problems));
    }

    private ApiResponse alerts(ApiRequest call) throws InterruptedException {
        return switch (RequestInput.ofQuery(call.query(), MATCH)) {
            case Wrong wrong -> badRequest(wrong);
            case Given given -> alerts(given.optional("match"));
        };
    }

    private ApiResponse alerts(Optional<String> match) throws InterruptedException {
        List<Matcher> matchers;
        try {
            matchers = match.map(Silences::conditions).orElse(List.of());
        } catch (IllegalArgumentException refused) {
            return ApiResponse.error(400, "match: " + refused.getMessage());
        }
        return ports.alerts()
                .now()
                .map(seen -> ApiResponse.of(200, FiringAlert
                        .of(ports.policy(), seen.firing(), seen.silences(), ports.clock().instant())
                        .stream()
                        .filter(firing -> matchers.stream().allMatch(matcher -> matcher.matches(firing.alert())))
                        .toList()))
                .orElseGet(Endpoints::unavailable);
    }

    private ApiResponse silences(ApiRequest call) throws InterruptedException {
        return switch (RequestInput.ofQuery(call.query(), NONE)) {
            case Wrong wrong -> badRequest(wrong);
            case Given _ -> ports.alerts()
                    .now()
                    .map(seen -> ApiResponse.of(200, activeSilences(seen)))
                    .orElseGet(Endpoints::unavailable);
        };
    }

    private List<Silence> activeSilences(Snapshot seen) {
        var now = ports.clock().instant();
        return seen.silences()
                .stream()
                .filter(silence -> silence.activeAt(now))
                .map(Silence::of)
                .sorted(Silence.SOONEST_END_FIRST)
                .toList();
    }

    private ApiResponse silence(ApiRequest call) throws InterruptedException {
        return switch (RequestInput.ofJson(call.body(), SILENCE)) {
            case Wrong wrong -> badRequest(wrong);
            case Given given -> silence(call, given);
        };
    }

    private ApiResponse silence(ApiRequest call, Given given) throws InterruptedException {
        String wanted = given.text("subject");
        // Only nodes need Kafka to be readable.
        var seen = wanted.indexOf('/') < 0 ? Optional.of(NOTHING) : ports.alerts().now();
        if (seen.isEmpty()) {
            return unavailable();
        }
        String subject;
        Duration duration;
        try {
            subject = Silences.check(wanted, ports.clusters(), seen.get()::nodes);
        } catch (IllegalArgumentException refused) {
            return ApiResponse.error(400, "subject: " + refused.getMessage());
        }
        try {
            duration = DurationLimits.of(given.text("for", Silences.DEFAULT_DURATION));
        } catch (IllegalArgumentException refused) {
            return ApiResponse.error(400, "for: " + refused.getMessage());
        }
        var now = now();
        String name = call.caller().name();
        // Each token has one silence of a subject, so a request that is sent twice does no harm.
        var order = ports.orders()
                .set(new StandingOrder(name, StandingOrder.Kind.SILENCE, subject, name, given.text("reason"), now,
                        now.plus(duration)));
        LOG.atInfo()
                .addKeyValue("by", order.by())
                .addKeyValue("remote", call.remote())
                .addKeyValue("subject", subject)
                .addKeyValue("until", order.expiresAt())
                .addKeyValue("reason", order.reason())
                .log("silence set");
        return ApiResponse.of(201, Silence.of(order));
    }

    private ApiResponse endSilence(ApiRequest call) throws InterruptedException {
        return switch (RequestInput.ofQuery(call.query(), SUBJECT)) {
            case Wrong wrong -> badRequest(wrong);
            case Given given -> {
                var seen = ports.alerts().now();
                yield seen.isPresent() ? endSilence(call, given, seen.get()) : unavailable();
            }
        };
    }

    /** Ends the silences of one person: those of others stay. */
    private ApiResponse endSilence(ApiRequest call, Given given, Snapshot seen) throws InterruptedException {
        String subject = given.text("subject");
        String by = given.text("by", call.caller().name());
        var now = ports.clock().instant();
        var found = seen.silences()
                .stream()
                .filter(silence -> silence.activeAt(now) && silence.subject().equals(subject)
                        && silence.by().equals(by))
                .toList();
        if (found.isEmpty()) {
            return ApiResponse.error(404, "there is no silence of '" + subject + "' by " + by,
                    "GET /api/v1/silences lists them. To end the silence of somebody else, add by=NAME");
        }
        for (var silence : found) {
            ports.orders().release(silence.key());
        }
        LOG.atInfo()
                .addKeyValue("by", call.caller().name())
                .addKeyValue("remote", call.remote())
                .addKeyValue("subject", subject)
                .addKeyValue("setBy", by)
                .log("silence ended");
        return ApiResponse.of(200, Silence.of(found.getFirst()));
    }

    private ApiResponse acknowledge(ApiRequest call) throws InterruptedException {
        return switch (RequestInput.ofJson(call.body(), INCIDENT)) {
            case Wrong wrong -> badRequest(wrong);
            case Given given -> switch (find(given.text("incident"))) {
                case IncidentLookup.Found.Known(var title) -> acknowledge(call, given, title);
                case IncidentLookup.Found.Unknown(var error) ->
                    ApiResponse.error(404, error, "use alert.key of an alert in GET /api/v1/alerts");
                case IncidentLookup.Found.Unavailable(var error) -> ApiResponse.error(503,
                        "the incident is NOT acknowledged, because it cannot be looked up: " + error, "try again");
            };
        };
    }

    /** Alerts that fire are in memory. The rest needs a lookup. */
    private IncidentLookup.Found find(String incident) throws InterruptedException {
        var firing = ports.alerts()
                .now()
                .flatMap(seen -> seen.firing().stream().filter(alert -> alert.key().equals(incident)).findFirst());
        return firing.isPresent()
                ? new IncidentLookup.Found.Known(firing.get().title())
                : ports.incidents().find(incident);
    }

    private ApiResponse acknowledge(ApiRequest call, Given given, String title) throws InterruptedException {
        var order = OneTimeOrder.acknowledgement(UUID.randomUUID().toString(), given.text("incident"),
                call.caller().name(), given.text("reason"), now());
        ports.orders().give(order);
        LOG.atInfo()
                .addKeyValue("by", order.by())
                .addKeyValue("remote", call.remote())
                .addKeyValue("incident", order.incident())
                .addKeyValue("reason", order.reason())
                .log("incident acknowledged");
        return ApiResponse.of(200, new Acknowledged(order.incident(), title, order.by()));
    }

    private Instant now() {
        return ports.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private static ApiResponse badRequest(Wrong wrong) {
        return ApiResponse.error(400, wrong.error(), wrong.hint());
    }

    private static ApiResponse unavailable() {
        return ApiResponse.error(503, "the alerts and silences are unknown, because Kafka cannot be read now",
                "try again in a few seconds; check Kafka, the schema registry, and that 'evenkeel run' has started once");
    }
}
