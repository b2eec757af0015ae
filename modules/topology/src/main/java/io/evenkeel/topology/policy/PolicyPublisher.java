package io.evenkeel.topology.policy;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import java.util.concurrent.CompletableFuture;

/** Puts policies in force. */
public record PolicyPublisher(EventPublisher publisher, Topics topics) {

    /**
     * All {@code run} processes follow the policy as soon as they have read it.
     *
     * @return completes when Kafka has all parts
     */
    public CompletableFuture<Void> publish(PolicySet policies, Author by) {
        return CompletableFuture.allOf(PolicyJson.records(policies, by)
                .stream()
                .map(part -> publisher.send(topics.policies(), part).toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }
}
