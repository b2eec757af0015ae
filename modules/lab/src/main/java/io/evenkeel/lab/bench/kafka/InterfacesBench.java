package io.evenkeel.lab.bench.kafka;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import io.evenkeel.client.KafkaService;
import io.evenkeel.drills.load.ClientFactory;
import io.evenkeel.drills.load.ServiceAccess;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.StandaloneInstallation;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Rounds;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.process.LogTail;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Times the commands, the API and the Java client of a healthy {@code evenkeel standalone}. Each figure is for 20
 * services with 300 replicated indices. Its reference is the same figure for one service with three.
 */
public final class InterfacesBench implements Bench {

    private static final String SERVICE = VariedServices.NAMES.getFirst();
    /** The time limit of {@code doctor} is raised, because it would hide how long the checks take. */
    private static final List<String> COMMANDS = List.of("config check", "prepare", "status", "status --failover",
            "alerts", "why " + SERVICE, "what-if primary", "doctor --timeout 2m", "compare " + SERVICE,
            "rewind recover " + SERVICE, "hold " + SERVICE + " --reason bench", "release " + SERVICE);
    /** The endpoints that need neither an incident nor a write block. */
    private static final List<String> ENDPOINTS =
            List.of("/ready", "/api/v1/session", "/api/v1/status", "/api/v1/events", "/api/v1/cluster?name=primary",
                    "/api/v1/can-failover?service=" + SERVICE, "/api/v1/what-if?subject=primary", "/api/v1/alerts",
                    "/api/v1/silences", "/api/v1/history", "/api/v1/searches?cluster=primary", "/api/v1/lag",
                    "/api/v1/switches/preview?service=" + SERVICE + "&to=standby");
    private static final int REQUESTS = 3;
    private static final int SEARCHES = 300;
    private static final int NODE_HEAP_MB = 1_024;

    @Override
    public String name() {
        return "interfaces";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        var small = measure(options, 1, 3);
        var large = options.quick() ? measure(options, 2, 3) : measure(options, 20, 15);
        return IntStream.range(0, large.size())
                .mapToObj(row -> Figure.beside(large.get(row).what(), large.get(row).unit(), large.get(row).value(),
                        small.get(row).value()))
                .toList();
    }

    private static List<Figure> measure(BenchOptions options, int services, int indicesEach) throws Exception {
        options.log("starting two clusters for " + services * indicesEach + " indices");
        try (var installation = new StandaloneInstallation(NODE_HEAP_MB)) {
            VariedServices.add(installation, services, indicesEach);
            var commands = new StandaloneCommands(installation);
            options.log("waiting for the initial sync of process " + commands.start().pid());
            commands.arm();

            var figures = new ArrayList<>(measureApi(installation));
            figures.addAll(measureClients(installation));
            figures.forEach(figure -> options.log("%s: %.1f ms".formatted(figure.what(), figure.value())));
            for (String command : COMMANDS) {
                figures.add(measureCommand(commands, command, options));
            }
            return figures;
        }
    }

    /** Accepts the exit code 1, with which a command reports a finding, such as a warning that fires. */
    private static Figure measureCommand(StandaloneCommands commands, String line, BenchOptions options) {
        long began = System.nanoTime();
        var command = commands.launch(line.split(" ", -1));
        int exitCode = command.onExit().join();
        double seconds = millisSince(began) / 1e3;
        if (exitCode > 1) {
            throw new IllegalStateException(line + " exits with " + exitCode + ": " + LogTail.of(command.log()));
        }
        options.log("evenkeel %s: %.1f s, exit code %d".formatted(line, seconds, exitCode));
        return Figure.of("evenkeel " + line, "s", seconds);
    }

    private static List<Figure> measureApi(StandaloneInstallation installation) throws Exception {
        var figures = new ArrayList<Figure>();
        try (var http = HttpClient.newHttpClient()) {
            for (String path : ENDPOINTS) {
                var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + installation.apiPort() + path))
                        .header("Authorization", "Bearer " + installation.readApiToken())
                        .timeout(Duration.ofMinutes(1))
                        .build();
                var millis = new ArrayList<Double>();
                for (int round = 0; round < REQUESTS; round++) {
                    millis.add(timeRequest(http, request));
                }
                figures.add(Figure.of("GET " + path, "ms", Rounds.median(millis)));
            }
        }
        return figures;
    }

    /** The stream of events never ends, so it is read up to the summary that the dashboard shows first. */
    private static double timeRequest(HttpClient http, HttpRequest request) throws Exception {
        boolean isStream = request.uri().getPath().endsWith("/events");
        long began = System.nanoTime();
        var response = http.send(request, BodyHandlers.ofLines());
        try (var lines = response.body()) {
            var body = lines.takeWhile(line -> !isStream || !line.contains("\"headline\"")).toList();
            if (response.statusCode() != 200) {
                throw new IllegalStateException(request + " returns " + response.statusCode() + ": " + body);
            }
            return millisSince(began);
        }
    }

    /** The clients take turns, so that both meet the same load on the host. */
    private static List<Figure> measureClients(StandaloneInstallation installation) throws IOException {
        var primary = new ServiceAccess.ClusterUrl("primary", installation.primary().url(), NodeCredentials.tls());
        var standby = new ServiceAccess.ClusterUrl("standby", installation.standby().url(), NodeCredentials.tls());
        // A search uses only the name of the service, and never connects to Kafka.
        var kafka = new KafkaService(SERVICE, Map.of("bootstrap.servers", ""));
        var factory = new ClientFactory(URI.create("http://" + LabPlan.DNS_NAME + ":" + primary.url().getPort()),
                new ServiceAccess(primary, standby, installation.resolver(), Optional::empty, kafka, "at",
                        Optional.empty()));
        var ofEvenkeel = new ArrayList<Double>();
        var ofOfficial = new ArrayList<Double>();
        try (var evenkeel = factory.evenkeel(new SimpleMeterRegistry()); var official = factory.plain()) {
            for (int round = 0; round < SEARCHES; round++) {
                ofEvenkeel.add(timeSearch(evenkeel));
                ofOfficial.add(timeSearch(official));
            }
        }
        return List.of(Figure.of("search with Evenkeel's Java client", "ms", Rounds.median(ofEvenkeel)),
                Figure.of("search with the official Java client", "ms", Rounds.median(ofOfficial)));
    }

    private static double timeSearch(ElasticsearchClient client) throws IOException {
        long began = System.nanoTime();
        var _ = client.search(search -> search.index(VariedServices.firstIndex(SERVICE)), Object.class);
        return millisSince(began);
    }

    private static double millisSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1e6;
    }
}
