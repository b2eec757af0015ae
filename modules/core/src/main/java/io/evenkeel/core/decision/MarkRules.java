package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Mark;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.Comparisons;
import io.evenkeel.core.decision.state.DataVerdict;
import io.evenkeel.core.decision.state.KnownQueue;
import io.evenkeel.core.decision.state.KnownReplication;
import io.evenkeel.core.decision.state.MarkHistory;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one cluster of a service shall have the {@link Mark}. The first line that holds decides:
 *
 * <pre>
 * REMOVE  a hold names the cluster or the service
 * REMOVE  it is in doubt: it has an outage, has lost data, breaks searches, stays behind, or is active for 10 min
 * REMOVE  it was in doubt, and the gates standby and catch-up have not passed since
 * REMOVE  it is inactive, and a queue is behind by a minute more than it may be
 * REMOVE  it is inactive, and the writer is about to close a copy for a moment
 * LEAVE   it is active, its data is not checked, or one of these gates does not pass
 * LEAVE   failovers are not armed, everything is held, or a rule has failed
 * SET     otherwise
 * </pre>
 *
 * The gate catch-up counts as it does for a failover from a FAILED cluster. So a flaw that would not block that
 * failover removes no alias, except for broken searches and overdue deletes.
 */
final class MarkRules {

    /** Clients that follow a move late still reach the new side as their fallback. */
    private static final Duration KEPT_AFTER_MOVE = Duration.ofMinutes(10);
    /** A lag beyond {@code maxLag} removes nothing for this long after a check has passed. */
    private static final Duration SHORT_LAG = Duration.ofMinutes(1);

    private final Service service;
    private final ClusterId cluster;
    private final GateContext.OrderedSwitch move;
    private final Comparisons comparisons;
    private final DataVerdict data;
    private final Optional<Instant> checkedAt;

    private MarkRules(DecisionStep step, Service service, ClusterId cluster) {
        this.service = service;
        this.cluster = cluster;
        move = new GateContext.OrderedSwitch(step.state(), step.policy(), service, service.other(cluster), step.now());
        comparisons = step.state().comparisons();
        data = judge(service, step.now());
        checkedAt = comparisons.checkedAt(service, cluster);
    }

    /** One for each cluster of the service. */
    static List<Mark> decide(DecisionStep step, Service service, ClusterId active) {
        return Stream.of(service.primary(), service.standby())
                .map(cluster -> new MarkRules(step, service, cluster).decide(active))
                .toList();
    }

    /**
     * As for a failover. But searches also fall back while the active cluster is healthy, and must not find documents
     * that were deleted long ago.
     */
    private DataVerdict judge(Service judged, Instant at) {
        var verdict = comparisons.judgeSurvivor(judged, cluster, at);
        return verdict.allowsMove() && move.source().state() == ClusterState.HEALTHY
                ? comparisons.doubts(judged, cluster)
                        .describeOverdueDeletes(at)
                        .<DataVerdict>map(DataVerdict.Behind::new)
                        .orElse(verdict)
                : verdict;
    }

    private Mark decide(ClusterId active) {
        String key = service.id() + "/" + cluster;
        var before = Objects.requireNonNullElse(move.state().markHistories().get(key), MarkHistory.NONE);
        var activeSince = cluster.equals(active) ? Objects.requireNonNullElse(before.activeSince(), move.now()) : null;
        var passedAt = data instanceof DataVerdict.CaughtUp ? checkedAt.orElse(before.passedAt()) : before.passedAt();
        var doubt = outage().or(() -> comparisons.describeLoss(service, cluster))
                .or(() -> activeSince == null
                        ? comparisons.doubts(service, cluster).describeDamage(move.now()).or(() -> lastingLag(passedAt))
                        : longActive(activeSince))
                .or(() -> Optional.ofNullable(before.doubtedAt()).flatMap(this::unproven));
        var doubtedAt = doubt.isEmpty() ? null : Objects.requireNonNullElse(before.doubtedAt(), move.now());
        move.state().markHistories().put(key, new MarkHistory(activeSince, passedAt, doubtedAt));
        return hold(Predicate.not(StandingOrder.Hold::coversEverything)).or(() -> doubt)
                .or(() -> activeSince == null ? stalledQueue().or(this::closing) : Optional.empty())
                .map(reason -> Mark.remove(cluster, reason))
                .or(() -> obstacle(active).map(reason -> Mark.leave(cluster, reason)))
                .orElseGet(() -> new Mark(cluster, Mark.Wish.SET, cluster + " has the data of " + active,
                        checkedAt.orElseThrow()));
    }

