package io.evenkeel.core.decision.gate;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.action.Command.FailOver;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.state.RuleClock;
import io.evenkeel.core.order.OrderKeys;
import io.evenkeel.core.order.OrderRelease;
import io.evenkeel.core.order.OrdersInForce;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrderRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What can stop a call to AWS at the last moment: the newest tick and the orders, as one process has read them, and how
 * old both are. Unknown or stale data blocks the call. Readers write it, all threads read it.
 */
public final class StopSignals {

    private final LongSupplier nanoTime;
    private final boolean armed;
    private final Map<String, StandingOrder> standingOrders = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable ArrivedTick> newestTick = new AtomicReference<>();
    private volatile @Nullable Long ordersCompleteAt;
    /** The newest tick before Kafka's clock last went back. */
    private volatile @Nullable Instant wentBackFrom;

    private record ArrivedTick(Instant appendedAt, long arrivedNanos) {}

    /** For a process whose configuration file leaves it to the policy whether it is armed. */
    public StopSignals(LongSupplier nanoTime) {
        this(nanoTime, true);
    }

    /**
     * @param nanoTime monotonic clock, as {@link System#nanoTime}
     * @param armed false if the configuration file of this process says {@code armed: false}. Then it only does what an
     *     order arms
     */
    public StopSignals(LongSupplier nanoTime, boolean armed) {
        this.nanoTime = nanoTime;
        this.armed = armed;
    }

    public void tick(Instant appendTime) {
        var next = new ArrivedTick(appendTime, nanoTime.getAsLong());
        var newest = newestTick.accumulateAndGet(next,
                (known, _) -> known != null && known.appendedAt().isAfter(appendTime) ? known : next);
        if (newest != null && newest.appendedAt().isAfter(appendTime.plus(RuleClock.TOLERANCE))) {
            wentBackFrom = newest.appendedAt();
        }
    }

    public void put(StandingOrderRecord record) {
        switch (record) {
            case StandingOrder order -> standingOrders.put(order.key(), order);
            case OrderRelease release -> standingOrders.remove(release.key());
        }
    }

    /** A tombstone. It does not end a hold of everything: only a record with a person's name does. */
    public void release(String key) {
        if (OrderKeys.endsByTombstone(key)) {
            standingOrders.remove(key);
        }
    }

    /** @param asOfNanos when the end of the topic was asked for, up to which all orders are read now */
    public void ordersComplete(long asOfNanos) {
        ordersCompleteAt = asOfNanos;
    }

    /** Broker time by the newest tick; empty when that tick is too old. */
    public Optional<Instant> now() {
        var tick = newestTick.get();
        return tick != null && isFresh(tick.arrivedNanos()) ? Optional.of(tick.appendedAt()) : Optional.empty();
    }

    /**
     * Broker time when this process may claim: with a fresh tick and all orders read. Without them a request is left
     * unclaimed instead of refused, because both usually return within seconds.
     */
    public Optional<Instant> nowForClaims() {
        return ordersAreKnown() ? now() : Optional.empty();
    }

    /** Append time of the newest tick, however old; empty before the first one. */
    public Optional<Instant> newestTick() {
        return Optional.ofNullable(newestTick.get()).map(ArrivedTick::appendedAt);
    }

    /**
     * To be asked right before each call.
     *
     * @param newestVersion newest version known for the service; 0 when there is none
     * @return the gate that blocks the call, and its numbers; empty when all pass
     */
    public Optional<String> refusal(ActionRequest request, long newestVersion) {
        if (!ordersAreKnown()) {
            return Optional.of("orders: the newest ones cannot be read");
        }
        var tick = newestTick.get();
        if (tick == null) {
            return Optional.of("input-lag: this process has not read the time from Kafka yet");
        }
        if (!isFresh(tick.arrivedNanos())) {
            return Optional.of("input-lag: this process is " + age(tick.arrivedNanos()).toMillis()
                    + " ms behind Kafka, at most " + ActionTimes.MAX_TICK_AGE.toMillis() + " ms are allowed");
        }
        return Gates.beforeTheCall(request, standingOrders.values(), tick.appendedAt())
                .stream()
                .filter(answer -> !answer.isYes())
                .findFirst()
                .map(answer -> answer.gate() + ": " + answer.detail())
                .or(() -> ofUnknownAge(request))
                .or(() -> request.command().cleansUp()
                        ? Optional.empty()
                        : notArmed(request.command().action(), request.command().armingNames(), tick.appendedAt()))
                .or(() -> superseded(request, newestVersion));
    }

    /** To be asked right before the mark is set on a cluster. Returns why it must not be; empty if it may. */
    public Optional<String> refusalToMark(ServiceId service, ClusterId cluster, ClusterId active) {
        var now = nowForClaims();
        if (now.isEmpty()) {
            return Optional.of("orders: the newest ones cannot be read");
        }
        var orders = new OrdersInForce(standingOrders.values(), now.get());
        return Stream
                .of(OrderGates.hold(orders, List.of(service.value(), cluster.value())),
                        OrderGates.disarm(orders, Action.FAIL_OVER,
                                List.of(service.value(), cluster.value(), active.value())))
                .filter(answer -> !answer.isYes())
                .findFirst()
                .map(answer -> answer.gate() + ": " + answer.detail())
                .or(() -> notArmed(Action.FAIL_OVER, List.of(service.value(), active.value()), now.get()));
    }

    /** The time stood still, so the request may be much older than its deadline allows. */
    private Optional<String> ofUnknownAge(ActionRequest request) {
        return Optional.ofNullable(wentBackFrom)
                .filter(from -> request.issuedAt().isBefore(from.plusSeconds(1)))
                .map(_ -> GateName.DEADLINE + ": Kafka's clock went back after the request was issued");
    }

    /** The policy that armed the request may be newer than the configuration file of this process. */
    private Optional<String> notArmed(Action action, List<String> armingNames, Instant now) {
        return armed || new OrdersInForce(standingOrders.values(), now).arming(action, armingNames).isPresent()
                ? Optional.empty()
                : Optional.of("armed: the configuration file of this process says armed: false");
    }

    private static Optional<String> superseded(ActionRequest request, long newestVersion) {
        return request.command().change() instanceof FailOver over && over.serviceVersion() < newestVersion
                ? Optional.of("service-version: " + over.serviceVersion() + " is older than " + newestVersion)
                : Optional.empty();
    }

    private boolean ordersAreKnown() {
        var complete = ordersCompleteAt;
        return complete != null && isFresh(complete);
    }

    private boolean isFresh(long sinceNanos) {
        return age(sinceNanos).compareTo(ActionTimes.MAX_TICK_AGE) <= 0;
    }

    private Duration age(long sinceNanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - sinceNanos);
    }
}
