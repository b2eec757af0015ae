package io.evenkeel.core.data;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.AgentComparisons.PartialReadings;
import io.evenkeel.core.data.AgentComparisons.Reading;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.time.Durations;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Derives from the readings of one vantage point what the target cluster lacks in the direct indices.
 *
 * <p>
 * The target must have had the data at the last complete comparison. A source that fails gradually cannot be compared
 * for some time before it dies. So if the last complete comparison is too old, one of these conditions must show that
 * the target has kept up since:
 * <ul>
 * <li>The target has everything that the remaining shards of the source have.
 * <li>The source cannot be read at all, but each index of the target still gets new documents, or was idle.
 * </ul>
 *
 * <p>
 * For a replicated index, these rules detect only that it is missing. {@link KnownReplication} tracks its lag.
 *
 * @param excused the periods in which the source accepted no writes. A reading does not age during them
 */
record CatchUpRules(DirectIndices direct, ClusterId source, ClusterId target, Instant now, Gaps excused) {

    /**
     * How long the last complete comparison stays valid while the target cluster keeps getting new documents. The time
     * is limited, because new documents do not prove that no document is missing.
     */
    private static final Duration UNCOMPARED = Duration.ofHours(1);

    /**
     * Returns what the target cluster lacks, or empty if the readings are too old.
     *
     * @param original the newest complete reading of the source cluster. The target may have been down at that time
     * @param partial the comparisons with the remaining shards of the source cluster, since the complete comparison
     * @param own the newest complete reading of the target cluster
     */
    Optional<List<DataFact>> findFacts(Reading complete, Reading original, @Nullable PartialReadings partial,
            Reading own) {
        Function<String, IndexData> current = name -> discountOwnWrites(index(complete, target, name),
                index(own, target, name), index(original, source, name));
        if (isFresh(original.at(), now, direct.maxAge())) {
            return Optional.of(findFacts(name -> index(original, source, name), original, current));
        }
        // What the target cluster lacked at the last comparison is still missing, unless it has arrived since.
        var earlier = findFacts(name -> index(original, source, name), original,
                name -> fuller(current.apply(name), index(complete, target, name)));
        if (partial != null && hasFollowed(complete, partial)) {
            var facts = new ArrayList<>(earlier);
            facts.addAll(findFacts(partial.seen()::index, partial.last(), current));
            return Optional.of(facts);
        }
        return hasKeptUp(complete, own) ? Optional.of(earlier) : Optional.empty();
    }

    private static IndexData fuller(IndexData current, IndexData compared) {
        return current.hasLessThan(compared) ? compared : current;
    }

    /**
     * Chooses between the current reading of the target cluster and its reading at the last comparison. A newer
     * document does not prove that the target has caught up, because a client may have written that document directly.
     * The document count must confirm it.
     */
    private static IndexData discountOwnWrites(IndexData compared, IndexData current, IndexData original) {
        return current.hasLessThan(compared) || current.all().count() >= original.due().count() ? current : compared;
    }

    private List<DataFact> findFacts(Function<String, IndexData> originals, Reading reading,
            Function<String, IndexData> copies) {
        var facts = new ArrayList<DataFact>();
        for (var entry : direct.entries()) {
            var original = originals.apply(entry.name());
            var copy = copies.apply(entry.name());
            String behind = target + " is behind " + source + ": "
                    + copy.describeLoss(original).orElseGet(() -> copy.describeAmount(original));
            if (!copy.exists() && original.exists()) {
                facts.add(new DataFact.OutOfSync(behind));
            }
            if (entry.isReplicated()) {
                continue;
            }
            var overdue = copy.findOverdue(original, entry.maxLag(), reading.agentTime()).orElse(null);
            var lag = overdue == null
                    ? entry.maxLag()
                    : excused.between(reading.toKafkaTime(overdue.from()), reading.toKafkaTime(overdue.to()));
            facts.add(new DataFact.Lag(lag, entry.maxLag(),
                    lag.compareTo(entry.maxLag()) > 0
                            ? behind
                            : target + " is at most " + Durations.text(entry.maxLag()) + " behind " + source,
                    "would lack the newest writes until they are copied"));
            long missing = original.due().count() - copy.all().count();
            if (missing > 0) {
                facts.add(new DataFact.Missing(missing, original.due().count(), behind));
                // Nothing else shows whether the external program still works.
                facts.add(new DataFact.OutOfSync(behind));
            } else if (copy.all().count() == 0 && original.all().count() > 0) {
                // The copy is empty. The source's documents look recent, but documents that are updated all the time
                // always do, so they may have existed for long.
                facts.add(new DataFact.Unknown(behind));
            }
        }
        return facts;
    }

    /**
     * Returns whether agents kept reading the remaining shards of the source cluster, from soon after the last complete
     * comparison until the source died.
     */
    private boolean hasFollowed(Reading complete, PartialReadings partial) {
        return isFresh(complete.at(), partial.first(), UNCOMPARED)
                && isFresh(partial.last().at(), now, direct.maxAge());
    }

    private boolean isFresh(Instant readAt, Instant at, Duration maxAge) {
        return excused.between(readAt, at).compareTo(maxAge) <= 0;
    }

    private boolean hasKeptUp(Reading complete, Reading own) {
        if (!isFresh(complete.at(), now, UNCOMPARED) || !isFresh(own.at(), now, direct.maxAge())) {
            return false;
        }
        return direct.entries().stream().allMatch(entry -> hasKeptUp(entry, complete, own));
    }

    private boolean hasKeptUp(DirectIndex entry, Reading complete, Reading own) {
        var copy = index(own, target, entry.name());
        var original = index(complete, source, entry.name());
        if (entry.isReplicated()) {
            return !copy.isFractionOf(original);
        }
        var lastWrite = own.at().isBefore(now) ? own.at() : now;
        return copy.hasKeptUp(original, own.toAgentTime(lastWrite),
                Duration.between(excused.before(lastWrite, entry.maxLag()), lastWrite));
    }

    private static IndexData index(Reading reading, ClusterId cluster, String name) {
        var side = reading.comparison().side(cluster);
        return side.isPresent() ? side.get().index(name) : IndexData.missing(name);
    }

    /** Returns whether the last complete comparison is recent, or later readings show that the target has kept up. */
    boolean isCurrent(Reading complete, @Nullable PartialReadings partial, Reading own) {
        return isFresh(complete.at(), now, direct.maxAge()) || (partial != null && hasFollowed(complete, partial))
                || hasKeptUp(complete, own);
    }
}