    /** It may return with other data. */
    private Optional<String> outage() {
        var situation = move.state().cluster(cluster);
        return situation.acceptsNoWrites() ? Optional.of(cluster + " is " + situation.state()) : Optional.empty();
    }

    /**
     * The time of the checks counts, not the clock: after the active cluster has died, its last comparison stays. A
     * cluster that is behind and has less than before was restored, so it does not only lag.
     */
    private Optional<String> lastingLag(@Nullable Instant passedAt) {
        return checkedAt.filter(_ -> !data.allowsMove()).flatMap(at -> {
            if (passedAt == null || at.isAfter(passedAt.plus(SHORT_LAG))) {
                return lag(service, at);
            }
            return comparisons.hasShrunk(service, cluster) ? lag(service.with(List.of()), at) : Optional.empty();
        });
    }

    private Optional<String> lag(Service judged, Instant at) {
        return Optional.of(judge(judged, at)).filter(DataVerdict.Behind.class::isInstance).map(DataVerdict::detail);
    }

    /** Queues fill while no comparison succeeds. This leaves no doubt, because only a comparison would end it. */
    private Optional<String> stalledQueue() {
        return service.queues()
                .stream()
                .filter(queue -> comparisons.queue(cluster, queue.index())
                        .flatMap(KnownQueue::ownLag)
                        .filter(lag -> lag.compareTo(queue.maxLag().plus(SHORT_LAG)) > 0)
                        .isPresent())
                .findFirst()
                .map(_ -> data.detail());
    }

    private Optional<String> closing() {
        return comparisons.replication(service, cluster).flatMap(KnownReplication::describeClosing);
    }

    private Optional<String> longActive(Instant activeSince) {
        return move.now().isBefore(activeSince.plus(KEPT_AFTER_MOVE))
                ? Optional.empty()
                : Optional.of(cluster + " is the active cluster");
    }

    /** Without checks of the data, a healthy cluster ends the doubt, so that a person can set the mark again. */
    private Optional<String> unproven(Instant doubtedAt) {
        return blockingGate().or(() -> checkedAt.filter(doubtedAt::isAfter)
                .map(_ -> "the data of " + cluster + " has not been checked again yet"));
    }

    private Optional<String> blockingGate() {
        if (!data.allowsMove()) {
            return Optional.of(data.detail());
        }
        return Gates.isStandbyReady(move)
                ? Optional.empty()
                : Optional
                        .of(cluster + " has not been HEALTHY for " + Durations.text(move.policy().standbyHealthyFor()));
    }

    private Optional<String> obstacle(ClusterId active) {
        if (cluster.equals(active)) {
            return Optional.of(cluster + " is the active cluster");
        }
        if (!service.checksData()) {
            return Optional.of("the data of " + cluster + " is not checked: " + service.id() + " lists no indices");
        }
        if (!Gates.isArmed(move)) {
            return Optional.of("the failover of " + service.id() + " is in dry run");
        }
        if (move.clusters().stream().anyMatch(each -> move.state().isolations().contains(each.value()))) {
            return Optional.of("a rule of Evenkeel has failed");
        }
        return hold(StandingOrder.Hold::coversEverything).or(this::blockingGate)
                .or(() -> Optional.of("the data of " + cluster + " was never compared")
                        .filter(_ -> checkedAt.isEmpty()));
    }

    private Optional<String> hold(Predicate<StandingOrder.Hold> kind) {
        return move.orders()
                .holding(List.of(service.id().value(), cluster.value()))
                .stream()
                .filter(kind)
                .findFirst()
                .map(hold -> hold.by() + " holds " + (hold.coversEverything() ? "everything" : hold.subject()));
    }
}
