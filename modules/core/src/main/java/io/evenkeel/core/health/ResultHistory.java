package io.evenkeel.core.health;

import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.FailureClass;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.probe.FailureReason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Applies the failure thresholds of a node to its recent probe results, in {@link #allowed}. By default, three refused
 * connections in a row allow a replacement.
 *
 * <p>
 * It packs the last {@value Threshold#MAX_WINDOW} scheduled results of one vantage point for one node into a long. Each
 * result takes 4 bits, with the newest in the lowest bits: 0 means no result, 1 a success, and any other value a
 * {@link FailureReason#code()}.
 */
public final class ResultHistory {

    static final long NONE = 0;

    private static final int BITS = 4;
    private static final long MASK = 0xF;
    private static final long SUCCESS = 1;
    private static final Map<Integer, FailureReason> BY_CODE = Arrays.stream(FailureReason.values())
            .collect(Collectors.toUnmodifiableMap(FailureReason::code, Function.identity()));

    private ResultHistory() {}

    static long succeeded(long history) {
        return history << BITS | SUCCESS;
    }

    static long failed(long history, FailureReason reason) {
        return history << BITS | reason.code();
    }

    /** Returns whether the history has no failure. */
    static boolean clean(long history) {
        for (long rest = history; rest != 0; rest >>>= BITS) {
            if ((rest & MASK) != SUCCESS) {
                return false;
            }
        }
        return true;
    }

    static boolean hasSuccess(long history) {
        for (long rest = history; rest != 0; rest >>>= BITS) {
            if ((rest & MASK) == SUCCESS) {
                return true;
            }
        }
        return false;
    }

    /** Returns how often a success was directly followed by a failure that suggests a dead process. */
    static int deaths(long history, NodePolicy policy) {
        int deaths = 0;
        for (long rest = history; rest != 0; rest >>>= BITS) {
            var reason = BY_CODE.get((int) (rest & MASK));
            if (reason != null && policy.of(reason).mayFollow() == Consequence.REPLACE
                    && (rest >>> BITS & MASK) == SUCCESS) {
                deaths++;
            }
        }
        return deaths;
    }

    /**
     * Returns the strongest action (nothing, alert or replace) that the probe results allow. A failure class reaches
     * its threshold of K of N if K of the last N results are failures that allow at least the same action. So three
     * overloads and one refused connection do not count as three refused connections.
     */
    static Consequence allowed(long history, NodePolicy policy) {
        var most = Consequence.NOTHING;
        for (long rest = history; rest != 0; rest >>>= BITS) {
            var reason = BY_CODE.get((int) (rest & MASK));
            if (reason == null) {
                continue;
            }
            var candidate = policy.of(reason);
            if (candidate.mayFollow().compareTo(most) > 0
                    && count(history, candidate, policy) >= candidate.threshold().failures()) {
                most = candidate.mayFollow();
            }
        }
        return most;
    }

    /** Lists the results, newest first, as {@code OK} or the name of a {@link FailureReason}. */
    static List<String> described(long history) {
        var results = new ArrayList<String>();
        for (long rest = history; rest != 0; rest >>>= BITS) {
            int code = (int) (rest & MASK);
            var reason = BY_CODE.get(code);
            results.add(reason == null ? "OK" : reason.name());
        }
        return results;
    }

    private static int count(long history, FailureClass wanted, NodePolicy policy) {
        int count = 0;
        long rest = history;
        for (int i = 0; i < wanted.threshold().window() && rest != 0; i++, rest >>>= BITS) {
            var reason = BY_CODE.get((int) (rest & MASK));
            if (reason != null && policy.of(reason).mayFollow().compareTo(wanted.mayFollow()) >= 0) {
                count++;
            }
        }
        return count;
    }
}
