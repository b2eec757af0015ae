package io.evenkeel.integration.pipeline;

import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.events.registry.ConfluentAvroDeserializer;
import io.evenkeel.events.Topics;
import static io.evenkeel.integration.pipeline.PipelineBench.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.cli.pipeline.FakeAgent;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the examples in docs/reference/examples, which use none of our code. An outside agent reports a dead node and a
 * dead cluster with Confluent's client, and Evenkeel fails over. Then each Kafka client reads all public topics.
 */
@Tag("long")
@Tag("subscribers")
@Tag("on-apicurio")
final class OtherTeamsClientIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final Path EXAMPLES = Path.of("../../docs/reference/examples");
    /** Where .ci/parts.sh installs the clients. */
    private static final Path TOOLS = Path.of(System.getProperty("user.home"), ".cache/evenkeel");
    private static final String PYTHON = TOOLS.resolve("python/bin/python").toString();

    /** The topics that topics.md recommends to subscribers. */
    private static final List<TopicSpec<?>> STATE_TOPICS =
            List.of(TOPICS.clusterTransitions(), TOPICS.clusterStates(), TOPICS.nodeTransitions(), TOPICS.nodeStates(),
                    TOPICS.failoverTransitions(), TOPICS.serviceStates(), TOPICS.alerts());
    /** All public topics with Avro values. */
    private static final List<String> AVRO_TOPICS = TOPICS.forSubscribers()
            .stream()
            .filter(topic -> !List.of(TOPICS.overrides(), TOPICS.operatorCommands()).contains(topic))
            .map(TopicSpec::name)
            .toList();

    @TempDir
    static Path directory;

    private static PipelineBench bench;
    private static JsonNode doctor;
    private static long counter = 1_000;
    /** The committed records of the Avro topics, as Evenkeel's own serializer reads them. */
    private static List<JsonNode> published;

    @BeforeAll
    static void anOutsideAgentCausesAFailover() throws Exception {
        bench = new PipelineBench(directory.resolve("bench"), TOPICS, List.of());
        var run = startPipeline();
        var agent = new FakeAgent(TOPICS, bench::publish);
        agent.findCluster("primary");
        agent.findCluster("standby");
        var node = agent.findNode("primary", "data-1", "data", "zone-a");
        bench.publisher().sendTombstone(TOPICS.targets(), "primary/gone", 0).toCompletableFuture().join();

        publish(example("probe-result.json").put("incarnation", agent.instance(node)));
        await().atMost(LIMIT).pollInSameThread().until(() -> {
            publish(example("cluster-result.json"));
            agent.reportCluster("standby", true);
            return readAll().stream().anyMatch(record -> record.value().path("active").asText().equals("standby"));
        });
        doctor = json(1, "doctor", "--timeout", "30s", "--config", withoutServices());
        run.stop(Duration.ofSeconds(30));
        var records = readAll();
        assertThat(records).map(Published::topic).containsAll(STATE_TOPICS.stream().map(TopicSpec::name).toList());
        published = records.stream().map(Published::value).toList();
    }

    @AfterAll
    static void stop() {
        bench.close();
    }

    @Test
    void theExampleResultsMakeANodeDownAndFailAClusterOver() {
        assertThat(published).anyMatch(event -> event.at("/target/node").asText().equals("data-1")
                && event.path("to").asText().equals("DOWN"));
        assertThat(published).anyMatch(event -> event.path("to").asText().equals("FAILED")
                && event.path("reason").asText().contains("all three nodes refuse connections"));
        assertThat(bench.aws().journal().calls()).extracting("action").containsOnlyOnce("UpdateHealthCheck");
    }

    @Test
    void doctorReportsThatNoAgentReadsFacts() {
        assertThat(doctor.get("facts").toString()).contains("no agent reads the facts of primary");
    }

    @Test
    void theJavaClientReadsAllRecordsWithPlainAvro() throws Exception {
        // Avro itself depends on Jackson, and Kafka on SLF4J. The libraries for other codecs are left out.
        String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> jar
                        .matches(".*/(kafka-clients|avro|jackson-(core|databind|annotations)|slf4j-api)-\\d[^/]*"))
                .collect(Collectors.joining(File.pathSeparator));
        assertReadsAll(Path.of(System.getProperty("java.home"), "bin/java").toString(), "-cp", libraries,
                EXAMPLES.resolve("Subscriber.java").toString());
    }

    @Test
    void kafkaPythonReadsAllRecords() throws Exception {
        assertReadsAll(PYTHON, EXAMPLES.resolve("kafka_python_subscriber.py").toString());
    }

    @Test
    void kafkaJsReadsAllRecords() throws Exception {
        assertReadsAll("node", EXAMPLES.resolve("kafkajs-subscriber.js").toString());
    }

    @Test
    void confluentKafkaReadsAllRecords() throws Exception {
        var lines = new ArrayList<String>();
        for (String topic : AVRO_TOPICS) {
            lines.addAll(confluentClient("read", topic, ""));
        }
        assertThat(lines).map(Json::tree).containsExactlyInAnyOrderElementsOf(published);
    }

    @Test
    void theShortNameOfATopicIsAnError() throws Exception {
        var program = Program.start(List.of(PYTHON, EXAMPLES.resolve("confluent_client.py").toString(),
                bench.kafka().bootstrapServers(), bench.registryUrl(), "follow", "alerts"), "");

        assertThat(program.process().onExit()).succeedsWithin(LIMIT).returns(1, Process::exitValue);
        assertThat(program.errors()).content().contains("Use its full name");
    }

    private static void assertReadsAll(String... subscriber) throws Exception {
        var command = new ArrayList<>(List.of(subscriber));
        command.addAll(List.of(bench.kafka().bootstrapServers(), bench.registryUrl()));
        command.addAll(AVRO_TOPICS);
        var program = Program.start(command, "");
        try {
            await().atMost(LIMIT)
                    .until(() -> !program.process().isAlive() || program.records().size() >= published.size());
        } finally {
            program.process().destroyForcibly().waitFor();
            System.out.println(Files.readString(program.errors()));
        }
        assertThat(program.records()).map(Json::tree).containsExactlyInAnyOrderElementsOf(published);
    }

    /** No Elasticsearch runs, so {@code facts.use} turns off the probe right before the call to Route 53. */
    private static ChildProcess startPipeline() throws IOException {
        try (var route53 = bench.route53()) {
            return bench.run("run", "{name: vantage-a, zone: zone-a}",
                    FakeAgent.clusterItem("primary", 1) + FakeAgent.clusterItem("standby", 1),
                    """
                            services: [{name: shop, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: %s, checkRecords: false}}]
                            decision: {armed: true, standbyHealthyFor: 0s, failOverAfter: 0s, facts: {use: off}}
                            """
                            .formatted(PipelineBench.healthCheck(route53, "shop")));
        }
    }

    /** With a service in its file, doctor would call the real AWS. */
    private static String withoutServices() throws IOException {
        String file = Files.readString(directory.resolve("bench/run.yaml"));
        return Files.writeString(directory.resolve("doctor.yaml"), file.replaceFirst("services: .*", "")).toString();
    }

    /** Returns an example result, as the next one of the only vantage point. */
    private static ObjectNode example(String file) throws IOException {
        var result = (ObjectNode) Json.tree(Files.readString(EXAMPLES.resolve(file)));
        result.withObjectProperty("source")
                .put("vantage", FakeAgent.VANTAGE.name())
                .put("zone", FakeAgent.VANTAGE.zone())
                .put("counter", ++counter);
        return result;
    }

    private static void publish(JsonNode result) throws Exception {
        confluentClient("publish", TOPICS.probeResults().name(), result.toString());
    }

    private static List<String> confluentClient(String verb, String topic, String input) throws Exception {
        var program = Program.start(List.of(PYTHON, EXAMPLES.resolve("confluent_client.py").toString(),
                bench.kafka().bootstrapServers(), bench.registryUrl(), verb, topic), input);
        assertThat(program.process().waitFor(LIMIT)).as("%s %s has ended", verb, topic).isTrue();
        assertThat(program.process().exitValue()).as(Files.readString(program.errors())).isZero();
        return program.records();
    }

    private static List<Published> readAll() {
        var records = new ArrayList<Published>();
        try (var avro = new ConfluentAvroDeserializer();
                var consumer = new KafkaConsumer<>(bench.kafka().reader("test"), new ByteArrayDeserializer(), avro)) {
            avro.configure(Map.of("schema.registry.url", bench.registryUrl()), false);
            var partitions = AVRO_TOPICS.stream()
                    .flatMap(topic -> consumer.partitionsFor(topic).stream())
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            consumer.assign(partitions);
            var ends = consumer.endOffsets(partitions);

            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    records.add(new Published(record.topic(), Json.tree(String.valueOf(record.value()))));
                }
            }

        }
        return records;
    }

    private record Published(String topic, JsonNode value) {}

    /** A running example, and the files to which it prints. */
    private record Program(Process process, Path output, Path errors) {

        static Program start(List<String> command, String input) throws IOException {
            var files = Files.createTempDirectory(directory, "program");
            var builder =
                    new ProcessBuilder(command).redirectInput(Files.writeString(files.resolve("input"), input).toFile())
                            .redirectOutput(files.resolve("output").toFile())
                            .redirectError(files.resolve("errors").toFile());
            builder.environment().put("NODE_PATH", TOOLS.resolve("subscribers/node_modules").toString());
            return new Program(builder.start(), files.resolve("output"), files.resolve("errors"));
        }

        /** Returns the complete lines that it has printed, one for each record. */
        List<String> records() throws IOException {
            String text = Files.readString(output);
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        }
    }
}
