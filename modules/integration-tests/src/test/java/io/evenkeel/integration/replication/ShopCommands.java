package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs the commands of Evenkeel for a {@link Shop}. In arguments and output, {@code @} is the prefix of its indices.
 */
record ShopCommands(Shop shop, TwoClusters clusters) {

    /** Runs {@code replicate} in this JVM, with the URLs, the pattern and the credentials of the shop. */
    String replicate(int exitCode, String... options) throws IOException {
        return execute(exitCode, replicateArguments(options));
    }

    /** Starts the same as a process. */
    ChildProcess startReplicate(String... options) throws IOException {
        return launch(replicateArguments(options));
    }

    /** Returns the output. With {@code --output json}, that is only the standard output. */
    String execute(int exitCode, List<String> arguments) {
        var output = new StringWriter();
        int actual = assertTimeoutPreemptively(Shop.LIMIT,
                () -> Evenkeel.commandLine()
                        .setOut(new PrintWriter(output))
                        .setErr(new PrintWriter(arguments.contains("json") ? new StringWriter() : output))
                        .execute(arguments.toArray(String[]::new)),
                output::toString);
        assertThat(actual).as("%s", output).isEqualTo(exitCode);
        return output.toString().replace(shop.name, "@");
    }

    ChildProcess launch(List<String> arguments) {
        return shop.launch(Evenkeel.class, arguments, Map.of());
    }

    private List<String> replicateArguments(String... options) throws IOException {
        var arguments = new ArrayList<>(
                List.of("replicate", shop.source.toString(), shop.target.toString(), "--index", shop.name + "*"));
        Stream.of(options).map(shop::expand).forEach(arguments::add);
        arguments.addAll(credentials(PRIMARY, "--"));
        arguments.addAll(credentials(STANDBY, "--standby-"));
        return arguments;
    }

    private List<String> credentials(ClusterId cluster, String prefix) throws IOException {
        var key = shop.apiKey(cluster);
        if (key.isEmpty()) {
            return List.of();
        }
        var file =
                Files.writeString(Files.createTempFile(clusters.processes().directory(), shop.name, ".key"), key.get());
        return List.of(prefix + "api-key-file", file.toString(), prefix + "ca-certificate",
                clusters.certificate(cluster).orElseThrow().toString());
    }

    /** The sum of a metric of replication over all targets. A target that is not being copied to has no lag. */
    static double readMetric(int port, String name) throws IOException {
        try (var body = URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8).lines()
                    .filter(line -> line.startsWith("evenkeel_replication_" + name + "{"))
                    .mapToDouble(line -> Double
                            .parseDouble(line.substring(line.lastIndexOf(' ') + 1).replace("Inf", "Infinity")))
                    .filter(value -> !Double.isNaN(value))
                    .reduce(Double::sum)
                    .orElse(Double.NaN);
        }
    }
}
