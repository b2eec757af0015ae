package io.evenkeel.dashboard.api;

import io.evenkeel.admin.past.LastMonth;
import io.evenkeel.admin.past.RecentLag;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.dashboard.api.RequestInput.Keys;
import java.util.List;

/**
 * The endpoints for the history of the last 30 days, the test searches of the last 24 hours, the lag of the last hour,
 * and reports.
 */
record HistoryEndpoints(ApiPorts ports, LastMonth month, RecentLag lag) {

    /**
     * The Content-Security-Policy for reports. The HTML of a drill report comes from Kafka, so this policy ensures that
     * it runs no script and gets no cookie, whatever it contains.
     */
    private static final String SANDBOX =
            "sandbox; default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

    List<ApiRoute> routes() {
        return List.of(ApiRoute.get("history", Keys.of(), (_, _) -> history()),
                ApiRoute.get("searches", Keys.of("cluster"), (_, given) -> searches(given.text("cluster"))),
                ApiRoute.get("lag", Keys.of(), (_, _) -> ApiResponse.of(200, lag.read(ports.fleet().decision()))),
                ApiRoute.get("report", Keys.of("id"), (_, given) -> report(given.text("id"))));
    }

    private ApiResponse history() {
        var fleet = ports.fleet();
        return ApiResponse.of(200, month.summarize(fleet.decision(), fleet.drills(), fleet.now()));
    }

    private ApiResponse searches(String cluster) {
        var fleet = ports.fleet();
        return fleet.config().hasCluster(cluster) || fleet.clusterTarget(cluster).isPresent()
                ? ApiResponse.of(200, month.searches(cluster, fleet.now()))
                : ApiResponse.error(404, "there is no cluster '" + cluster + "'", "GET /api/v1/status lists them");
    }

    private ApiResponse report(String id) {
        return ports.fleet()
                .drills()
                .stream()
                .filter(run -> run.id().equals(id))
                .findFirst()
                .map(DrillRun::result)
                .map(DrillRun.Result::report)
                .or(() -> ports.incidentReports().apply(id))
                .map(html -> ApiResponse.html(html).with("Content-Security-Policy", SANDBOX))
                .orElseGet(() -> ApiResponse.error(404, "there is no report '" + id + "'",
                        "GET /api/v1/history lists them"));
    }
}
