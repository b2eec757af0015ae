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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Could a service fail over now? Asks the rules what they would decide if all vantages reported that the active cluster
 * has FAILED. A vantage that is SILENT or UNRELIABLE still has no vote.
 *
 * @param active the cluster that serves the service now
 * @param activeState its real state
 * @param other the cluster that would serve it after a failover or a failback
 * @param decision the assumed decision with each gate's answer
 * @param problems with Route 53, the service's name or the standby, as {@code run} has found them
 * @param notChecked what only a change would prove
 * @param notProtected what the configuration leaves out or an alert doubts, even if the answer is yes
 */
public record FailoverCheck(Service service, ClusterId active, ClusterState activeState, ClusterId other,
        ClusterState otherState, ActionVerdict decision, List<String> problems, List<String> notChecked,
        List<Gap> notProtected) {

    /** A protection that the configuration turns off, or that an alert doubts. */
    public record Gap(String text, String fix) {

        /** @param to the cluster that a failover would use */
        public static List<Gap> of(Service service, ClusterId to) {
            var gaps = new ArrayList<Gap>();
            service.describeUnchecked(to)
                    .ifPresent(text -> gaps
                            .add(new Gap(text, "replace checkData: false with the indices of the service")));
            if (service.metric() != null && !service.hasRoute53Checks()) {
                gaps.add(new Gap(
                        "nothing moves traffic while Evenkeel is down or in dry run, because dns.route53Checks is off",
                        "when " + service.standby()
                                + " has the data, turn it on. In Terraform: standby_verified = true"));
            }
            return gaps;
        }
    }

    /** Evaluates a copy: the state stays as it is, and nothing is requested. */
    public static FailoverCheck of(DecisionState state, DecisionPolicy policy, Service service, Instant now) {
        var active = state.activeOrPrimary(service);
        var cluster = state.cluster(active);
        var open = state.failover(service.id(), active);
        var failed = AssumedFailure.of(cluster,
                state.clock().gaps(active).before(now, policy.failover(service).after()), policy, now);
        String incident = open.map(Fault::incident).orElseGet(() -> IncidentId.of(failed).toString());
        var copy = state.copy();
        // Only the failover delay is assumed to have passed. The cluster has taken writes until now.
        copy.comparisons().noteOutage(AssumedFailure.of(cluster, now, policy, now));
        // Clears the newest verdict, so that a failure that was decided already is decided and published again.
        open.ifPresent(fault -> copy.put(fault.undecided()));
        var decision = DecisionRules.apply(copy, policy, new DecisionInput.ClusterChanged(failed), now)
                .stream()
                .flatMap(FailoverCheck::decided)
                .filter(decided -> !decided.gates().isEmpty() && decided.subject().equals(service.id().value())
                        && decided.incident().equals(incident))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the rules published no decision for service "
                        + service.id() + "; see the decisions on " + active));
        var traffic = state.traffic().get(service.id().value());
        var problems = new ArrayList<>(traffic == null
                ? List.of("Route 53 was not checked yet. Check the processes of evenkeel run")
                : traffic.problems(now));
        if (service.placement().spansRegions()) {
            RegionLoss.ofActive(service, active, cluster.expectedVantages()).missingMajority().ifPresent(problems::add);
        }
        var other = service.other(active);
        return new FailoverCheck(service, active, cluster.state(), other, state.cluster(other).state(),
                assumed(decision, cluster), problems, traffic == null ? List.of() : traffic.check().notChecked(),
                Gap.of(service, other));
    }

    /** The same answer, with problems and gaps that are more important than its own. */
    public FailoverCheck with(List<String> obstacles, List<Gap> gaps) {
        return new FailoverCheck(service, active, activeState, other, otherState, decision,
                Stream.concat(obstacles.stream(), problems.stream()).toList(), notChecked,
                Stream.concat(gaps.stream(), notProtected.stream()).toList());
    }

    public boolean isYes() {
        return decision.verdict() == Verdict.ACT && problems.isEmpty();
    }

    /**
     * Whether the service would fail over as soon as an operator approves, which the policy requires. The same approval
     * overrides the gate witness.
     */
    public boolean needsOnlyApproval() {
        var blocking = decision.gates().stream().filter(gate -> !gate.isYes()).map(GateAnswer::gate).toList();
        return problems.isEmpty() && blocking.contains(GateName.APPROVAL)
                && List.of(GateName.APPROVAL, GateName.WITNESS).containsAll(blocking);
    }

    private static ActionVerdict assumed(ActionVerdict decided, ClusterSituation cluster) {
        var gates = decided.gates()
                .stream()
                .map(gate -> gate.gate() == GateName.EVIDENCE && gate.isYes()
                        ? GateAnswer.yes(GateName.EVIDENCE,
                                "assumed: FAILED, and all " + cluster.expectedVantages().size()
                                        + " vantages see it; it is " + cluster.state() + " now")
                        : gate)
                .toList();
        return new ActionVerdict(decided.incident(), decided.subject(), decided.action(), decided.verdict(),
                decided.reason(), gates, decided.requestId(), decided.at(), decided.nextCheckAt(),
                decided.transitionVersion(), decided.policyRevision(), decided.factAges());
    }

    private static Stream<ActionVerdict> decided(DecisionOutput output) {
        return output instanceof DecisionOutput.Decided(ActionVerdict verdict) ? Stream.of(verdict) : Stream.empty();
    }

}
