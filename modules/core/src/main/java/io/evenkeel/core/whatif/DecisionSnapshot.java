package io.evenkeel.core.whatif;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.SearchFallback;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * A snapshot of the state of the DECISION application, together with the policies in force.
 *
 * @param asOf the append time of the newest record that DECISION has processed, on the broker's clock
 * @param obstacles why no action would be carried out now, even if all gates pass
 * @param alerts the alerts that are firing
 */
public record DecisionSnapshot(DecisionState state, PolicySet policies, Instant asOf, List<String> obstacles,
        List<Alert> alerts) {

    public DecisionSnapshot {
        obstacles = List.copyOf(obstacles);
        alerts = List.copyOf(alerts);
    }

    /** Creates a snapshot without obstacles and alerts. */
    public DecisionSnapshot(DecisionState state, PolicySet policies, Instant asOf) {
        this(state, policies, asOf, List.of(), List.of());
    }

    /** Returns whether the searches of the service could fall back now. */
    public SearchFallback fallback(DecisionPolicy.Service service) {
        return SearchFallback.of(state, service, asOf);
    }

    /** Returns whether the service would fail over now. */
    public FailoverCheck failover(DecisionPolicy.Service service) {
        return failovers().apply(service);
    }

    /**
     * Like {@link #failover}, but faster for many services. All commands and endpoints use this method. The function is
     * not thread-safe.
     */
    public Function<DecisionPolicy.Service, FailoverCheck> failovers() {
        var checks = FailoverCheck.forMany(state, policies.decision(), asOf);
        return service -> checks.apply(service)
                .with(obstacles,
                        risks(service).stream()
                                .map(alert -> new FailoverCheck.Gap(alert.title(), findFix(alert, service)))
                                .toList());
    }

    /** An alert may suggest this very check, which would lead in a circle. */
    private static String findFix(Alert alert, DecisionPolicy.Service service) {
        return alert.nextCommand().equals(CommandLine.of(new Remedy.CheckFailover(service.id())))
                ? CommandLine.of(new Remedy.ExplainIncident(alert.key()))
                : alert.nextCommand();
    }

    /**
     * Returns the alerts which indicate that the passive cluster may be unable to take over, even if all gates pass.
     */
    public List<Alert> risks(DecisionPolicy.Service service) {
        var passive = service.other(state.activeOrPrimary(service));
        return alerts.stream().filter(alert -> AlertName.endangersFailover(alert, service.id(), passive)).toList();
    }
}
