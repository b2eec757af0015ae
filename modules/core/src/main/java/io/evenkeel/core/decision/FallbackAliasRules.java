package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.Comparisons;
import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.KnownQueue;
import io.evenkeel.core.data.KnownReplication;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.gate.GateContext;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.FallbackAliasHistory;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cluster of a service should have the fallback alias ({@link FallbackAlias}), which allows clients
 * to send their searches there. The first matching line wins:
 *
 * <pre>
 * REMOVE  the cluster is passive, and a hold names it
 * REMOVE  the cluster is distrusted: it has an outage, has lost data, breaks searches, stays behind,
 *         or has been active for 10 min
 * REMOVE  the cluster was distrusted, and the standby and catch-up gates have not passed since
 * REMOVE  the cluster is passive, and the lag of a queue exceeds its limit by a minute
 * REMOVE  the cluster is passive, and the writer is about to close a copy briefly
 * LEAVE   the cluster is active, its data is not checked, or one of those two gates does not pass
 * LEAVE   failovers are not armed, everything is held, or a rule has failed
 * SET     otherwise
 * </pre>
 *
 * <p>
 * The {@code catch-up} gate is evaluated as for a failover from a FAILED cluster. So a defect in the replicated data
 * that would not block that failover does not remove the alias. The exceptions are overdue deletes, deleted documents
 * that a comparison has found, and searches that broke only during the outage.
 *
 * <p>
 * A hold on the service or on the active cluster changes nothing here. Operators set such holds during an outage, when
 * all searches depend on the alias.
 */
final class FallbackAliasRules {

    /**
     * How long a cluster keeps its fallback alias after it has become active, so that clients which still use the old
     * cluster can fall back to it.
     */
    private static final Duration KEPT_AFTER_MOVE = Duration.ofMinutes(10);
    /** For this long after a data check has passed, a lag above {@code maxLag} does not remove the fallback alias. */
    private static final Duration SHORT_LAG = Duration.ofMinutes(1);

    private final Service service;
    private final ClusterId cluster;
    private final GateContext.ManualSwitch move;
    private final Comparisons comparisons;
    private final DataVerdict data;
    private final @Nullable Instant checkedAt;
    /** When this cluster was last read. Unlike {@link #checkedAt}, it also advances while the other cluster is down. */
    private final @Nullable Instant readAt;

    private FallbackAliasRules(DecisionStep step, Service service, ClusterId cluster) {
        this.service = service;
        this.cluster = cluster;
        move = new GateContext.ManualSwitch(step.state(), step.policy(), service, service.other(cluster), step.now());
        comparisons = step.state().comparisons();
        data = judge(service, step.now());
        checkedAt = comparisons.checkedAt(service, cluster).orElse(null);
        readAt = comparisons.readAt(service, cluster).orElse(null);
    }

    /** Returns one decision for each cluster of the service. */
    static List<FallbackAlias> decide(DecisionStep step, Service service, ClusterId active) {
        return List.of(new FallbackAliasRules(step, service, service.primary()).decideAndConfirm(active),
                new FallbackAliasRules(step, service, service.standby()).decideAndConfirm(active));
    }

    /**
     * An alias that is left as it is expires, unless the data check passes, or the cluster cannot fall behind because
     * it is active or the active cluster is lost.
     */
    private FallbackAlias decideAndConfirm(ClusterId active) {
        var alias = decide(active);
        boolean isCurrent = data.allowsMove() || cluster.equals(active) || move.source().isLost();
        var history = move.state().fallbackAliasHistories().get(service.id() + "/" + cluster);
        if (alias.wish() == FallbackAlias.Wish.LEAVE && isCurrent && history != null) {
            return alias.withConfirmedAt(history.passedAt());
        }
        return alias;
    }

    /** Judges the data. Once the active cluster is unwell, outdated search results are better than none. */
    private DataVerdict judge(Service judged, Instant at) {
        return comparisons.about(judged, cluster, at)
                .judge(move.source().state() == ClusterState.HEALTHY ? Strictness.FALLBACK : Strictness.LEAVE_FAILED);
    }

    private FallbackAlias decide(ClusterId active) {
        // This updates the history, so it must also run during a hold.
        var distrust = updateHistory(active);
        var hold = hold(Predicate.not(OperatorOverride.Hold::coversEverything));
        if (hold.isPresent() && !cluster.equals(active)) {
            return FallbackAlias.remove(cluster, hold.get());
        }
        if (distrust.isPresent()) {
            return FallbackAlias.remove(cluster, distrust.get());
        }
        if (cluster.equals(active)) {
            return FallbackAlias.leave(cluster, cluster + " is the active cluster");
        }
        if (hasStalledQueue()) {
            return FallbackAlias.remove(cluster, data.detail());
        }
        var closing = comparisons.replication(service, cluster).flatMap(KnownReplication::describeClosing);
        if (closing.isPresent()) {
            return FallbackAlias.remove(cluster, closing.get());
        }
        var obstacle = obstacle();
        if (obstacle.isPresent()) {
            return FallbackAlias.leave(cluster, obstacle.get());
        }
        if (checkedAt == null) {
            return FallbackAlias.leave(cluster, "the data of " + cluster + " was never compared");
        }
        return new FallbackAlias(cluster, FallbackAlias.Wish.SET, cluster + " is within the allowed lag of " + active,
                readAt);
    }

