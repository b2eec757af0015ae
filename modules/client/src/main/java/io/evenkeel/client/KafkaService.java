package io.evenkeel.client;

import java.util.Map;

/**
 * Where the topics of a service are.
 *
 * @param name the service's name in Evenkeel's configuration, such as {@code search}
 * @param properties for Kafka's clients: {@code bootstrap.servers}, and the login if there is one
 * @param topicPrefix the same as in Evenkeel's configuration
 */
public record KafkaService(String name, Map<String, ?> properties, String topicPrefix) {
    public KafkaService {
        if (!properties.containsKey("bootstrap.servers")) {
            throw new IllegalArgumentException("properties must have bootstrap.servers, had " + properties.keySet());
        }
        properties = Map.copyOf(properties);
    }

    /** With Evenkeel's default topic prefix. */
    public KafkaService(String name, Map<String, ?> properties) {
        this(name, properties, "evenkeel.");
    }

    String statesTopic() {
        return topicPrefix + "service-states.v1";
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
