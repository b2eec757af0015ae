package io.evenkeel.lab;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.Action;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.text.ReportTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lag of the pipeline and its open incidents, read as {@code evenkeel status} reads them. The public topics cannot
 * show either: a pipeline that is minutes behind publishes nothing, just like one that has nothing to report.
 */
record PipelineStatus(FleetView fleet, LabEvents events, LabPace pace) {

    /** A pipeline that keeps up receives a tick every second, and commits it within another second. */
    private static final Duration MAX_LAG = Duration.ofSeconds(3);

    /** One line for each problem. Empty if the pipeline has caught up, and considers no action. */
    List<String> troubles() {
        try {
            var askedAt = fleet.now();
            var health = fleet.age().asOf();
            var decision = fleet.decision();
            var troubles = new ArrayList<String>();
            var due = askedAt.minus(pace.scale(MAX_LAG));
            if (health == null || health.isBefore(due) || decision.asOf().isBefore(due)) {
                troubles.add("the pipeline has not caught up");
            }
            for (var fault : decision.state().faults().rows().values()) {
                troubles.add("incident " + fault.incident() + " is open");
            }
            return troubles;
        } catch (ReadFailedException failed) {
            return List.of(String.valueOf(failed.getMessage()));
        }
    }

    /**
     * Returns indented lines to append to a failure: the last verdict in each incident that is open now, the active
     * cluster, the lag of the pipeline, and the load of the host.
     */
    String diagnose() {
        return "\n  " + String.join("\n  ", describe()) + "\n  " + pace.describeLoad();
    }

    private List<String> describe() {
        try {
            var askedAt = fleet.now();
            var health = fleet.age().asOf();
            var decision = fleet.decision();
            var lines = new ArrayList<String>();
            for (var fault : decision.state().faults().rows().values()) {
                // The verdict on a failover comes first, because it matters more than those on the cluster's nodes.
                lines.add(fault.action() == Action.FAIL_OVER ? 0 : lines.size(), describe(fault));
            }
            if (lines.isEmpty()) {
                lines.add("verdict: none, because no incident is open");
            }
            decision.state().services().rows().values().forEach(known -> lines.add(known.status().describe()));
            lines.add("lag of the pipeline: " + describeLag(health, askedAt) + " in the HEALTH application, "
                    + describeLag(decision.asOf(), askedAt) + " in the DECISION application");
            return lines;
        } catch (ReadFailedException failed) {
            return List.of("verdict and lag of the pipeline: unknown, because " + failed.getMessage());
        }
    }

    private String describe(Fault fault) {
        var verdicts = events.all(ActionVerdict.class, Instant.EPOCH,
                verdict -> verdict.incident().equals(fault.incident()) && verdict.subject().equals(fault.subject()));
        String subject = "verdict on " + fault.subject() + " in incident " + fault.incident() + ": ";
        if (verdicts.isEmpty()) {
            return subject + "none yet";
        }
        var last = (ActionVerdict) verdicts.getLast().event();
        return subject + last.verdict() + ", " + last.reason();
    }

    private static String describeLag(@Nullable Instant processedUpTo, Instant now) {
        if (processedUpTo == null) {
            return "unknown";
        }
        return ReportTimes.seconds(processedUpTo.isAfter(now) ? Duration.ZERO : Duration.between(processedUpTo, now));
    }
}
