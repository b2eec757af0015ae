package io.evenkeel.actions;

import io.evenkeel.events.kafka.RestartingWorker;
import java.util.List;

/**
 * Runs a {@link MetricPublisher} for each service with a metric. They start at once, because the latch needs no Kafka.
 */
public final class MetricPublishers implements AutoCloseable {

    private final List<RestartingWorker> workers;

    public MetricPublishers(List<FailoverRehearsal> rehearsals, ServiceStates states, boolean armedByFile) {
        workers = rehearsals.stream().filter(rehearsal -> rehearsal.service().metric() != null).map(rehearsal -> {
            var service = rehearsal.service().id();
            return new RestartingWorker("metric-" + service,
                    () -> new MetricPublisher(rehearsal, () -> states.of(service), armedByFile));
        }).toList();
        workers.forEach(RestartingWorker::start);
    }

    @Override
    public void close() {
        workers.forEach(RestartingWorker::stop);
        workers.forEach(RestartingWorker::close);
    }
}
