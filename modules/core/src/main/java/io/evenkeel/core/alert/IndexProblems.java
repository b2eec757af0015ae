package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Counts;
import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds the problem reports for a queued index that concern both clusters of its service. */
public record IndexProblems(ServiceId service, String index) {

    /** @param findings lines for the operator; empty if either cluster has a recent enough snapshot */
    public ProblemReported snapshots(Duration maxAge, List<String> findings) {
        var name = AlertName.SNAPSHOT_TOO_OLD;
        return findings.isEmpty()
                ? resolved(name, "has a recent snapshot")
                : firing(name, Severity.WARN, "has no snapshot of the last " + Durations.text(maxAge), findings,
                        new Remedy.Diagnose());
    }

    /**
     * Reports documents that differ between the clusters or are missing from both.
     *
     * @param found the differences of both clusters, and what the less complete cluster lacks
     * @param lostInBoth how many writes in a sample of recent writes are missing from both clusters
     */
    public ProblemReported differences(QueueReading.Comparison found, long lostInBoth, List<String> examples) {
        var coverage = found.coverage();
        var lines = new ArrayList<String>();
        found.describeWrong()
                .ifPresent(wrong -> lines.addAll(List.of(wrong,
                        found.isComplete()
                                ? "A switch or a failback to the cluster with wrong data is refused."
                                        + " A failover from a dead cluster still works"
                                : "A cluster lacks over 1 % of the index. No traffic moves to it")));
        lines.add("Coverage: " + coverage.describe()
                + (coverage.leavesOutMuch() ? ". Give both clusters the same retention" : ""));
        lines.addAll(examples);
        boolean pages = !found.isComplete() || lostInBoth > 1;
        return firing(AlertName.DOCUMENTS_DIFFER, pages ? Severity.PAGE : Severity.WARN, headline(found, lostInBoth),
                lines, found.wrong() > 0 ? new Remedy.Repair(service, index) : new Remedy.Compare(service, index));
    }

    /**
     * Returns the alert title for documents that differ. It omits counts that are estimated from a sample, because they
     * change with each sample, and each new title sends a notification.
     */
    private static String headline(QueueReading.Comparison found, long lostInBoth) {
        if (found.wrong() > 0) {
            return "differs between its clusters"
                    + (found.coverage().sampled() == null ? " in " + Counts.exact(found.wrong(), "document") : "");
        }
        return lostInBoth > 0 ? "lacks recent writes in both clusters" : "can be compared only in part";
    }

    public ProblemReported noDifference(Coverage coverage) {
        return resolved(AlertName.DOCUMENTS_DIFFER, "has no difference: " + coverage.describe());
    }

    /**
     * Reports that both clusters lag behind the topic of the queued index. If a writer exists, this is only a warning,
     * because a stalled writer sends its own page.
     */
    public ProblemReported lag(Duration maxLag, boolean hasWriter) {
        return firing(AlertName.WRITES_LAGGING, hasWriter ? Severity.WARN : Severity.PAGE,
                hasWriter
                        ? "is more than " + Durations.text(maxLag) + " behind in both clusters"
                        : "receives no writes, because no writer consumes its topic",
                List.of("Searches return old results. The writes wait in Kafka"), new Remedy.Diagnose());
    }

    /**
     * Reports that no writer consumes the topic of the index. This is only a warning, because no writes are waiting
     * yet.
     */
    public ProblemReported noWriter() {
        return firing(AlertName.WRITES_LAGGING, Severity.WARN, "has no writer",
                List.of("New writes would wait in Kafka, and the clusters are not compared"), new Remedy.Diagnose());
    }

    public ProblemReported noLag() {
        return resolved(AlertName.WRITES_LAGGING, "has caught up in at least one cluster");
    }

    private ProblemReported firing(AlertName name, Severity severity, String what, List<String> lines, Remedy next) {
        return ProblemReported
                .firing(name, source(), severity, "index " + index + " of service " + service + " " + what, lines, next)
                .withLabel(Labels.SERVICE, service.value());
    }

    /**
     * Returns the source by which the ALERT application identifies these problems. The prefix keeps it distinct from
     * the sources of {@link WriterProblems}, even if a cluster is named like the service.
     */
    private String source() {
        return "service/" + service + "/" + index;
    }

    private ProblemReported resolved(AlertName name, String what) {
        return ProblemReported.resolved(name, source(), "index " + index + " " + what);
    }
}
