package io.evenkeel.topology.decision;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.DecisionOutput;
import io.evenkeel.core.decision.DecisionRules;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.events.Keys;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.topology.commit.EarlyCommits;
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
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link DecisionRules} as a Kafka Streams processor. The state is in memory, and changes are also stored to
 * survive a restart.
 */
final class DecisionProcessor extends ContextualProcessor<String, Object, String, Object> {

    /** How often service states are republished. Clients fall back to DNS when the newest state is 30 s old. */
    private static final Duration REPEAT_EVERY = Duration.ofSeconds(10);

    private final PolicyInForce policies;
    private final Map<ServiceId, ServiceStatus> published = new HashMap<>();
    private KeyValueStore<String, byte[]> store;
    private DecisionState state = new DecisionState(Partitioning.SPREAD::forCluster);

    private @Nullable Instant repeatAt;

    private DecisionProcessor(PolicySource policies) {
        this.policies = new PolicyInForce(policies);
    }

    record Supplier(PolicySource policies) implements ProcessorSupplier<String, Object, String, Object> {
        @Override
        public Processor<String, Object, String, Object> get() {
            return new DecisionProcessor(policies);
        }

        @Override
        public Set<StoreBuilder<?>> stores() {
            return StateStores.inMemory(DecisionTopology.STORE);
        }
    }

    /**
     * Loads the decision state and the active policy from the store. Kafka Streams also calls this after an aborted
     * transaction, so it must discard the state in memory.
     */
    @Override
    public void init(ProcessorContext<String, Object> context) {
        super.init(context);
        store = context.getStateStore(DecisionTopology.STORE);

        published.clear();
        policies.load(store);
        state = new DecisionState(Partitioning.SPREAD::forCluster);
        StoredTables.load(state.tables(), StoredRows.in(store));
    }

    @Override
    public void process(Record<String, Object> record) {

        if (record.value() instanceof Tick tick) {
            policies.adopt(tick, store);
        }
        DecisionInputs.of(record).ifPresent(input -> {
            var now = input.advance(state.clock(), Instant.ofEpochMilli(record.timestamp()));
            if (repeatAt == null || !now.isBefore(repeatAt)) {
                repeatAt = now.plus(REPEAT_EVERY);
                published.clear();
            }
            applyOrIsolate(input);
        });
    }

    private Instant now() {
        return state.clock().now().orElseThrow();
    }

    /**
     * Publishes the service states that have changed or are due to be republished, and returns whether there were any.
     */
    private boolean publishServiceStates() {
        boolean any = false;
        for (var service : policies.now().decision().services()) {
            var known = state.services().get(service.id().value());
            if (known == null) {
                continue;
            }
            // Keep the newest state even if only its numbers have changed. The next inputs then find an equal state,
            // which is much cheaper to compare.
            var before = published.put(service.id(), known.status());
            if (before == null || !before.differsOnlyInNumbers(known.status())) {
                forward(known.status());
                any = true;
            }
        }
        return any;
    }

    private void applyOrIsolate(DecisionInput input) {
        try {
            apply(input);
        } catch (KafkaException notARules) {
            throw notARules;
        } catch (RuntimeException ruleError) {
            isolate(input, ruleError);
            throw ruleError;
        }
    }

    /**
     * Handles an exception from a rule by stopping actions for the cluster that the input is about. Other clusters are
     * not affected.
     */
    private void isolate(DecisionInput input, RuntimeException thrown) {
        input.about().ifPresent(cluster -> apply(new DecisionInput.RuleFailed(cluster, thrown.toString())));
    }

    private void apply(DecisionInput input) {
        var outputs = DecisionRules.apply(state, policies.now().decision(), input, now());
        StoredTables.save(state.tables(), store::put);
        outputs.forEach(this::forward);
        if (publishServiceStates() || !outputs.isEmpty()) {
            EarlyCommits.ofThisThread().afterOutput(context());
        }
    }

    private void forward(DecisionOutput output) {
        switch (output) {
            case DecisionOutput.Decided(var decision) -> forward(decision, DecisionTopology.DECISIONS);
            case DecisionOutput.Requested(var request) -> forward(request, DecisionTopology.REQUESTS);

            case DecisionOutput.ServiceChanged(var transition) ->
                forward(transition, DecisionTopology.FAILOVER_TRANSITIONS);
        }
    }

    /**
     * Publishes a service state, and repeats its main fields in record headers. These let applications find the active
     * cluster without Avro and without the schema registry.
     */
    private void forward(ServiceStatus status) {
        var record = new Record<String, Object>(Keys.of(status), status, now().toEpochMilli());
        record.headers()
                .add("evenkeel.active", status.active().value().getBytes(UTF_8))
                .add("evenkeel.version", Long.toString(status.version()).getBytes(UTF_8))
                .add("evenkeel.decided-by", status.steering().decidedBy().getBytes(UTF_8));
        context().forward(record, DecisionTopology.SERVICE_STATES);
    }

    private void forward(Object event, String sink) {
        context().forward(new Record<>(Keys.of(event), event, now().toEpochMilli()), sink);
    }
}
