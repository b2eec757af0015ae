package io.evenkeel.cli.replication;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.admin.FleetView;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.ProgressBar;
import io.evenkeel.cli.TextTable;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.text.Printable;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.Progress;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What the commands about a service with replicated indices have in common. */
final class ServiceOptions {

    @FunctionalInterface
    interface Work {
        /** @param status reads the state of the service as it is now, and fails if that is not known */
        int run(ReplicatedService service, Supplier<ServiceStatus> status)
                throws ObstacleException, InterruptedException, IOException;
    }

    @Parameters(paramLabel = "SERVICE", description = "a service with replicated indices")
    private String name = "";
    @Mixin
    private ConfigOption config = new ConfigOption();
    @Mixin
    private OutputOption output = new OutputOption();
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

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
        } catch (ObstacleException failed) {
            throw new IllegalStateException(
                    failed.getMessage() + "\nWhen that is repaired, type the same command again.", failed);
        }
    }

    /** Route 53 can move traffic while Evenkeel is down. Then the last state names the wrong side. */
    private static ServiceStatus readStatus(FleetView fleet, ServiceId service) {
        return fleet.currentService(service)
                .orElseThrow(() -> new IllegalStateException("it is not known which cluster of " + service
                        + " is active now. Check that 'evenkeel run' works: evenkeel status"));
    }

    ParameterException wrongUse(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    Progress progress() {
        return new ProgressBar(spec.commandLine());
    }

    /** Prints nothing with {@code --output json}. Ids may contain line breaks. */
    void print(String line) {
        if (!output.isJson()) {
            spec.commandLine().getOut().println(Printable.line(line));
        }
    }

    void print(TextTable table) {
        if (!output.isJson() && !table.isEmpty()) {
            table.print(spec.commandLine().getOut());
        }
    }

    /** Prints only with {@code --output json}. */
    void printJson(Object result) throws JsonProcessingException {
        if (output.isJson()) {
            output.printJson(result);
        }
    }
}
