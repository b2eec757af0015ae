package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.text.Counts;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far one cluster has applied the topic of a queued index, and whether the index still has the applied writes.
 *
 * @param age the time from the first read until the record was sent
 * @param backlog null if Kafka could not be read
 * @param needsRestore whether the index has lost writes that its consumer group would not apply again
 * @param problem why the index needs a restore or could not be checked; otherwise null
 * @param comparison null if there is a problem
 */
public record QueueReading(ServiceId service, ClusterId cluster, String index, Duration age, @Nullable Backlog backlog,
        boolean needsRestore, @Nullable String problem, @Nullable Comparison comparison) {

    /**
     * The queued writes that the cluster has not applied yet.
     *
     * @param writes the number of unapplied records
     * @param oldest the timestamp of the oldest unapplied record; null if there is none
     * @param sharedSeconds the part of the lag that the service's other cluster also has
     */
    public record Backlog(long writes, @Nullable Instant oldest, long sharedSeconds) {}

    /**
     * What the last comparison with the other cluster found about this cluster. For a sample, the numbers are
     * estimates.
     *
     * @param wrong the number of documents that differ, unless the topic proves this cluster right, plus the later
     *     writes that only this cluster has rejected
     * @param lacking how many of the wrong documents are missing or outdated here. Surplus documents do not count, and
     *     neither do log lines that are kept as dead letters
     * @param comparedAt when the comparison began; null if that is unknown
     * @param equalAt when both clusters were last found equal; null if they never were
     */
    public record Comparison(Coverage coverage, long wrong, long lacking, @Nullable Instant comparedAt,
            @Nullable Instant equalAt) {

        public boolean isComplete() {
            return Tolerance.accepts(lacking, coverage.covered());
        }

        /** Describes the wrong documents, or returns empty if there are none. */
        public Optional<String> describeWrong() {
            return wrong == 0
                    ? Optional.empty()
                    : Optional.of((coverage.sampled() == null ? "" : "about ") + Counts.exact(wrong) + " of "
                            + Counts.rounded(Math.max(wrong, coverage.covered())) + " documents "
                            + (wrong == 1 ? "differs" : "differ"));
        }
    }
}
