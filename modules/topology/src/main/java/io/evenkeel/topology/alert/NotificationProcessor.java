package io.evenkeel.topology.alert;

import io.evenkeel.core.notification.NotificationInput;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.core.notification.NotificationRules;
import io.evenkeel.core.notification.NotificationState;
import io.evenkeel.events.Keys;
import io.evenkeel.topology.commit.EarlyCommits;
import io.evenkeel.topology.state.StateStores;
import io.evenkeel.topology.state.StoredRows;
import io.evenkeel.topology.state.StoredTables;
import java.time.Instant;
import java.util.Set;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;

/**
 * Runs {@link NotificationRules} as a Kafka Streams processor. The state is in memory, and changes are also stored to
 * survive a restart.
 */
final class NotificationProcessor extends ContextualProcessor<String, NotificationInput, String, Object> {

    private static final String STORE = "notification-state";

    private final NotificationPolicy policy;
    private KeyValueStore<String, byte[]> store;
    private NotificationState state = new NotificationState();

    private NotificationProcessor(NotificationPolicy policy) {
        this.policy = policy;
    }

    record Supplier(NotificationPolicy policy) implements ProcessorSupplier<String, NotificationInput, String, Object> {
        @Override
        public Processor<String, NotificationInput, String, Object> get() {
            return new NotificationProcessor(policy);
        }

        @Override
        public Set<StoreBuilder<?>> stores() {
            return StateStores.inMemory(STORE);
        }
    }

    /**
     * Loads the notification state from the store. Kafka Streams also calls this after an aborted transaction, so it
     * must discard the state in memory.
     */
    @Override
    public void init(ProcessorContext<String, Object> context) {
        super.init(context);
        store = context.getStateStore(STORE);
        state = new NotificationState();
        StoredTables.load(state.tables(), StoredRows.in(store));
    }

    /** The timestamp of the record is the current time for the rules. */
    @Override
    public void process(Record<String, NotificationInput> record) {
        var notifications =
                NotificationRules.apply(state, record.value(), policy, Instant.ofEpochMilli(record.timestamp()));
        StoredTables.save(state.tables(), store::put);
        for (var notification : notifications) {
            context().forward(new Record<>(Keys.of(notification), notification, record.timestamp()));
        }
        if (!notifications.isEmpty()) {
            EarlyCommits.ofThisThread().afterOutput(context());
        }
    }
}