    /** Updates what the rules remember about the cluster, and returns why its data cannot be trusted now. */
    private Optional<String> updateHistory(ClusterId active) {
        String key = service.id() + "/" + cluster;
        var before =
                Objects.requireNonNullElse(move.state().fallbackAliasHistories().get(key), FallbackAliasHistory.NONE);
        var activeSince = cluster.equals(active) ? Objects.requireNonNullElse(before.activeSince(), move.now()) : null;
        var passedAt = data instanceof DataVerdict.CaughtUp && checkedAt != null ? checkedAt : before.passedAt();
        var distrust = findProblem(activeSince, passedAt);
        if (distrust.isEmpty() && before.distrustedAt() != null) {
            distrust = unproven(before.distrustedAt());
        }
        var distrustedAt = distrust.isEmpty() ? null : Objects.requireNonNullElse(before.distrustedAt(), move.now());
        move.state().fallbackAliasHistories().put(key, new FallbackAliasHistory(activeSince, passedAt, distrustedAt));
        return distrust;
    }

    private Optional<String> findProblem(@Nullable Instant activeSince, @Nullable Instant passedAt) {
        // An outage removes the fallback alias until the data is checked again, because the cluster may return with
        // different data.
        var situation = move.state().cluster(cluster);
        if (situation.isLost()) {
            return Optional.of(cluster + " is " + situation.state());
        }
        var loss = comparisons.describeLoss(service, cluster);
        if (loss.isPresent()) {
            return loss;
        }
        if (activeSince != null) {
            return longActive(activeSince);
        }
        var damage = comparisons.about(service, cluster, move.now()).describeDamage();
        if (damage.isPresent()) {
            return damage;
        }
        return lastingLag(passedAt);
    }

    /**
     * Describes the lag of the cluster if it has exceeded {@code maxLag} for longer than {@link #SHORT_LAG}.
     *
     * <p>
     * The lag is measured at the time of the data checks, not at the current time, because the last comparison stays
     * valid after the active cluster has died. A cluster that is behind and has fewer documents than before was
     * restored, so it gets no grace period.
     */
    private Optional<String> lastingLag(@Nullable Instant passedAt) {
        if (checkedAt == null || data.allowsMove()) {
            return Optional.empty();
        }
        if (passedAt == null || checkedAt.isAfter(passedAt.plus(SHORT_LAG))) {
            return lag(service, checkedAt);
        }
        if (comparisons.agents().hasShrunk(service, cluster)) {
            return lag(service.with(List.of()), checkedAt);
        }
        return Optional.empty();
    }

    private Optional<String> lag(Service judged, Instant at) {
        return judge(judged, at) instanceof DataVerdict.Behind behind ? Optional.of(behind.detail()) : Optional.empty();
    }

    /**
     * Returns whether the lag of a queued index in this cluster is far above {@code maxLag}. Such a lag keeps growing
     * while no comparison succeeds. It removes the fallback alias without distrusting the cluster, because only a
     * successful comparison could restore the trust.
     */
    private boolean hasStalledQueue() {
        for (var queue : service.queues()) {
            var lag = comparisons.queue(cluster, queue.index()).flatMap(KnownQueue::ownLag);
            if (lag.isPresent() && lag.get().compareTo(queue.maxLag().plus(SHORT_LAG)) > 0) {
                return true;
            }
        }
        return false;
    }

    private Optional<String> longActive(Instant activeSince) {
        return move.now().isBefore(activeSince.plus(KEPT_AFTER_MOVE))
                ? Optional.empty()
                : Optional.of(cluster + " is the active cluster");
    }

    /**
     * Returns why a cluster that was distrusted, for example after an outage, may not have the fallback alias again
     * yet. If the service has no data checks, it is enough that the cluster is healthy, so that an operator can set the
     * alias again.
     */
    private Optional<String> unproven(Instant distrustedAt) {
        var blocking = blockingGate();
        if (blocking.isPresent()) {
            return blocking;
        }
        if (readAt != null && readAt.isBefore(distrustedAt)) {
            return Optional.of("the data of " + cluster + " has not been checked again yet");
        }
        return Optional.empty();
    }

    private Optional<String> blockingGate() {
        if (!data.allowsMove()) {
            return Optional.of(data.detail());
        }
        if (!Gates.isStandbyReady(move)) {
            return Optional
                    .of(cluster + " has not been HEALTHY for " + Durations.text(move.policy().standbyHealthyFor()));
        }
        return Optional.empty();
    }

    private Optional<String> obstacle() {
        if (!service.checksData()) {
            return Optional.of("the data of " + cluster + " is not checked: " + service.id() + " lists no indices");
        }
        if (!Gates.isArmed(move)) {
            return Optional.of("the failover of " + service.id() + " is in dry run");
        }
        if (move.clusters().stream().anyMatch(each -> move.state().isolations().contains(each.value()))) {
            return Optional.of("a rule of Evenkeel has failed");
        }
        var hold = hold(OperatorOverride.Hold::coversEverything);
        if (hold.isPresent()) {
            return hold;
        }
        return blockingGate();
    }

    private Optional<String> hold(Predicate<OperatorOverride.Hold> kind) {
        for (var hold : move.overrides().holding(List.of(cluster.value()))) {
            if (kind.test(hold)) {
                return Optional.of(hold.by() + " holds " + (hold.coversEverything() ? "everything" : hold.subject()));
            }
        }
        return Optional.empty();
    }
}
