package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.Steering.Mode;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.MetricPolicy;
import io.evenkeel.core.facts.MetricHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the metric of a service where its traffic goes, and decides which value a {@code run} process publishes
 * next (decision 0059). The first line that holds decides:
 *
 * <pre>
 * an action moves traffic to the primary                      nothing
 * current state, which metric and name agree with:
 *   on the standby; in dry run only after a 0                 0
 *   on the primary, ACTIVE or PINNED; after a silence only
 *   when the primary has been steady for three periods,
 *   or after a failback                                       1
 * the latch: armed, silent, the name leads to the standby,
 *   and there was no failback within ten periods              0
 * otherwise                                                   nothing
 * </pre>
 *
 * @param name id of the cluster that the name of the service leads to; empty if unknown
 */
public record MetricRules(Service service, MetricPolicy policy, MetricHistory history, String name, Instant now) {
    /**
     * The newest record of the service on {@code service-states}.
     *
     * @param at its append time
     */
    public record Known(ServiceStatus status, Instant at) {}

    /** Empty if the service has no metric, or there is no history because it could not be read. */
    public static Optional<MetricRules> of(Service service, @Nullable MetricHistory history, String name, Instant now) {
        var policy = service.metric();
        return policy == null || history == null
                ? Optional.empty()
                : Optional.of(new MetricRules(service, policy, history, name, now));
    }

    /** Whether Route 53 may have stopped following the metric. */
    public boolean isSilent() {
        return hasPassed(policy.silentAfter(), history.newest());
    }

    /** Whether the metric moves traffic away from this cluster, and the name has not followed yet. */
    public boolean isLeaving(ClusterId cluster) {
        return leadsTo(cluster) && !isSilent() && history.endsWithZero() == cluster.equals(service.primary());
    }

    /**
     * The cluster that gets the traffic, or is about to. It differs from the state if a person or Route 53 has moved
     * it.
     *
     * @param status null if there is none yet. Only then can the answer be empty
     */
    public Optional<ClusterId> side(@Nullable ServiceStatus status) {
        if (status == null) {
            boolean hasEvidence = leadsTo(service.primary()) || !isSilent();
            return hasLeftPrimary(Instant.EPOCH)
                    ? Optional.of(service.standby())
                    : Optional.of(service.primary()).filter(_ -> hasEvidence);
        }
        boolean hasLeft = status.active().equals(service.primary())
                ? hasLeftPrimary(status.since())
                : hasLeftStandby(status.since());
        return Optional.of(hasLeft ? service.other(status.active()) : status.active());
    }

    private boolean hasLeftPrimary(Instant since) {
        if (history.endsWithZero() && isNews(history.lastZero(), since) && !isIgnored(since)) {
            return true;
        }
        return leadsTo(service.standby()) && !isFailingBack() && hasPassed(policy.followedWithin(), since);
    }

    private boolean hasLeftStandby(Instant since) {
        // One 1 may come from a process that was paused just before its call. A person repeats it.
        boolean isRepeated = isNews(history.previousOne(), since) && !history.lastOne().isBefore(history.lastZero())
                && !history.previousOne().plus(policy.silentAfter()).isBefore(history.lastOne());
        boolean wasLeftAtOne = isSilent() && !history.endsWithZero() && hasPassed(policy.silentAfter(), since)
                && (leadsTo(service.primary()) || isFailingBack());
        return isRepeated || wasLeftAtOne || isIgnored(since);
    }

    /** Route 53 has had time to follow the last value, and leads to the primary. Its check may be disabled. */
    private boolean isIgnored(Instant since) {
        return leadsTo(service.primary()) && hasPassed(policy.followedWithin(), history.newest())
                && hasPassed(policy.followedWithin(), since);
    }

    /** Until its state expires, a process that is cut off from Kafka still publishes the value from before a move. */
    private static boolean isNews(Instant period, Instant since) {
        return period.isAfter(since.plus(ServiceStatus.MAX_AGE));
    }

    private boolean isFailingBack() {
        return !hasPassed(policy.followedWithin(), history.failback());
    }

    /** The state shows a failback before the metric does, because CloudWatch may return a value late. */
    private boolean awaitsFailback(ServiceStatus status) {
        return status.active().equals(service.primary()) && history.endsWithZero()
                && !isNews(history.lastZero(), status.since()) && !hasPassed(policy.followedWithin(), status.since());
    }

    /** While a new configuration is rolled out, a state can name a cluster that this process does not know. */
    private Optional<ServiceStatus> current(@Nullable Known known) {
        return Optional.ofNullable(known)
                .filter(it -> !hasPassed(ServiceStatus.MAX_AGE, it.at()) && service.uses(it.status().active()))
                .map(Known::status);
    }

    /**
     * The cluster whose value to publish now; empty for none.
     *
     * @param known null if this process has never read the state
     * @param armedByFile counts only while there is no state
     * @param steadyFor how long this process has seen {@link #isSteady} without a break
     */
    public Optional<ClusterId> next(@Nullable Known known, boolean armedByFile, Duration steadyFor) {
        boolean armed = known == null ? armedByFile : known.status().steering().mode() != Mode.DRY_RUN;
        var status = current(known).orElse(null);
        if (status != null) {
            if (status.steering().mode() == Mode.MOVING && status.active().equals(service.standby())) {
                return Optional.empty();
            }
            if (side(status).equals(Optional.of(status.active())) && confirms(status, steadyFor)) {
                return Optional.of(status.active());
            }
        }
        boolean latches = armed && policy.fallback() && isSilent() && leadsTo(service.standby()) && !isFailingBack()
                && (known == null || !awaitsFailback(known.status()));
        return latches ? Optional.of(service.standby()) : Optional.empty();
    }

    private boolean confirms(ServiceStatus status, Duration steadyFor) {
        var mode = status.steering().mode();
        if (status.active().equals(service.standby())) {
            return mode != Mode.DRY_RUN || history.endsWithZero();
        }
        return steers(status) && (!isSilent() || !policy.fallback() || awaitsFailback(status)
                || steadyFor.compareTo(policy.proof()) >= 0);
    }

    private static boolean steers(ServiceStatus status) {
        return status.steering().mode() == Mode.ACTIVE || status.steering().mode() == Mode.PINNED;
    }

    /**
     * Whether Route 53 has no reason to move traffic. Otherwise a 1 could undo a move that is in flight. The time in
     * which this process publishes 1 counts too, so it continues if a late value only looks like a silence.
     *
     * @param primaryServes asked only if the answer depends on it
     */
    public boolean isSteady(@Nullable Known known, BooleanSupplier primaryServes) {
        if (!isSilent()) {
            return current(known).filter(it -> steers(it) && it.active().equals(service.primary())).isPresent();
        }
        boolean pinned = current(known).filter(it -> it.steering().mode() == Mode.PINNED).isPresent();
        return policy.fallback() && leadsTo(service.primary()) && (pinned || primaryServes.getAsBoolean());
    }

    private boolean leadsTo(ClusterId cluster) {
        return name.equals(cluster.value());
    }

    private boolean hasPassed(Duration time, Instant from) {
        return now.isAfter(from.plus(time));
    }
}
