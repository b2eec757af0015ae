package io.evenkeel.core.health.event;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the clients of a cluster get, by the test searches of its last 20 probes. A majority of the vantages has
 * measured each number, or a worse one.
 *
 * @param failedPercent 0 to 100
 * @param errorPercent the same without timeouts and rejections, which load can cause
 * @param slowPercent served, but later than {@code slowAfter}; 0 to 100
 * @param latencyMillis mean of the searches that were served; null if none was
 * @param stillFailing whether searches of the newest probes have failed. The share needs a whole window to fall
 * @param badNodes names of nodes that answer their probes, but whose searches fail or are slow; at most 10
 */
public record SearchQuality(Finding finding, int failedPercent, int errorPercent, int slowPercent,
        @Nullable Integer latencyMillis, boolean stillFailing, List<String> badNodes) {

    /** Of a cluster that is FAILED or OVERLOADED. Its state says more than a finding would. */
    public static final SearchQuality OUTAGE = new SearchQuality(Finding.NONE, 100, 0, 0, null, true, List.of());

    public enum Finding {
        NONE,
        /** The shares are within their limit, but there are {@code badNodes}. */
        BAD_NODES,
        /** Slow and failed searches together exceed {@code maxBadPercent}. */
        SLOW,
        /** Failed searches alone exceed it. */
        FAILING;

        /** @param searches null if nothing was measured */
        public static Finding of(@Nullable SearchQuality searches) {
            return searches == null ? NONE : searches.finding();
        }

        public boolean harmsClients() {
            return this == SLOW || this == FAILING;
        }
    }

    public SearchQuality {
        badNodes = List.copyOf(badNodes);
    }

    /** Such as {@code 30 % failed, 0 % slow, mean 12 ms}. */
    public String describe() {
        return failedPercent + " % failed"
                + (latencyMillis == null ? "" : ", " + slowPercent + " % slow, mean " + latencyMillis + " ms");
    }
}
