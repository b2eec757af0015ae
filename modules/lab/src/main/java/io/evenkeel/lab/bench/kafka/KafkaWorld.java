package io.evenkeel.lab.bench.kafka;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.SampleRecords;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.process.LogTail;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * The environment of one benchmark: a broker, a schema registry and child processes. {@link #close} stops and deletes
 * them.
 */
final class KafkaWorld implements AutoCloseable {

    static final Topics TOPICS = new Topics();
    /** The topic of the references, with as many partitions as the topics of HEALTH. */
    static final TopicSpec<Object> REFERENCE = topic("bench-reference");
    /** The output of {@link PassThrough}. */
    static final TopicSpec<Object> PASSED = topic("bench-passed");

    /** For a node with millions of documents. With the lab's usual heap, its circuit breaker refuses bulk requests. */
    static final int LARGE_HEAP_MB = 2_048;

    /** The JVM options of the launcher: for every server, and for agents. */
    private static final String TRIM = "-XX:TrimNativeHeapInterval=30000";
    private static final List<String> AGENT_JVM =
            List.of("-Xmn24m", "-XX:SurvivorRatio=3", "-Xmx512m", "-XX:MinHeapFreeRatio=10", "-XX:MaxHeapFreeRatio=30");

    private final Path directory;
    private final LabProcesses processes;
    private final KafkaBroker broker;
    private final SampleRecords wire;
    private final KafkaSettings kafka;
    private final BenchOptions options;
    private @Nullable ElasticsearchDistribution distribution;
    private Engine engine = hasAllModules() ? Engine.OPENSEARCH_3 : Engine.ELASTICSEARCH_9;

    private static TopicSpec<Object> topic(String name) {
        return new TopicSpec<>(name, Object.class, Topics.SPREAD, Map.of("message.timestamp.type", "LogAppendTime"));
    }

    private KafkaWorld(BenchOptions options) throws IOException {
        this.options = options;
        directory = Files.createTempDirectory("evenkeel-bench-kafka-");
        processes = LabProcesses.over(directory);
        broker = new KafkaBroker(processes);
        wire = new SampleRecords();
        kafka = new KafkaSettings(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    static KafkaWorld start(BenchOptions options) throws IOException, InterruptedException {
        options.log("starting a broker");
        var world = new KafkaWorld(options);
        try {
            world.broker.start();
            try (var admin = Admin.create(world.kafka.admin("bench"))) {
                var topics = new ArrayList<>(TOPICS.all());
                topics.addAll(List.of(REFERENCE, PASSED));
                TopicBootstrap.ensure(admin, topics, (short) 1);
            }
            return world;
        } catch (RuntimeException | InterruptedException failed) {
            world.close();
            throw failed;
        }
    }

    KafkaSettings kafka() {
        return kafka;
    }

    KafkaBroker broker() {
        return broker;
    }

    SampleRecords wire() {
        return wire;
    }

    Path directory() {
        return directory;
    }

    /** Starts a cluster of one node, and waits until it is green. */
    URI startElasticsearch(String name, int heapMb) {
        return start(node(name).withHeap(heapMb));
    }

    /** Starts a large node whose CPU time is comparable to that of a node in production. */
    URI startOptimizedElasticsearch(String name) {
        var spec = node(name).withHeap(LARGE_HEAP_MB).optimized();
        return start(hasAllModules() ? spec.withDefaults(Map.of("reindex.remote.allowlist", "127.0.0.1:*")) : spec);
    }

    /** Call this before the first node starts. */
    void useOpenSearch() {
        engine = Engine.OPENSEARCH_3;
    }

    /** Whether the system property {@code engine.zip} names a whole OpenSearch 3, which has {@code _reindex}. */
    static boolean hasAllModules() {
        return System.getProperty("engine.zip") != null;
    }

    private static ElasticsearchNodeSpec node(String name) {
        return ElasticsearchNodeSpec.alone(name, name, "127.0.0.1", FreePorts.find(), FreePorts.find(), "a");
    }

    private URI start(ElasticsearchNodeSpec spec) {
        if (distribution == null) {
            distribution = ElasticsearchDistribution.unpack(directory, engine, List.of());
        }
        var node = new ElasticsearchNode(spec, distribution, processes);
        node.start();
        ElasticsearchHealth.awaitGreen(List.of(node), Duration.ofMinutes(5), _ -> {});
        return node.url();
    }

    /** Starts a program. Its output goes to {@code <name>.log} in the benchmark's directory. */
    ChildProcess program(String name, List<String> command) {
        return processes.start(new ChildCommand(name, command, Map.of(), directory, directory.resolve(name + ".log")));
    }

    /** Reads all committed records of a topic, from its beginning. */
    <V> TopicReader read(TopicSpec<V> topic, TopicReader.Listener<V> listener) {
        return TopicReader.fromBeginning(kafka, "bench-" + topic.name(), wire.serdes().deserializer())
                .follow(topic, listener)
                .start();
    }

    /** A producer and readers that share this world's broker. */
    Traffic traffic() {
        return new Traffic(this);
    }

    /** @param config path of the configuration file */
    ChildProcess agent(String vantage, String config) {
        return evenkeel("agent-" + vantage, AGENT_JVM, List.of("agent", "--config", config, "--vantage", vantage));
    }

    ChildProcess evenkeel(String name, List<String> jvmOptions, List<String> arguments) {
        var command = new ArrayList<String>();
        command.add(options.evenkeel().getFirst());
        command.add(TRIM);
        command.addAll(jvmOptions);
        command.addAll(options.evenkeel().subList(1, options.evenkeel().size()));
        command.addAll(arguments);
        return processes.start(new ChildCommand(name, command,
                Map.of("AWS_ENDPOINT_URL", "http://127.0.0.1:1", "AWS_REGION", "us-east-1", "AWS_ACCESS_KEY_ID", "none",
                        "AWS_SECRET_ACCESS_KEY", "none", "AWS_EC2_METADATA_DISABLED", "true"),
                directory, directory.resolve(name + ".log")));
    }

    /** The lines that each configuration needs: where the broker, the registry and the files of a process are. */
    String connections(String name) {
        return """
                kafka: {bootstrapServers: "%s", replicationFactor: 1, stateDirectory: %s}
                schemaRegistry: {url: "%s", autoRegister: true}
                actions: {home: %s}
                """.formatted(broker.bootstrapServers(), directory.resolve("state-" + name),
                wire.settings().get("schema.registry.url"), directory);
    }

    /**
     * Checks that a process is running.
     *
     * @throws IllegalStateException with its last log line if it has ended
     */
    static void requireAlive(ChildProcess process) {
        if (!process.isAlive()) {
            throw new IllegalStateException(process.name() + " ended. Its last log line: " + LogTail.of(process.log()));
        }
    }

    @Override
    public void close() throws IOException {
        processes.close();
        wire.close();
    }
}
