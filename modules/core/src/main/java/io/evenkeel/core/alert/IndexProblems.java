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

/** The problems of a queued index that concern both of its clusters. */
public record IndexProblems(ServiceId service, String index) {

    /** @param findings for people; empty if a snapshot of either cluster is young enough */
    public ProblemReported snapshots(Duration maxAge, List<String> findings) {
        var name = AlertName.SNAPSHOT_TOO_OLD;
        return findings.isEmpty()
                ? resolved(name, "has a recent snapshot")
                : firing(name, Severity.WARN, "has no snapshot of the last " + Durations.text(maxAge), findings,
                        new Remedy.Diagnose());
    }

    /**
     * @param found with the differences of both clusters, and with what the worse one lacks
     * @param lostInBoth of a sample of recent writes
     */
    public ProblemReported differences(QueueReading.Comparison found, long lostInBoth, List<String> examples) {
        var coverage = found.coverage();
        var lines = new ArrayList<String>();
        found.describeWrong()
                .ifPresent(wrong -> lines.addAll(List.of(wrong, found.isComplete()
                        ? "A switch or a failback to the wrong side is refused. A failover from a dead cluster still works"
                        : "A cluster lacks over 1 % of the index. No traffic moves to it")));
        lines.add("Coverage: " + coverage.describe()
                + (coverage.leavesOutMuch() ? ". Give both clusters the same retention" : ""));
        lines.addAll(examples);
        boolean pages = !found.isComplete() || lostInBoth > 1;
        return firing(AlertName.DOCUMENTS_DIFFER, pages ? Severity.PAGE : Severity.WARN, headline(found, lostInBoth),
                lines, found.wrong() > 0 ? new Remedy.Repair(service, index) : new Remedy.Compare(service, index));
    }

    /** An estimate changes with each sample, and each new title is sent again. */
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

    /** With a writer it only warns, because a stalled writer sends its own page. */
    public ProblemReported lag(Duration maxLag, boolean hasWriter) {
        return firing(AlertName.WRITES_LAGGING, hasWriter ? Severity.WARN : Severity.PAGE,
                hasWriter
                        ? "is more than " + Durations.text(maxLag) + " behind in both clusters"
                        : "gets no writes, because no writer consumes its topic",
                List.of("Searches return old results. The writes wait in Kafka"), new Remedy.Diagnose());
    }

    /** While no write waits. */
    public ProblemReported noWriter() {
        return firing(AlertName.WRITES_LAGGING, Severity.WARN, "has no writer",
                List.of("New writes would wait in Kafka, and the clusters are not compared"), new Remedy.Diagnose());
    }

    public ProblemReported noLag() {
        return resolved(AlertName.WRITES_LAGGING, "has caught up in at least one cluster");
    }

    private ProblemReported firing(AlertName name, Severity severity, String what, List<String> lines, Remedy next) {
        return ProblemReported
                .firing(name, source(), severity, "index " + index + " of " + service + " " + what, lines, next)
                .withLabel(Labels.SERVICE, service.value());
    }

    /** It differs from that of {@link WriterProblems}, even if a cluster has the name of the service. */
    private String source() {
        return "service/" + service + "/" + index;
    }

    private ProblemReported resolved(AlertName name, String what) {
        return ProblemReported.resolved(name, source(), "index " + index + " " + what);
    }
}
