package io.evenkeel.core.probe;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the agent that published a result.
 *
 * @param vantage the name of the vantage point, which is the unit that votes
 * @param zone the zone of the vantage point
 * @param agent the name of the process, {@code host/pid} or as configured; for display, not for voting
 * @param bootId changes each time the agent starts. Together with {@code counter}, it identifies duplicates and late
 *     results
 * @param counter starts at 1 for each boot id and target
 * @param unreliableReason why the agent distrusts its own failures, such as
 *     {@code 40 of 40 targets of other clusters fail}, or null if it trusts them
 */
public record ProbeSource(String vantage, String zone, String agent, String bootId, long counter,
        @Nullable String unreliableReason) {

    public ProbeSource(String vantage, String zone, String agent, String bootId, long counter) {
        this(vantage, zone, agent, bootId, counter, null);
    }
}
