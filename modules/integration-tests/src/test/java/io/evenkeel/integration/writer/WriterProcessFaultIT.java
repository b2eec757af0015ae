package io.evenkeel.integration.writer;

import static io.evenkeel.core.alert.AlertName.WRITES_LAGGING;
import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.writer.testing.TestIndex.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.writer.testing.TestIndex;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code evenkeel writer} as processes that are killed and paused, like their broker and their clusters. */
@Tag("long")
@Tag("queue")
final class WriterProcessFaultIT {

    /** Every four kills hit a writer, the broker and both nodes, in random order. */
    private static final int KILLS = 20;

    @AutoClose
    private static TwoClusters clusters;
    @AutoClose
    private static SchemaRegistry registry;
    private static KafkaBroker broker;

    @AutoClose
    private TestIndex index;
    private final Deque<ChildProcess> writers = new ArrayDeque<>();
    private String heap = "-Xmx64m";

    @BeforeAll
    static void startServers() throws IOException {
        clusters = new TwoClusters(Files.createTempDirectory("evenkeel-writer"));
        broker = new KafkaBroker(clusters.processes());
        broker.start();
        registry = new SchemaRegistry(clusters.processes().directory().resolve("registry.json"));
        registry.start();
        clusters.awaitGreen();
    }

    @BeforeEach
    void createIndex() throws InterruptedException {
        index = new TestIndex(clusters, broker.bootstrapServers());
        BOTH.forEach(index::create);
    }

    @AfterEach
    void killWriters() {
        writers.forEach(ChildProcess::kill9);
    }

