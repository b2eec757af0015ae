package io.evenkeel.client;

import java.util.Map;

/**
 * The Kafka connection and the topic names that {@link QueuedWrites} uses for a service.
 *
 * @param name the service's name in Evenkeel's configuration, such as {@code search}
 * @param properties the Kafka client properties: {@code bootstrap.servers}, and credentials if they are required
 * @param topicPrefix the topic prefix in Evenkeel's configuration
 */
public record KafkaService(String name, Map<String, ?> properties, String topicPrefix) {
    public KafkaService {
        if (!properties.containsKey("bootstrap.servers")) {
            throw new IllegalArgumentException("properties must have bootstrap.servers, had " + properties.keySet());
        }
        properties = Map.copyOf(properties);
    }

    /** Uses Evenkeel's default topic prefix. */
    public KafkaService(String name, Map<String, ?> properties) {
        this(name, properties, "evenkeel.");
    }

    String writesTopic(String index) {
        return topicPrefix + "writes." + name + "." + index;
    }

    /** Leaves out the properties, which may contain a password. */
    @Override
    public String toString() {
        return "KafkaService[" + name + "]";
    }
}
