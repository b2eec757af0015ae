package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.BlockDuty;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the {@link BlockDuty} of one service in one cluster: it sets the fence, renews the block of a planned
 * switch, and removes either one from a cluster that has the traffic. Every {@code run} process does this.
 *
 * <p>
 * These are no action requests, because a returning cluster must be blocked within seconds, and because requests to a
 * dead cluster would delay a move back. Right before each change, it reads {@code service-states} to its end, so it
 * never undoes a step of a switch.
 *
 * <p>
 * One thread calls {@link #keep}, and any thread may read the problem.
 */
public final class WriteBlockReconciler implements AutoCloseable {

    static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(WriteBlockReconciler.class);
    /** A shorter failure is normal while a cluster starts, or if two processes make the same change. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(30);
    /** How long after a move a read of the health check is trusted to show it. */
    private static final Duration SETTLED_AFTER = Duration.ofSeconds(10);

    /**
     * The inputs that all instances in a process share.
     *
     * @param catchUp reads {@code service-states} to its end, and returns false if it cannot
     * @param auditEvery how often a block is compared with the switch, and the longest pause between two attempts. It
     *     must respect the rate limit of Route 53
     */
    public record Inputs(ServiceStates states, BooleanSupplier catchUp, StopSignals signals, HoldFile holdFile,
            LongSupplier nanoTime, Duration auditEvery) {}

    private record Failure(ProblemReported problem, long sinceNanos) {}

    private final Service service;
    private final ClusterId cluster;
    private final WriteBlockClient client;
    private final TrafficSwitch traffic;
    private final Inputs inputs;

    private BlockDuty duty = BlockDuty.LEAVE;
    private long version;
    private long versionSeenAt;
    private long auditAt;
    private long blockAt;
    private Duration backoff = PAUSE;
    /** Whether a block in the cluster is the one that the last current state has described. */
    private boolean isBlockKnown;
    private volatile @Nullable Failure blocking;
    private volatile @Nullable Failure unblocking;

    public WriteBlockReconciler(Service service, ClusterId cluster, WriteBlockClient client, TrafficSwitch traffic,
            Inputs inputs) {
        this.service = service;
        this.cluster = cluster;
        this.client = client;
        this.traffic = traffic;
        this.inputs = inputs;
    }

    /** Reads the block, and changes it if necessary. */
    void keep() {
        var known = inputs.states().of(service.id());
        if (known == null) {
            return;
        }
        var status = known.status();
        follow(status);
        boolean isCurrent = inputs.signals().now().filter(known.at().plus(ServiceStatus.MAX_AGE)::isAfter).isPresent();
        isBlockKnown |= isCurrent;
        if (duty != BlockDuty.BLOCK || !isCurrent) {
            blocking = null;
        } else if (now() - blockAt >= 0) {
            var found = client.readBlocked(BlockDuty.indices(service, status));
            blockIfWritable(status, found);
            if (found instanceof CallResult.NoResponse) {
                // An audit would time out too, and delay the fence of a cluster that returns.
                return;
            }
        }
        if (duty == BlockDuty.LEAVE) {
            unblocking = null;
        } else if (now() - auditAt >= 0) {
            auditAt = now() + inputs.auditEvery().toNanos();
            audit(status, isCurrent);
        }
    }

    private void follow(ServiceStatus status) {
        var next = BlockDuty.of(service, status, cluster);
        if (status.version() != version) {
            versionSeenAt = now();
        }
        if (next != duty || status.version() != version) {
            auditAt = now();
            blockAt = now();
            backoff = PAUSE;
        }
        duty = next;
        version = status.version();
    }

    private void blockIfWritable(ServiceStatus status, CallResult found) {
        // A cluster that is down has its own alert.
        if (found instanceof CallResult.Done || found instanceof CallResult.NoResponse) {
            blocking = null;
            backoff = PAUSE;
            return;
        }
        String problem = found instanceof CallResult.NotDone ? block(status) : found.detail();
        blocking = problem == null ? null : failed(blocking, RunProblems.cannotBlock(service.id(), cluster, problem));
        blockAt = now() + backoff.toNanos();
        var doubled = backoff.multipliedBy(2);
        backoff = doubled.compareTo(inputs.auditEvery()) < 0 ? doubled : inputs.auditEvery();
    }

    /** Returns what has prevented the block. Null if it is set, or if it is not wanted after all. */
    private @Nullable String block(ServiceStatus status) {
        if (isStopped(status) || !isStillDue(status)) {
            return null;
        }
        var position = traffic.position(status.active());
        // Somebody has moved the traffic back, and the state will follow. Only a metric can select neither cluster.
        if (position instanceof TrafficSwitch.Position.Elsewhere && (service.metric() == null || hasTraffic())) {
            return null;
        }
        String unknown = switch (position) {
            case TrafficSwitch.Position.OnTarget _ -> null;
            case TrafficSwitch.Position.Elsewhere elsewhere -> elsewhere.detail();
            case TrafficSwitch.Position.Unclear(var detail) -> detail;
            case CallFailure failure -> failure.detail();
        };
        if (unknown != null) {
            return "Evenkeel cannot confirm that its switch in AWS selects " + status.active() + ": " + unknown;
        }
        if (isStopped(status) || !isUnchanged(status)) {
            return null;
        }
        return log(client.block(BlockDuty.indices(service, status)), true);
    }

    private boolean isStopped(ServiceStatus status) {
        var move = new Command.FailOver(service.id(), cluster, status.active(), status.version());
        return inputs.holdFile().refusal().isPresent() || inputs.signals().refusalToBlock(move).isPresent();
    }

    /** Removes a block that must not be there. No override stops that. */
    private void audit(ServiceStatus status, boolean isCurrent) {
        var found = client.readUnblocked();
        if (found instanceof CallResult.Done) {
            isBlockKnown = isCurrent;
            unblocking = null;
        } else if (found instanceof CallResult.NotDone && mustUnblock(status, isCurrent)) {
            String problem = log(client.unblock(), false);
            unblocking = problem == null
                    ? null
                    : failed(unblocking, RunProblems.cannotUnblock(service.id(), cluster, problem));
        } else if (found instanceof CallResult.NotDone) {
            unblocking = null;
        }
    }

    /**
     * Without Kafka, an operator may still move the traffic back. But a block that has appeared since may belong to a
     * planned switch that this process has not heard of.
     */
    private boolean mustUnblock(ServiceStatus status, boolean isCurrent) {
        if (duty == BlockDuty.CLEAR) {
            return isCurrent && isStillDue(status);
        }
        return isBlockKnown && hasTraffic() && (!isCurrent || isStillDue(status));
    }

    /** Right after a move, AWS may still return the previous position of the switch. */
    private boolean hasTraffic() {
        var metric = service.metric();
        if (now() - versionSeenAt < (metric == null ? SETTLED_AFTER : metric.silentAfter()).toNanos()) {
            return false;
        }
        return traffic.position(cluster) instanceof TrafficSwitch.Position.OnTarget;
    }

    private boolean isStillDue(ServiceStatus status) {
        return inputs.catchUp().getAsBoolean() && isUnchanged(status);
    }

    private boolean isUnchanged(ServiceStatus status) {
        var newest = inputs.states().of(service.id());
        return newest != null && newest.status().version() == status.version()
                && newest.status().writeBlock() == status.writeBlock();
    }

    /** Returns why the change has failed, or null if it was made. */
    private @Nullable String log(CallResult result, boolean isBlocked) {
        if (!(result instanceof CallResult.Done)) {
            return result.detail();
        }
        LOG.atInfo()
                .addKeyValue("service", service.id())
                .addKeyValue("cluster", cluster)
                .addKeyValue("blocked", isBlocked)
                .log("write block changed");
        return null;
    }

    private Failure failed(@Nullable Failure before, ProblemReported problem) {
        return new Failure(problem, before == null ? now() : before.sinceNanos());
    }

    /** Returns the alert about a change that keeps failing, or its resolution. Any thread may call this. */
    ProblemReported problem() {
        return findLasting(unblocking).or(() -> findLasting(blocking))
                .orElseGet(() -> RunProblems.writeBlockWorks(service.id(), cluster));
    }

    private Optional<ProblemReported> findLasting(@Nullable Failure failure) {
        return failure != null && now() - failure.sinceNanos() >= STUCK_AFTER.toNanos()
                ? Optional.of(failure.problem())
                : Optional.empty();
    }

    private long now() {
        return inputs.nanoTime().getAsLong();
    }

    @Override
    public void close() {
        client.close();
    }
}
