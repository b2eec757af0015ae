package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Activity;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.facts.ReplicatedData.Shortfall;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.ReplicationReading.Problem;
import io.evenkeel.core.facts.Tolerance;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a report small, even with thousands of shards. What it leaves out is never worse than what it keeps, so the
 * verdict can only become stricter.
 */
final class ReportLimits {

    /** How many lags may list their pauses. Further lags are reported without them, which can only overstate them. */
    private static final int LAGS_WITH_PAUSES = 20;
    /** How many indices are named for each cause of a flaw, and for each state of a problem. */
    private static final int INDICES_NAMED = 5;

    /** The lags that can be merged without losing the evidence that excuses them. */
    private record Group(String entry, boolean hasAlias, List<Gaps.Gap> pauses, boolean failsReads) {}

    private ReportLimits() {}

    /** Merges the lags of each {@link Group} into one, which names the index that is furthest behind. */
    static List<Lag> merge(Stream<Lag> lags) {
        var groups = new LinkedHashMap<Group, Lag>();
        for (var lag : lags.toList()) {
            var activity = lag.activity();
            boolean fits = groups.size() < LAGS_WITH_PAUSES || groups.containsKey(groupOf(lag));
            var kept = fits
                    ? lag
                    : lag.with(lag.uncopied(), new Activity(activity.lastWriteAt(), List.of(), activity.failedReads()));
            groups.merge(groupOf(kept), kept, ReportLimits::merge);
        }
        return List.copyOf(groups.values());
    }

    private static Group groupOf(Lag lag) {
        return new Group(lag.entry(), lag.hasAlias(), lag.activity().pauses(), lag.activity().failedReads() != null);
    }

    private static Lag merge(Lag one, Lag other) {
        var oldest = Collections.min(List.of(one, other),
                Comparator.comparing(Lag::writesAsOf).thenComparing(lag -> lag.name() == null));
        var lastWriteAt = latest(one.activity().lastWriteAt(), other.activity().lastWriteAt());
        var failedReads = one.activity().failedReads();
        if (failedReads != null) {
            failedReads = failedReads.overlap(requireNonNull(other.activity().failedReads())).orElse(null);
        }
        return new Lag(one.entry(), oldest.name(), one.hasAlias(), oldest.writesAsOf(),
                Collections.min(List.of(one.deletesAsOf(), other.deletesAsOf())), oldest.uncopied(),
                new Activity(lastWriteAt, one.activity().pauses(), failedReads));
    }

    private static @Nullable Instant latest(@Nullable Instant one, @Nullable Instant other) {
        if (one == null) {
            return other;
        }
        return other != null && other.isAfter(one) ? other : one;
    }

    /** See {@link #findWorst(Stream, Function)}. */
    static List<Flaw> findWorst(Stream<Flaw> flaws) {
        return findWorst(flaws, _ -> "");
    }

    /**
     * Returns the worst few flaws for each cause. It prefers those that block a failover, then those with undeleted
     * documents, and then those with the most missing documents.
     *
     * @param entryOf returns the entry of a flaw's index. Whether an index without an alias matters depends on its
     *     entry
     */
    static List<Flaw> findWorst(Stream<Flaw> flaws, Function<Flaw, String> entryOf) {
        var worstFirst = Comparator.comparing((Flaw flaw) -> Tolerance.accepts(flaw.missing(), flaw.documents()))
                .thenComparing(flaw -> flaw.undeleted() == null)
                .thenComparing(Flaw::missing, Comparator.reverseOrder());
        var seen = new HashSet<List<?>>();
        var counts = new HashMap<List<?>, Integer>();
        var kept = new ArrayList<Flaw>();
        for (var flaw : flaws.sorted(worstFirst).toList()) {
            if (seen.add(Arrays.asList(flaw.cause(), flaw.index()))
                    && counts.merge(List.of(flaw.cause(), flaw.hasAlias() ? "" : entryOf.apply(flaw), flaw.hasAlias()),
                            1, Integer::sum) <= INDICES_NAMED) {
                kept.add(flaw);
            }
        }
        return kept;
    }

    /** Returns the few names that lack the most documents, among those with an alias and among those without. */
    static List<Shortfall> findWorstShortfalls(List<Shortfall> shortfalls, Function<String, String> entryOf) {
        var counts = new HashMap<List<?>, Integer>();
        var kept = new ArrayList<Shortfall>();
        var worstFirst = Comparator.comparingLong((Shortfall each) -> each.found() - each.expected());
        for (var each : shortfalls.stream().sorted(worstFirst).toList()) {
            var group = List.of(each.hasAlias(), each.hasAlias() ? "" : entryOf.apply(each.name()));
            if (counts.merge(group, 1, Integer::sum) <= INDICES_NAMED) {
                kept.add(each);
            }
        }
        return kept;
    }

    /**
     * Returns the first few problems of each state, and those of the whole service and of each index that the data
     * names.
     */
    static List<Problem> limit(List<Problem> problems, @Nullable ReplicatedData data) {
        var named = new HashSet<@Nullable String>();
        named.add(null);
        if (data != null) {
            data.lags().forEach(lag -> named.add(lag.name()));
            data.flaws().forEach(flaw -> named.add(flaw.index()));
            data.shortfalls().forEach(shortfall -> named.add(shortfall.name()));
        }
        var seen = new HashSet<List<?>>();
        var counts = new EnumMap<ReplicationReading.State, Integer>(ReplicationReading.State.class);
        var kept = new ArrayList<Problem>();
        for (var problem : problems) {
            if (seen.add(Arrays.asList(problem.state(), problem.index()))
                    && (counts.merge(problem.state(), 1, Integer::sum) <= INDICES_NAMED
                            || named.contains(problem.index()))) {
                kept.add(problem);
            }
        }
        return kept;
    }
}
