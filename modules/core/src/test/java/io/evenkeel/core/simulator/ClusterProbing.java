package io.evenkeel.core.simulator;

import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.ProbeResult.Timing;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.core.simulator.world.Cluster;
import io.evenkeel.core.simulator.world.EventQueue;
import io.evenkeel.core.simulator.world.Node;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Probes one cluster from one vantage every 4 s. While connections to all its nodes are refused, also each second, for
 * a minute at most.
 */
final class ClusterProbing extends EventQueue.Event {

    private static final Duration EVERY = Duration.ofSeconds(4);
    private static final int CONFIRMATIONS = 60;
    private static final long PATIENCE = 30_000;
    private static final long CONFIRM_EVERY = 1_000;

    private final Agent agent;
    private final Cluster cluster;
    private final int target;
    private final HealthPartition partition;
    private long counter;
    private boolean gone;
    /** When the first search with a long timeout was sent; null while the cluster is fast enough. */
    private @Nullable Long patientSince;

    ClusterProbing(Agent agent, Cluster cluster, int target, HealthPartition partition) {
        this.agent = agent;
        this.cluster = cluster;
        this.target = target;
        this.partition = partition;
    }

    @Override
    protected void happen() {
        agent.world().timeline().in(EVERY.toMillis(), this);
        if (!agent.isRunning() || agent.isPaused()) {
            return;
        }
        probe(Purpose.SCHEDULED, CONFIRMATIONS);
    }

    private void probe(Purpose purpose, int confirmations) {
        var reached = new LinkedHashSet<Node>();
        boolean inconclusive = false;
        boolean refused = true;
        for (var node : cluster.nodes()) {
            var outcome = ProbeOutcomes.of(node, agent);
            inconclusive |= ProbeOutcomes.isInconclusive(outcome);
            refused &= ProbeOutcomes.isRefused(outcome);
            if (ProbeOutcomes.answered(outcome)) {
                reached.add(node);
            }
        }
        confirm(refused, purpose, confirmations);
        var view = ProbeOutcomes.isTooSlow(cluster) ? timedOut() : view(reached, refused, inconclusive);
        long late = agent.isStarved() ? agent.world().chance().between(500, 10_000) : 0;
        if (refused || reached.size() == cluster.nodes().size()) {
            report(view, purpose, late);
            return;
        }
        int boot = agent.boot();
        agent.world().timeline().in(ProbeOutcomes.TIMEOUT, () -> {
            if (agent.isRunning() && agent.boot() == boot && !agent.isPaused()) {
                report(view, purpose, late);
            }
        });
    }

    /** A slow search completes only now and then, between two probes that see none. */
    private ClusterView timedOut() {
        long now = agent.world().now();
        patientSince = Objects.requireNonNullElse(patientSince, now);
        long latency = cluster.latency().toMillis();
        var progress = now - patientSince < Math.min(latency, PATIENCE)
                ? SearchProgress.WAITING
                : latency > PATIENCE
                        ? SearchProgress.UNKNOWN
                        : agent.world().chance().happens(0.5) ? SearchProgress.COMPLETING : SearchProgress.WAITING;
        return unanswered(Proof.SILENT, "no answer").with(progress);
    }

    private ClusterView view(Set<Node> reached, boolean refused, boolean inconclusive) {
        if (refused) {
            return unanswered(Proof.GONE, "refused");
        }
        return reached.isEmpty() && inconclusive
                ? unanswered(Proof.OBSERVER, "TLS")
                : cluster.seenBy(reached::contains, agent.world().now())
                        .with(reached.stream().map(node -> cluster.search(node, agent.world().chance())).toList());
    }

    private ClusterView unanswered(Proof proof, String detail) {
        return new ClusterView(cluster.nodes().size(), 0, proof, ClusterView.HealthStatus.UNKNOWN,
                ClusterView.Master.UNKNOWN, detail);
    }

    /** Once until a node answers again, as the agent does. */
    private void confirm(boolean refused, Purpose purpose, int left) {
        boolean first = refused && !gone && purpose == Purpose.SCHEDULED;
        if (left > 0 && (first || purpose == Purpose.CONFIRMATION)) {
            int boot = agent.boot();
            agent.world().timeline().in(CONFIRM_EVERY, () -> {
                if (agent.isRunning() && agent.boot() == boot && !agent.isPaused()) {
                    probe(Purpose.CONFIRMATION, left - 1);
                }
            });
        }
        gone = refused;
    }

    private void report(ClusterView view, Purpose purpose, long late) {
        agent.probed(target, view.nodesAnswered() == 0);
        if (view.nodesAnswered() == 0) {
            agent.silent(target);
        }
        var source = agent.source(++counter, agent.unreliableReason(target, view.healthy()));
        agent.send(partition, age -> new ClusterProbed(cluster.id(), source, purpose, view,
                new Timing(Duration.ofMillis(20), Duration.ofMillis(age), EVERY, Duration.ofMillis(late))));
    }
}
