package io.evenkeel.dashboard.api;

import io.evenkeel.admin.past.Acknowledgement;
import io.evenkeel.admin.past.Approval;
import io.evenkeel.admin.status.ClusterDetail;
import io.evenkeel.admin.status.Overview;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.whatif.AssumedLoss;
import io.evenkeel.core.whatif.WhatIf;
import io.evenkeel.dashboard.api.RequestInput.Keys;
import io.evenkeel.http.Response;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The endpoints that correspond to {@code status}, {@code why} and {@code what-if}. */
record FleetEndpoints(ApiPorts ports, LiveFeed feed) {

    private static final Duration LOOK_AHEAD = Duration.ofMinutes(10);

    record Incident(List<Alert> alerts, List<Decision> decisions, List<Approval> approvals,
            List<Acknowledgement> acknowledgements) {}

    record Failover(boolean possible, List<GateAnswer> gates, List<String> problems, List<String> notChecked,
            List<String> notProtected) {}

    /**
     * The first event of a stream.
     *
     * @param version the API version; a page that was loaded for another version reloads itself
     */
    record Hello(String version, String name, String access, String authMethod) {}

    List<ApiRoute> routes() {
        return List.of(ApiRoute.get("status", Keys.of(), (_, _) -> ApiResponse.of(200, Overview.read(ports.fleet()))),
                ApiRoute.get("events", Keys.of(), (call, _) -> events(call)),
                ApiRoute.get("cluster", Keys.of("name"), (_, given) -> cluster(given.text("name"))),
                ApiRoute.get("incident", Keys.of("id"), (_, given) -> incident(given.text("id"))),
                ApiRoute.get("can-failover", Keys.of("service"), (_, given) -> canFailOver(given.text("service"))),
                ApiRoute.get("what-if", Keys.of("subject"),
                        (_, given) -> whatIf(Subject.parse(given.text("subject")))));
    }

    /** Splits an overview into the parts that the event stream sends separately. */
    static Map<String, Object> split(Overview overview, Object findings) {
        var parts = new HashMap<String, Object>(Map.of("summary", overview.summary(), "alerts", overview.alerts(),
                "blocked", overview.blocked(), "inProgress", overview.inProgress(), "overrides", overview.overrides(),
                "changes", overview.changes(), "stops", overview.stops(), "findings", findings));
        overview.services().forEach(service -> parts.put("service/" + service.status().name(), service));
        overview.clusters().forEach(cluster -> parts.put("cluster/" + cluster.name(), cluster));
        return parts;
    }

    private ApiResponse events(ApiRequest call) {
        var hello = new Hello(PageFiles.API_VERSION, call.caller().name(), call.caller().access().label(),
                call.caller().authMethod().label());
        Response.Stream events = out -> feed.stream(out, call.caller().name(), hello, call.caller().stillValid());
        // Without this header, nginx buffers the events.
        return ApiResponse.of(200, events).with("X-Accel-Buffering", "no");
    }

    private ApiResponse cluster(String name) {
        return ClusterDetail.read(ports.fleet(), name)
                .map(cluster -> ApiResponse.of(200, cluster))
                .orElseGet(() -> notFound("cluster", name));
    }

    private ApiResponse incident(String id) {
        var history = ports.history();
        var alerts = history.groupedAlerts(id);
        var decisions = Stream.concat(alerts.stream().limit(1).map(Alert::key), Stream.of(id))
                .distinct()
                .map(history::decisions)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
        var incident =
                new Incident(alerts, decisions, history.approvals(decisions), history.acknowledgements(id, alerts));
        return incident.alerts().isEmpty() && incident.decisions().isEmpty()
                ? notFound("incident", id)
                : ApiResponse.of(200, incident);
    }

    private ApiResponse canFailOver(String name) {
        var present = ports.fleet().decision();
        var policy = present.policies().decision();
        return policy.service(name)
                .map(present::failover)
                .map(check -> new Failover(check.isYes(), check.decision().gates(), check.problems(),
                        check.notChecked(), check.notProtected().stream().map(FailoverCheck.Gap::text).toList()))
                .map(failover -> ApiResponse.of(200, failover))
                .orElseGet(() -> notFound("service", name));
    }

    private ApiResponse whatIf(Subject subject) {
        var present = ports.fleet().decision();
        AssumedLoss loss;
        try {
            loss = AssumedLoss.of(subject, present.state(), present.policies().decision());
        } catch (IllegalArgumentException unknown) {
            return ApiResponse.error(404, String.valueOf(unknown.getMessage()));
        }
        return ApiResponse.of(200, WhatIf.of(present, loss, ports.probeInterval(), LOOK_AHEAD).outlooks());
    }

    private static ApiResponse notFound(String kind, String name) {
        return ApiResponse.error(404, "there is no " + kind + " '" + name + "'");
    }
}
