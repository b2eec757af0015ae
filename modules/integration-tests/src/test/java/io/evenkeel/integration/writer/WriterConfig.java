package io.evenkeel.integration.writer;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.writer.testing.TestIndex;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The configuration file for a {@link TestIndex}. */
final class WriterConfig {

    private WriterConfig() {}

    static String of(TestIndex index, TwoClusters clusters, String registry, int metricsPort) {
        return """
                kafka: {bootstrapServers: "%s", topicPrefix: %s, replicationFactor: 1}
                schemaRegistry: {url: "%s", autoRegister: true}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ["%s"], %s}, {id: standby, seeds: ["%s"], %s}]
                services: [{name: shop, primary: primary, standby: standby, dns: {strategy: health-check, healthCheckId: none, checkRecords: false},
                            indices: [{name: %s, syncedBy: queue, partitions: %d, epoch: %d, mode: %s}]}]
                writer:
                  clusters: {primary: {%s}, standby: {%s}}
                  metrics: {port: %d}
                """
                .formatted(index.kafka.bootstrapServers(), index.topics.prefix(), registry, clusters.url(PRIMARY),
                        clusters.access(), index.standbyUrl, clusters.access(), index.name, index.partitions,
                        index.epoch, index.mode.name().toLowerCase(Locale.ROOT), clusters.auth(), clusters.auth(),
                        metricsPort);
    }

    /** Runs a command in this JVM, and returns its output. */
    static String command(TestIndex index, TwoClusters clusters, int exitCode, String line) throws IOException {
        return command(of(index, clusters, "http://127.0.0.1:1", 0), clusters, exitCode, line);
    }

    static String command(String config, TwoClusters clusters, int exitCode, String line) throws IOException {
        var file =
                Files.writeString(Files.createTempFile(clusters.processes().directory(), "command", ".yaml"), config);
        var arguments = Stream.concat(Stream.of(line.split(" ", -1)), Stream.of("--config", file.toString()));
        return command(exitCode, arguments.toList());
    }

    static String command(int exitCode, List<String> arguments) {
        var output = new StringWriter();
        int actual = Evenkeel.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(arguments.contains("json") ? new StringWriter() : output))
                .execute(arguments.toArray(String[]::new));
        assertThat(actual).as("%s: %s", arguments, output).isEqualTo(exitCode);
        return output.toString();
    }
}
