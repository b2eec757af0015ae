package io.evenkeel.actions;

import io.evenkeel.core.decision.MetricRules;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link MetricPublisher} for each service with a metric. They start at once, because the latch needs no Kafka.
 */
public final class MetricPublishers implements AutoCloseable {
    private final Map<String, MetricRules.Known> states = new ConcurrentHashMap<>();
    private final List<RestartingWorker> workers;
    private @Nullable TopicReader reader;

    public MetricPublishers(List<FailoverRehearsal> rehearsals, boolean armedByFile) {
        workers = rehearsals.stream().filter(rehearsal -> rehearsal.service().metric() != null).map(rehearsal -> {
            String service = rehearsal.service().id().value();
            return new RestartingWorker("metric-" + service,
                    () -> new MetricPublisher(rehearsal, () -> states.get(service), armedByFile));
        }).toList();
        workers.forEach(RestartingWorker::start);
    }

    /** Call this once the topics exist. */
    public void follow(KafkaSettings kafka, Topics topics, EventSerdes serdes, String clientId) {
        if (!workers.isEmpty()) {
            reader = TopicReader.fromBeginning(kafka, clientId, serdes.deserializer())
                    .follow(topics.serviceStates(), this::read)
                    .start();
        }
    }

    private void read(TopicReader.Entry<ServiceStatus> entry) {
        var status = entry.value();
        if (status != null) {
            states.put(entry.key(), new MetricRules.Known(status, entry.appendedAt()));
        }
    }

    @Override
    public void close() {
        workers.forEach(RestartingWorker::stop);
        workers.forEach(RestartingWorker::close);
        if (reader != null) {
            reader.close();
        }
    }
}
