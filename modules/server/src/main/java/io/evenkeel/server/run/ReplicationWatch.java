package io.evenkeel.server.run;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.data.FallbackExpiry;
import io.evenkeel.core.facts.ReplicationProbe;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.WriterSetup;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Periodically reads the reports that replication stores in the clusters, using the agents' credentials. Because it
 * does not depend on the writer, a dead writer shows up as growing lag. Each cluster of a service has its own thread,
 * so a cluster that hangs does not delay the others.
 */
final class ReplicationWatch implements ReplicationProbe, AutoCloseable {

    private final Map<ServiceId, ReplicatedService> services = new HashMap<>();

    /** Sends no request yet, and does not need Kafka. */
    ReplicationWatch(EvenkeelConfig config) {
        for (var policy : WriterSetup.replicated(config)) {
            services.put(policy.id(), WriterSetup.forReading(config, policy));
        }
    }

    /** Starts the threads. The caller must close the result before it closes the listener. */
    AutoCloseable publishTo(Consumer<ReplicationReading> listener) {
        var workers = new ArrayList<RestartingWorker>();
        for (var service : services.values()) {
            for (var cluster : List.of(service.service().primary(), service.service().standby())) {
                workers.add(RestartingWorker.repeating("replication-" + service.id() + "-" + cluster,
                        ReplicationReading.INTERVAL,
                        () -> listener.accept(service.read(cluster, InstantSource.system()))));
            }
        }
        workers.forEach(RestartingWorker::start);
        return () -> {
            workers.forEach(RestartingWorker::stop);
            workers.forEach(RestartingWorker::close);
        };
    }

    /** Reads whether the report in this cluster is enough to renew its fallback alias. */
    boolean confirmsFallback(ServiceId id, ClusterId cluster) {
        var service = services.get(id);
        return service != null
                && FallbackExpiry.isConfirmedBy(service.read(cluster, InstantSource.system()), service.service());
    }

    @Override
    public CallResult readCaughtUp(Command.FailOver move) {
        var service = services.get(move.service());
        return service == null || !service.service().uses(move.from())
                ? NONE.readCaughtUp(move)
                : service.readCaughtUp(move.from());
    }

    @Override
    public void close() {
        services.values().forEach(ReplicatedService::close);
    }
}
