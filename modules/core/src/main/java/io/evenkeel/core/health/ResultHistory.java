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
 * The last {@value Threshold#MAX_WINDOW} scheduled results of one vantage for one node: 4 bits each in a long, the
 * newest in the lowest bits. 0 is no result, 1 a success, otherwise {@link FailureReason#code()}.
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

    /** Whether there is no failure. */
    static boolean clean(long history) {
        for (long rest = history; rest != 0; rest >>>= BITS) {
            if ((rest & MASK) != SUCCESS) {
                return false;
            }
        }
        return true;
    }

    /**
     * The strongest action that the results allow. The threshold K of N of a class is reached if K of the last N
     * results are failures that allow at least the same action. So three overloads and one refusal do not count as
     * three refusals.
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

    /** Newest first: {@code OK} or a {@link FailureReason}. */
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
        for (int i = 0; i < wanted.threshold().of() && rest != 0; i++, rest >>>= BITS) {
            var reason = BY_CODE.get((int) (rest & MASK));
            if (reason != null && policy.of(reason).mayFollow().compareTo(wanted.mayFollow()) >= 0) {
                count++;
            }
        }
        return count;
    }
}
