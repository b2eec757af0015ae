package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.Steering.Mode;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.MetricPolicy;
import io.evenkeel.core.facts.MetricHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the metric of a service where its traffic goes, and decides which value a {@code run} process publishes
 * next (decision 0059). In both tables, the first line that holds decides.
 *
 * <p>
 * The {@link Traffic} starts on the cluster that the state of the service names. A value is <em>new</em> if it was
 * published after the last move. The name <em>has had time</em> if that move is older than {@code followedWithin}.
 *
 * <pre>
 * on the primary -> FAILING_BACK       the last value is a 0 that is not new, and the name has not had time
 * on the primary -> MOVED_BY_ZERO      the last value is a new 0, and Route 53 does not ignore the metric
 * on the primary -> MOVED_BY_ROUTE_53  the name has had time and leads to the standby, and no failback is recent
 * on the primary -> ON_PRIMARY         otherwise
 * on the standby -> MOVED_BY_ONES      two new 1s with no silence between them, and no 0 after them
 * on the standby -> LEFT_AT_ONE        SILENT_WITHOUT_ZERO, the move is older than silentAfter, and the name leads to
 *                                      the primary or a failback is recent
 * on the standby -> METRIC_IGNORED     the name leads to the primary, although it has had time since the move and
 *                                      since the last value
 * on the standby -> ON_STANDBY         otherwise
 * </pre>
 *
 * The value to publish. The first four lines need a state that has not expired:
 *
 * <pre>
 * an action moves traffic to the primary                                  nothing
 * ON_STANDBY; in dry run only after a 0                                   0
 * FAILING_BACK, and ACTIVE or PINNED                                      1
 * ON_PRIMARY, and ACTIVE or PINNED; with route53Checks and after a silence
 *   only when the primary has been steady for three periods               1
 * the latch: armed, with route53Checks, silent, the name leads to the
 *   standby, not FAILING_BACK, and no failback is recent                  0
 * otherwise                                                               nothing
 * </pre>
 *
 * @param name id of the cluster that the name of the service leads to; null if unknown
 */
