package io.evenkeel.topology;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/** One processor, called as Kafka Streams calls it; what it keeps in its store outlives it. */
public final class DrivenProcessor {

    private final MockProcessorContext<String, Object> context = new MockProcessorContext<>();
    private final KeyValueStore<String, byte[]> store;
    private final List<Object> deadLetters = new ArrayList<>();
    private Processor<String, Object, String, Object> processor;

    /** @param topic source topic of all records */
    public DrivenProcessor(KeyValueBytesStoreSupplier stores, String topic,
            ProcessorSupplier<String, Object, String, Object> processors) {
        store = Stores.keyValueStoreBuilder(stores, Serdes.String(), Serdes.ByteArray()).withLoggingDisabled().build();
        store.init(context.getStateStoreContext(), store);
        context.setRecordMetadata(topic, 0, 7);
        processor = processors.get();
        processor.init(context);
    }

    /** Another process takes over. */
    public void takeOver(ProcessorSupplier<String, Object, String, Object> processors) {
        processor = processors.get();
        processor.init(context);
    }

    /** As in a rebalance after which the task stays here. */
    public void suspendAndResume() {
        processor.close();
        processor.init(context);
    }

    /** As after a transaction that was aborted: the store is empty, as nothing of it is in a changelog. */
    public void revive() {
        processor.close();
        store.close();
        store.init(context.getStateStoreContext(), store);
        processor.init(context);
    }

    /** @param nowMillis when it was appended and is read, in milliseconds since 1970 */
    public void process(Object event, long nowMillis) {
        context.setCurrentSystemTimeMs(nowMillis);
        try {
            processor.process(new Record<>("key", event, nowMillis));
        } catch (RuntimeException ruleError) {
            deadLetters.add(event);
        }
    }

    /** Records for which the processor threw. */
    public List<Object> deadLetters() {
        return List.copyOf(deadLetters);
    }

    /** Forwarded records of this type. */
    public <T> List<T> forwarded(Class<T> type) {
        return context.forwarded()
                .stream()
                .map(forwarded -> forwarded.record().value())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    public void forgetForwarded() {
        context.resetForwards();
    }
}
