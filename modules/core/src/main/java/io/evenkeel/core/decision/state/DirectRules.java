package io.evenkeel.core.decision.state;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.state.Comparisons.PartialReadings;
import io.evenkeel.core.decision.state.Comparisons.Reading;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.text.Times;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which readings of one vantage count for the direct indices of a cluster. {@link CatchUpRules} judge them.
 *
 * @param complete the newest reading of all shards of both clusters; null if there is none
 */
record DirectRules(DirectIndices direct, Reading newest, @Nullable Reading complete, ClusterReadings source,
        ClusterReadings target) {

    /**
     * @param whole the newest reading of all its shards
     * @param partial the later ones, which have lacked shards
     * @param awayAt when its last outage began or ended
     */
    record ClusterReadings(ClusterId cluster, @Nullable Reading whole, @Nullable PartialReadings partial,
            @Nullable Instant awayAt, Absences absences) {

        boolean wasAwaySince(Reading reading) {
            return awayAt != null && reading.at().isBefore(awayAt);
        }
    }

    /** @param upTo until when the source took writes */
    DataVerdict judge(Instant upTo) {
        if (complete == null || !covers(complete, source) || !covers(complete, target)) {
            return unknown("was never compared");
        }
        if (target.wasAwaySince(complete)) {
            return unknown("was not compared since its outage");
        }
        return catchUp(upTo).judge(complete, source.partial(), requireNonNull(target.whole()))
                .orElseGet(() -> unknown("was last compared at " + Times.minute(complete.at(), upTo)));
    }

    /** The source is dead. So a few missing documents are accepted, and so is an outage that has kept all shards. */
    DataVerdict judgeSurvivor(Instant upTo) {
        var verdict = judge(upTo);
        var original = source.whole();
        var own = target.whole();
        if (verdict.allowsMove() || complete == null || original == null || own == null || !covers(complete, source)
                || !covers(complete, target) || !hasSameShards(complete, own)) {
            return verdict;
        }
        return catchUp(upTo).isNearlyComplete(complete, original, own)
                ? new DataVerdict.CaughtUp(
                        target.cluster() + " has at least 99 % of the documents, although " + verdict.detail())
                : verdict;
    }

    private boolean hasSameShards(Reading before, Reading now) {
        if (target.partial() != null || target.wasAwaySince(now)) {
            return false;
        }
        var history = side(before, target).map(Side::history);
        var present = side(now, target).map(Side::history);
        return (history.isPresent() && present.isPresent()) ? history.equals(present) : !target.wasAwaySince(before);
    }

    /** What the last comparison has left open. */
    Optional<String> describeDoubt() {
        return Optional.ofNullable(complete)
                .map(reading -> judge(reading.at()))
                .filter(verdict -> !verdict.allowsMove())
                .map(DataVerdict::detail);
    }

    boolean hasAllShards(Instant since, Instant now) {
        var own = target.whole();
        return target.partial() == null && own != null && !own.at().isBefore(since)
                && !own.at().plus(direct.maxAge()).isBefore(now);
    }

    private CatchUpRules catchUp(Instant upTo) {
        return new CatchUpRules(direct, source.cluster(), target.cluster(), upTo, source.absences().upTo(upTo));
    }

    private boolean covers(Reading reading, ClusterReadings cluster) {
        return side(reading, cluster)
                .filter(side -> side.indices().stream().map(IndexData::name).toList().containsAll(direct.names()))
                .isPresent();
    }

    private static Optional<Side> side(Reading reading, ClusterReadings cluster) {
        return reading.comparison().side(cluster.cluster());
    }

    private DataVerdict unknown(String why) {
        String problem = newest.comparison().problem();
        return new DataVerdict.Unknown(
                "the data of " + target.cluster() + " " + why + (problem == null ? "" : " (" + problem + ")"));
    }
}