public record MetricRules(Service service, MetricPolicy policy, MetricHistory history, @Nullable String name,
        Instant now) {
    /** What the metric says now. It is silent if its newest value is older than {@code silentAfter}. */
    private enum Signal {
        ZERO,
        ONE,
        SILENT_AFTER_ZERO,
        /** Its last value was a 1, or it has none. */
        SILENT_WITHOUT_ZERO
    }

    /** Where the traffic is, compared with the state of the service. */
    private enum Traffic {
        ON_PRIMARY,
        /** The state shows a failback before the metric does, because CloudWatch may return a value late. */
        FAILING_BACK,
        /** To the standby: a person or the latch has published a 0. */
        MOVED_BY_ZERO,
        /** To the standby, without a 0. */
        MOVED_BY_ROUTE_53,
        ON_STANDBY,
        /** To the primary. One 1 may come from a process that was paused just before its call. A person repeats it. */
        MOVED_BY_ONES,
        /** To the primary: nothing has corrected the last 1. */
        LEFT_AT_ONE,
        /** To the primary: the health check of Route 53 may be disabled. */
        METRIC_IGNORED;

        boolean hasMoved() {
            return switch (this) {
                case ON_PRIMARY, FAILING_BACK, ON_STANDBY -> false;
                case MOVED_BY_ZERO, MOVED_BY_ROUTE_53, MOVED_BY_ONES, LEFT_AT_ONE, METRIC_IGNORED -> true;
            };
        }
    }

    /**
     * The newest record of the service on {@code service-states}.
     *
     * @param at its append time
     */
    public record Known(ServiceStatus status, Instant at) {}

    /** Empty if the service has no metric, or there is no history because it could not be read. */
    public static Optional<MetricRules> of(Service service, @Nullable MetricHistory history, @Nullable String name,
            Instant now) {
        var policy = service.metric();
        return policy == null || history == null
                ? Optional.empty()
                : Optional.of(new MetricRules(service, policy, history, name, now));
    }

    private Signal signal() {
        if (hasPassed(policy.silentAfter(), history.newest())) {
            return history.endsWithZero() ? Signal.SILENT_AFTER_ZERO : Signal.SILENT_WITHOUT_ZERO;
        }
        return history.endsWithZero() ? Signal.ZERO : Signal.ONE;
    }

    /** Whether Route 53 may have stopped following the metric. */
    public boolean isSilent() {
        return switch (signal()) {
            case ZERO, ONE -> false;
            case SILENT_AFTER_ZERO, SILENT_WITHOUT_ZERO -> true;
        };
    }

    /** Whether the metric moves traffic away from this cluster, and the name has not followed yet. */
    public boolean isLeaving(ClusterId cluster) {
        return leadsTo(cluster) && signal() == (cluster.equals(service.primary()) ? Signal.ZERO : Signal.ONE);
    }

    /**
     * The cluster that gets the traffic, or is about to. It differs from the state if a person or Route 53 has moved
     * it.
     *
     * @param status null if there is none yet. Only then can the answer be empty
     */
    public Optional<ClusterId> side(@Nullable ServiceStatus status) {
        if (status != null) {
            return Optional.of(traffic(status).hasMoved() ? service.other(status.active()) : status.active());
        }
        if (fromPrimary(null).hasMoved()) {
            return Optional.of(service.standby());
        }
        boolean hasEvidence = leadsTo(service.primary()) || !isSilent();
        return hasEvidence ? Optional.of(service.primary()) : Optional.empty();
    }

    private Traffic traffic(ServiceStatus status) {
        return status.active().equals(service.primary()) ? fromPrimary(status.since()) : fromStandby(status.since());
    }

    /** @param movedAt null if no move is known. Then every value is new, and the name has had time */
    private Traffic fromPrimary(@Nullable Instant movedAt) {
        boolean nameHadTime = hasPassed(policy.followedWithin(), movedAt);
        boolean zeroIsNew = isNew(history.lastZero(), movedAt);
        if (history.endsWithZero() && !zeroIsNew && !nameHadTime) {
            return Traffic.FAILING_BACK;
        }
        if (history.endsWithZero() && zeroIsNew && !route53IgnoresMetric(movedAt)) {
            return Traffic.MOVED_BY_ZERO;
        }
        if (nameHadTime && leadsTo(service.standby()) && !hasRecentFailback()) {
            return Traffic.MOVED_BY_ROUTE_53;
        }
        return Traffic.ON_PRIMARY;
    }

    private Traffic fromStandby(Instant movedAt) {
        if (isNew(history.previousOne(), movedAt) && history.endsWithTwoOnesWithin(policy.silentAfter())) {
            return Traffic.MOVED_BY_ONES;
        }
        if (signal() == Signal.SILENT_WITHOUT_ZERO && hasPassed(policy.silentAfter(), movedAt)
                && (leadsTo(service.primary()) || hasRecentFailback())) {
            return Traffic.LEFT_AT_ONE;
        }
        if (route53IgnoresMetric(movedAt)) {
            return Traffic.METRIC_IGNORED;
        }
        return Traffic.ON_STANDBY;
    }

    /** Route 53 has had time to follow the last value and the last move, and leads to the primary. */
    private boolean route53IgnoresMetric(@Nullable Instant movedAt) {
        return leadsTo(service.primary()) && hasPassed(policy.followedWithin(), history.newest())
                && hasPassed(policy.followedWithin(), movedAt);
    }

    /** Until its state expires, a process that is cut off from Kafka still publishes the value from before a move. */
    private static boolean isNew(@Nullable Instant period, @Nullable Instant movedAt) {
        return period != null && (movedAt == null || period.isAfter(movedAt.plus(ServiceStatus.MAX_AGE)));
    }

    /** The metric has gone from 0 to 1, and the name may not have followed yet. */
    private boolean hasRecentFailback() {
        return !hasPassed(policy.followedWithin(), history.failback());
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
            if (confirms(status, steadyFor)) {
                return Optional.of(status.active());
            }
        }
        boolean latches = armed && policy.route53Checks() && isSilent() && leadsTo(service.standby())
                && !hasRecentFailback() && (known == null || traffic(known.status()) != Traffic.FAILING_BACK);
        return latches ? Optional.of(service.standby()) : Optional.empty();
    }

    /** Whether to publish the value of the cluster that the state names. */
    private boolean confirms(ServiceStatus status, Duration steadyFor) {
        return switch (traffic(status)) {
            case ON_STANDBY -> status.steering().mode() != Mode.DRY_RUN || history.endsWithZero();
            case FAILING_BACK -> steers(status);
            case ON_PRIMARY ->
                steers(status) && (!isSilent() || !policy.route53Checks() || steadyFor.compareTo(policy.proof()) >= 0);
            case MOVED_BY_ZERO, MOVED_BY_ROUTE_53, MOVED_BY_ONES, LEFT_AT_ONE, METRIC_IGNORED -> false;
        };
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
        return policy.route53Checks() && leadsTo(service.primary()) && (pinned || primaryServes.getAsBoolean());
    }

    private boolean leadsTo(ClusterId cluster) {
        return Objects.equals(name, cluster.value());
    }

    /** @param from null for something that has never happened, which is never recent */
    private boolean hasPassed(Duration time, @Nullable Instant from) {
        return from == null || now.isAfter(from.plus(time));
    }
}
