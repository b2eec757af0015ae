package io.evenkeel.core.simulator;

import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.confirmation.ConfirmationRound;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.ProbeResult.Timing;
import io.evenkeel.core.simulator.world.EventQueue;
import io.evenkeel.core.simulator.world.Node;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Probes one node from one vantage every 30 s, and again soon after a first failure. */
final class NodeProbing extends EventQueue.Event {

    static final long INTERVAL = 30_000;

    private static final Duration EVERY = Duration.ofMillis(INTERVAL);
    private static final Duration ANSWER = Duration.ofMillis(5);
    private static final Timing USUAL = new Timing(ANSWER, Duration.ZERO, EVERY);

    private final Agent agent;
    private final Node node;
    private final int target;
    private final HealthPartition partition;
    private final PlainThresholds reference;
    private final ConfirmationProbes confirming;
    private long counter;
    private int counterBoot;
    private int lostInARow;
    private boolean overdue;

    NodeProbing(Agent agent, Node node, int target, HealthPartition partition, PlainThresholds reference) {
        this.agent = agent;
        this.node = node;
        this.target = target;
        this.partition = partition;
        this.reference = reference;
        this.confirming = new ConfirmationProbes(agent, node, this::reprobe);
    }

    @Override
    protected void happen() {
        agent.world().timeline().in(INTERVAL, this);
        if (!agent.isRunning() || node.target().phase() == Phase.RETIRED) {
            return;
        }
        if (!agent.isPaused()) {
            probe(Purpose.SCHEDULED, 0, null);
        } else if (!overdue) {
            overdue = true;
            long due = agent.world().now();
            int boot = agent.boot();
            agent.onResume(() -> {
                overdue = false;
                if (agent.isRunning() && agent.boot() == boot) {
                    probe(Purpose.SCHEDULED, agent.world().now() - due, null);
                }
            });
        }
    }

    /** The connection that is kept open was dropped. Only a process that ends does that. */
    void dropped() {
        if (agent.isRunning() && !agent.isPaused() && !agent.world().network().isCut(agent.number(), node.zone())) {
            confirming.dropped();
        }
    }

    private void reprobe(ConfirmationRound round) {
        probe(Purpose.CONFIRMATION, 0, round);
    }

    private void probe(Purpose purpose, long late, @Nullable ConfirmationRound round) {
        var outcome = ProbeOutcomes.of(node, agent);
        long lateness = agent.isStarved() && agent.world().chance().happens(0.8)
                ? agent.world().chance().between(2_100, 10_000)
                : late;
        String incarnation = node.target().incarnation();
        long latency = ProbeOutcomes.latency(outcome);
        if (latency == 0) {
            publish(purpose, outcome, lateness, incarnation, round);
            return;
        }
        int boot = agent.boot();
        agent.world()
                .timeline()
                .in(latency, () -> later(boot, () -> publish(purpose, outcome, lateness, incarnation, round)));
    }

    private void later(int boot, Runnable task) {
        if (agent.isRunning() && agent.boot() == boot) {
            if (agent.isPaused()) {
                agent.onResume(() -> later(boot, task));
            } else {
                task.run();
            }
        }
    }

    private void publish(Purpose purpose, Outcome outcome, long lateness, String incarnation,
            @Nullable ConfirmationRound round) {
        agent.probed(target, !ProbeOutcomes.answered(outcome));
        boolean healthy = outcome instanceof Outcome.Success;
        report(purpose, outcome, lateness, incarnation, agent.unreliableReason(target, healthy));
        if (round == null) {
            reference.observe(agent.number(), target, node, healthy);
            noteLoss(healthy || ProbeOutcomes.isInconclusive(outcome));
            if (outcome instanceof Outcome.Failure(var reason, _)) {
                confirming.failed(reason);
            } else {
                confirming.succeeded();
            }
        } else {
            confirming.answered(round, outcome instanceof Outcome.Failure(var reason, _) ? reason : null);
        }
        if (!healthy) {
            agent.world()
                    .timeline()
                    .note("agent-" + agent.number() + " finds " + node + " "
                            + (outcome instanceof Outcome.Failure(FailureReason reason, _) ? reason : "") + " "
                            + purpose);
        }
    }

    /** A vantage that loses several probes of a healthy node in a row counts as faulty for that moment. */
    private void noteLoss(boolean healthy) {
        lostInARow = healthy || node.isIll() ? 0 : lostInARow + 1;
        if (lostInARow > 1) {
            var troubled = agent.world().network().troubled(agent.number());
            troubled.begin(agent.world().now());
            troubled.end(agent.world().now());
        }
    }

    private void report(Purpose purpose, Outcome outcome, long lateness, String incarnation, String unreliableReason) {
        if (counterBoot != agent.boot()) {
            counterBoot = agent.boot();
            counter = 0;
        }
        var source = agent.source(++counter, unreliableReason);
        var latency = ProbeOutcomes.latency(outcome) == 0 ? ANSWER : Duration.ofMillis(ProbeOutcomes.TIMEOUT);
        agent.send(partition,
                age -> new NodeProbed(node.id(), incarnation, source, purpose, outcome,
                        age == 0 && lateness == 0 && latency.equals(ANSWER)
                                ? USUAL
                                : new Timing(latency, Duration.ofMillis(age), EVERY, Duration.ofMillis(lateness))));
    }
}
