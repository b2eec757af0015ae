package io.evenkeel.core.facts;

/** How many documents of an index a cluster may lack and still take over, because that is better than an outage. */
public final class Tolerance {

    private Tolerance() {}

    /** 1 % of the documents, or one. */
    public static long of(long documents) {
        return Math.max(1, documents / 100);
    }

    /** An index that lacks its only document is not tolerated. */
    public static boolean accepts(long missing, long documents) {
        return missing <= 0 || (missing <= of(documents) && missing < documents);
    }
}
