package io.evenkeel.topology.alert;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertInput;
import io.evenkeel.core.alert.AlertRules;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.notification.NotificationInput;
import io.evenkeel.events.Keys;
import io.evenkeel.events.Partitioning;
import io.evenkeel.topology.commit.EarlyCommits;
import io.evenkeel.topology.decision.DecisionInputs;
import io.evenkeel.topology.state.StateStores;
import io.evenkeel.topology.state.StoredRows;
import io.evenkeel.topology.state.StoredTables;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;

/**
 * Runs {@link AlertRules} as a Kafka Streams processor. The state is in memory, and changes are also stored to survive
 * a restart.
 */
final class AlertProcessor extends ContextualProcessor<String, Object, String, Object> {

    static final String STORE = "alert-state";

    private final Rules rules;
    private KeyValueStore<String, byte[]> store;
    private AlertState state = new AlertState(Partitioning.SPREAD::forCluster);

    private AlertProcessor(Rules rules) {
        this.rules = rules;
    }

    /** The function that applies one input, normally {@link AlertRules#apply}. */
    interface Rules {
        List<Alert> apply(AlertState state, AlertInput input, Instant now);
    }

    record Supplier(Rules rules) implements ProcessorSupplier<String, Object, String, Object> {
        @Override
        public Processor<String, Object, String, Object> get() {
            return new AlertProcessor(rules);
        }

        @Override
        public Set<StoreBuilder<?>> stores() {
            return StateStores.inMemory(STORE);
        }
    }

    /**
     * Loads the alert state from the store. Kafka Streams also calls this after an aborted transaction, so it must
     * discard the state in memory.
     */
    @Override
    public void init(ProcessorContext<String, Object> context) {
        super.init(context);
        store = context.getStateStore(STORE);

        state = new AlertState(Partitioning.SPREAD::forCluster);
        StoredTables.load(state.tables(), StoredRows.in(store));
    }

    @Override
    public void process(Record<String, Object> record) {
        input(record).ifPresent(input -> apply(record, input, now(input, Instant.ofEpochMilli(record.timestamp()))));
    }

    /**
     * Returns the time at which the alert rules evaluate this input. Only records of {@code decision-inputs} advance
     * the clock, because other topics may be consumed ahead of it, or be timestamped by another broker.
     */
    private Instant now(AlertInput input, Instant appendedAt) {
        return input instanceof AlertInput.Shared(var shared)
                ? shared.advance(state.clock(), appendedAt)
                : state.clock().now().orElse(appendedAt);
    }

    private static Optional<AlertInput> input(Record<String, Object> record) {
        return switch (record.value()) {
            case Decision decision -> Optional.of(new AlertInput.Decided(decision));
            case ServiceStatus status -> Optional.of(new AlertInput.ServiceMoved(status));
            case Delivery delivery -> Optional.of(new AlertInput.Delivered(delivery));
            case ProblemReported problem -> Optional.of(new AlertInput.Reported(problem));
            case DrillRun run -> Optional.of(new AlertInput.Drilled(run));
            case null, default -> DecisionInputs.of(record).map(AlertInput.Shared::new);
        };
    }

    private void apply(Record<String, Object> record, AlertInput input, Instant now) {
        var alerts = rules.apply(state, input, now);
        StoredTables.save(state.tables(), store::put);
        for (var alert : alerts) {
            context().forward(new Record<>(Keys.of(alert), alert, now.toEpochMilli()), AlertTopology.ALERTS);
            notify(record.key(), new NotificationInput.Alerted(alert), now);
        }
        if (input instanceof AlertInput.Shared(var shared)) {
            notify(record.key(), new NotificationInput.Shared(shared), now);
        }
        if (!alerts.isEmpty()) {
            EarlyCommits.ofThisThread().afterOutput(context());
        }
    }

    private void notify(String key, NotificationInput input, Instant now) {
        context().forward(new Record<>(key, input, now.toEpochMilli()), AlertTopology.NOTIFICATION);
    }
}
