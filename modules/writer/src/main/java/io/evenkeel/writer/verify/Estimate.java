package io.evenkeel.writer.verify;

import io.evenkeel.core.facts.QueueReading;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * An estimate of how many documents differ, and of how many are wrong or lacking in each copy.
 *
 * @param wrong one value per copy, primary first. See {@link QueueReading.Comparison}, which also describes
 *     {@code lacking}
 */
record Estimate(long differing, List<Long> wrong, List<Long> lacking) {

    static final Estimate NONE = new Estimate(0, List.of(0L, 0L), List.of(0L, 0L));

    static Estimate of(List<InspectedCopy> copies, List<ExplainedDifference> findings,
            ToDoubleFunction<ExplainedDifference> weight) {
        ToLongFunction<Predicate<ExplainedDifference>> count =
                kind -> Math.round(findings.stream().filter(kind).mapToDouble(weight).sum());
        return new Estimate(count.applyAsLong(_ -> true),
                copies.stream().map(copy -> count.applyAsLong(finding -> finding.countsAgainst(copy))).toList(),
                copies.stream().map(copy -> count.applyAsLong(finding -> finding.isLackingIn(copy))).toList());
    }

    /** Scales the findings so that together they represent this total number of differences. */
    static Estimate scaled(List<InspectedCopy> copies, List<ExplainedDifference> findings, long total) {
        return of(copies, findings, _ -> (double) total / findings.size());
    }

    /**
     * Estimates the differences from a difference in the document counts. The findings in which the same copy has the
     * extra document show which copy is at fault. Without such findings, both copies are suspect.
     *
     * @param surplus how many more documents the primary has. Negative if the standby has more
     */
    static Estimate ofSurplus(List<InspectedCopy> copies, List<ExplainedDifference> findings, long surplus) {
        long gap = Math.abs(surplus);
        var alike = findings.stream()
                .filter(finding -> finding.difference().surplusLeft() == Long.signum(surplus))
                .toList();
        return alike.isEmpty()
                ? new Estimate(gap, List.of(gap, gap), List.of(Math.max(0, -surplus), Math.max(0, surplus)))
                : scaled(copies, alike, gap);
    }

    /** Combines two estimates by their maximum, not their sum, because both may include the same differences. */
    Estimate max(Estimate other) {
        return new Estimate(Math.max(differing, other.differing), max(wrong, other.wrong), max(lacking, other.lacking));
    }

    private static List<Long> max(List<Long> one, List<Long> other) {
        return IntStream.range(0, one.size()).mapToObj(side -> Math.max(one.get(side), other.get(side))).toList();
    }
}
