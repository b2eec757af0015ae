package io.evenkeel.core.data;

import java.time.Duration;

/**
 * One fact about the data of a cluster. Queued, replicated and external indices are all described by these kinds of
 * fact, and {@link Strictness} judges them.
 */
sealed interface DataFact {

    String UNKNOWN_LOSS = "may lack documents of any age";

    /** One line for operators, with the index and the numbers. */
    String detail();

    /**
     * The cluster lacks at most {@code lag} of writes.
     *
     * @param cost what clients would notice if traffic moved although the lag exceeds {@code maxLag}
     */
    record Lag(Duration lag, Duration maxLag, String detail, String cost) implements DataFact {

        boolean isExceeded() {
            return lag.compareTo(maxLag) > 0;
        }
    }

    /** Searches may still find documents that the source deleted up to {@code lag} ago. */
    record PendingDeletes(Duration lag, Duration maxLag, String detail) implements DataFact {}

    /** A comparison has found documents that the source has deleted, although their deletes are not pending. */
    record Undeleted(String detail) implements DataFact {}

    /** The number of missing or outdated documents in one index, among those that are older than its lag. */
    record Missing(long missing, long documents, String detail) implements DataFact {}

    /** The number of documents in one index that differ in any way. Surplus documents count too. */
    record Differing(long differing, long documents, String detail) implements DataFact {}

    /**
     * The cluster's data is not just an older version of its source's data, because it is being synced, restored or
     * rewound.
     *
     * @param cost what clients would notice if traffic moved anyway
     */
    record OtherHistory(String detail, String cost) implements DataFact {

        OtherHistory(String detail) {
            this(detail, UNKNOWN_LOSS);
        }
    }

    /** An index is not being kept in sync. Any data that clients would miss because of that is a separate fact. */
    record OutOfSync(String detail) implements DataFact {}

    /**
     * An alias is missing, or a field has another type, so some searches would fail.
     *
     * @param predatesOutage whether the difference has outlasted its grace period while the source worked. Otherwise an
     *     outage may have interrupted a deployment
     */
    record BrokenSearches(boolean predatesOutage, String detail) implements DataFact {}

    /** The two clusters have not been compared recently. Other readings show how much data the cluster lacks. */
    record NotCompared(String detail) implements DataFact {}

    /** No reading shows how much data the cluster lacks. */
    record Unknown(String detail) implements DataFact {}
}
