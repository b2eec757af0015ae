package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.state.Comparisons.PartialReadings;
import io.evenkeel.core.decision.state.Comparisons.Reading;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.text.Times;
import io.evenkeel.core.time.Durations;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the readings of one vantage point whether the target cluster has caught up with the source in the direct
 * indices.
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
 * For a replicated index, these rules detect only that it is missing or was emptied. {@link KnownReplication} tracks
 * its lag.
 *
 * @param upTo until when the source accepted writes
 * @param absences the outages of the source. A reading does not age during an outage
 */
record CatchUpRules(DirectIndices direct, ClusterId source, ClusterId target, Instant upTo, Gaps absences) {

    /**
     * How long the last complete comparison stays valid while the target cluster keeps getting new documents. The time
     * is limited, because new documents do not prove that no document is missing.
     */
    private static final Duration UNCOMPARED = Duration.ofHours(1);

    /**
     * Returns whether the target cluster has caught up, or empty if the readings are too old to decide.
     *
     * @param partial the comparisons with the remaining shards of the source cluster, since the complete comparison
     * @param own the newest complete reading of the target cluster
     */
    Optional<DataVerdict> judge(Reading complete, @Nullable PartialReadings partial, Reading own) {
        var verdict = compare(name -> index(complete, source, name), complete, own);
        if (isFresh(complete.at(), upTo, direct.maxAge())) {
            return Optional.of(verdict);
        }
        if (!verdict.allowsMove()) {
            return Optional.empty();
        }
        if (partial != null && hasFollowed(complete, partial)) {
            return Optional.of(compare(partial.seen()::index, own, own));
        }
        return hasKeptUp(complete, own)
                ? Optional.of(new DataVerdict.CaughtUp(
                        target + " was complete at " + Times.minute(complete.at(), upTo) + ", and has kept up since"))
                : Optional.empty();
    }

    /**
     * Returns what the target cluster lacks in the indices that an external program replicates. The list is empty if
     * the readings are too old.
     *
     * @param original the newest complete reading of the source cluster. The target may have been down at that time
     */
    List<DataFact> findFacts(Reading complete, Reading original, @Nullable PartialReadings partial, Reading own) {
        Function<String, IndexData> now = name -> discountOwnWrites(index(complete, target, name),
                index(own, target, name), index(original, source, name));
        if (isFresh(original.at(), upTo, direct.maxAge())) {
            return findFacts(name -> index(original, source, name), original, now);
        }
        // What the target cluster lacked at the last comparison is still missing, unless it has arrived since.
        var earlier = findFacts(name -> index(original, source, name), original,
                name -> now.apply(name).hasLessThan(index(complete, target, name))
                        ? index(complete, target, name)
                        : now.apply(name));
        if (partial != null && hasFollowed(complete, partial)) {
            return Stream.concat(earlier.stream(), findFacts(partial.seen()::index, partial.last(), now).stream())
                    .toList();
        }
        return hasKeptUp(complete, own) ? earlier : List.of();
    }

    /**
     * Chooses between the current reading of the target cluster and its reading at the last comparison. A newer
     * document does not prove that the target has caught up, because a client may have written that document directly.
     * The document count must confirm it.
     */
    private static IndexData discountOwnWrites(IndexData compared, IndexData now, IndexData original) {
        return now.hasLessThan(compared) || now.all().count() >= original.due().count() ? now : compared;
    }

    private List<DataFact> findFacts(Function<String, IndexData> originals, Reading reading,
            Function<String, IndexData> copies) {
        var facts = new ArrayList<DataFact>();
        for (var entry : direct.entries().stream().filter(entry -> !entry.isReplicated()).toList()) {
            var original = originals.apply(entry.name());
            var copy = copies.apply(entry.name());
            String behind = target + " is behind " + source + ": "
                    + copy.describeLoss(original).orElseGet(() -> copy.describeAmount(original));
            var lag = copy.findOverdue(original, entry.maxLag(), reading.agentTime())
                    .map(period -> absences.between(reading.toKafkaTime(period.from()),
                            reading.toKafkaTime(period.to())))
                    .orElse(entry.maxLag());
            facts.add(new DataFact.Lag(lag, entry.maxLag(),
                    lag.compareTo(entry.maxLag()) > 0
                            ? behind
                            : target + " is at most " + Durations.text(entry.maxLag()) + " behind " + source));
            long missing = original.due().count() - copy.all().count();
            if (missing > 0) {
                facts.add(new DataFact.Missing(missing, original.due().count(), behind));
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
                && isFresh(partial.last().at(), upTo, direct.maxAge());
    }

    private boolean isFresh(Instant readAt, Instant at, Duration maxAge) {
        return absences.between(readAt, at).compareTo(maxAge) <= 0;
    }

    private boolean hasKeptUp(Reading complete, Reading own) {
        var lastWrite = own.at().isBefore(upTo) ? own.at() : upTo;
        return isFresh(complete.at(), upTo, UNCOMPARED) && isFresh(own.at(), upTo, direct.maxAge())
                && direct.entries()
                        .stream()
                        .allMatch(entry -> entry.isReplicated()
                                ? !index(own, target, entry.name()).isFractionOf(index(complete, source, entry.name()))
                                : index(own, target, entry.name()).hasKeptUp(index(complete, source, entry.name()),
                                        own.toAgentTime(lastWrite),
                                        Duration.between(absences.before(lastWrite, entry.maxLag()), lastWrite)));
    }

    private DataVerdict compare(Function<String, IndexData> originals, Reading copy, Reading own) {
        var lags = new ArrayList<String>();
        for (var entry : direct.entries()) {
            String name = entry.name();
            var original = originals.apply(name);
            // Use the newest reading, because the target cluster may have lost an index since the source cluster died.
            var now = index(own, target, name);
            (entry.isReplicated()
                    ? now.describeLoss(original).filter(_ -> !now.exists() || original.due().count() > 0)
                    : now.describeLoss(original)
                            .or(() -> index(copy, target, name).describeLag(original, entry.maxLag())))
                    .ifPresent(lags::add);
        }
        if (!lags.isEmpty()) {
            return new DataVerdict.Behind(target + " is behind " + source + ": " + String.join("; ", lags));
        }
        return new DataVerdict.CaughtUp(direct.entries().stream().allMatch(DirectIndex::isReplicated)
                ? target + " has the indices"
                : target + " is at most " + Durations.text(direct.longestLag()) + " behind " + source);
    }

    private static IndexData index(Reading reading, ClusterId cluster, String name) {
        return reading.comparison()
                .side(cluster)
                .map(side -> side.index(name))
                .orElseGet(() -> IndexData.missing(name));
    }
}
