package io.evenkeel.dashboard.api;

import io.evenkeel.admin.Attribution;
import io.evenkeel.admin.CommandRejectedException;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.notification.Matcher;
import io.evenkeel.core.notification.Silences;
import io.evenkeel.core.operator.DurationLimits;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.dashboard.api.RequestInput.InvalidParameters;
import io.evenkeel.dashboard.api.RequestInput.Keys;
import io.evenkeel.dashboard.api.RequestInput.ValidParameters;
import io.evenkeel.http.Request;
import io.evenkeel.http.RequestCoalescer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routing table of the API. It also implements the endpoints for alerts, silences and readiness. */
final class Endpoints {

    private static final Logger LOG = LoggerFactory.getLogger(Endpoints.class);

    /**
     * The caller name under which the {@link CallerLimiter} counts unauthenticated requests to {@code /ready}. No real
     * caller has an empty name.
     */
    private static final String ANONYMOUS = "";

    private static final Keys MATCH = new Keys(List.of(), List.of("match"));
    private static final Keys NONE = new Keys(List.of(), List.of());
    private static final Keys SILENCE = new Keys(List.of("subject", "reason"), List.of("for"));
    private static final Keys SUBJECT = new Keys(List.of("subject"), List.of("by"));
    private static final Keys INCIDENT = new Keys(List.of("incident", "reason"), List.of());

    private final ApiPorts ports;
    private final Map<String, SortedMap<String, Endpoint>> paths = new LinkedHashMap<>();
    private final ReadLimiter reads = new ReadLimiter();
    private final RequestCoalescer<ApiResponse> ready = new RequestCoalescer<>(this::checkReady);
    private final CallerLimiter share = new CallerLimiter();
    private volatile ApiResponse lastReady = ApiResponse.error(503, "readiness is not known yet");

    /**
     * One HTTP method of one path.
     *
     * @param access the permission that the caller needs
     * @param takesBody whether the request has a JSON body
     */
    record Endpoint(Permission access, boolean takesBody, Handler handler) {}

    record Acknowledged(String incident, String title, Author by, boolean verified) {}

    @FunctionalInterface
    interface Handler {
        /**
         * Handles one request to the dashboard's API.
         *
         * @throws io.evenkeel.events.kafka.NotAcknowledgedException if Kafka did not store the request
         */
        ApiResponse handle(ApiRequest call) throws InterruptedException;
    }

    Endpoints(ApiPorts ports, LiveFeed feed) {
        this.ports = ports;
        add("GET", "alerts", new Endpoint(Permission.READ, false, this::alerts));
        add("POST", "incidents/acknowledge", new Endpoint(Permission.OPERATE, true, this::acknowledge));
        add("GET", "silences", new Endpoint(Permission.READ, false, this::silences));
        add("POST", "silences", new Endpoint(Permission.OPERATE, true, this::silence));
        add("DELETE", "silences", new Endpoint(Permission.OPERATE, false, this::endSilence));
        Stream.of(new FleetEndpoints(ports, feed).routes(),
                new HistoryEndpoints(ports, ports.history().lastMonth(), ports.history().recentLag()).routes(),
                new OperatorEndpoints(ports.operatorActions()).routes())
                .flatMap(List::stream)
                .forEach(route -> add(route.method(), route.path(), route.endpoint()));
    }

    private void add(String method, String path, Endpoint endpoint) {
        Handler handler = method.equals("GET")
                ? call -> reads.run(call.caller().name(), () -> endpoint.handler().handle(call))
                : call -> write(call, endpoint.handler());
        paths.computeIfAbsent("/api/v1/" + path, _ -> new TreeMap<>())
                .put(method, new Endpoint(endpoint.access(), endpoint.takesBody(), handler));
    }

    private ApiResponse write(ApiRequest call, Handler handler) throws InterruptedException {
        if (!share.enter(call.caller().name())) {
            return ApiResponse.error(503, "too many of your commands are in progress", "try again");
        }
        try {
            return handler.handle(call);
        } finally {
            share.leave(call.caller().name());
        }
    }

    /** Returns the endpoints of a path by HTTP method; empty if the path does not exist. */
    SortedMap<String, Endpoint> of(String path) {
        return paths.getOrDefault(path, new TreeMap<>());
    }

    List<String> paths() {
        return List.copyOf(paths.keySet());
    }

    /**
     * Handles {@code /ready}. Under a flood of requests it returns the previous result rather than an error, because an
     * error could make a load balancer deregister this process.
     */
    ApiResponse ready(Request request) {
        if (share.enter(ANONYMOUS)) {
            try {
                lastReady = ready.to(request);
            } finally {
                share.leave(ANONYMOUS);
            }
        }
        return lastReady;
    }

    private ApiResponse checkReady() {
        var problems = ports.problems().get();
        if (!problems.isEmpty()) {
            return ApiResponse.error(503, String.join("; ", problems));
        }
        try {
            var _ = ports.fleet().rankedAlerts();
        } catch (ReadFailedException failed) {
            LOG.atWarn().addKeyValue("error", failed.getMessage()).log("failed to read the topics");
            return ApiResponse.error(503, "Kafka cannot be read now",
                    "see the log of the process that serves this API");
        }
        return ApiResponse.of(200, Map.of("status", "ready"));
    }

