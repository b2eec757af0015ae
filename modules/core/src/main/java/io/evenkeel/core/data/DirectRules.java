package io.evenkeel.core.data;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.AgentComparisons.PartialReadings;
import io.evenkeel.core.data.AgentComparisons.Reading;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.text.Times;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which readings of one vantage point are valid for the direct indices of a cluster. {@link CatchUpRules} then
 * evaluates those readings.
 *
 * @param complete the newest reading of all shards of both clusters; null if there is none
 */
record DirectRules(DirectIndices direct, Reading newest, @Nullable Reading complete, ClusterReadings source,
        ClusterReadings target) {
    /**
     * If no writer has checked the replicated indices for this long, nothing should change in them, so the agents treat
     * changed shards or fewer documents as a loss. This is longer than another writer needs to take over.
     */
    private static final Duration WRITER_SILENT_AFTER = Duration.ofSeconds(30);
    private static final String NOT_COMPARED_SINCE_OUTAGE = "was not compared since its outage";

    /**
     * The readings of one cluster.
     *
     * @param whole the newest reading of all its shards
     * @param partial the later readings, in which some shards were missing
     * @param awayAt when its last outage began or ended
     */
    record ClusterReadings(ClusterId cluster, @Nullable Reading whole, @Nullable PartialReadings partial,
            @Nullable Instant awayAt) {

        boolean wasAwaySince(Reading reading) {
            return awayAt != null && reading.at().isBefore(awayAt);
        }
    }

    /**
     * Returns what the comparisons show about the target cluster. They are the only readings of external indices, so
     * without a valid comparison it is unknown what those lack.
     *
     * @param excused the periods in which the source accepted no writes
     */
    List<DataFact> findFacts(Gaps excused, Instant now) {
        var facts = new ArrayList<DataFact>();
        findBlindSpot().ifPresent(facts::add);
        if (complete == null || !covers(complete, source) || !covers(complete, target)) {
            facts.add(withoutComparison("was never compared"));
            return facts;
        }
        var own = requireNonNull(target.whole());
        if (target.wasAwaySince(complete)) {
            if (!hasSameShards(complete, own)) {
                facts.add(withoutComparison(NOT_COMPARED_SINCE_OUTAGE));
                return facts;
            }
            facts.add(new DataFact.NotCompared(describeUnknown(NOT_COMPARED_SINCE_OUTAGE)));
        }
        var rules = catchUp(excused, now);
        String outdated = "was last compared at " + Times.minute(complete.at(), now);
        var found = rules.findFacts(complete, requireNonNull(source.whole()), source.partial(), own);
        if (found.isPresent()) {
            facts.addAll(found.get());
        } else {
            facts.add(withoutComparison(outdated));
        }
        if (!rules.isCurrent(complete, source.partial(), own)) {
            facts.add(new DataFact.NotCompared(describeUnknown(outdated)));
        }
        return facts;
    }

    private DataFact withoutComparison(String why) {
        return direct.entries().stream().allMatch(DirectIndex::isReplicated)
                ? new DataFact.NotCompared(describeUnknown(why))
                : new DataFact.Unknown(describeUnknown(why));
    }

    /** Returns a problem that makes the amount of missing data unknown, for any kind of index. */
    private Optional<DataFact> findBlindSpot() {
        if (target.partial() != null) {
            return Optional.of(new DataFact.Unknown("shards of " + target.cluster() + " cannot be read"));
        }
        // If neither cluster has any of the indices, the names are probably mistyped. That must not pass as "nothing is
        // missing".
        if (complete != null && covers(complete, source) && !hasAnyIndex(source) && !hasAnyIndex(target)) {
            return Optional.of(new DataFact.Unknown("no cluster has " + String.join(" or ", direct.names())));
        }
        return Optional.empty();
    }

    private static boolean hasAnyIndex(ClusterReadings cluster) {
        var side = newestSide(cluster);
        return side.isPresent() && side.get().indices().stream().anyMatch(IndexData::exists);
    }

    /**
     * Returns the problems in the target cluster's replicated indices that the agents see in addition to the writer's
     * report. The agents always detect an emptied index. While no writer checks the target, nothing should change
     * there, so they then also detect different shards and fewer documents.
     *
     * @param checkedAt when a writer last checked the target
     * @param baseline the first reading of the target since then, or the last reading before its outage
     */
    List<DataFact> findReplicatedFacts(Instant checkedAt, @Nullable Reading baseline) {
        var own = target.whole();
        boolean wasAway = target.awayAt() != null && checkedAt.isBefore(target.awayAt());
        if (wasAway && (own == null || baseline == null || !hasSameShards(baseline, own))) {
            return List.of(new DataFact.Unknown(describeUnknown("was not checked since its outage")));
        }
        if (own == null || baseline == null) {
            return List.of();
        }
        boolean isUnchecked = wasAway || own.at().isAfter(checkedAt.plus(WRITER_SILENT_AFTER));
        if (isUnchecked && target.partial() == null && !hasSameShards(baseline, own)) {
            return List.of(new DataFact.OtherHistory(target.cluster() + " has other shards than at its last check"));
        }
        var losses = new ArrayList<DataFact>();
        for (var entry : direct.entries()) {
            if (entry.isReplicated()) {
                findLoss(entry.name(), isUnchecked ? baseline : own).ifPresent(losses::add);
            }
        }
        return losses;
    }

    /**
     * Detects documents that the target cluster has lost.
     *
     * @param before an earlier reading of the target. The target should still have that many documents, unless the
     *     source cluster has fewer
     */
    private Optional<DataFact> findLoss(String name, Reading before) {
        var original = newestSide(source).map(side -> side.index(name)).orElse(IndexData.missing(name));
        var copy = newestSide(target).orElseThrow().index(name);
        long due = original.due().count();
        long expected = copy.all().count() == 0
                ? due
                : Math.min(due, side(before, target).orElseThrow().index(name).all().count());
        if (copy.all().count() >= expected) {
            return Optional.empty();
        }
        return Optional.of(new DataFact.Missing(expected - copy.all().count(), expected, target.cluster()
                + " lacks data: " + copy.describeLoss(original).orElse(copy.describeAmount(original))));
    }

    private static Optional<Side> newestSide(ClusterReadings cluster) {
        var whole = cluster.whole();
        return whole == null ? Optional.empty() : side(whole, cluster);
    }

    private boolean hasSameShards(Reading before, Reading now) {
        if (target.partial() != null || target.wasAwaySince(now)) {
            return false;
        }
        var history = side(before, target).map(Side::history);
        var present = side(now, target).map(Side::history);
        return (history.isPresent() && present.isPresent()) ? history.equals(present) : !target.wasAwaySince(before);
    }

    /** Lists what the target lacked in the last complete comparison, and an outage that it has had since. */
    List<String> describeProblems() {
        if (complete == null || !covers(complete, source) || !covers(complete, target)) {
            return List.of();
        }
        var problems = new ArrayList<String>();
        var facts = catchUp(Gaps.NONE, complete.at()).findFacts(complete, complete, null, complete).orElseThrow();
        var verdict = Strictness.SWITCH.judge(facts);
        if (!verdict.allowsMove()) {
            problems.add(verdict.detail());
        }
        if (target.wasAwaySince(complete)) {
            problems.add(target.cluster() + " " + NOT_COMPARED_SINCE_OUTAGE);
        }
        return problems;
    }

    boolean hasAllShards(Instant since, Instant now) {
        var own = target.whole();
        return target.partial() == null && own != null && !own.at().isBefore(since)
                && !own.at().plus(direct.maxAge()).isBefore(now);
    }

    private CatchUpRules catchUp(Gaps excused, Instant now) {
        return new CatchUpRules(direct, source.cluster(), target.cluster(), now, excused);
    }

    private boolean covers(Reading reading, ClusterReadings cluster) {
        var side = side(reading, cluster);
        return side.isPresent()
                && side.get().indices().stream().map(IndexData::name).toList().containsAll(direct.names());
    }

    private static Optional<Side> side(Reading reading, ClusterReadings cluster) {
        return reading.comparison().side(cluster.cluster());
    }

    private String describeUnknown(String why) {
        String problem = newest.comparison().problem();
        return "the data of " + target.cluster() + " " + why + (problem == null ? "" : " (" + problem + ")");
    }
}
