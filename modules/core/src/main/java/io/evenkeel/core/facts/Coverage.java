package io.evenkeel.core.facts;

import io.evenkeel.core.text.Counts;
import org.jspecify.annotations.Nullable;

/**
 * How much of an index a comparison has read.
 *
 * @param documents in the larger copy
 * @param leftOut of these, the ones that could not be compared, such as log lines that one cluster no longer keeps
 * @param sampled the size of the random sample; null if all other documents were compared
 */
public record Coverage(long documents, long leftOut, @Nullable Long sampled) {

    public static Coverage all(long documents) {
        return new Coverage(documents, 0, null);
    }

    /** Each cluster expires its logs one index at a time, so a small part is normal. More than a quarter is not. */
    public boolean leavesOutMuch() {
        return leftOut > documents / 4;
    }

    /** The documents that the result speaks about. */
    public long covered() {
        return documents - leftOut;
    }

    /** The same, with more documents that could not be compared. */
    public Coverage without(long more) {
        return new Coverage(documents, Math.min(documents, leftOut + more), sampled);
    }

    /** Such as {@code sampled 3,000 of 52 million}, {@code compared 10 of 2,010} or {@code compared all 200}. */
    public String describe() {
        if (sampled != null) {
            return "sampled " + Counts.exact(sampled) + " of " + Counts.rounded(documents)
                    + (leftOut == 0 ? "" : ", left out " + Counts.rounded(leftOut));
        }
        return "compared " + (leftOut == 0 ? "all " : Counts.exact(covered()) + " of ") + Counts.exact(documents);
    }
}