    /** Returns the port of its metrics. */
    private int startWriter() throws IOException {
        int port = FreePorts.find();
        var directory = clusters.processes().directory();
        var file = Files.writeString(directory.resolve(port + ".yaml"),
                WriterConfig.of(index, clusters, registry.url().toString(), port));
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), heap,
                "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), Evenkeel.class.getName()));
        command.addAll(List.of("writer", "--config", file.toString()));
        writers.add(clusters.processes()
                .start(new ChildCommand("writer", command, Map.of(), directory, directory.resolve(port + ".log"))));
        return port;
    }

    private static String get(int port, String path) throws InterruptedException {
        try (var http = HttpClient.newHttpClient()) {
            return http
                    .send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException notListening) {
            return notListening.toString();
        }
    }

    @Test
    void noWriteIsLostOutdatedOrRevivedWhenProcessesAreKilled() throws Exception {
        // The default: it guards against a request of a killed writer that a node is still working on.
        BOTH.forEach(cluster -> index.set(cluster, "gc_deletes", "60s"));
        startWriter();
        startWriter();
        index.change(100);
        index.assertApplied(PRIMARY, STANDBY);

        try (var load = Executors.newSingleThreadScheduledExecutor()) {
            var writing = load.scheduleAtFixedRate(this::writeFifty, 0, 100, TimeUnit.MILLISECONDS);
            var victims = new ArrayList<>(List.of("writer", "broker", "primary", "standby"));
            for (int kills = 0; kills < KILLS; kills += victims.size()) {
                Collections.shuffle(victims);
                for (String victim : victims) {
                    killAndRestart(victim);
                }
                clusters.awaitGreen();
                eventually(() -> assertThat(index.lag(PRIMARY) + index.lag(STANDBY)).isLessThan(5_000));
            }
            assertThat(writing.isDone()).isFalse();
        }

        index.assertApplied(PRIMARY, STANDBY);
        BOTH.forEach(cluster -> assertThat(index.deadLetters(cluster)).isEmpty());
    }

    /** Most ids are written only once or twice, so that no later write hides a loss. */
    private void writeFifty() {
        index.change(10);
        for (int i = 0; i < 30; i++) {
            String id = UUID.randomUUID().toString();
            index.write(id, "{}");
            if (i % 3 == 0) {
                index.delete(id);
            }
        }
    }

    private void killAndRestart(String victim) throws IOException, InterruptedException {
        // Chooses the moment. The test waits for nothing here.
        Thread.sleep(ThreadLocalRandom.current().nextLong(500, 2_000));
        switch (victim) {
            case "writer" -> {
                writers.remove().kill9();
                startWriter();
            }
            case "broker" -> {
                broker.kill9();
                broker.start();
            }
            default -> {
                var node = clusters.node(new ClusterId(victim));
                node.kill9();
                node.start();
            }
        }
    }

    @Test
    void aWriterThatFreezesInARetryDropsItsBatch() throws Exception {
        int port = startWriter();
        index.change(10);
        index.assertApplied(PRIMARY, STANDBY);
        index.call(STANDBY, "POST", "/_close", "");
        index.write("gone", "{}");
        eventually(() -> assertThat(get(port, "/ready")).contains("standby/" + index.name, "index_closed_exception"));
        awaitReport(WRITES_LAGGING, Alert.Status.FIRING);
        index.assertApplied(PRIMARY);

        writers.getFirst().pause();
        index.call(STANDBY, "POST", "/_open", "");
        index.delete("gone");
        index.startWriter();
        index.assertApplied(PRIMARY, STANDBY);
        index.stopWriter();
        writers.getFirst().resume();

        eventually(() -> assertThat(get(port, "/ready")).isEqualTo("ready\n"));
        index.assertApplied(PRIMARY, STANDBY);
        awaitReport(WRITES_LAGGING, Alert.Status.RESOLVED);
        assertThat(get(port, "/metrics")).containsPattern("evenkeel_writer_applied_total.cluster=\"standby\".* [1-9]");
    }

    @Test
    void aBacklogThatKafkaHasCompressedAThousandfoldFitsIntoTheHeap() throws Exception {
        heap = "-Xmx256m";
        String document = "{\"text\": \"" + "x".repeat(400_000) + "\"}";
        try (var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", broker.bootstrapServers(), "compression.type",
                                "zstd", "batch.size", 1 << 20, "linger.ms", 100),
                        new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 1_500; i++) {
                var _ = producer.send(new ProducerRecord<>(index.topic, "id-" + i, document));
            }
        }

        startWriter();

        index.awaitNoLag(PRIMARY, STANDBY);
        String json = WriterConfig.command(index, clusters, 0, "compare shop --full --output json");
        assertThat(CompareOutput.parse(json).coverage()).isEqualTo(Coverage.all(1_500));
    }

    @Test
    void largeDocumentsAfterManySmallOnesAreComparedWithinTheHeap() throws Exception {
        String shape = "{\"points\": [" + "[13.41,52.52],".repeat(1_800) + "[]]}";
        for (var cluster : BOTH) {
            for (int bulk = 0; bulk < 30; bulk++) {
                String action = "{\"index\": {\"_id\": \"" + bulk + "-%d\"}}\n" + (bulk < 10 ? "{}" : shape) + "\n";
                index.call(cluster, "POST", "/_bulk",
                        IntStream.range(0, bulk < 10 ? 200 : 50)
                                .mapToObj(action::formatted)
                                .collect(Collectors.joining()));
            }
        }

        startWriter();

        index.awaitWrong(STANDBY, 0);
    }

    @Test
    @Tag("on-whole-opensearch")
    void theCommandsOfTheFirstDayLeadToEqualClustersAndBack() throws Exception {
        BOTH.forEach(cluster -> index.call(cluster, "DELETE", "", ""));
        index.createBehindAlias(PRIMARY);
        index.writeDirectly("updated", "{\"price\": 1}", PRIMARY);
        index.call(PRIMARY, "PUT", "/_doc/deleted", "{}");
        index.takeSnapshot(PRIMARY);

        follow("1. Restore");
        index.writeDirectly("updated", "{\"price\": 2}", PRIMARY);
        follow("2. Start");
        index.call(PRIMARY, "DELETE", "/_doc/deleted", "");
        for (String step : List.of("3. Change", "4. Copy", "5. Verify")) {
            index.change(50);
            follow(step);
        }
        if (TwoClusters.hasAllModules()) {
            follow("Reindex");
        }
        index.change(50);
        index.assertApplied(PRIMARY, STANDBY);
        follow("Go back");

        index.writeDirectly("updated", "{\"price\": 3}", PRIMARY);
        index.assertApplied(PRIMARY);
    }

    /** Runs the commands below this heading. */
    private void follow(String heading) throws Exception {
        String page = Files.readString(Path.of("../../docs/operate/queue.md"));
        String block = page.substring(page.indexOf("## " + heading)).split("```sh\n", 2)[1].split("\n```", 2)[0]
                .replace("backups --index products", "backups --index products-000001")
                .replaceAll("products|backups", index.name);
        String config = WriterConfig.of(index, clusters, registry.url().toString(), 0);
        String withoutQueue = config.replaceFirst("indices: \\[.*?]", "checkData: false");
        int port = 0;
        for (String line : block.split("\n(?! |done)", -1)) {
            if (line.startsWith("systemctl enable")) {
                port = startWriter();
            } else if (line.startsWith("systemctl disable")) {
                killWriters();
            } else if (line.startsWith("evenkeel ")) {
                WriterConfig.command(writers.isEmpty() ? withoutQueue : config, clusters, 0,
                        line.substring("evenkeel ".length()));
            } else {
                var shell =
                        new ProcessBuilder("sh", "-ec", line.replace(":9466", ":" + port)).redirectErrorStream(true);
                shell.environment()
                        .putAll(Map.of("PRIMARY", clusters.url(PRIMARY).toString(), "STANDBY",
                                clusters.url(STANDBY).toString()));
                var process = shell.start();
                String output = new String(process.getInputStream().readAllBytes(), UTF_8);
                assertThat(process.waitFor()).as("%s: %s", line, output).isZero();
            }
        }
    }

    private void awaitReport(AlertName alert, Alert.Status status) {
        var latest = new ConcurrentHashMap<String, Alert.Status>();
        try (var serdes = new EventSerdes(Map.of("schema.registry.url", registry.url().toString()));
                var reader = TopicReader.fromBeginning(index.settings().kafka(), "test", serdes.deserializer())) {
            reader.follow(index.topics.problems(),
                    entry -> latest.put(entry.key(), requireNonNull(entry.value()).status())).start();
            eventually(() -> {
                assertThat(reader.awaitCaughtUp(Duration.ofSeconds(10))).isTrue();
                assertThat(latest).containsEntry(alert.label() + "/standby/" + index.name, status);
            });
        }
    }
}
