package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.ExternalIndices;
import io.evenkeel.core.decision.state.Comparisons.PartialReadings;
import io.evenkeel.core.decision.state.Comparisons.Reading;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.text.Times;
import io.evenkeel.core.time.Durations;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Judges by the readings of one vantage whether a cluster has the external indices. It must have had them at the last
 * complete comparison. A source that dies in steps cannot be compared for a while before its end. So if that comparison
 * is too old, one of these must show that the cluster has kept up since:
 * <ul>
 * <li>It has what the remaining shards of the source have.
 * <li>The source cannot be read at all, but each index still gets new documents, or was idle.
 * </ul>
 *
 * @param upTo until when the source took writes
 * @param absences of the source. A reading does not age in them
 */
record CatchUpRules(ExternalIndices external, ClusterId source, ClusterId target, Instant upTo, Gaps absences) {

    /** New documents do not prove that none is missing, so they extend a comparison only by this much. */
    private static final Duration UNCOMPARED = Duration.ofHours(1);

    /**
     * @param partial comparisons with the remaining shards of the source, since the complete one
     * @param own the newest complete reading of the target
     * @return empty if the readings are too old
     */
    Optional<DataVerdict> judge(Reading complete, @Nullable PartialReadings partial, Reading own) {
        var verdict = compare(name -> index(complete, source, name), complete, own);
        if (isFresh(complete.at(), upTo, external.maxAge())) {
            return Optional.of(verdict);
        }
        if (!verdict.allowsMove()) {
            return Optional.empty();
        }
        if (partial != null && isFresh(complete.at(), partial.first(), UNCOMPARED)
                && isFresh(partial.last(), upTo, external.maxAge())) {
            return Optional.of(compare(partial.seen()::index, own, own));
        }
        return hasKeptUp(complete, own)
                ? Optional.of(new DataVerdict.CaughtUp(
                        target + " was complete at " + Times.minute(complete.at(), upTo) + ", and has kept up since"))
                : Optional.empty();
    }

    /**
     * Whether the target was 99 % complete in the hour before the source stopped, and is so now.
     *
     * @param original the newest complete reading of the source. The target may have been down at that time
     */
    boolean isNearlyComplete(Reading complete, Reading original, Reading own) {
        return isFresh(complete.at(), upTo, KnownQueue.COMPARISON_COUNTS)
                && isFresh(original.at(), upTo, external.maxAge()) && hasNearlyAll(complete, complete)
                && hasNearlyAll(original, own);
    }

    private boolean hasNearlyAll(Reading original, Reading copy) {
        return external.entries()
                .stream()
                .allMatch(entry -> index(copy, target, entry.name())
                        .hasNearlyAllOf(index(original, source, entry.name()), entry.maxLag()));
    }

    private boolean isFresh(Instant readAt, Instant at, Duration maxAge) {
        return absences.between(readAt, at).compareTo(maxAge) <= 0;
    }

    private boolean hasKeptUp(Reading complete, Reading own) {
        var lastWrite = own.at().isBefore(upTo) ? own.at() : upTo;
        return isFresh(complete.at(), upTo, UNCOMPARED) && isFresh(own.at(), upTo, external.maxAge())
                && external.entries()
                        .stream()
                        .allMatch(entry -> index(own, target, entry.name()).hasKeptUp(
                                index(complete, source, entry.name()), lastWrite,
                                Duration.between(absences.before(lastWrite, entry.maxLag()), lastWrite)));
    }

    private DataVerdict compare(Function<String, IndexData> originals, Reading copy, Reading own) {
        var lags = new ArrayList<String>();
        for (var entry : external.entries()) {
            String name = entry.name();
            var original = originals.apply(name);
            // The target may have lost an index since the source died.
            index(own, target, name).describeLoss(original)
                    .or(() -> index(copy, target, name).describeLag(original, entry.maxLag()))
                    .ifPresent(lags::add);
        }
        return lags.isEmpty()
                ? new DataVerdict.CaughtUp(
                        target + " is at most " + Durations.text(external.longestLag()) + " behind " + source)
                : new DataVerdict.Behind(target + " is behind " + source + ": " + String.join("; ", lags));
    }

    private static IndexData index(Reading reading, ClusterId cluster, String name) {
        return reading.comparison()
                .side(cluster)
                .map(side -> side.index(name))
                .orElseGet(() -> IndexData.missing(name));
    }
}
