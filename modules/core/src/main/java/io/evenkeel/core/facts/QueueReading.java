package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.text.Counts;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far one cluster has applied the topic of a queued index, and whether the index still has what was applied.
 *
 * @param age time from the first read until the record was sent
 * @param backlog null if Kafka could not be read
 * @param needsRestore whether the index has lost writes that its consumer group would not apply again
 * @param problem why it needs a restore, or could not be checked; otherwise null
 * @param comparison null if there is a problem, or if the index of another consumer was never compared
 */
public record QueueReading(ServiceId service, ClusterId cluster, String index, Duration age, @Nullable Backlog backlog,
        boolean needsRestore, @Nullable String problem, @Nullable Comparison comparison) {

    /**
     * @param writes records that are not applied yet
     * @param oldest timestamp of the oldest of them; null if there is none
     * @param sharedSeconds the part of the lag that the other cluster has too
     */
    public record Backlog(long writes, @Nullable Instant oldest, long sharedSeconds) {}

    /**
     * What the last comparison with the other cluster says about this one. After a sample, the numbers are estimates.
     *
     * @param wrong documents that differ, unless the topic proves this cluster right; and later writes that only it has
     *     rejected
     * @param lacking of these, the ones that are missing or outdated here. Surplus documents do not count, and neither
     *     do log lines that are kept as dead letters
     * @param comparedAt when it began; null if only a command compares this index
     * @param equalAt when both clusters were last found equal; null if they never were
     */
    public record Comparison(Coverage coverage, long wrong, long lacking, @Nullable Instant comparedAt,
            @Nullable Instant equalAt) {

        public boolean isComplete() {
            return Tolerance.accepts(lacking, coverage.covered());
        }

        public boolean isNearlyEqual() {
            return wrong <= coverage.covered() / 100;
        }

        /** Empty if no document is wrong. */
        public Optional<String> describeWrong() {
            return wrong == 0
                    ? Optional.empty()
                    : Optional.of((coverage.sampled() == null ? "" : "about ") + Counts.exact(wrong) + " of "
                            + Counts.rounded(Math.max(wrong, coverage.covered())) + " documents "
                            + (wrong == 1 ? "differs" : "differ"));
        }
    }
}
