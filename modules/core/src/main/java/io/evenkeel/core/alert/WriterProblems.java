package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The problems that a writer reports about a queued index in one cluster. */
public record WriterProblems(ServiceId service, ClusterId cluster, String index) {

    /** @param reason null if the problem has ended */
    public ProblemReported report(AlertName name, @Nullable String reason) {
        if (reason == null) {
            return ProblemReported.resolved(name, source(),
                    name == AlertName.WRITES_REJECTED ? "no new dead letters" : "writes are applied");
        }
        var doctor = new Remedy.Diagnose();
        return switch (name) {
            case WRITES_DELAYED -> firing(name, Severity.WARN, "gets no writes. They wait in Kafka", reason, doctor);
            case WRITES_REJECTED ->
                firing(name, Severity.WARN, "lacks writes that became dead letters", reason, doctor);
            case WRITES_STOPPED ->
                firing(name, Severity.PAGE, "gets no writes, because they would damage it", reason, doctor);
            case RESTORE_NEEDED ->
                firing(name, Severity.PAGE, "lacks data and needs a restore", reason, new Remedy.Restore(cluster));
            default -> throw new IllegalArgumentException("a writer does not report " + name);
        };
    }

    /**
     * About both clusters, because a snapshot of either will do.
     *
     * @param findings for people; empty if a snapshot is young enough
     */
    public static ProblemReported snapshots(ServiceId service, String index, Duration maxAge, List<String> findings) {
        var name = AlertName.SNAPSHOT_TOO_OLD;
        String source = service + "/" + index;
        if (findings.isEmpty()) {
            return ProblemReported.resolved(name, source, "index " + index + " has a recent snapshot");
        }
        String title = "index " + index + " of " + service + " has no snapshot of the last " + Durations.text(maxAge);
        return ProblemReported.firing(name, source, Severity.WARN, title, findings, new Remedy.Diagnose())
                .withLabel(Labels.SERVICE, service.value());
    }

    private ProblemReported firing(AlertName name, Severity severity, String what, String reason, Remedy next) {
        return ProblemReported
                .firing(name, source(), severity, "index " + index + " of " + cluster + " " + what, List.of(reason),
                        next)
                .withLabel(Labels.CLUSTER, cluster.value())
                .withLabel(Labels.SERVICE, service.value());
    }

    private String source() {
        return cluster.value() + "/" + index;
    }
}
