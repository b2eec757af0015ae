package io.evenkeel.core.decision.event;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a service, above all which cluster serves it. The DECISION application publishes it on the
 * {@code service-states} topic.
 *
 * @param since the time of the last change of {@code active} or {@code phase}. For a service with a metric, only
 *     changes of {@code active} count
 * @param fallbackAliases the fallback alias decision for each cluster; empty until the rules have made them
 * @param rewind null if the service has no replicated indices
 * @param move the move to the active cluster; null if Evenkeel has not seen it
 * @param readiness null until the gates have been evaluated
 * @param writeBlock the write block of the passive cluster; null while it is being removed, or if it is unknown
 */
public record ServiceStatus(ServiceId service, ClusterId active, ServicePhase phase, Instant since, long version,
        Steering steering, List<FallbackAlias> fallbackAliases, @Nullable RewindPermit rewind,
        @Nullable TrafficMove move, @Nullable Readiness readiness, @Nullable BlockState writeBlock) {
    /**
     * The age after which the published state of a service is no longer trusted. The DECISION application republishes
     * each state every 10 s, so an older state means that DECISION or Kafka is down.
     */
    public static final Duration MAX_AGE = Duration.ofSeconds(25);

    private static final Pattern NUMBER = Pattern.compile("\\d[\\d,]*");

    public ServiceStatus {
        fallbackAliases = List.copyOf(fallbackAliases);
    }

    public ServiceStatus(ServiceId service, ClusterId active, ServicePhase phase, Instant since, long version) {
        this(service, active, phase, since, version, Steering.ACTIVE, List.of(), null, null, null, null);
    }

    public static ServiceStatus of(FailoverTransition transition) {
        return new ServiceStatus(transition.service(), transition.active(), transition.phase(), transition.at(),
                transition.version());
    }

    public ServiceStatus with(Steering next) {
        return new ServiceStatus(service, active, phase, since, version, next, fallbackAliases, rewind, move, readiness,
                writeBlock);
    }

    public ServiceStatus with(List<FallbackAlias> next) {
        return new ServiceStatus(service, active, phase, since, version, steering, next, rewind, move, readiness,
                writeBlock);
    }

    public ServiceStatus with(@Nullable RewindPermit next) {
        return new ServiceStatus(service, active, phase, since, version, steering, fallbackAliases, next, move,
                readiness, writeBlock);
    }

    public ServiceStatus withMove(@Nullable TrafficMove next) {
        return new ServiceStatus(service, active, phase, since, version, steering, fallbackAliases, rewind, next,
                readiness, writeBlock);
    }

    public ServiceStatus withSince(Instant next) {
        return new ServiceStatus(service, active, phase, next, version, steering, fallbackAliases, rewind, move,
                readiness, writeBlock);
    }

    public ServiceStatus withReadiness(Readiness next) {
        return new ServiceStatus(service, active, phase, since, version, steering, fallbackAliases, rewind, move, next,
                writeBlock);
    }

    public ServiceStatus withWriteBlock(@Nullable BlockState next) {
        return new ServiceStatus(service, active, phase, since, version, steering, fallbackAliases, rewind, move,
                readiness, next);
    }

    public Optional<FallbackAlias> fallbackAlias(ClusterId cluster) {
        return fallbackAliases.stream().filter(alias -> alias.cluster().equals(cluster)).findFirst();
    }

    public boolean isSwitching() {
        return phase instanceof ServicePhase.Switching;
    }

    /** Returns whether the passive cluster has a write block that Evenkeel knows of, or should have one. */
    public boolean hasWriteBlock() {
        return writeBlock != null && writeBlock != BlockState.NONE;
    }

    /**
     * Returns whether a write block in the passive cluster may come from a move before Evenkeel lost its state. Clients
     * may still use that cluster, so only an operator or a move of the traffic removes such a block.
     */
    public boolean mayHaveForgottenWriteBlock() {
        return move == null;
    }

    /** Returns a description such as {@code search runs on primary and switches to standby}. */
    public String describe() {
        return service + " runs on " + active
                + (phase instanceof ServicePhase.Switching(var to) ? " and switches to " + to : "");
    }

    /**
     * Returns whether the other state differs at most in the numbers of its texts. A lag changes with each reading, and
     * that alone is no reason to publish a state.
     */
    public boolean differsOnlyInNumbers(ServiceStatus other) {
        return equals(other) || withoutNumbers().equals(other.withoutNumbers());
    }

    private ServiceStatus withoutNumbers() {
        var plainAliases = fallbackAliases.stream()
                .map(alias -> new FallbackAlias(alias.cluster(), alias.wish(), withoutNumbers(alias.reason()),
                        alias.checkedAt(), alias.confirmedAt()))
                .toList();
        var plainReadiness = readiness == null
                ? null
                : new Readiness(withoutNumbers(readiness.failover()), withoutNumbers(readiness.planned()));
        return new ServiceStatus(service, active, phase, since, version, steering, plainAliases, rewind, move,
                plainReadiness, writeBlock);
    }

    private static List<Readiness.Block> withoutNumbers(List<Readiness.Block> blocks) {
        return blocks.stream().map(block -> new Readiness.Block(block.gate(), withoutNumbers(block.detail()))).toList();
    }

    private static String withoutNumbers(String text) {
        return NUMBER.matcher(text).replaceAll("");
    }

    /** Returns whether Route 53 should look the same in both states. What the gates have found does not affect it. */
    public boolean hasSameRouting(ServiceStatus other) {
        return version == other.version && steering.equals(other.steering);
    }
}
