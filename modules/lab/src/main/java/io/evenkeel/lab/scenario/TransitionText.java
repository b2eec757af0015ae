package io.evenkeel.lab.scenario;

import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Evidence;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows a state change of a cluster, and the probes that have caused it, for a terminal with 100 columns. */
record TransitionText(ClusterTransition transition) {

    private static final int MAX_REASON = 64;

    /** Names the vantage points whose probes have failed. */
    String describeVantages() {
        return failedProbes().map(probe -> probe.source().vantage())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** Returns each different error of those probes. */
    List<String> describeErrors() {
        return failedProbes().map(Evidence::summary).distinct().toList();
    }

    private Stream<Evidence> failedProbes() {
        return transition.evidence().stream().filter(probe -> !probe.healthy());
    }

    /** Returns the main fields of the record, with the names that they have in its Avro schema. */
    List<String> describeRecord() {
        String reason = transition.reason();
        if (reason.length() > MAX_REASON) {
            reason = reason.substring(0, MAX_REASON) + "...";
        }
        return List.of("{\"cluster\": \"%s\", \"from\": \"%s\", \"to\": \"%s\",".formatted(transition.cluster(),
                transition.from(), transition.to()), " \"reason\": \"%s\", ...}".formatted(reason));
    }
}
