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
 * The measurements of one client in a drill.
 *
 * @param outage the total time in which its searches or writes failed, from the fault until the recovery. This is its
 *     RTO
 * @param outageOnWayBack the same during the failback
 * @param rpo the time span in which it made the writes that were lost; null if the writes were not read back
 * @param moves how often it switched clusters before the failback; null for a plain client
 * @param seconds one entry for each second in which it started a round (one search and one write)
 */
public record ClientFigures(String name, WriteKind kind, Duration outage, Duration outageOnWayBack,
        @Nullable Duration rpo, @Nullable Integer moves, Reads reads, Ledger.Counts writes, List<Second> seconds) {

    /**
     * The search statistics of a client.
     *
     * @param fallback searches that the passive cluster served
     * @param outdated successful searches that lacked a write older than {@link Ledger#LATE_AFTER}
     * @param longestPause the longest time between two successful searches
     */
    public record Reads(int total, int failed, int fallback, int outdated, Duration longestPause) {

        /**
         * Counts a client's failed, fallback and outdated searches, and finds its longest pause.
         *
         * @param rounds ordered by their start
         */
        public static Reads of(List<Round> rounds) {
            return new Reads(rounds.size(), count(rounds, round -> round.answer().isEmpty()),
                    count(rounds, Round::isFallback), count(rounds, Round::isOutdated), longestPause(rounds));
        }

        private static Duration longestPause(List<Round> rounds) {
            if (rounds.isEmpty()) {
                return Duration.ZERO;
            }
            // Failures at the start or at the end also count as a pause.
            var ends = Stream.of(rounds.getFirst().startedAt(), rounds.getLast().startedAt());
            return Stream
                    .concat(ends,
                            rounds.stream().flatMap(round -> round.answer().stream()).map(Round.SearchOutcome::at))
                    .sorted()
                    .gather(Gatherers.windowSliding(2))
                    .map(pair -> Duration.between(pair.getFirst(), pair.getLast()).truncatedTo(ChronoUnit.MILLIS))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /**
     * Counts the rounds that started in one second. A round is one search and one write.
     *
     * @param at seconds since the fault; negative before it
     * @param answered rounds whose search succeeded
     * @param served rounds whose search and write both succeeded in time
     */
    public record Second(long at, int rounds, int answered, int served, int outdated) {}

    /**
     * Computes a client's outage times and data loss from the searches and writes that it sent during the drill.
     *
     * @param recoveredAt null if the drill ended before the recovery
     */
    public static ClientFigures of(DrillClient.Plan plan, List<Round> all, Ledger.Counts writes,
            @Nullable Integer moves, Instant faultAt, @Nullable Instant recoveredAt) {
        // Drop the rounds up to the last failure before the fault. A new client may fail while it connects, and the
        // fault begins only after that warm-up.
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

    /** A round that the fault interrupted is counted at the fault, so that no failure appears before it. */
    private static long secondOf(Round round, Instant faultAt) {
        long second = Duration.between(faultAt, round.startedAt()).toSeconds();
        return round.isServed() ? second : Math.max(0, second);
    }

    private static int count(List<Round> rounds, Predicate<Round> wanted) {
        return (int) rounds.stream().filter(wanted).count();
    }
}
