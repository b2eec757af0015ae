package io.evenkeel.core.action;

/** What Evenkeel can do about a failure. */
public enum Action {
    REPLACE_INSTANCE,
    FAIL_OVER,
    /** Move traffic out of a zone that fails. Evenkeel does not do this yet, it only pages. */
    ZONAL_SHIFT,
    /** Stop acting on a cluster, or at all. */
    FREEZE;

    /** The name on the command line. */
    public String label() {
        return switch (this) {
            case REPLACE_INSTANCE -> "replace";
            case FAIL_OVER -> "failover";
            case ZONAL_SHIFT -> "zonal-shift";
            case FREEZE -> "freeze";
        };
    }
}
