package io.evenkeel.events.kafka;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Refuses topic settings as Amazon MSK Serverless does. The broker creates it by its class name. */
public final class ManagedTopics implements CreateTopicPolicy {

    private static final Set<String> ALLOWED = Set.of("cleanup.policy", "compression.type", "max.message.bytes",
            "message.timestamp.type", "retention.bytes", "retention.ms");

    @Override
    public void validate(RequestMetadata topic) {
        topic.configs().keySet().stream().filter(key -> !ALLOWED.contains(key)).findFirst().ifPresent(key -> {
            throw new PolicyViolationException("Unsupported topic config " + key);
        });
    }

    @Override
    public void configure(Map<String, ?> settings) {
        // None.
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
