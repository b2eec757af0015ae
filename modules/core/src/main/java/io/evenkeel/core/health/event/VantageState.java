package io.evenkeel.core.health.event;

/** States of a vantage, as one cluster knows it. */
public enum VantageState {
    /** Expected, but has not reported yet. */
    JOINING,
    /** Its results count. */
    VOTING,
    /** No result for {@code staleAfter}: no vote. */
    SILENT,
    /** It doubts its own failures, or runs late: its failures don't count. */
    UNRELIABLE
}
