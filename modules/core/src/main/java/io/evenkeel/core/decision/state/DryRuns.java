package io.evenkeel.core.decision.state;

import java.time.Instant;

/**
 * Incidents that an action would have answered if it had been armed, for one cluster or service.
 *
 * @param since time of the first one
 * @param newest id of the last one
 */
public record DryRuns(int times, Instant since, String newest) {

}
