package io.evenkeel.core.decision.state;

import java.time.Instant;

/**
 * Incidents that an action would have answered if it had been armed, for one cluster or service.
 *
 * @param since time of the first one; {@link Instant#EPOCH} when there was none
 * @param newest id of the last one
 */
public record DryRuns(int times, Instant since, String newest) {

    static final DryRuns NONE = new DryRuns(0, Instant.EPOCH, "");

    /** Counts each fault once. */
    public DryRuns including(Fault fault, Instant now) {
        return fault.judgement().dryRun() ? this : new DryRuns(times + 1, times == 0 ? now : since, fault.incident());
    }
}
