package io.evenkeel.replication.service;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.ReplicationProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterCall;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.definition.TemporaryTemplates;
import io.evenkeel.replication.lifecycle.LifecycleSwitch;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches the lifecycle policies of a service on in its active cluster, and off in the cluster that the traffic has
 * left. Each cluster has its own thread, because the other one may hang, and no move waits for them. Thread-safe.
 */
final class LifecycleHandover implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LifecycleHandover.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);
    private static final Duration RETRY_PROBLEM_AFTER = Duration.ofSeconds(15);

    /** A process that has missed the move may still switch a policy off, so the active cluster is checked again. */
    private static final Duration CHECK_EVERY = Duration.ofMinutes(1);

    private static final Duration OVERDUE_AFTER = Duration.ofMinutes(1);

    private final ReplicatedService service;
    private final Clusters clusters;
    private final BooleanSupplier isStable;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Task on = new Task();
    private final Task off = new Task();
    private boolean hasRemovedTemplates;
    private boolean hasNotedPolicies;

    /** @param isStable whether a recent routing state confirms the active cluster */
    LifecycleHandover(ReplicatedService service, ClusterId active, BooleanSupplier isStable, InstantSource clock) {
        this.service = service;
        this.isStable = isStable;
        clusters = new Clusters(service.cluster(active).forOtherIndices(),
                service.cluster(service.service().other(active)).forOtherIndices(), 1, clock);
        Thread.ofVirtual().name("policies-on").start(() -> on.run(this::switchOn, true));
        Thread.ofVirtual().name("policies-off").start(() -> off.run(this::switchOff, false));
    }

    private List<String> switchOn() throws ClusterException {
        hasNotedPolicies = !clusters.source().store().readLifecycles().indices().isEmpty();
        if (!hasRemovedTemplates) {
            // The template of an aborted creation would keep the policy away from the next generation of a stream.
            new TemporaryTemplates(clusters.source()).removeLeftovers(service.selection()::includes,
                    clusters.clock().instant());
            hasRemovedTemplates = true;
        }
        return new LifecycleSwitch(clusters.source(), this::log).switchOn(service.selection());
    }

    private List<String> switchOff() throws ClusterException {
        return new Rewind(clusters, service.id(), service.selection(), this::log).switchPoliciesOff();
    }

    private void log(String event) {
        LOG.atInfo()
                .addKeyValue("service", service.id())
                .addKeyValue("event", event)
                .log("a lifecycle policy has followed the traffic");
    }

    /** Returns the alert about policies that stay in the wrong state, or its resolution. Empty until that is known. */
    Optional<ProblemReported> findProblem() {
        var problems = Stream.of(on, off).flatMap(task -> task.findOverdue().stream()).toList();
        if (problems.isEmpty() && !on.hasSucceeded) {
            return Optional.empty();
        }
        return Optional.of(new ReplicationProblems(service.id()).policies(problems));
    }

    private final class Task {

        private volatile List<String> problems = List.of();
        private volatile Deadline overdue = Deadline.after(OVERDUE_AFTER);
        private volatile boolean hasSucceeded;

        List<String> findOverdue() {
            return overdue.hasPassed() ? problems : List.of();
        }

        /** @param isActive whether the attempt changes the active cluster */
        void run(ClusterCall<List<String>> attempt, boolean isActive) {
            try {
                var pause = Duration.ZERO;
                while ((isActive || !hasSucceeded) && !closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    pause = isStable.getAsBoolean() ? runOnce(attempt, isActive) : RETRY_AFTER;
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        /** Returns the pause before the next attempt. */
        private Duration runOnce(ClusterCall<List<String>> attempt, boolean isActive) {
            try {
                problems = attempt.send();
            } catch (ClusterException failed) {
                boolean isTransient = Failure.of(failed).effect() == FailureCode.Effect.RETRY;
                // A cluster that is down has its own alert. It matters here only if a policy is known to wait for it.
                if (!isTransient || (isActive && hasNotedPolicies && !hasSucceeded)) {
                    problems = List
                            .of("failed to switch the policies " + (isActive ? "on: " : "off: ") + failed.getMessage());
                }
                return isTransient ? RETRY_AFTER : RETRY_PROBLEM_AFTER;
            }
            if (!problems.isEmpty()) {
                return RETRY_PROBLEM_AFTER;
            }
            hasSucceeded = true;
            overdue = Deadline.after(CHECK_EVERY.plus(OVERDUE_AFTER));
            return CHECK_EVERY;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
