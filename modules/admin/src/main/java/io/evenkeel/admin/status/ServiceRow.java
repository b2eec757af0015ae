package io.evenkeel.admin.status;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.SearchFallback;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A service, including whether it could fail over now and whether its searches could fall back.
 *
 * @param active the cluster that receives the traffic
 * @param state the state of the active cluster
 * @param missingWrites the writes that a failover is about to leave behind, or has left; null if none is known
 * @param lastDrill null if the service has never had a drill
 */
public record ServiceRow(String name, String active, String other, boolean onPrimary, ClusterState state,
        Failover failover, FallbackRow fallback, @Nullable String missingWrites, @Nullable LastDrill lastDrill) {

    /** Whether the service would fail over if its active cluster failed now. */
    public enum Readiness {
        READY,
        /** It would fail over once an operator approves, as the policy requires. */
        NEEDS_APPROVAL,
        /** All gates pass now, but an alert says that the passive cluster may not be able to take over. */
        AT_RISK,
        /** It would fail over, but nothing checks that the passive cluster has the data. */
        UNCHECKED,
        /** All other gates pass, but the service is not armed. */
        DRY_RUN,
        /** The failover only has to wait for some time, such as the failover delay. */
        WAITING,
        BLOCKED
    }

    /**
     * The readiness for a failover, with its reason.
     *
     * @param notBefore the earliest time at which the block may end by itself; null if waiting does not end it
     */
    public record Failover(Readiness readiness, String reason, @Nullable Instant notBefore) {

        private boolean isPossible() {
            return switch (readiness) {
                case READY, NEEDS_APPROVAL, AT_RISK, UNCHECKED -> true;
                case DRY_RUN, WAITING, BLOCKED -> false;
            };
        }
    }

    public record LastDrill(String name, DrillRun.Status status, Instant startedAt) {}

    /**
     * Summarizes each service: its active cluster, its readiness for a failover, its fallback and its last drill.
     *
     * @param drills the drill runs of all services, oldest first
     */
    static List<ServiceRow> list(DecisionSnapshot decision, List<Service> services, List<DrillRun> drills) {
        var checks = decision.failovers();
        return services.stream().map(service -> of(decision, service, drills, checks)).toList();
    }

    private static ServiceRow of(DecisionSnapshot decision, Service service, List<DrillRun> drills,
            Function<Service, FailoverCheck> checks) {
        var lastDrill = drills.reversed()
                .stream()
                .filter(run -> run.service().equals(service.id()) && run.status() != DrillRun.Status.REFUSED)
                .map(run -> new LastDrill(run.drill(), run.status(), run.startedAt()))
                .findFirst();
        var active = decision.state().activeOrPrimary(service);
        var risk = decision.risks(service).stream().findFirst();
        var failover = check(decision, service, checks);
        if (failover.isPossible() && risk.isPresent()) {
            String approval = failover.readiness() == Readiness.NEEDS_APPROVAL ? "it needs your approval. Also: " : "";
            failover = new Failover(Readiness.AT_RISK, approval + risk.get().title(), null);
        }
        return new ServiceRow(service.id().value(), active.value(), service.other(active).value(),
                active.equals(service.primary()), decision.state().cluster(active).state(), failover,
                FallbackRow.of(decision.fallback(service)),
                describeMissingWrites(decision, service, active).orElse(null), lastDrill.orElse(null));
    }

    /** Describes the missing writes during an outage, and after a failover until the old cluster is rewound. */
    private static Optional<String> describeMissingWrites(DecisionSnapshot decision, Service service,
            ClusterId active) {
        var state = decision.state();
        var passive = service.other(active);
        if (state.cluster(active).state().failsSearches()) {
            return state.comparisons().about(service, passive, decision.asOf()).describeMissingWrites();
        }
        var known = state.services().get(service.id().value());
        var move = known == null ? null : known.status().move();
        var old = state.comparisons().replication(service, passive).orElse(null);
        if (move == null || move.isVerified() || old == null
                || old.reading().state() != ReplicationReading.State.REWINDING) {
            return Optional.empty();
        }
        return state.comparisons().about(service, active, decision.asOf()).describeMissingWrites();
    }

    private static Failover check(DecisionSnapshot decision, Service service, Function<Service, FailoverCheck> checks) {
        var known = decision.state().services().get(service.id().value());
        if (known != null && known.status().isSwitching() && decision.obstacles().isEmpty()) {
            return new Failover(Readiness.WAITING, "traffic is being moved", null);
        }
        try {
            return failover(checks.apply(service), decision.obstacles());
        } catch (IllegalStateException ruleError) {
            // If the failover rules throw for one service, report it as blocked, so that the status still shows the
            // rest of the fleet.
            return new Failover(Readiness.BLOCKED, String.valueOf(ruleError.getMessage()), null);
        }
    }

    private static Failover failover(FailoverCheck check, List<String> obstacles) {
        var decision = check.decision();
        if (check.needsOnlyApproval()) {
            return new Failover(Readiness.NEEDS_APPROVAL, "all other gates pass"
                    + check.service().describeUnchecked(check.other()).map(", but "::concat).orElse(""), null);
        }
        if (decision.verdict() != Verdict.ACT && decision.verdict() != Verdict.DRY_RUN) {
            return obstacles.isEmpty()
                    ? stopped(check)
                    : new Failover(Readiness.BLOCKED, obstacles.getFirst() + ". Also: " + decision.reason(), null);
        }
        if (!check.problems().isEmpty()) {
            return new Failover(Readiness.BLOCKED, check.problems().getFirst(), null);
        }
        var unchecked = check.service().describeUnchecked(check.other());
        return check.isYes()
                ? new Failover(unchecked.isEmpty() ? Readiness.READY : Readiness.UNCHECKED, decision.reason(), null)
                : new Failover(Readiness.DRY_RUN, decision.reason() + unchecked.map(". Also: "::concat).orElse(""),
                        null);
    }

    /** Reports a blocking gate as the reason, even if an earlier gate only defers. */
    private static Failover stopped(FailoverCheck check) {
        String approval = check.needsApproval() ? ". It also needs your approval" : "";
        var obstacles = check.obstacles();
        for (var gate : obstacles) {
            if (gate.blocks()) {
                return new Failover(gate.gate().isDryRun() ? Readiness.DRY_RUN : Readiness.BLOCKED,
                        describe(gate) + approval, gate.nextCheckAt());
            }
        }
        if (!check.problems().isEmpty()) {
            return new Failover(Readiness.BLOCKED, check.problems().getFirst(), null);
        }
        if (check.needsApproval()) {
            var first = obstacles.getFirst();
            return new Failover(Readiness.WAITING, describe(first) + approval, first.nextCheckAt());
        }
        return new Failover(Readiness.WAITING, check.decision().reason(), check.decision().nextCheckAt());
    }

    private static String describe(GateAnswer gate) {
        return gate.detail() + " (gate " + gate.gate() + ")";
    }

    boolean uses(String cluster) {
        return active.equals(cluster) || other.equals(cluster);
    }

    /** Returns whether the searches or writes of its clients are known to fail. */
    boolean isImpaired() {
        return switch (state) {
            case FAILED, OVERLOADED, QUORUM_LOST -> true;
            case HEALTHY, DEGRADED, UNKNOWN, RETIRED -> false;
        };
    }

    public boolean canFailOver() {
        return failover.isPossible();
    }

    boolean isUnchecked() {
        return failover.readiness() == Readiness.UNCHECKED;
    }

    public boolean canFallBack() {
        return fallback.availability() == SearchFallback.Availability.AVAILABLE;
    }

    public boolean isNormal() {
        return onPrimary && state == ClusterState.HEALTHY && failover.readiness() == Readiness.READY;
    }
}
