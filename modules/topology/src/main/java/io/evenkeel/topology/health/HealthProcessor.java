package io.evenkeel.topology.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.HealthOutput;
import io.evenkeel.core.health.PartitionHealth;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Keys;
import io.evenkeel.events.Tick;
import io.evenkeel.topology.commit.EarlyCommits;
import io.evenkeel.topology.metrics.HealthMeters;
import io.evenkeel.topology.metrics.SearchGauges;
import io.evenkeel.topology.policy.PolicyInForce;
import io.evenkeel.topology.policy.PolicySource;
import io.evenkeel.topology.state.StateStores;
import io.evenkeel.topology.state.StoredRows;
import io.evenkeel.topology.state.StoredTables;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/** Runs {@link PartitionHealth} as a Kafka Streams processor: stores the changed rows and publishes the outputs. */
final class HealthProcessor extends ContextualProcessor<String, Object, String, Object> {

    static final String STORE = "cluster-health";

    /**
     * The minimum interval between two records that a partition publishes to {@code health-progress}. Without it, there
     * would be one for each tick, and every {@code run} process writes a tick every second.
     */
    private static final Duration PROGRESS_EVERY = Duration.ofMillis(500);

    private final PolicyInForce policies;
    private final HealthMeters meters;
    private final SearchGauges gauges;
    private final Map<ClusterId, ClusterStatus> published = new HashMap<>();
    private KeyValueStore<String, byte[]> store;
    private PartitionHealth partition;
    private @Nullable Instant progressAt;
    private @Nullable Instant repeatedAt;

    private HealthProcessor(PolicySource policies, HealthMeters meters) {
        this.policies = new PolicyInForce(policies);
        this.meters = meters;
        this.gauges = meters.searches();
    }

    record Supplier(PolicySource policies, HealthMeters meters)
            implements ProcessorSupplier<String, Object, String, Object> {
        @Override
        public Processor<String, Object, String, Object> get() {
            return new HealthProcessor(policies, meters);
        }

        @Override
        public Set<StoreBuilder<?>> stores() {
            return StateStores.inMemory(STORE);
        }
    }

    /**
     * Loads the health state and the active policy from the store. Kafka Streams also calls this after an aborted
     * transaction, so it must discard the state in memory.
     */
    @Override
    public void init(ProcessorContext<String, Object> context) {
        super.init(context);
        store = context.getStateStore(STORE);
        partition = new PartitionHealth(cluster -> policies.now().of(cluster));
        progressAt = null;
        repeatedAt = null;
        policies.load(store);
        restore();
        partition.checkAll();
        published.clear();
        partition.clusters().forEach(cluster -> cluster.clusterLevel().status().ifPresent(this::remember));
    }

    @Override
    public void close() {
        gauges.close();
    }

    private void restore() {
        try (var entries = store.all()) {
            entries.forEachRemaining(entry -> HealthStoreKeys.cluster(entry.key).ifPresent(partition::cluster));
        }
        var stored = StoredRows.in(store);
        partition.clusters()
                .forEach(cluster -> StoredTables.load(cluster.tables(),
                        stored.under(HealthStoreKeys.prefix(cluster.id()))));
    }

    @Override
    public void process(Record<String, Object> record) {
        if (record.value() instanceof Tick tick && policies.adopt(tick, store)) {
            partition.checkAll();
        }
        var changes = partition.apply(HealthInputs.of(record.value()), Instant.ofEpochMilli(record.timestamp()));
        changes.forEach(this::follow);
        if (record.value() instanceof Tick tick && tick.repeat() != null) {
            partition.repeat(tick.repeat()).ifPresent(this::follow);
        }
        if (record.value() instanceof ProbeResult result && changes.isEmpty()) {
            meters.stranger(result.source().vantage());
        }
        if (record.value() instanceof Tick && partition.isUpToDate()) {
            progress();
            repeatStates();
        }
        if (changes.stream().anyMatch(change -> !change.outputs().isEmpty())) {
            EarlyCommits.ofThisThread().afterOutput(context());
        }
        // Throw a rule's exception last, so that an error in one cluster does not keep the other clusters from
        // processing the tick. Kafka Streams writes the dead letter.
        changes.stream().flatMap(change -> change.error().stream()).findFirst().ifPresent(error -> {
            throw error;
        });
    }

    private void progress() {
        if (progressAt == null || !partition.now().isBefore(progressAt.plus(PROGRESS_EVERY))) {
            progressAt = partition.now();
            forward(new HealthProgress(context().taskId().partition(), partition.now()), HealthTopology.PROGRESS);
        }
    }

    private void repeatStates() {
        if (repeatedAt == null
                || Duration.between(repeatedAt, partition.now()).abs().compareTo(ClusterStatus.REPEATED_EVERY) >= 0) {
            repeatedAt = partition.now();
            published.values()
                    .stream()
                    .filter(status -> status.state() != ClusterState.RETIRED)
                    .forEach(status -> forward(status, HealthTopology.CLUSTER_HISTORY));
        }
    }

    private void follow(PartitionHealth.Change change) {
        StoredTables.save(change.cluster().tables(),
                (key, value) -> store.put(HealthStoreKeys.prefix(change.cluster().id()) + key, value));
        change.outputs().forEach(this::write);
        change.cluster()
                .clusterLevel()
                .status()
                .filter(status -> !status.equals(published.get(status.cluster())))
                .ifPresent(status -> {
                    forward(status, HealthTopology.CLUSTER_STATES);
                    forward(status, HealthTopology.CLUSTER_HISTORY);
                    remember(status);
                });
    }

    private void remember(ClusterStatus status) {
        published.put(status.cluster(), status);
        gauges.set(status);
    }

    private void write(HealthOutput output) {
        switch (output) {
            case HealthOutput.NodeChanged(var transition) -> {
                forward(transition, HealthTopology.NODE_TRANSITIONS);
                forward(NodeStatus.of(transition), HealthTopology.NODE_STATES);
            }
            case HealthOutput.VantageChanged(var transition) -> {
                forward(transition, HealthTopology.VANTAGE_TRANSITIONS);
            }
            case HealthOutput.ClusterChanged(var transition) -> {
                forward(transition, HealthTopology.CLUSTER_TRANSITIONS);
            }
        }
    }

    private void forward(Object event, String sink) {
        context().forward(new Record<>(Keys.of(event), event, partition.now().toEpochMilli()), sink);
    }
}
