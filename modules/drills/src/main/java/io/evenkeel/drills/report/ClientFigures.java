package io.evenkeel.drills.report;

import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.Ledger;
import io.evenkeel.drills.load.Round;
import io.evenkeel.drills.load.WriteKind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one client of a drill saw.
 *
 * @param outage the total time in which its searches or writes failed, from the fault until the recovery. This is its
 *     RTO
 * @param outageOnWayBack the same while traffic was switched back
 * @param rpo the time in which it has made the writes that are lost; null if they were not read back
 * @param moves how often it changed the cluster before the way back; null for a plain client
 * @param seconds one entry for each second in which it has started a round
 */
public record ClientFigures(String name, WriteKind kind, Duration outage, Duration outageOnWayBack,
        @Nullable Duration rpo, @Nullable Integer moves, Reads reads, Ledger.Counts writes, List<Second> seconds) {

    /**
     * @param fallback answered by the cluster that was not active
     * @param outdated answered, but without a write that is older than {@link Ledger#LATE_AFTER}
     * @param longestPause between two answers
     */
    public record Reads(int total, int failed, int fallback, int outdated, Duration longestPause) {

        /** @param rounds in the order of their starts */
        public static Reads of(List<Round> rounds) {
            return new Reads(rounds.size(), count(rounds, round -> round.answer().isEmpty()),
                    count(rounds, Round::isFallback), count(rounds, Round::isOutdated), longestPause(rounds));
        }

        private static Duration longestPause(List<Round> rounds) {
            if (rounds.isEmpty()) {
                return Duration.ZERO;
            }
            // Failures at either end are a pause too.
            var ends = Stream.of(rounds.getFirst().startedAt(), rounds.getLast().startedAt());
            return Stream.concat(ends, rounds.stream().flatMap(round -> round.answer().stream()).map(Round.Answer::at))
                    .sorted()
                    .gather(Gatherers.windowSliding(2))
                    .map(pair -> Duration.between(pair.getFirst(), pair.getLast()).truncatedTo(ChronoUnit.MILLIS))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /**
     * @param at seconds since the fault; negative before it
     * @param answered rounds whose search has worked
     * @param served those of them whose write has worked too
     */
    public record Second(long at, int rounds, int answered, int served, int outdated) {}

    /** @param recoveredAt null if the drill ended earlier */
    public static ClientFigures of(DrillClient.Plan plan, List<Round> all, Ledger.Counts writes,
            @Nullable Integer moves, Instant faultAt, @Nullable Instant recoveredAt) {
        // A new client may fail while it connects. The fault begins only after that warm-up.
        var rounds = all.reversed()
                .stream()
                .takeWhile(round -> round.isServed() || round.endedAt().isAfter(faultAt))
                .toList()
                .reversed();
        var lost = writes.lost();
        var outages = Round.outages(rounds.stream().filter(round -> round.endedAt().isAfter(faultAt)).toList());
        Predicate<Round.Outage> onWayBack = outage -> recoveredAt != null && !outage.from().isBefore(recoveredAt);
        return new ClientFigures(plan.name(), plan.writes(), total(outages.stream().filter(onWayBack.negate())),
                total(outages.stream().filter(onWayBack)),
                lost == null ? null : DrillClient.INTERVAL.multipliedBy(lost), moves, Reads.of(rounds), writes,
                seconds(rounds, faultAt));
    }

    private static Duration total(Stream<Round.Outage> outages) {
        return Duration.ofMillis(outages.map(Round.Outage::length).mapToLong(Duration::toMillis).sum());
    }

    private static List<Second> seconds(List<Round> rounds, Instant faultAt) {
        return rounds.stream()
                .collect(Collectors.groupingBy(round -> secondOf(round, faultAt), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(second -> new Second(second.getKey(), second.getValue().size(),
                        count(second.getValue(), round -> round.answer().isPresent()),
                        count(second.getValue(), Round::isServed), count(second.getValue(), Round::isOutdated)))
                .toList();
    }

    /** A round that the fault has interrupted did not fail before it. */
    private static long secondOf(Round round, Instant faultAt) {
        long second = Duration.between(faultAt, round.startedAt()).toSeconds();
        return round.isServed() ? second : Math.max(0, second);
    }

    private static int count(List<Round> rounds, Predicate<Round> wanted) {
        return (int) rounds.stream().filter(wanted).count();
    }
}
