package io.evenkeel.lab.bench.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.stream.Collectors;

/** An {@code evenkeel agent} process and its metrics. */
record WatchingAgent(ChildProcess process, HttpClient http, URI metrics) {

    /** A busy agent may miss a scrape. */
    private static final int ATTEMPTS = 3;

    /** Starts an agent that watches all nodes of a farm. */
    static WatchingAgent start(KafkaWorld world, HttpClient http, NodeFarms farm, Duration interval, Duration timeout)
            throws IOException {
        int port = FreePorts.find();
        String trust = farm.tls().map(tls -> "caCertificate: " + tls.trusted()).orElse("");
        String nodes = farm.items().stream().collect(Collectors.joining(",\n      ", "[", "]"));
        var config = Files.writeString(world.folder().resolve("agent.yaml"), world.connections("agent", "{}") + """
                vantages: [{name: a, zone: zone-1}]
                agent: {health: {enabled: false}, metrics: {port: %d}}
                clusters:
                  - id: farm
                    nodes: %s
                    probe: {interval: %dms, timeout: %dms}
                    %s
                """.formatted(port, nodes, interval.toMillis(), timeout.toMillis(), trust), UTF_8);
        var process = world.agent("a", config.toString());
        return new WatchingAgent(process, http, URI.create("http://127.0.0.1:" + port + "/metrics"));
    }

    /** A counter, such as probes. NaN if the agent does not respond. */
    double counted(String name) {
        return value("evenkeel_agent_" + name + "_total");
    }

    /** NaN if the agent does not respond. */
    double latenessMillis() {
        return 1e3 * value("evenkeel_agent_lateness_seconds{quantile=\"0.99\"");
    }

    private double value(String beginning) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                var request = HttpRequest.newBuilder(metrics).timeout(Duration.ofSeconds(5)).build();
                return http.send(request, HttpResponse.BodyHandlers.ofLines())
                        .body()
                        .filter(line -> line.startsWith(beginning))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                        .sum();
            } catch (IOException notYet) {
                // It is starting or very busy.
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return Double.NaN;
            }
        }
        return Double.NaN;
    }
}
