package io.evenkeel.core.decision;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.operation.OperationCause;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.LastMove;
import io.evenkeel.core.decision.state.WriteBlock;
import io.evenkeel.core.health.event.ClusterState;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides the {@link RewindPermit} of each service with replicated indices, which says what the writers may do to the
 * passive cluster. The first matching line wins:
 *
 * <pre>
 * STOPPED    a hold names the service or the passive cluster
 * STOPPED    a switch has blocked the writes of the passive cluster
 * STOPPED    the passive cluster is FAILED. A cluster with a new UUID stays FAILED until an operator accepts it
 * STOPPED    the passive cluster is fenced
 * MANUAL     failovers are not armed
 * MANUAL     the active cluster was not known to be complete when it got the traffic
 * AUTOMATIC  otherwise
 * </pre>
 *
 * <p>
 * Old copies do not expire while the permit is STOPPED, or while a hold names the active cluster. A copy must not be
 * closed in those two cases, during a switch, or while the active cluster is not HEALTHY, because the traffic may soon
 * need that copy.
 */
final class RewindPermitRules {

    private final DecisionStep step;

    RewindPermitRules(DecisionStep step) {
        this.step = step;
    }

    void update() {
        for (var service : step.policy().services()) {
            var known = step.state().services().get(service.id().value());
            if (known != null) {
                var permit = service.replicated().isEmpty() ? null : decide(service, known.status().active());
                if (!Objects.equals(permit, known.status().rewind())) {
                    step.state().put(known.with(permit));
                }
            }
        }
    }

    private RewindPermit decide(Service service, ClusterId active) {
        var passive = service.other(active);
        var move = new GateContext.ManualSwitch(step.state(), step.policy(), service, passive, step.now());
        var lastMove = noteMove(move);
        String stop = findStop(move);
        if (stop != null) {
            return new RewindPermit(RewindPermit.Mode.STOPPED, stop);
        }
        String expiryBlocker = findHold(move, active);
        String closeBlocker = expiryBlocker != null ? expiryBlocker : findUnrest(service, active);
        if (!Gates.isArmed(move)) {
            return new RewindPermit(RewindPermit.Mode.MANUAL, "the failover of " + service.id() + " is in dry run",
                    expiryBlocker, closeBlocker);
        }
        if (lastMove.confirmationReason() != null) {
            return new RewindPermit(RewindPermit.Mode.MANUAL, lastMove.confirmationReason(), expiryBlocker,
                    closeBlocker);
        }
        return new RewindPermit(RewindPermit.Mode.AUTOMATIC, null, expiryBlocker, closeBlocker);
    }

    private @Nullable String findUnrest(Service service, ClusterId active) {
        var known = requireNonNull(step.state().services().get(service.id().value()));
        if (known.status().isSwitching() || new SwitchRules(step).of(service.id()).isPresent()) {
            return "the traffic of " + service.id() + " is moving";
        }
        var state = step.state().cluster(active).state();
        return state == ClusterState.HEALTHY ? null : active + " is " + state;
    }

    private static @Nullable String findHold(GateContext.ManualSwitch move, ClusterId cluster) {
        var holds = move.overrides().holding(List.of(move.service().id().value(), cluster.value()));
        if (holds.isEmpty()) {
            return null;
        }
        var hold = holds.getFirst();
        return hold.by() + " holds " + (hold.coversEverything() ? "everything" : hold.subject());
    }

    /**
     * Records whether the active cluster had all the data when the traffic moved to it. The data is evaluated only once
     * per move, because later writes to the active cluster would hide what it lacked.
     */
    private LastMove noteMove(GateContext.ManualSwitch move) {
        String key = move.service().id().value();
        var last = step.state().lastMoves().get(key);
        if (last == null) {
            last = new LastMove(move.to(), "Evenkeel has not seen the traffic move to " + move.to());
            step.state().lastMoves().put(key, last);
        } else if (!last.active().equals(move.to())) {
            var data =
                    step.state().comparisons().about(move.service(), move.to(), step.now()).judge(Strictness.IN_SYNC);
            last = new LastMove(move.to(),
                    data.allowsMove() || hasOnlyGotTrafficEarly(move)
                            ? null
                            : "when the traffic moved, " + data.detail());
            step.state().lastMoves().put(key, last);
        }
        return last;
    }

    /**
     * Returns whether the new active cluster was complete until applications began to write to it. Such early writes
     * are expected if Route 53 has moved the traffic, because Evenkeel adopts that move only later.
     */
    private boolean hasOnlyGotTrafficEarly(GateContext.ManualSwitch move) {
        var comparisons = step.state().comparisons();
        var service = move.service();
        var current = new SwitchRules(step).of(service.id()).orElse(null);
        boolean isAdopted = current == null || current.cause() instanceof OperationCause.Observed;
        var replication = comparisons.replication(service, move.to()).orElse(null);
        // If Evenkeel made the move, missing documents were deleted by another program, and a rewind would repeat those
        // deletes in the old cluster.
        if (!isAdopted && replication != null && replication.lacksDocuments()) {
            return false;
        }
        if (comparisons.describeLoss(service, move.to()).isPresent()
                || comparisons.agents().describeOwnLoss(service, move.to()).isPresent()) {
            return false;
        }
        return comparisons.about(service, move.to(), step.now()).wasCompleteUntilWritten();
    }

    /**
     * Returns why the rewind must wait, or null. The reason suggests no command, because the writer still reports it
     * for a while after its cause has ended.
     */
    private @Nullable String findStop(GateContext.ManualSwitch move) {
        var service = move.service().id();
        String hold = findHold(move, move.from());
        if (hold != null) {
            return hold;
        }
        boolean isFenced = step.state().isFenced(service, move.from());
        if (!isFenced && step.state().writeBlocks().contains(WriteBlock.key(service, move.from()))) {
            return "the rewind waits until the write block of a switch is removed from " + move.from();
        }
        if (step.state().cluster(move.from()).state() == ClusterState.FAILED) {
            return move.from() + " is FAILED";
        }
        if (isFenced) {
            return move.from() + " is fenced until applications have stopped trying to write to it";
        }
        return null;
    }
}
