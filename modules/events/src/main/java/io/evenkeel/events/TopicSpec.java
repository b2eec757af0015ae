package io.evenkeel.events;

import java.util.HashMap;
import java.util.Map;

/**
 * How a topic must be, and what it carries.
 *
 * @param <V> the values of its records; {@code byte[]} if they are no events
 * @param name with prefix and suffix
 * @param partitions can't change: the partition of a record follows from its key
 * @param configs topic settings that differ from the broker's defaults
 */
public record TopicSpec<V>(String name, Class<V> type, int partitions, Map<String, String> configs) {

    public TopicSpec {
        if (partitions < 1) {
            throw new IllegalArgumentException("partitions of " + name + " must be >= 1, was " + partitions);
        }
        configs = Map.copyOf(configs);
    }

    /** The same topic, for those of its records that have another type, such as ticks. */
    public <T> TopicSpec<T> carrying(Class<T> other) {
        return new TopicSpec<>(name, other, partitions, configs);
    }

    TopicSpec<V> withRecordsUpTo(int bytes) {
        return with(Topics.MAX_RECORD_BYTES, Integer.toString(bytes));
    }

    /** The same topic with one more setting. */
    public TopicSpec<V> with(String setting, String value) {
        var more = new HashMap<>(configs);
        more.put(setting, value);
        return new TopicSpec<>(name, type, partitions, more);
    }

    @Override
    public String toString() {
        return name;
    }
}
