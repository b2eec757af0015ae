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
 * Judges by the readings of one vantage whether a cluster has the direct indices. It must have had them at the last
 * complete comparison. A source that dies in steps cannot be compared for a while before its end. So if that comparison
 * is too old, one of these must show that the cluster has kept up since:
 * <ul>
 * <li>It has what the remaining shards of the source have.
 * <li>The source cannot be read at all, but each index still gets new documents, or was idle.
 * </ul>
 *
 * Of a replicated index, they only notice that it is missing or emptied. {@link KnownReplication} has its lag.
 *
 * @param upTo until when the source took writes
 * @param absences of the source. A reading does not age in them
 */
record CatchUpRules(DirectIndices direct, ClusterId source, ClusterId target, Instant upTo, Gaps absences) {

    /** New documents do not prove that none is missing, so they extend a comparison only by this much. */
    private static final Duration UNCOMPARED = Duration.ofHours(1);

    /**
     * @param partial comparisons with the remaining shards of the source, since the complete one
     * @param own the newest complete reading of the target
     * @return empty if the readings are too old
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
     * What the target lacks of the external indices. It is empty if the readings are too old.
     *
     * @param original the newest complete reading of the source. The target may have been down at that time
     */
    List<DataFact> findFacts(Reading complete, Reading original, @Nullable PartialReadings partial, Reading own) {
        Function<String, IndexData> now = name -> discountOwnWrites(index(complete, target, name),
                index(own, target, name), index(original, source, name));
        if (isFresh(original.at(), upTo, direct.maxAge())) {
            return findFacts(name -> index(original, source, name), original.at(), now);
        }
        // What the target lacked at the last comparison is still missing, unless it has arrived since.
        var earlier = findFacts(name -> index(original, source, name), original.at(),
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
     * A newer document does not prove that the target has caught up since it was compared, because a client may have
     * written it there. Its number of documents must show that too.
     */
    private static IndexData discountOwnWrites(IndexData compared, IndexData now, IndexData original) {
        return now.hasLessThan(compared) || now.all().count() >= original.due().count() ? now : compared;
    }

    private List<DataFact> findFacts(Function<String, IndexData> originals, Instant readAt,
            Function<String, IndexData> copies) {
        var facts = new ArrayList<DataFact>();
        for (var entry : direct.entries().stream().filter(entry -> !entry.isReplicated()).toList()) {
            var original = originals.apply(entry.name());
            var copy = copies.apply(entry.name());
            String behind = target + " is behind " + source + ": "
                    + copy.describeLoss(original).orElseGet(() -> copy.describeAmount(original));
            var lag = copy.findOverdue(original, entry.maxLag(), readAt)
                    .map(period -> absences.between(period.from(), period.to()))
                    .orElse(entry.maxLag());
            facts.add(new DataFact.Lag(lag, entry.maxLag(),
                    lag.compareTo(entry.maxLag()) > 0
                            ? behind
                            : target + " is at most " + Durations.text(entry.maxLag()) + " behind " + source));
            long missing = original.due().count() - copy.all().count();
            if (missing > 0) {
                facts.add(new DataFact.Missing(missing, original.due().count(), behind));
            } else if (copy.all().count() == 0 && original.all().count() > 0) {
                // Documents that are updated all the time are never due, so these may be old.
                facts.add(new DataFact.Unknown(behind));
            }
        }
        return facts;
    }

    /** Whether the remaining shards of the source were read from soon after the complete comparison until its end. */
    private boolean hasFollowed(Reading complete, PartialReadings partial) {
        return isFresh(complete.at(), partial.first(), UNCOMPARED) && isFresh(partial.last(), upTo, direct.maxAge());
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
                                        lastWrite,
                                        Duration.between(absences.before(lastWrite, entry.maxLag()), lastWrite)));
    }

    private DataVerdict compare(Function<String, IndexData> originals, Reading copy, Reading own) {
        var lags = new ArrayList<String>();
        for (var entry : direct.entries()) {
            String name = entry.name();
            var original = originals.apply(name);
            // The target may have lost an index since the source died.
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
