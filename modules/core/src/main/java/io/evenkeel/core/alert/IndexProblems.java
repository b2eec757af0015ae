package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Plural;
import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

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

    public ProblemReported differences(long differing, long documents, List<String> examples) {
        var name = AlertName.DOCUMENTS_DIFFER;
        if (differing == 0) {
            return resolved(name, "is equal in both clusters");
        }
        boolean isLarge = !new QueueReading.Comparison(documents, differing, null).allowsFailover();
        String effect = isLarge
                ? "That is over 1 % of the index. No traffic moves to a cluster in which so many are wrong"
                : "A switch or a failback to the wrong side is refused. A failover still works";
        return firing(name, isLarge ? Severity.PAGE : Severity.WARN,
                "differs between its clusters in " + Plural.of(differing, "document"),
                Stream.concat(Stream.of(effect), examples.stream()).toList(), new Remedy.RepairWrites(index));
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