    private ApiResponse alerts(ApiRequest call) {
        return switch (RequestInput.ofQuery(call.query(), MATCH)) {
            case InvalidParameters wrong -> badRequest(wrong);
            case ValidParameters given -> alerts(given.optional("match"));
        };
    }

    private ApiResponse alerts(Optional<String> match) {
        List<Matcher> matchers;
        try {
            matchers = match.map(Silences::conditions).orElse(List.of());
        } catch (IllegalArgumentException refused) {
            return ApiResponse.error(400, "match: " + refused.getMessage());
        }
        var matching = ports.fleet()
                .rankedAlerts()
                .stream()
                .filter(firing -> matchers.stream().allMatch(matcher -> matcher.matches(firing.alert())))
                .toList();
        return ApiResponse.of(200, matching);
    }

    private ApiResponse silences(ApiRequest call) {
        return switch (RequestInput.ofQuery(call.query(), NONE)) {
            case InvalidParameters wrong -> badRequest(wrong);
            case ValidParameters _ -> ApiResponse.of(200, activeSilences());
        };
    }

    private List<Silence> activeSilences() {
        return ports.fleet()
                .overrides()
                .of(OperatorOverride.Kind.SILENCE)
                .stream()
                .map(Silence::of)
                .sorted(Silence.SOONEST_END_FIRST)
                .toList();
    }

    private ApiResponse silence(ApiRequest call) throws InterruptedException {
        return switch (RequestInput.ofJson(call.body(), SILENCE)) {
            case InvalidParameters wrong -> badRequest(wrong);
            case ValidParameters given -> silence(call, given);
        };
    }

    private ApiResponse silence(ApiRequest call, ValidParameters given) throws InterruptedException {
        Duration duration;
        try {
            duration = DurationLimits.of(given.text("for", Silences.DEFAULT_DURATION));
        } catch (IllegalArgumentException refused) {
            return ApiResponse.error(400, "for: " + refused.getMessage());
        }
        OperatorOverride override;
        try {
            override = ports.operatorActions()
                    .putSilence(Subject.parse(given.text("subject")), duration, attribution(call, given));
        } catch (CommandRejectedException refused) {
            return ApiResponse.error(400, "subject: " + refused.getMessage());
        }
        LOG.atInfo()
                .addKeyValue("by", override.by())
                .addKeyValue("remote", call.remote())
                .addKeyValue("subject", override.subject())
                .addKeyValue("until", override.expiresAt())
                .addKeyValue("reason", override.reason())
                .log("silence set");
        return ApiResponse.of(201, Silence.of(override));
    }

    private ApiResponse endSilence(ApiRequest call) throws InterruptedException {
        return switch (RequestInput.ofQuery(call.query(), SUBJECT)) {
            case InvalidParameters wrong -> badRequest(wrong);
            case ValidParameters given -> endSilence(call, given);
        };
    }

    /** Ends one author's silences of the subject. Silences by other authors stay in force. */
    private ApiResponse endSilence(ApiRequest call, ValidParameters given) throws InterruptedException {
        var subject = Subject.parse(given.text("subject"));
        String by = given.text("by", call.caller().author().name());
        var found = ports.fleet()
                .overrides()
                .of(OperatorOverride.Kind.SILENCE)
                .stream()
                .filter(override -> override.subject().equals(subject))
                .filter(override -> by.equals(override.by().name()) || by.equals(override.by().toString()))
                .toList();
        if (found.isEmpty()) {
            return ApiResponse.error(404, "there is no silence of '" + subject + "' by " + by,
                    "GET /api/v1/silences lists them. To end the silence of somebody else, add by=NAME");
        }
        ports.operatorActions().end(found, call.caller().author(), "");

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
            case InvalidParameters wrong -> badRequest(wrong);
            case ValidParameters given -> acknowledge(call, given.text("incident"), attribution(call, given));
        };
    }

    private ApiResponse acknowledge(ApiRequest call, String incident, Attribution attribution)
            throws InterruptedException {
        String title;
        try {
            title = ports.operatorActions().acknowledge(incident, attribution);
        } catch (CommandRejectedException unknown) {
            return ApiResponse.error(404, String.valueOf(unknown.getMessage()),
                    "use alert.key of an alert in GET /api/v1/alerts");
        } catch (ReadFailedException failed) {
            return ApiResponse.error(503,
                    "the incident is NOT acknowledged, because it cannot be looked up: " + failed.getMessage(),
                    "try again");
        }
        LOG.atInfo()
                .addKeyValue("by", attribution.by())
                .addKeyValue("remote", call.remote())
                .addKeyValue("incident", incident)
                .addKeyValue("reason", attribution.reason())
                .log("incident acknowledged");
        return ApiResponse.of(200, new Acknowledged(incident, title, attribution.by(), attribution.by().verified()));
    }

    private static Attribution attribution(ApiRequest call, ValidParameters given) {
        return new Attribution(call.caller().author(), given.text("reason"));
    }

    private static ApiResponse badRequest(InvalidParameters wrong) {
        return ApiResponse.error(400, wrong.error(), wrong.hint());
    }
}
