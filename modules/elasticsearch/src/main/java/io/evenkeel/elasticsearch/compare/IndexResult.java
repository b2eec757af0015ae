package io.evenkeel.elasticsearch.compare;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.core.text.Counts;
import java.util.List;

/**
 * What a comparison of the documents of one index has found.
 *
 * @param primary the documents there; likewise {@code standby}
 * @param differing an estimate if the coverage is a sample
 * @param inFlight documents about which nothing is known, because their writes had not reached both clusters
 * @param lostInBoth of a sample of recent queued writes, those that neither cluster has
 * @param examples a few ids, and how they differ
 * @param limits what the comparison of this index cannot see, in sentences
 */
public record IndexResult(long primary, long standby, Coverage coverage, long differing, long inFlight, long lostInBoth,
        List<String> examples, List<String> limits) {

    public static final int EXAMPLES = 5;

    public IndexResult {
        requireNonNull(coverage);
        examples = List.copyOf(examples);
        limits = List.copyOf(limits);
    }

    /** The example for a difference that only the counts show. */
    public static String describeSurplus(long inPrimary, ClusterId primaryName, ClusterId standbyName) {
        return (inPrimary > 0 ? standbyName : primaryName) + " has " + Counts.exact(Math.abs(inPrimary), "document")
                + " fewer than " + (inPrimary > 0 ? primaryName : standbyName) + ". For the ids, compare with --full";
    }

    public boolean foundEqual() {
        return differing == 0 && lostInBoth == 0 && !coverage.leavesOutMuch();
    }

    /** False if the writes in flight could hide too much. */
    public boolean isConclusive() {
        return !Coverage.all(coverage.documents()).without(inFlight).leavesOutMuch();
    }

    public boolean coversAll() {
        return coverage.sampled() == null && coverage.leftOut() == 0 && inFlight == 0 && limits.isEmpty();
    }

    /** It says "equal" only if every document was compared. */
    public String summarize() {
        if (differing > 0) {
            return (coverage.sampled() == null ? "" : "about ") + Counts.exact(differing, "document")
                    + (differing == 1 ? " differs" : " differ");
        }
        if (lostInBoth > 0) {
            return "both clusters lack " + Counts.exact(lostInBoth, "recent write");
        }
        if (coverage.leavesOutMuch()) {
            return "too much was left out";
        }
        if (!isConclusive()) {
            return "too many writes are in flight";
        }
        return coversAll() ? "equal" : "no difference found";
    }

    /** The coverage, in which the writes in flight count as left out. */
    public String describeCoverage() {
        return coverage.without(inFlight).describe();
    }

    /** Such as {@code 2 documents differ (compared all 200)}. */
    public String describe() {
        return summarize() + " (" + describeCoverage() + ")";
    }
}
