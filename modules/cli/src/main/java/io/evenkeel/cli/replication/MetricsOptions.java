package io.evenkeel.cli.replication;

import io.evenkeel.server.process.MetricsEndpoint;
import io.evenkeel.server.writer.ReplicationMeters;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Whether and where {@code replicate} serves its metrics. */
final class MetricsOptions {

    private static final int MAX_PORT = 65_535;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--metrics-port", paramLabel = "PORT",
            description = "serve /metrics for Prometheus on this port; default: off")
    private @Nullable Integer port;

    @Option(names = "--metrics-host", paramLabel = "HOST",
            description = "the address of that port, which has no authentication; default: 127.0.0.1")
    private @Nullable String host;

    /** Returns null unless a port is set. */
    @Nullable
    MetricsEndpoint serve(ReplicationMeters meters) {
        if (port == null) {
            if (host != null) {
                throw new ParameterException(spec.commandLine(), "--metrics-host needs --metrics-port");
            }
            return null;
        }
        if (port < 1 || port > MAX_PORT) {
            throw new ParameterException(spec.commandLine(),
                    "--metrics-port must be 1 to " + MAX_PORT + ", was " + port);
        }
        String address = Objects.requireNonNullElse(host, "127.0.0.1");
        try {
            return meters.serve(address, port);
        } catch (IOException | IllegalArgumentException refused) {
            throw new ParameterException(spec.commandLine(), "failed to serve metrics on " + address + ":" + port + ": "
                    + refused.getMessage() + ". Choose another --metrics-port or --metrics-host", refused);
        }
    }
}
