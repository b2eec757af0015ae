package io.evenkeel.lab.bench.kafka;

import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.events.kafka.TopicReader;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Records when a failed cluster appears on the topics between its transition and the webhook. */
final class PageTrail implements AutoCloseable {

    private final Map<String, Long> ordered = new ConcurrentHashMap<>();
    private final Map<String, Long> notified = new ConcurrentHashMap<>();
    private final TopicReader inputs;
    private final TopicReader notifications;

    PageTrail(KafkaWorld world) {
        inputs = world.read(KafkaWorld.TOPICS.decisionInputs(), this::ordered);
        notifications = world.read(KafkaWorld.TOPICS.notifications(), this::notified);
    }

    private void ordered(TopicReader.Entry<Object> entry) {
        if (entry.value() instanceof ClusterTransition transition) {
            ordered.putIfAbsent(transition.cluster().value(), System.nanoTime());
        }
    }

    private void notified(TopicReader.Entry<Object> entry) {
        if (entry.value() instanceof Notification notification) {
            long nanos = System.nanoTime();
            notification.alerts().forEach(alert -> notified.putIfAbsent(alert.subject(), nanos));
        }
    }

    /** The time at which its transition was on {@code decision-inputs}, by {@link System#nanoTime}. */
    Optional<Long> orderedAt(String cluster) {
        return Optional.ofNullable(ordered.get(cluster));
    }

    /** The time at which its notification was on the topic, by {@link System#nanoTime}. */
    Optional<Long> notifiedAt(String cluster) {
        return Optional.ofNullable(notified.get(cluster));
    }

    @Override
    public void close() {
        inputs.close();
        notifications.close();
    }
}
