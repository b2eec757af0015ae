package io.evenkeel.core.decision;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.KnownReplication;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.operation.OperationCause;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.LastMove;
import io.evenkeel.core.decision.state.WriteBlock;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides the {@link RewindPermit} of each service with replicated indices, which says what the writers may do to the
 * passive cluster. The first matching line wins:
 *
 * <pre>
 * STOPPED    a hold names the service or the passive cluster
 * STOPPED    a switch has blocked the writes of the passive cluster
 * STOPPED    the passive cluster is FAILED. A cluster with a new UUID stays FAILED until an operator accepts it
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
        var inactive = service.other(active);
        var move = new GateContext.OrderedSwitch(step.state(), step.policy(), service, inactive, step.now());
        var doubt = Optional.ofNullable(noteMove(move).doubt());
        var manual = Gates.isArmed(move) ? doubt : Optional.of("the failover of " + service.id() + " is in dry run");
        var stop = findStop(move);
        var mode = stop.isPresent()
                ? RewindPermit.Mode.STOPPED
                : manual.isPresent() ? RewindPermit.Mode.MANUAL : RewindPermit.Mode.AUTOMATIC;
        var expiryBlocker = stop.or(() -> findHold(move, active));
        return new RewindPermit(mode, stop.or(() -> manual).orElse(null), expiryBlocker.orElse(null),
                expiryBlocker.or(() -> findUnrest(service, active)).orElse(null));
    }

    private Optional<String> findUnrest(Service service, ClusterId active) {
        var known = requireNonNull(step.state().services().get(service.id().value()));
        if (known.status().isSwitching() || new SwitchRules(step).of(service.id()).isPresent()) {
            return Optional.of("the traffic of " + service.id() + " is moving");
        }
        var state = step.state().cluster(active).state();
        return state == ClusterState.HEALTHY ? Optional.empty() : Optional.of(active + " is " + state);
    }

    private static Optional<String> findHold(GateContext.OrderedSwitch move, ClusterId cluster) {
        return move.orders()
                .holding(List.of(move.service().id().value(), cluster.value()))
                .stream()
                .findFirst()
                .map(held -> held.by() + " holds " + (held.coversEverything() ? "everything" : held.subject()));
    }

    /**
     * Records whether the active cluster had all the data when the traffic moved to it. The data is evaluated only once
     * per move, because later writes to the active cluster would hide what it lacked.
     */
    private LastMove noteMove(GateContext.OrderedSwitch move) {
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
    private boolean hasOnlyGotTrafficEarly(GateContext.OrderedSwitch move) {
        var comparisons = step.state().comparisons();
        var service = move.service();
        boolean isAdopted = new SwitchRules(step).of(service.id())
                .filter(own -> !(own.cause() instanceof OperationCause.Observed))
                .isEmpty();
        // If Evenkeel made the move, missing documents were deleted by another program, and a rewind would repeat those
        // deletes in the old cluster.
        boolean mayBeWrittenByApplications = isAdopted
                || comparisons.replication(service, move.to()).filter(KnownReplication::lacksDocuments).isEmpty();
        return mayBeWrittenByApplications && comparisons.describeLoss(service, move.to())
                .or(() -> comparisons.agents().describeOwnLoss(service, move.to()))
                .isEmpty() && comparisons.about(service, move.to(), step.now()).wasCompleteUntilWritten();
    }

    private Optional<String> findStop(GateContext.OrderedSwitch move) {
        var service = move.service().id();
        var hold = findHold(move, move.from());
        if (hold.isPresent()) {
            return hold;
        }
        if (step.state().writeBlocks().contains(WriteBlock.key(service, move.from()))) {
            return Optional.of("a switch has blocked the writes of " + move.from() + ". When all clients have moved: "
                    + CommandLine.of(new Remedy.Unblock(service)));
        }
        return step.state().cluster(move.from()).state() == ClusterState.FAILED
                ? Optional.of(move.from() + " is FAILED")
                : Optional.empty();
    }
}
