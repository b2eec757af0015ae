package io.evenkeel.core.decision;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking whether a service could fail over now.
 *
 * <p>
 * The check runs the real decision rules on a copy of the state, and assumes that all vantage points report the active
 * cluster as FAILED. A vantage point that is SILENT or UNRELIABLE still has no vote.
 *
 * @param active the cluster that serves the service now
 * @param activeState the real state of the active cluster
 * @param other the cluster that would serve the service after a failover or a failback
 * @param decision the hypothetical decision, with the result of each gate
 * @param problems the problems that {@code run} has found with Route 53, the DNS name or the standby
 * @param notChecked what only a real change could prove
 * @param notProtected the gaps in the protection, which exist even if the service could fail over
 */
public record FailoverCheck(Service service, ClusterId active, ClusterState activeState, ClusterId other,
        ClusterState otherState, ActionVerdict decision, List<String> problems, List<String> notChecked,
        List<Gap> notProtected) {

    /** A protection that the configuration turns off or that an alert calls into question, and how to fix it. */
    public record Gap(String text, String fix) {

        /**
         * Returns the gaps that follow from the configuration of the service.
         *
         * @param to the cluster that a failover would move traffic to
         */
        public static List<Gap> of(Service service, ClusterId to) {
            var gaps = new ArrayList<Gap>();
            var unchecked = service.describeUnchecked(to);
            if (unchecked.isPresent()) {
                gaps.add(new Gap(unchecked.get(), "replace checkData: false with the indices of the service"));
            }
            if (service.metric() != null && !service.hasRoute53Checks()) {
                gaps.add(new Gap(
                        "nothing moves traffic while Evenkeel is down or in dry run, because dns.route53Checks is off",
                        "when " + service.standby()
                                + " has the data, turn it on. In Terraform: standby_verified = true"));
            }
            return gaps;
        }
    }

    /** Runs the check on a copy of the state. The state does not change, and no action is requested. */
    public static FailoverCheck of(DecisionState state, DecisionPolicy policy, Service service, Instant now) {
        return forMany(state, policy, now).apply(service);
    }

    /**
     * Returns a function that gives the same result as {@link #of} for each service. The rules decide about all
     * services of a failed cluster together, so the function runs them only once for services with the same assumption.
     * The function is not thread-safe, and the state must not change while it is in use.
     */
    public static Function<Service, FailoverCheck> forMany(DecisionState state, DecisionPolicy policy, Instant now) {
        var simulated = new HashMap<Assumption, List<DecisionOutput>>();
        return service -> check(state, policy, service, now, simulated);
    }

    /** @param open the fault of the service if its cluster has really failed */
    private record Assumption(ClusterTransition failed, @Nullable Fault open) {

        List<DecisionOutput> simulate(DecisionState state, DecisionPolicy policy, Instant now) {
            var copy = AssumedFailure.beginIn(state, failed.cluster(), policy, now);
            // Clear the last verdict, so that a failure that was already decided is decided and published again.
            if (open != null) {
                copy.put(open.undecided());
            }
            return DecisionRules.simulate(copy, policy, new DecisionInput.ClusterChanged(failed), now);
        }
    }

    private static FailoverCheck check(DecisionState state, DecisionPolicy policy, Service service, Instant now,
            Map<Assumption, List<DecisionOutput>> simulated) {
        var active = state.activeOrPrimary(service);
        var cluster = state.cluster(active);
        var open = state.failover(service.id(), active).orElse(null);
        var failed = AssumedFailure.of(cluster,
                state.clock().gaps(active).before(now, policy.failover(service).after()), policy, now);
        String incident = open == null ? IncidentId.of(failed).toString() : open.incident();
        var outputs = simulated.computeIfAbsent(new Assumption(failed, open),
                assumption -> assumption.simulate(state, policy, now));
        var decision = findVerdict(outputs, service, incident, active);
        var traffic = state.traffic().get(service.id().value());
        var problems = new ArrayList<>(traffic == null
                ? List.of("Route 53 was not checked yet, which is normal in the first minute after a start. "
                        + "Otherwise check that the pipeline is running")
                : traffic.problems(now));
        if (service.placement().spansRegions()) {
            RegionLoss.ofActive(service, active, cluster.expectedVantages(), policy.safety().quorum())
                    .missingMajority()
                    .ifPresent(problems::add);
        }
        var other = service.other(active);
        return new FailoverCheck(service, active, cluster.state(), other, state.cluster(other).state(),
                assumed(decision, cluster, open != null), problems,
                traffic == null ? List.of() : traffic.check().notChecked(), Gap.of(service, other));
    }

    /**
     * Returns a copy with additional problems and gaps in the protection. The additional entries are more important, so
     * they are listed first.
     */
    public FailoverCheck with(List<String> obstacles, List<Gap> gaps) {
        return new FailoverCheck(service, active, activeState, other, otherState, decision,
                Stream.concat(obstacles.stream(), problems.stream()).toList(), notChecked,
                Stream.concat(gaps.stream(), notProtected.stream()).toList());
    }

    public boolean isYes() {
        return decision.verdict() == Verdict.ACT && problems.isEmpty();
    }

    /**
     * Returns whether the service would fail over as soon as an operator gives the approval that the policy requires.
     */
    public boolean needsOnlyApproval() {
        return problems.isEmpty() && needsApproval() && obstacles().isEmpty();
    }

    public boolean needsApproval() {
        return pending().contains(GateName.APPROVAL);
    }

    /** Returns the gates that would not pass even with the required approval. */
    public List<GateAnswer> obstacles() {
        var pending = pending();
        return decision.gates().stream().filter(gate -> !gate.isYes() && !gate.gate().awaitsApproval(pending)).toList();
    }

    private List<GateName> pending() {
        return decision.gates().stream().filter(gate -> !gate.isYes()).map(GateAnswer::gate).toList();
    }

    /** @param hasIncident false if the incident is only assumed, so that an operator cannot approve it */
    private static ActionVerdict assumed(ActionVerdict decided, ClusterSituation cluster, boolean hasIncident) {
        var gates = new ArrayList<GateAnswer>();
        for (var gate : decided.gates()) {
            if (gate.gate() == GateName.EVIDENCE && gate.isYes()) {
                gates.add(GateAnswer.yes(GateName.EVIDENCE,
                        "assumed: FAILED, and all " + cluster.expectedVantages().size()
                                + " vantage points see it; it is " + cluster.state() + " now"));
            } else if (!hasIncident && gate.remedies().stream().anyMatch(Remedy.Approve.class::isInstance)) {
                gates.add(gate.endedBy(List.of()));
            } else {
                gates.add(gate);
            }
        }
        return new ActionVerdict(decided.incident(), decided.subject(), decided.action(), decided.verdict(),
                decided.reason(), gates, decided.requestId(), decided.at(), decided.nextCheckAt(),
                decided.transitionVersion(), decided.policyRevision(), decided.factAges());
    }

    private static ActionVerdict findVerdict(List<DecisionOutput> outputs, Service service, String incident,
            ClusterId active) {
        for (var output : outputs) {
            if (output instanceof DecisionOutput.Decided(ActionVerdict verdict) && !verdict.gates().isEmpty()
                    && verdict.subject().equals(service.id().value()) && verdict.incident().equals(incident)) {
                return verdict;
            }
        }
        throw new IllegalStateException(
                "the rules published no decision for service " + service.id() + "; see the decisions on " + active);
    }

}
