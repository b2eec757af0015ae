package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.remedy.Remedy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the problem reports of a writer about a queued index in one cluster. */
public record WriterProblems(ServiceId service, ClusterId cluster, String index) {

    /** @param reason the cause, or null if the problem has ended */
    public ProblemReported report(AlertName name, @Nullable String reason) {
        if (reason == null) {
            return ProblemReported.resolved(name, source(), switch (name) {
                case WRITES_REJECTED -> "no new dead letters";
                case COMPARISON_FAILING -> "the clusters are compared again";
                default -> "writes are applied";
            });
        }
        var doctor = new Remedy.Diagnose();
        return switch (name) {
            case WRITES_LAGGING ->
                firing(name, Severity.WARN, "receives no writes. They wait in Kafka", reason, doctor);
            case WRITES_REJECTED -> firing(name, Severity.WARN, "has rejected writes. They became dead letters", reason,
                    new Remedy.ListDeadLetters(index));
            case COMPARISON_FAILING -> firing(name, Severity.WARN, "cannot be compared with the other cluster", reason,
                    new Remedy.Compare(service, index));
            case WRITES_STOPPED -> firing(name, Severity.PAGE, "is stalled. Its writes wait in Kafka", reason, doctor);
            case RESTORE_NEEDED ->
                firing(name, Severity.PAGE, "lacks data and needs a restore", reason, new Remedy.Restore(cluster));
            default -> throw new IllegalArgumentException("a writer does not report " + name);
        };
    }

    private ProblemReported firing(AlertName name, Severity severity, String what, String reason, Remedy next) {
        return ProblemReported
                .firing(name, source(), severity, "index " + index + " on " + cluster + " " + what, List.of(reason),
                        next)
                .withLabel(Labels.CLUSTER, cluster.value())
                .withLabel(Labels.SERVICE, service.value());
    }

    private String source() {
        return cluster.value() + "/" + index;
    }
}
