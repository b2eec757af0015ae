package io.evenkeel.core.data;

import io.evenkeel.core.facts.Tolerance;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How much a cluster may lack for each kind of move. The less urgent a move is, the less it tolerates.
 *
 * <pre>
 *                  LEAVE_FAILED  FALLBACK  IN_SYNC  LEAVE_WORKING  SWITCH
 * Lag              maxLag        maxLag    maxLag   maxLag         maxLag
 * PendingDeletes   passes        maxLag    maxLag   maxLag         maxLag
 * Undeleted        passes        blocks    blocks   blocks         blocks
 * Missing          1 %           1 %       1 %      1 %            blocks
 * Differing        passes        passes    passes   1 %            blocks
 * BrokenSearches   if old        blocks    passes   blocks         blocks
 * OutOfSync        passes        passes    blocks   blocks         blocks
 * NotCompared      passes        passes    blocks   blocks         blocks
 * OtherHistory     blocks        blocks    blocks   blocks         blocks
 * Unknown          blocks        blocks    blocks   blocks         blocks
 * </pre>
 *
 * <p>
 * {@link Tolerance} defines the 1 %. Broken searches are old if they predate the outage. The reasons for the table are
 * in docs/understand/design.md.
 */
public enum Strictness {
    /**
     * Any move away from a FAILED cluster. Only missing data and searches that are known to break block it, because a
     * small loss is better than an outage.
     */
    LEAVE_FAILED,
    /** Searches fall back to the cluster. They also do that while the active cluster is healthy. */
    FALLBACK,
    /**
     * The cluster follows its source. The status shows this verdict, and an automatic rewind needs it for the moment
     * when the cluster received the traffic.
     */
    IN_SYNC,
    /** An automatic failover from a cluster that still serves some searches. */
    LEAVE_WORKING,
    /** A planned switch or a failback. An operator has time to repair the data first. */
    SWITCH;

    /** Returns the verdict. It has the details of the facts that block, or the lags and losses if none blocks. */
    DataVerdict judge(List<DataFact> facts) {
        var blocking = facts.stream().filter(this::blocks).toList();
        if (blocking.isEmpty()) {
            return new DataVerdict.CaughtUp(join(
                    facts.stream().filter(fact -> fact instanceof DataFact.Lag || fact instanceof DataFact.Missing)));
        }
        String detail = join(blocking.stream());
        boolean isUnknown = blocking.stream()
                .allMatch(fact -> fact instanceof DataFact.Unknown || fact instanceof DataFact.NotCompared);
        return isUnknown ? new DataVerdict.Unknown(detail) : new DataVerdict.Behind(detail);
    }

    boolean blocks(DataFact fact) {
        return switch (fact) {
            case DataFact.Lag lag -> lag.isExceeded();
            case DataFact.PendingDeletes(var lag, var maxLag, _) -> this != LEAVE_FAILED && lag.compareTo(maxLag) > 0;
            case DataFact.Undeleted _ -> this != LEAVE_FAILED;
            case DataFact.Missing(long missing, long documents, _) ->
                this == SWITCH ? missing > 0 : !Tolerance.accepts(missing, documents);
            case DataFact.Differing(long differing, long documents, _) ->
                this == SWITCH ? differing > 0 : this == LEAVE_WORKING && !Tolerance.accepts(differing, documents);
            case DataFact.BrokenSearches(boolean predatesOutage, _) ->
                this == LEAVE_FAILED ? predatesOutage : this != IN_SYNC;
            case DataFact.OutOfSync _,
                    DataFact.NotCompared _ -> !assumesFailure();
            case DataFact.OtherHistory _,
                    DataFact.Unknown _ -> true;
        };
    }

    /** Returns whether the question is if the cluster could take over from a dead one. */
    boolean assumesFailure() {
        return this == LEAVE_FAILED || this == FALLBACK;
    }

    private static String join(Stream<DataFact> facts) {
        return facts.map(DataFact::detail).distinct().collect(Collectors.joining("; "));
    }
}
