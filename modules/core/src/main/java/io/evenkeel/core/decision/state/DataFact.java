package io.evenkeel.core.decision.state;

import java.time.Duration;

/**
 * One fact about what a cluster lacks. Queued, replicated and external indices all supply these few facts, and
 * {@link SurvivorRule} judges them.
 */
sealed interface DataFact {

    /** One line for operators, with the numbers. */
    String detail();

    /** The cluster lacks the writes of at most this period. */
    record Lag(Duration lag, Duration maxLag, String detail) implements DataFact {}

    /** Of the documents of one index that are older than its lag, so many are missing or outdated. */
    record Missing(long missing, long documents, String detail) implements DataFact {}

    /** The cluster's shards do not continue the history of the source: it is being filled, restored or rewound. */
    record OtherHistory(String detail) implements DataFact {}

    /** No reading shows how much is missing. */
    record Unknown(String detail) implements DataFact {}
}
