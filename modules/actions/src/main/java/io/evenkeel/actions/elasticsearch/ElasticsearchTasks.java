package io.evenkeel.actions.elasticsearch;

import io.evenkeel.actions.ClusterTasks;
import io.evenkeel.actions.Effect;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.Command.ClusterTask;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.QueueProbe;
import io.evenkeel.core.facts.ReplicationProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Carries out the steps of switches and replacements in Elasticsearch. Thread-safe. */
public final class ElasticsearchTasks implements ClusterTasks {

    /**
     * The placeholder change for tasks that only wait, such as AWAIT_DRAINED. It never runs, because the read of such a
     * task never reports that a change is needed.
     */
    private static final Requests NO_CALL = _ -> new CallResult.Blocked("this step changes nothing");

    private final Map<ClusterId, AdminAccess> clusters;
    private final Function<String, Optional<DecisionPolicy>> policies;
    private final QueueProbe queues;
    private final ReplicationProbe replication;
    private final Duration timeout;

    /**
     * Creates the tasks for these clusters.
     *
     * @param policies returns the policy of a revision; empty for an unknown revision
     * @param timeout the timeout of each read and each call
     */
    public ElasticsearchTasks(List<AdminAccess> clusters, QueueProbe queues, ReplicationProbe replication,
            Function<String, Optional<DecisionPolicy>> policies, Duration timeout) {
        this.clusters = clusters.stream().collect(Collectors.toUnmodifiableMap(AdminAccess::cluster, access -> access));
        this.policies = policies;
        this.queues = queues;
        this.replication = replication;
        this.timeout = timeout;
    }

    @FunctionalInterface
    private interface Requests {
        CallResult send(ClusterSession session) throws CallFailedException;
    }

    @Override
    public Optional<Effect> effect(ClusterTask task, String policyRevision) {
        var service = policies.apply(policyRevision).flatMap(policy -> policy.service(task.subject()));
        return switch (task.kind()) {
            case BLOCK_WRITES -> service.map(DecisionPolicy.Service::direct)
                    .map(DirectIndices::entries)
                    .flatMap(indices -> effect(task, on -> blocks(on, task).readBlock(indices),
                            on -> blocks(on, task).block(indices)));
            case AWAIT_CATCH_UP ->
                service.flatMap(wanted -> effect(task, on -> readCaughtUp(on, task, wanted), NO_CALL));
            case UNBLOCK_WRITES -> effect(task, on -> blocks(on, task).readUnblock(), on -> blocks(on, task).unblock());
            case EXCLUDE_NODE -> effect(task, on -> node(on, task).readExclusion(), on -> node(on, task).exclude());
            case AWAIT_DRAINED -> effect(task, on -> node(on, task).readDrained(), NO_CALL);
            case REMOVE_EXCLUSION -> effect(task, on -> node(on, task).readRemoval(), on -> node(on, task).remove());
        };
    }

    private Optional<Effect> effect(ClusterTask task, Requests read, Requests call) {
        return Optional.ofNullable(clusters.get(task.cluster())).map(access -> new Effect() {
            @Override
            public CallResult read() {
                return send(access, read);
            }

            @Override
            public CallResult call() {
                return send(access, call);
            }
        });
    }

    private static WriteBlocks blocks(ClusterSession session, ClusterTask task) {
        return new WriteBlocks(session, new ServiceId(task.subject()));
    }

    private static AllocationExclusion node(ClusterSession session, ClusterTask task) {
        return new AllocationExclusion(session, Objects.requireNonNull(task.nodeId()));
    }

    private CallResult readCaughtUp(ClusterSession to, ClusterTask task, DecisionPolicy.Service service)
            throws CallFailedException {
        var move = (Command.FailOver) task.change();
        for (var queue : service.queues()) {
            var applied = queues.readApplied(move, queue.index());
            if (!(applied instanceof CallResult.Done)) {
                return applied;
            }
            var refreshed = to.send("POST", ClusterSession.path(List.of(queue.index())) + "/_refresh", null);
            if (refreshed.at("/_shards/failed").asInt() > 0) {
                return new CallResult.TryLater(to.cluster() + " cannot refresh all shards of " + queue.index());
            }
        }
        if (!service.replicated().isEmpty()) {
            var copied = replication.readCaughtUp(move);
            if (!(copied instanceof CallResult.Done)) {
                return copied;
            }
        }
        var direct = service.direct();
        return direct == null
                ? new CallResult.Done(to.cluster() + " has all earlier writes")
                : compare(to, move, direct);
    }

    private CallResult compare(ClusterSession to, Command.FailOver move, DirectIndices direct) {
        var access = clusters.get(move.from());
        return access == null
                ? new CallResult.Blocked("this process does not know " + move.from())
                : send(access, from -> new CatchUpCheck(from, to, move.service(), direct).read());
    }

    private CallResult send(AdminAccess access, Requests requests) {
        try (var session = new ClusterSession(access, timeout)) {
            return requests.send(session);
        } catch (CallFailedException failed) {
            return failed.result();
        }
    }
}
