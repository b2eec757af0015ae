package io.evenkeel.server.writer;

import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.replication.service.ServiceReplication;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.writer.WriterSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The replication of all services, in one writer. */
final class Replications implements AutoCloseable {

    private final EventSerdes serdes;
    private final List<ReplicatedService> services;
    private final List<ServiceReplication> running;

    /** Starts at once. */
    Replications(EvenkeelConfig config, WriterSettings settings) {
        serdes = new EventSerdes(config.registry().settings());
        services = WriterSetup.replicated(config)
                .stream()
                .map(service -> WriterSetup.forReplication(config, service))
                .toList();
        running = services.stream()
                .map(service -> new ServiceReplication(service, settings.kafka(), settings.topics(), serdes,
                        quiet(service.service())))
                .toList();
    }

    /** A service that accepts little lag also wants its protection back soon. */
    private static Duration quiet(DecisionPolicy.Service service) {
        return Collections.min(List.of(ServiceReplication.QUIET, service.maxLag(null)));
    }

    @Override
    public void close() {
        try (serdes) {
            running.forEach(ServiceReplication::close);
            services.forEach(ReplicatedService::close);
        }
    }
}
