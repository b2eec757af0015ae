package io.evenkeel.topology.state;

import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/** Stores for the state of a processor. */
public final class StateStores {

    private StateStores() {}

    /** One store in memory, with a changelog. Every record changes a position, so a cache writes it once a commit. */
    public static Set<StoreBuilder<?>> inMemory(String name) {
        return Set
                .of(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(name), Serdes.String(), Serdes.ByteArray())
                        .withCachingEnabled());
    }
}
