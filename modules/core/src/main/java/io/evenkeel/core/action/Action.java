package io.evenkeel.core.action;

/** What Evenkeel can do about a failure. */
public enum Action {
    REPLACE_INSTANCE, FAIL_OVER;

    /** The name on the command line. */
    public String label() {
        return switch (this) {
            case REPLACE_INSTANCE -> "replace";
            case FAIL_OVER -> "failover";

        };
    }
}
