package io.evenkeel.core.simulator;

import io.evenkeel.core.confirmation.ConfirmationRound;
import io.evenkeel.core.confirmation.ConfirmationSchedule;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.simulator.world.Node;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs one vantage's confirmation probes of one node in virtual time. The rules are those of the agent. */
final class ConfirmationProbes {

    private final Agent agent;
    private final Node node;
    private final Consumer<ConfirmationRound> probe;
    private ConfirmationSchedule episode = new ConfirmationSchedule();
    private @Nullable ConfirmationRound round;
    private String instance = "";
    private int boot;

    /** @param probe starts a probe for this round; its result goes to {@link #answered} */
    ConfirmationProbes(Agent agent, Node node, Consumer<ConfirmationRound> probe) {
        this.agent = agent;
        this.node = node;
        this.probe = probe;
    }

    /** A scheduled probe failed. */
    void failed(FailureReason reason) {
        resetIfReplaced();
        if (episode.failed(reason)) {
            begin(ConfirmationRound.afterFailure(reason, now()));
        }
    }

    /** A scheduled probe was healthy. */
    void succeeded() {
        resetIfReplaced();
        episode.succeeded();
    }

    /** The connection that is kept open was dropped. */
    void dropped() {
        resetIfReplaced();
        if (episode.dropped()) {
            begin(ConfirmationRound.afterDrop(now()));
        }
    }

    /** Another instance of the node, or another run of the agent, starts without history. */
    private void resetIfReplaced() {
        if (boot != agent.boot() || !instance.equals(node.target().incarnation())) {
            boot = agent.boot();
            instance = node.target().incarnation();
            episode = new ConfirmationSchedule();
            round = null;
        }
    }

    private long now() {
        return TimeUnit.MILLISECONDS.toNanos(agent.world().now());
    }

    private void begin(ConfirmationRound next) {
        round = next;
        plan(next);
    }

    private void plan(ConfirmationRound planned) {
        if (planned.isFinished() || (planned.isStarted() && !episode.failing())) {
            end(false);
            return;
        }
        agent.world().timeline().in(TimeUnit.NANOSECONDS.toMillis(planned.nextAt() - now()), () -> {
            if (planned != round) {
                return;
            }
            if (agent.isRunning() && agent.boot() == boot && !agent.isPaused()) {
                probe.accept(planned);
            } else {
                end(false);
            }
        });
    }

    private void end(boolean healthy) {
        round = null;
        episode.roundEnded(healthy);
    }

    /** @param reason null when it was healthy */
    void answered(ConfirmationRound ofRound, @Nullable FailureReason reason) {
        if (ofRound != round) {
            return;
        }
        if (reason == null) {
            end(true);
        } else {
            ofRound.failed(reason, now(), now());
            episode.confirmed(ofRound.cadence());
            plan(ofRound);
        }
    }
}
