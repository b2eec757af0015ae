package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.remedy.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the problem reports of a writer about the replicated indices of a service. */
public record ReplicationProblems(ServiceId service) {

    private static final int CAVEATS_NAMED = 5;

    /**
     * @param findings the indices that differ, with examples
     * @param isMuch whether more than 1 % of an index differs
     */
    public ProblemReported differences(List<String> findings, boolean isMuch) {
        return firing(AlertName.DOCUMENTS_DIFFER, isMuch ? Severity.PAGE : Severity.WARN,
                isMuch ? "differ between its clusters in more than 1 % of an index" : "differ between its clusters",
                Stream.concat(Stream.of("The lag of replication does not explain this"), findings.stream()).toList());
    }

    public ProblemReported noDifference() {
        return ProblemReported.resolved(AlertName.DOCUMENTS_DIFFER, source(),
                "the last samples of the replicated indices of " + service + " have shown no difference");
    }

    /** @param reason why comparisons fail, or null if they work again */
    public ProblemReported comparisonFailure(@Nullable String reason) {
        return reason == null
                ? ProblemReported.resolved(AlertName.COMPARISON_FAILING, source(), "the clusters are compared again")
                : firing(AlertName.COMPARISON_FAILING, Severity.WARN, "cannot be compared", List.of(reason));
    }

    /**
     * Reports or resolves RetiredCopiesGrowing: the copies of deleted indices never expire.
     *
     * @param warning null if the passive cluster has enough capacity, or if all such copies expire
     */
    public ProblemReported retiredCopies(@Nullable String warning) {
        var name = AlertName.RETIRED_COPIES_GROWING;
        return warning == null
                ? ProblemReported.resolved(name, source(), "the copies of deleted indices expire, or have enough room")
                : ProblemReported
                        .firing(name, source(), Severity.WARN,
                                "copies of deleted indices will fill the passive cluster of service " + service,
                                List.of(warning), null)
                        .withLabel(Labels.SERVICE, service.value());
    }

    /**
     * Reports or resolves DefinitionsDiffer for copies that follow their source, but may answer differently.
     *
     * @param caveats what is wrong with each copy, and what to do
     */
    public ProblemReported caveats(List<String> caveats) {
        var name = AlertName.DEFINITIONS_DIFFER;
        String source = source() + "/copies";
        if (caveats.isEmpty()) {
            return ProblemReported.resolved(name, source, "no copy of service " + service + " needs attention");
        }
        var lines = new ArrayList<>(caveats.subList(0, Math.min(caveats.size(), CAVEATS_NAMED)));
        if (caveats.size() > CAVEATS_NAMED) {
            lines.add("'evenkeel doctor' lists " + (caveats.size() - CAVEATS_NAMED) + " more");
        }
        lines.add("Replication continues, and this blocks no failover");
        return ProblemReported
                .firing(name, source, Severity.WARN,
                        "the copies of service " + service + " may answer differently than their source", lines, null)
                .withLabel(Labels.SERVICE, service.value());
    }

    /**
     * Reports or resolves CleanupOverdue for lifecycle policies that have not followed the traffic.
     *
     * @param problems why each policy is off in the active cluster, or on in the passive one
     */
    public ProblemReported policies(List<String> problems) {
        var name = AlertName.CLEANUP_OVERDUE;
        String source = source() + "/policies";
        if (problems.isEmpty()) {
            return ProblemReported.resolved(name, source,
                    "no lifecycle policy of service " + service + " waits to be switched");
        }
        var lines = new ArrayList<>(problems.subList(0, Math.min(problems.size(), CAVEATS_NAMED)));
        if (problems.size() > CAVEATS_NAMED) {
            lines.add("The same applies to " + (problems.size() - CAVEATS_NAMED) + " more");
        }
        lines.add("Evenkeel keeps trying. An index without its policy is neither rolled over nor deleted");
        return ProblemReported
                .firing(name, source, Severity.WARN,
                        "lifecycle policies of service " + service + " have not followed the traffic", lines, null)
                .withLabel(Labels.SERVICE, service.value());
    }

    private ProblemReported firing(AlertName name, Severity severity, String what, List<String> lines) {
        return ProblemReported
                .firing(name, source(), severity, "the replicated indices of service " + service + " " + what, lines,
                        new Remedy.Compare(service, null))
                .withLabel(Labels.SERVICE, service.value());
    }

    /**
     * Returns the source by which the ALERT application identifies these problems. No index can be named
     * {@code _replicated}, so it differs from the sources of {@link IndexProblems}.
     */
    private String source() {
        return "service/" + service + "/_replicated";
    }
}
