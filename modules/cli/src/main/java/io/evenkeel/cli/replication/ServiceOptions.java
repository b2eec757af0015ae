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
import picocli.CommandLine.Parameters;

/** What the commands about a service with replicated indices have in common. */
final class ServiceOptions extends ReportOptions {

    @FunctionalInterface
    interface Work {
        /** @param status reads the state of the service as it is now, and fails if that is not known */
        int run(ReplicatedService service, Supplier<ServiceStatus> status)
                throws ClusterException, InterruptedException, IOException;
    }

    @Parameters(paramLabel = "SERVICE", description = "a service with replicated indices")
    private String name = "";

    /** Returns the exit code. */
    int run(Work work) throws InterruptedException, IOException {
        var read = config.read();
        var services = WriterSetup.replicated(read);
        var policy = services.stream()
                .filter(each -> each.id().value().equals(name))
                .findFirst()
                .orElseThrow(() -> wrongUse("'" + name + "' is not a service with filledBy: replication in "
                        + config.file() + ". There are: "
                        + (services.isEmpty()
                                ? "none"
                                : services.stream().map(each -> each.id().value()).collect(Collectors.joining(", ")))));
        try (var session = config.openSession(read); var service = WriterSetup.forReplication(read, policy)) {
            return work.run(service, () -> readStatus(session.fleet(), policy.id()));
        } catch (ClusterException failed) {
            throw new IllegalStateException(failed.getMessage()
                    + "\nWhen that is repaired, type the same command again. Until a rewind, only the old cluster has its unreplicated writes. If it is lost for good, index them again from their origin.",
                    failed);
        }
    }

    /** Route 53 can move traffic while Evenkeel is down. Then the last state names the wrong side. */
    private static ServiceStatus readStatus(FleetView fleet, ServiceId service) {
        return fleet.currentService(service)
                .orElseThrow(() -> new IllegalStateException("it is not known which cluster of " + service
                        + " is active now. Check that 'evenkeel run' works: evenkeel status"));
    }

}
