package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.DefinitionCopy;
import io.evenkeel.replication.definition.Permit;
import io.evenkeel.replication.definition.RetiredCopies;
import io.evenkeel.replication.rules.ReplicationReport;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.StoredDirection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A service whose entries have {@code syncedBy: replication}, together with the clients of its two clusters. The rest
 * of the pipeline uses it to read the state of replication.
 *
 * @param clusters by cluster id
 * @param retention see {@link RetiredCopies}
 * @param keepVersions see {@link Replicator.Settings}
 */
public record ReplicatedService(DecisionPolicy.Service service, Map<ClusterId, ReplicatedCluster> clusters,
        Map<String, Duration> retention, Map<String, Boolean> keepVersions, Pace pace) implements AutoCloseable {

    public ServiceId id() {
        return service.id();
    }

    public Selection selection() {
        var appended = service.replicated()
                .stream()
                .filter(DirectIndex::onlyAppends)
                .map(entry -> entry.pattern().inclusion());
        return new Selection(service.replicated().stream().map(DirectIndex::name).toList(), Set.of(),
                appended.collect(Collectors.toSet()));
    }

    public ReplicatedCluster cluster(ClusterId id) {
        return requireNonNull(clusters.get(id));
    }

    /** Returns the clients, state store and limits for replicating from the active cluster to the passive one. */
    public Clusters from(ClusterId active, InstantSource clock) {
        return new Clusters(cluster(active), cluster(service.other(active)), pace.parallel(), clock);
    }

    Replicator replicator(ClusterId active, Permit permit, InstantSource clock, Consumer<String> events) {
        return new Replicator(cluster(active), cluster(service.other(active)),
                new Replicator.Settings(selection(), List.of(), pace, retention, keepVersions, permit), clock, events);
    }

    /**
     * Reads the report that a cluster stores about replication into it. Read-only. A failure is returned as a failed
     * reading.
     */
    public ReplicationReading read(ClusterId cluster, InstantSource clock) {
        try {
            long unreplicated = new UnreplicatedStore(cluster(cluster)).count(id());
            var report = cluster(cluster).store().readReport(id());
            if (report == null) {
                report = ReplicationReport.waiting(clock.instant(), ReplicationReading.State.COPYING,
                        "replication has not begun to copy, which is normal while Evenkeel starts");
            }
            return report.toReading(id(), selection(), cluster, unreplicated, clock.instant());
        } catch (ClusterException failed) {
            return ReplicationReading.failed(id(), cluster, failed.getMessage(), clock.instant());
        }
    }

    /**
     * Checks, for a planned switch, whether the passive cluster has caught up with this active cluster. It does not
     * trust a stored report. Instead, it reads the positions from which replication will reverse.
     */
    public CallResult readCaughtUp(ClusterId from) {
        try {
            var missing = new CatchUp(from(from, InstantSource.system()), selection()).findMissing();
            if (missing.isPresent()) {
                return new CallResult.Pending(missing.get());
            }
            return new CallResult.Done(service.other(from) + " has all writes, deletes and aliases");
        } catch (ClusterException failed) {
            return new CallResult.TryLater(failed.getMessage());
        }
    }

    /**
     * Reads the replication state that both clusters have stored, to check it against the assumption that this cluster
     * is the source. Read-only.
     */
    public StoredDirection readDirection(ClusterId active) throws ClusterException {
        boolean hadWriter = false;
        for (var cluster : clusters.values()) {
            hadWriter |= cluster.store().readOwners().patterns().containsKey(id().value());
        }
        return new StoredDirection(
                new CatalogReader(from(active, InstantSource.system()), selection(), Set.of()).read(),
                cluster(active).store().readRegistry(), hadWriter);
    }

    /** {@linkplain DefinitionCopy#adopt Hands definitions of the passive cluster over} to replication. */
    public DefinitionCopy.Result adopt(ClusterId active, List<String> patterns, boolean isDryRun)
            throws ClusterException {
        var both = from(active, InstantSource.system());
        var rules = new CatalogReader(both, selection(), Set.of()).read();
        return new DefinitionCopy(both, selection(), rules.findFollowed(), isDryRun).adopt(patterns);
    }

    /** Removes the saved unreplicated writes of one index from both clusters. */
    public void discardUnreplicated(String index) throws ClusterException, InterruptedException {
        for (var cluster : clusters.values()) {
            var store = new UnreplicatedStore(cluster);
            store.forEach(id(), (stored, write) -> {
                if (write.index().equals(index)) {
                    store.remove(List.of(stored));
                }
            });
            store.refresh();
        }
    }

    @Override
    public void close() {
        clusters.values().forEach(cluster -> cluster.client().close());
    }
}
