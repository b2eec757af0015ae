import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.metadata.storage.Formatter;

/** Reproduces two faults of Kafka's brokers, with Kafka's classes alone. README.md explains them. */
public final class Reproduce {

    private static final String SERVER = "127.0.0.1:39091";
    private static final String TOPIC = "test";
    private static final String GROUP = "test";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);
    private static final int PARTITIONS = 50;
    private static final int COMMITS = Integer.getInteger("commits", 20_000);
    private static final int RESTARTS = Integer.getInteger("restarts", 3);

    private final Path directory = Files.createTempDirectory("kafka-faults");
    private final Map<Integer, Process> brokers = new HashMap<>();
    private final List<String> settings;

    private Reproduce(List<String> settings) throws Exception {
        this.settings = settings;
    }

    public static void main(String[] args) throws Exception {
        var test = new Reproduce(List.of(args).subList(1, args.length));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> test.brokers.values().forEach(Process::destroyForcibly)));
        System.out.println("the logs are in " + test.directory);
        test.start(1);
        boolean correct = switch (args[0]) {
            case "leaderless" -> test.commitWithoutLeader();
            case "restart" -> test.killOnlyBroker();
            default -> throw new IllegalArgumentException("expected leaderless or restart, got " + args[0]);
        };
        System.out.println(correct ? "correct" : "FAULT");
        System.exit(correct ? 0 : 1);
    }

    /** Commits a transaction while its partition has no leader. The coordinator is on the other broker. */
    private boolean commitWithoutLeader() throws Exception {
        try (var admin = admin(); var producer = producer("test", 600_000)) {
            start(2);
            await(() -> admin.describeCluster().nodes().get().size() == 2);
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(2))))).all().get();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, "value")).get();
            kill(2);
            await(() -> admin.describeCluster().nodes().get().size() == 1);
            producer.commitTransaction();
            start(2);
            await(() -> admin.describeCluster().nodes().get().size() == 2);
            return hasMarker(admin, "test");
        }
    }

    /** Kills the only broker, which has a long log of offsets and an open transaction. */
    private boolean killOnlyBroker() throws Exception {
        commitOffsets();
        boolean correct = true;
        for (int restart = 1; restart <= RESTARTS && correct; restart++) {
            var producer = producer("test-" + restart, 4_000);
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, 0, "key", "value")).get();
            kill(1);
            producer.close(Duration.ZERO);
            start(1);
            try (var admin = admin()) {
                var committed = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get().get(FIRST);
                long offset = committed == null ? -1 : committed.offset();
                System.out.printf("restart %d: committed offset %d, expected %d%n", restart, offset, COMMITS);
                correct = hasMarker(admin, "test-" + restart) && offset == COMMITS;
            }
        }
        return correct;
    }

    private static void commitOffsets() throws Exception {
        try (var admin = admin();
                var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", SERVER, "group.id", GROUP),
                        new StringDeserializer(), new StringDeserializer())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1))).all().get();
            for (int offset = 1; offset <= COMMITS; offset++) {
                var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    offsets.put(new TopicPartition(TOPIC, partition), new OffsetAndMetadata(offset));
                }
                consumer.commitSync(offsets);
            }
        }
    }

    /** Whether readers get past the transaction once its coordinator calls it complete. */
    private static boolean hasMarker(Admin admin, String id) throws Exception {
        Callable<String> state = () -> admin.describeTransactions(List.of(id)).description(id).get().state().toString();
        await(() -> state.call().startsWith("Complete"));
        long stable = end(admin, IsolationLevel.READ_COMMITTED);
        long end = end(admin, IsolationLevel.READ_UNCOMMITTED);
        System.out.printf("transaction is %s, last stable offset %d, end offset %d%n", state.call(), stable, end);
        return stable == end;
    }

    private static long end(Admin admin, IsolationLevel level) throws Exception {
        var offsets = admin.listOffsets(Map.of(FIRST, OffsetSpec.latest()), new ListOffsetsOptions(level));
        return offsets.partitionResult(FIRST).get().offset();
    }

    /** Node 1 is the controller too. Kafka's defaults apply, except for what one broker needs and the arguments. */
    private void start(int id) throws Exception {
        var data = directory.resolve("data-" + id).toString();
        var file = directory.resolve(id + ".properties");
        if (!Files.exists(file)) {
            var lines = new ArrayList<>(List.of("node.id=" + id, "log.dirs=" + data,
                    "process.roles=broker" + (id == 1 ? ",controller" : ""),
                    "listeners=PLAINTEXT://127.0.0.1:3909" + id + (id == 1 ? ",CONTROLLER://127.0.0.1:39090" : ""),
                    "controller.listener.names=CONTROLLER", "controller.quorum.voters=1@127.0.0.1:39090",
                    "offsets.topic.replication.factor=1", "transaction.state.log.replication.factor=1",
                    "transaction.state.log.min.isr=1"));
            lines.addAll(settings);
            Files.write(file, lines);
            new Formatter().setNodeId(id).setClusterId("a2Fma2EtZmF1bHRzLTAwMQ").setControllerListenerName("CONTROLLER")
                    .setMetadataLogDirectory(data).addDirectory(data).run();
        }
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        brokers.put(id,
                new ProcessBuilder(java, "-Xmx512m", "-cp", System.getProperty("java.class.path"), "kafka.Kafka", file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve(id + ".log").toFile()))
                        .start());
    }

    private void kill(int id) throws InterruptedException {
        brokers.get(id).destroyForcibly().waitFor();
    }

    private static Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", SERVER, "default.api.timeout.ms", 180_000));
    }

    private static KafkaProducer<String, String> producer(String id, int timeoutMs) {
        var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", SERVER, "transactional.id", id,
                "transaction.timeout.ms", timeoutMs, "max.block.ms", 180_000), new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("timed out");
            }
            Thread.sleep(200);
        }
    }
}
