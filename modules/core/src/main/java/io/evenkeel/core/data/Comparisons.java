package io.evenkeel.core.data;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores what the agents and {@code run} have read about the data of each service. The DECISION and ALERT applications
 * each keep their own instance, so both reach the same verdict. Not thread-safe.
 */
public final class Comparisons {

    private final IndexChecks checks;

    /** The newest lag reading of each queued index, by {@code cluster/index}. */
    private final Table<KnownQueue> queues;
    /** The last comparison of index definitions, such as mappings and aliases, by service id. */
    private final Table<KnownDefinitions> definitions;

    /** The newest reading of the replication into each cluster, by {@code service/cluster}. */
    private final Table<KnownReplication> replications;

    private final Outages outages;
    private final AgentComparisons agents;

    public Comparisons(Tables tables) {
        checks = new IndexChecks(tables);
        queues = tables.table("queue", KnownQueue.class);
        definitions = tables.table("definitions", KnownDefinitions.class);
        replications = tables.table("replication", KnownReplication.class);
        outages = new Outages(tables);
        agents = new AgentComparisons(tables, outages);
    }

    /**
     * Stores a comparison.
     *
     * @param vantage the vantage point that signed the comparison; null if it is not signed
     */
    public void add(DataComparison comparison, @Nullable String vantage, Instant receivedAt) {
        String signer = Objects.requireNonNullElse(vantage, "");
        var reading = new AgentComparisons.Reading(comparison, receivedAt.minus(comparison.age()));
        comparison.checks().forEach(check -> checks.add(comparison.service(), signer, check, reading.at()));
        agents.add(signer, reading, cluster -> checkedByWriterAt(comparison.service(), cluster));
    }

    private Optional<Instant> checkedByWriterAt(ServiceId service, ClusterId cluster) {
        var known = replications.get(service + "/" + cluster);
        return known == null || known.leftAt() != null ? Optional.empty() : known.checkedAt();
    }

    public void add(QueueReading reading, Instant receivedAt) {
        String key = reading.cluster() + "/" + reading.index();
        var known = queues.get(key);
        var at = receivedAt.minus(reading.age());
        if (known == null || !known.at().isAfter(at)) {
            queues.put(key, new KnownQueue(reading, at));
        }
    }

    public void add(DefinitionReading reading, Instant receivedAt) {
        String key = reading.service().value();
        definitions.put(key, Objects
                .requireNonNullElse(definitions.get(key), new KnownDefinitions(List.of(), receivedAt, null, null))
                .after(reading, receivedAt));
    }

    public void add(ReplicationReading reading, Instant receivedAt) {
        String key = reading.service() + "/" + reading.cluster();
        var known = replications.get(key);
        replications.put(key,
                known == null ? KnownReplication.first(reading, receivedAt) : known.after(reading, receivedAt));
    }

    /** Keeps the last reading of the cluster, apart from its number of unreplicated writes. */
    public void addIfFirst(ReplicationReading reading, Instant receivedAt) {
        String key = reading.service() + "/" + reading.cluster();
        var known = replications.get(key);
        if (known == null) {
            add(reading, receivedAt);
        } else if (reading.state() != ReplicationReading.State.UNKNOWN) {
            replications.put(key, known.withUnreplicated(reading.unreplicated()));
        }
    }

    /**
     * Records a move of the traffic, which invalidates earlier replication reports about the old cluster.
     *
     * @param left the cluster that had the traffic until this move
     */
    public void noteMove(Service service, ClusterId left, TrafficMove move) {
        if (!service.replicated().isEmpty()) {
            long saved = countUnreplicated(service, left);
            replications.put(service.id() + "/" + left, KnownReplication.leftBy(move, service, left, saved));
            agents.resetBaseline(service, left);
        }
    }

    /**
     * Returns the state of the replication into this cluster. Empty if it was never read, or if the service has no
     * replicated index.
     */
    public Optional<KnownReplication> replication(Service service, ClusterId cluster) {
        if (service.replicated().isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(replications.get(service.id() + "/" + cluster));
    }

    /** Returns the number of unreplicated writes that rewinds have saved, in both clusters. */
    public long countUnreplicated(Service service) {
        return countUnreplicated(service, service.primary()) + countUnreplicated(service, service.standby());
    }

    private long countUnreplicated(Service service, ClusterId cluster) {
        return replication(service, cluster).map(known -> known.reading().unreplicated()).orElse(0L);
    }

    /** Returns the last comparison of the index definitions, or empty if there was none. */
    public Optional<KnownDefinitions> definitions(Service service) {
        return Optional.ofNullable(definitions.get(service.id().value()));
    }

    /** Returns the judge of whether this cluster has the data of the service's other cluster. */
    public DataJudge about(Service service, ClusterId cluster, Instant now) {
        return new DataJudge(this, service, cluster, now);
    }

    /** Returns the newest reading of a queued index, or empty if it was never read in this cluster. */
    public Optional<KnownQueue> queue(ClusterId cluster, String index) {
        return Optional.ofNullable(queues.get(cluster + "/" + index));
    }

    public void noteOutage(ClusterTransition transition) {
        outages.note(transition);
    }

    public Outages outages() {
        return outages;
    }

    public AgentComparisons agents() {
        return agents;
    }

    /** Returns when the oldest comparison or queue reading behind a verdict began, or empty if there is none. */
    public Optional<Instant> checkedAt(Service service, ClusterId cluster) {
        return oldest(service, cluster, agents.comparedAt(service));
    }

    /**
     * Like {@link #checkedAt}, but a reading of this cluster alone counts too. So this time also advances while the
     * service's other cluster is down.
     */
    public Optional<Instant> readAt(Service service, ClusterId cluster) {
        return oldest(service, cluster, agents.readAt(service, cluster));
    }

    private Optional<Instant> oldest(Service service, ClusterId cluster, Optional<Instant> ofAgents) {
        var times = new ArrayList<>(queues(service, cluster).map(KnownQueue::at).toList());
        ofAgents.ifPresent(times::add);
        return times.stream().min(Comparator.naturalOrder());
    }

    /**
     * Describes an index of the cluster that is missing, was emptied or needs a restore. This works even if the
     * service's other cluster has long been dead.
     */
    public Optional<String> describeLoss(Service service, ClusterId cluster) {
        for (var known : queues(service, cluster).toList()) {
            var loss = known.describeLoss();
            if (loss.isPresent()) {
                return loss;
            }
        }
        return agents.describeLoss(service, cluster);
    }

    public Stream<KnownQueue> queues(Service service, ClusterId cluster) {
        return service.queues().stream().flatMap(queue -> queue(cluster, queue.index()).stream());
    }

    /**
     * Returns whether the newest readings of the cluster, taken after this time, have found all shards of the service.
     */
    public boolean hasAllShards(Service service, ClusterId cluster, Instant since, Instant now) {
        if (!service.checksData()) {
            return false;
        }
        for (var queue : service.queues()) {
            var known = queue(cluster, queue.index()).orElse(null);
            if (known == null || known.reading().problem() != null || known.at().isBefore(since)) {
                return false;
            }
        }
        return service.direct() == null || agents.hasAllShards(service, cluster, since, now);
    }

    public IndexChecks checks() {
        return checks;
    }

    /** Describes why the cluster rejects the writes of the service. */
    public Optional<String> describeReadOnly(Service service, ClusterId cluster) {
        var followers = agents.describeFollowers(service, cluster);
        return followers.isPresent() ? followers : checks.describeWriteBlock(service, cluster);
    }

}
