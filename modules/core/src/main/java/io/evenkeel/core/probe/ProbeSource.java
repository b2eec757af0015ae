package io.evenkeel.core.probe;

import org.jspecify.annotations.Nullable;

/**
 * The agent that sent a result.
 *
 * @param vantage name of the vantage, the unit that votes
 * @param zone the vantage's zone
 * @param agent the process, {@code host/pid} or as configured; for people, not for votes
 * @param bootId new at every start of the agent; with {@code counter} it identifies duplicates and late results
 * @param counter from 1, for each boot id and target
 * @param doubt why the agent does not trust its own failures, such as {@code 40 of 40 targets of other clusters fail};
 *     null if it does
 */
public record ProbeSource(String vantage, String zone, String agent, String bootId, long counter,
        @Nullable String doubt) {

    public ProbeSource(String vantage, String zone, String agent, String bootId, long counter) {
        this(vantage, zone, agent, bootId, counter, null);
    }
}
