package io.evenkeel.core.whatif;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.decision.state.NodeSituation;
import io.evenkeel.core.health.ClusterHealth;
import io.evenkeel.core.health.EvaluationTime;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.HealthOutput;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.ProbeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates the probe results that the vantage points of one cluster would report, and applies the rules of the HEALTH
 * application to them. A vantage point that has no vote now reports nothing.
 */
final class WatchedCluster {

    /**
     * The number of probe rounds that {@link #warmUp} simulates. The rules remember 16 probe results per vantage point,
     * so one round more replaces them all.
     */
    private static final int ROUNDS_BEFORE = 17;
    private static final Outcome HEALTHY = new Outcome.Success();
    private static final Outcome REFUSED = new Outcome.Failure(FailureReason.CONNECT_REFUSED, "assumed");

    private final ClusterLossModel cluster;
    private final HealthPolicy policy;
    private final Duration interval;
    private final ClusterHealth health;
    private final List<Vantage> voting;
    private final List<HealthOutput> outputs = new ArrayList<>();
    private @Nullable EvaluationTime moment;
    private long counter;
    private long probeDue;

    WatchedCluster(ClusterLossModel cluster, HealthPolicy policy, Duration interval) {
        this.cluster = cluster;
        this.policy = policy;
        this.interval = interval;
        health = new ClusterHealth(situation().cluster());
        voting = situation().expectedVantages()
                .stream()
                .filter(vantage -> situation().vantages()
                        .getOrDefault(vantage.name(), VantageState.VOTING) == VantageState.VOTING)
                .toList();
    }

    private ClusterSituation situation() {
        return cluster.situation();
    }

    /**
     * Brings the health rules to the cluster's current state, by feeding them the probe results that the vantage points
     * must have reported.
     */
    void warmUp(Instant now) {
        var first = now.minus(interval.multipliedBy(ROUNDS_BEFORE)).minus(policy.node().startupGrace());
        apply(first, new HealthInput.ClusterExpected(situation().cluster(), situation().expectedVantages()));
        cluster.nodes().forEach(node -> apply(first, new HealthInput.NodeExpected(node.target())));
        for (int round = ROUNDS_BEFORE - 1; round >= 0; round--) {
            var at = now.minus(interval.multipliedBy(round));
            voting.forEach(vantage -> probe(at, vantage, false));
        }
        outputs.clear();
    }

    /**
     * Simulates one step, and returns the transitions.
     *
     * @param since the seconds since the loss
     */
    List<HealthOutput> advance(Instant now, long since) {
        if (since >= probeDue) {
            probeDue = since + Math.max(1, interval.toSeconds());
            remaining().forEach(vantage -> probe(now, vantage, true));
        }
        if (since == 1) {
            remaining().forEach(vantage -> confirm(now, vantage));
        }
        apply(now, new HealthInput.Ticked());
        var result = List.copyOf(outputs);
        outputs.clear();
        return result;
    }

    /** Returns whether an agent is left that can read facts, and a master that can report them. */
    boolean canBeRead() {
        return !remaining().isEmpty() && cluster.hasMaster(true);
    }

    private Collection<Vantage> remaining() {
        return voting.stream().filter(vantage -> !cluster.loss().takes(vantage)).toList();
    }

    private void probe(Instant now, Vantage vantage, boolean lost) {
        for (var node : cluster.nodes()) {
            apply(now, probed(vantage, node, Purpose.SCHEDULED, cluster.answers(node, lost) ? HEALTHY : REFUSED));
        }
        apply(now, new HealthInput.Probed(
                new ProbeResult.ClusterProbed(situation().cluster(), source(vantage), cluster.view(lost), timing())));
    }

    /** Simulates the extra probes with which agents immediately confirm a first failure. All of them are refused. */
    private void confirm(Instant now, Vantage vantage) {
        for (var node : cluster.nodes()) {
            int times = cluster.loss().takes(node.target().node()) ? policy.node().confirmations() : 0;
            for (int time = 0; time < times; time++) {
                apply(now, probed(vantage, node, Purpose.CONFIRMATION, REFUSED));
            }
        }
    }

    private HealthInput probed(Vantage vantage, NodeSituation node, Purpose purpose, Outcome outcome) {
        return new HealthInput.Probed(new ProbeResult.NodeProbed(node.target().node(), node.target().incarnation(),
                source(vantage), purpose, outcome, timing()));
    }

    private ProbeSource source(Vantage vantage) {
        return new ProbeSource(vantage.name(), vantage.zone(), "what-if", "what-if", ++counter);
    }

    private ProbeResult.Timing timing() {
        return new ProbeResult.Timing(Duration.ZERO, Duration.ZERO, interval);
    }

    private void apply(Instant now, HealthInput input) {
        moment = EvaluationTime.next(moment, now);
        outputs.addAll(health.apply(policy, input, moment).outputs());
    }
}
