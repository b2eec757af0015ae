package io.evenkeel.core.whatif;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.SearchFallback;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.policy.PolicySet;
import java.time.Instant;
import java.util.List;

/**
 * The state of DECISION and the policies in force.
 *
 * @param asOf append time of the newest record that DECISION has processed (broker clock)
 * @param obstacles why no action would be carried out now, whatever the gates answer
 * @param alerts that fire
 */
public record DecisionSnapshot(DecisionState state, PolicySet policies, Instant asOf, List<String> obstacles,
        List<Alert> alerts) {

    public DecisionSnapshot {
        obstacles = List.copyOf(obstacles);
        alerts = List.copyOf(alerts);
    }

    /** Without obstacles and alerts. */
    public DecisionSnapshot(DecisionState state, PolicySet policies, Instant asOf) {
        this(state, policies, asOf, List.of(), List.of());
    }

    /** Whether its searches could fall back now. */
    public SearchFallback fallback(DecisionPolicy.Service service) {
        return SearchFallback.of(state, service, asOf);
    }

    /** Whether the service would fail over now. Every command and endpoint asks this. */
    public FailoverCheck failover(DecisionPolicy.Service service) {
        return FailoverCheck.of(state, policies.decision(), service, asOf)
                .with(obstacles,
                        doubts(service).stream()
                                .map(alert -> new FailoverCheck.Gap(alert.title(), alert.nextCommand()))
                                .toList());
    }

    /** The alerts which say that the inactive cluster may not be able to take over, even if all gates pass. */
    public List<Alert> doubts(DecisionPolicy.Service service) {
        var inactive = service.other(state.activeOrPrimary(service));
        return alerts.stream().filter(alert -> AlertName.doubtsFailover(alert, service.id(), inactive)).toList();
    }
}
