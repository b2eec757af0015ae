package io.evenkeel.core.decision.event;

/** What the gates say about an action. The verdict that does the most comes first. */
public enum Verdict {
    ACT,
    /** All other gates passed, but the cluster or service is not armed. */
    DRY_RUN,
    WAIT,
    REFUSE,
    /** The fault has ended, and needs no action any more. */
    CLOSED
}
