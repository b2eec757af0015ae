package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._types.Refresh;
import io.evenkeel.testkit.aws.PublishedZone;
import io.evenkeel.testkit.aws.PublishedZones;
import io.evenkeel.testkit.aws.ResourceRecordSet;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Two real clusters behind one name, each with one product that has the cluster's name, and topics on a real broker.
 */
final class TwoClusters implements PublishedZones, AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    static final String NAME = "search.client.test";
    static final String PRIMARY = "127.0.57.1";
    static final String STANDBY = "127.0.57.2";
    static final String PROXY = "127.0.57.3";
    /** The quick starts use the default prefix. */
    static final String WRITES = "evenkeel.writes.shop.products";
    /** Gives HAProxy its fallback. */
    static final Map<String, String> BOTH_HOSTS =
            Map.of("SEARCH_SERVICE", "shop", "SEARCH_PRIMARY_HOST", PRIMARY, "SEARCH_STANDBY_HOST", STANDBY);

    final int port = FreePorts.find(List.of(PRIMARY, STANDBY, PROXY));
    final String url = "http://" + NAME + ":" + port;
    final LabProcesses processes = LabProcesses.over(Files.createTempDirectory("evenkeel-clients"));
    final DnsServer dns = DnsServer.start(this, 0);
    final ElasticsearchNode primary;
    final ElasticsearchNode standby;
    final Map<String, Object> kafka;
    private final Set<String> topics = new HashSet<>();
    private volatile List<String> addresses = List.of(PRIMARY);

    TwoClusters() throws Exception {
        var distribution = ElasticsearchDistribution.unpack(processes.directory());
        primary = startNode("primary", PRIMARY, distribution);
        standby = startNode("standby", STANDBY, distribution);
        kafka = Map.of("bootstrap.servers", SharedKafka.bootstrapServers());
        createTopic(WRITES, 6);
        for (var node : List.of(primary, standby)) {
            ElasticsearchHealth.awaitGreen(List.of(node), LIMIT.multipliedBy(2), _ -> {});
            try (var client = plainClient(node)) {
                client.index(index -> index.index("products")
                        .id(node.spec().name())
                        .document(Map.of("name", node.spec().name()))
                        .refresh(Refresh.True));
                client.search(search -> search.index("products"), Object.class);
            }
        }
    }

    private ElasticsearchNode startNode(String name, String host, ElasticsearchDistribution distribution) {
        var node = new ElasticsearchNode(ElasticsearchNodeSpec.alone(name, name, host, port, port + 1, "zone-a"),
                distribution, processes);
        node.start();
        return node;
    }

    private static ElasticsearchClient plainClient(ElasticsearchNode node) {
        return ElasticsearchClient.of(client -> client.host(node.url().toString()));
    }

    long countOnStandby(String index) throws IOException {
        try (var client = plainClient(standby)) {
            client.indices().refresh();
            return client.count(count -> count.index(index)).count();
        }
    }

    void pointNameAt(String... hosts) {
        addresses = List.of(hosts);
    }

    @Override
    public List<PublishedZone> zones() {
        return List.of(
                new PublishedZone("client.test.", List.of(recordSet(NAME + ".", "CNAME", List.of("nodes.client.test.")),
                        recordSet("nodes.client.test.", "A", addresses))));
    }

    static ResourceRecordSet recordSet(String name, String type, List<String> values) {
        // A client that caches for this TTL fails the tests.
        return new ResourceRecordSet(name, type, Optional.empty(), Optional.empty(), 3600, values, Optional.empty());
    }

    @Override
    public boolean healthy(String healthCheckId) {
        return true;
    }

    private void createTopic(String name, int partitions) throws Exception {
        topics.add(name);
        try (var admin = Admin.create(kafka); var consumer = consumer()) {
            admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
            // Waits until each partition has a leader.
            consumer.endOffsets(
                    IntStream.range(0, partitions).mapToObj(number -> new TopicPartition(name, number)).toList());
        }
    }

    /** The queued writes whose key starts like this. */
    List<ConsumerRecord<String, String>> queuedWrites(String key) {
        var records = new ArrayList<ConsumerRecord<String, String>>();
        try (var consumer = consumer()) {
            var partitions = consumer.partitionsFor(WRITES)
                    .stream()
                    .map(info -> new TopicPartition(WRITES, info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            consumer.endOffsets(partitions).forEach((partition, end) -> {
                while (consumer.position(partition) < end) {
                    consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                }
            });
        }
        return records.stream().filter(record -> record.key().startsWith(key)).toList();
    }

    private KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(kafka, new StringDeserializer(), new StringDeserializer());
    }

    /** Starts an application with the variables of the quick starts. */
    ChildProcess start(Map<String, String> variables, String... command) {
        var environment = new HashMap<>(Map.of("SEARCH_URL", standby.url().toString(), "SEARCH_PRIMARY_URL",
                primary.url().toString(), "SEARCH_STANDBY_URL", standby.url().toString(), "KAFKA_SERVERS",
                SharedKafka.bootstrapServers(), "EVENKEEL_DNS", "127.0.0.1:" + dns.address().getPort()));
        environment.putAll(variables);
        String name = UUID.randomUUID().toString();
        return processes.start(new ChildCommand(name, List.of(command), environment, ROOT,
                processes.directory().resolve(name + ".log")));
    }

    /** Starts HAProxy as the quick start does, and returns its URL. */
    String startHaproxy(Map<String, String> more) throws IOException {
        String listen = "127.0.0.1:" + FreePorts.find();
        var variables = new HashMap<>(more);
        variables.putAll(Map.of("SEARCH_HOST", NAME, "SEARCH_PORT", String.valueOf(port), "SEARCH_LISTEN", listen,
                "SEARCH_TLS", "off"));
        start(variables, "sh", "-c", "PATH=$PATH:/usr/sbin; exec " + quickStart("sh"));
        return "http://" + listen;
    }

    /** Returns the output of an application that must succeed. */
    String run(Map<String, String> variables, String... command) throws Exception {
        return run(LIMIT, variables, command);
    }

    String run(Duration limit, Map<String, String> variables, String... command) throws Exception {
        var process = start(variables, command);
        int exitCode = process.onExit().get(limit.toSeconds(), TimeUnit.SECONDS);
        String output = Files.readString(process.log());
        assertThat(exitCode).as(output).isZero();
        return output;
    }

    /** The interpreter that has our client, with this major version of the official one. */
    static String python(int clientVersion) {
        return System.getProperty("user.home") + "/.cache/evenkeel/client-" + clientVersion + "/bin/python";
    }

    static String quickStart(String language) throws IOException {
        return quickStart("", language);
    }

    /** The first block in this language after the heading. */
    static String quickStart(String heading, String language) throws IOException {
        String page = Files.readString(ROOT.resolve("docs/start/applications.md"));
        String code = Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(page.substring(page.indexOf(heading)))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(code.lines()).hasSizeLessThanOrEqualTo(20);
        return code;
    }

    @Override
    public void close() {
        primary.kill9();
        standby.kill9();
        processes.close();
        dns.close();
        SharedKafka.delete(topics::contains);
    }
}
