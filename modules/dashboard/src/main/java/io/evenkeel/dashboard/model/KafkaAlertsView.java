package io.evenkeel.dashboard.model;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Follows the topics {@code alerts}, {@code standing-orders} and {@code targets}, and keeps only what is in force. */
public final class KafkaAlertsView implements AlertsView, AutoCloseable {

    private static final Duration CAUGHT_UP_WITHIN = Duration.ofSeconds(3);

    private final Map<String, Alert> alerts = new ConcurrentHashMap<>();
    private final Map<String, StandingOrder> silences = new ConcurrentHashMap<>();
    private final Map<String, NodeTarget> nodes = new ConcurrentHashMap<>();
    private final InstantSource clock;
    private final TopicReader reader;

    private KafkaAlertsView(KafkaSettings kafka, Topics topics, EventSerdes serdes, InstantSource clock) {
        this.clock = clock;
        this.reader = TopicReader.fromBeginning(kafka, "evenkeel-serve", serdes.deserializer())
                .follow(topics.alerts(), Alert.class, this::readAlert)
                .follow(topics.standingOrders(), StandingOrder.class, this::readOrder)
                .follow(topics.targets(), Object.class, this::readTarget);
    }

    /** Starts to read, and returns at once even if no broker answers. */
    public static KafkaAlertsView start(KafkaSettings kafka, Topics topics, EventSerdes serdes, InstantSource clock) {
        var view = new KafkaAlertsView(kafka, topics, serdes, clock);
        view.reader.start();
        return view;
    }

    private void readAlert(TopicReader.Entry<Alert> entry) {
        var alert = entry.value();
        if (alert != null && alert.status() == Alert.Status.FIRING) {
            alerts.put(entry.key(), alert);
        } else {
            alerts.remove(entry.key());
        }
    }

    private void readOrder(TopicReader.Entry<StandingOrder> entry) {
        var order = entry.value();
        if (order != null && order.kind() == StandingOrder.Kind.SILENCE && order.activeAt(clock.instant())) {
            silences.put(entry.key(), order);
        } else {
            silences.remove(entry.key());
        }
    }

    private void readTarget(TopicReader.Entry<Object> entry) {
        if (entry.value() instanceof NodeTarget node) {
            nodes.put(entry.key(), node);
        } else {
            nodes.remove(entry.key());
        }
    }

    @Override
    public Optional<Snapshot> now() throws InterruptedException {
        if (!reader.awaitCaughtUp(CAUGHT_UP_WITHIN)) {
            return Optional.empty();
        }
        var now = clock.instant();
        silences.values().removeIf(silence -> !silence.activeAt(now));
        return Optional.of(new Snapshot(List.copyOf(alerts.values()), List.copyOf(silences.values()),
                List.copyOf(nodes.values())));
    }

    @Override
    public void close() {
        reader.close();
    }
}
