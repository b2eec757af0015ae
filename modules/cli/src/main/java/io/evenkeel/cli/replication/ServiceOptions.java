package io.evenkeel.cli.replication;

import io.evenkeel.admin.FleetView;
import io.evenkeel.cli.ReportOptions;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.server.writer.WriterSetup;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The options and setup shared by the commands that work on a service with replicated indices. */
final class ServiceOptions extends ReportOptions {

    @FunctionalInterface
    interface Work {
        /** @param status reads the current state of the service, and throws if it is unknown */
        int run(ReplicatedService service, Supplier<ServiceStatus> status)
                throws ClusterException, InterruptedException, IOException;
    }

    /** Connects to the clusters of the named service, runs the work, and returns the exit code. */
    int run(String name, Work work) throws InterruptedException, IOException {
        var read = config.read();
        var services = WriterSetup.replicated(read);
        var policy = services.stream()
                .filter(each -> each.id().value().equals(name))
                .findFirst()
                .orElseThrow(() -> wrongUse("'" + name + "' is not a service with syncedBy: replication in "
                        + config.file() + ". There are: "
                        + (services.isEmpty()
                                ? "none"
                                : services.stream().map(each -> each.id().value()).collect(Collectors.joining(", ")))));
        try (var session = config.openSession(read); var service = WriterSetup.forReplication(read, policy)) {
            return work.run(service, () -> readStatus(session.fleet(), policy.id()));
        } catch (ClusterException failed) {
            throw new IllegalStateException(failed.getMessage()
                    + "\nFix the cause, then run the same command again. Until a rewind, only the old cluster has "
                    + "its unreplicated writes. If it is lost for good, index them again from their origin.", failed);
        }
    }

    /**
     * Reads the state of the service, and fails if it is stale. Route 53 can move traffic while Evenkeel is down, so a
     * stale state may name the wrong active cluster.
     */
    private static ServiceStatus readStatus(FleetView fleet, ServiceId service) {
        return fleet.currentService(service)
                .orElseThrow(() -> new IllegalStateException("it is not known which cluster of " + service
                        + " is active now. Check that the pipeline is running: evenkeel status"));
    }

}
