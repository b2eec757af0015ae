package io.evenkeel.writer.testing;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.apply.CopyStatus;
import io.evenkeel.writer.apply.QueueWriter;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.lag.QueueReader;
import io.evenkeel.writer.restore.Restore;
import io.evenkeel.writer.restore.RestoreRequest;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/** A queued index of one test: its topics, its producer, the documents that it must have, and a writer in this JVM. */
public final class TestIndex implements AutoCloseable {

    public static final ServiceId SERVICE = new ServiceId("shop");
    public static final int PARTITIONS = 2;
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofMillis(200);

    public final String name = "products-" + UUID.randomUUID().toString().substring(0, 8);
    public final Topics topics = new Topics(SharedKafka.topicPrefix());
    public final String topic = topics.prefix() + "writes.shop." + name;
    public final KafkaSettings kafka;
    public final Admin admin;
    public URI standbyUrl;
    public int epoch = 1;
    public Duration maxLag = DecisionPolicy.MAX_LAG;
    public int partitions = PARTITIONS;
    public QueuedIndex.Mode mode = QueuedIndex.Mode.UPSERT;

    private final TwoClusters clusters;
    private final Map<String, JsonNode> expected = new HashMap<>();
    private final List<Future<RecordMetadata>> sent = new ArrayList<>();
    private KafkaProducer<String, String> producer;
    private List<CopyStatus> statuses = List.of();
    private @Nullable QueueWriter writer;
    private @Nullable WriterClients readerClients;
    private @Nullable QueueReader reader;

    public TestIndex(TwoClusters clusters, String bootstrapServers) throws InterruptedException {
        this.clusters = clusters;
        standbyUrl = clusters.url(STANDBY);
        kafka = new KafkaSettings(Map.of("bootstrap.servers", bootstrapServers));
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers));
        createTopics();
        producer = newProducer();
    }

    public static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(assertion);
    }

    private KafkaProducer<String, String> newProducer() {
        return new KafkaProducer<>(Map.of("bootstrap.servers", kafka.bootstrapServers()), new StringSerializer(),
                new StringSerializer());
    }

    private void createTopics() throws InterruptedException {
        TopicBootstrap.ensure(admin,
                List.of(settings().indices().getFirst().topic(), topics.writeCheckpoints(), topics.deadLetters()),
                (short) 1);
    }

    public void createTopicAgain() throws Exception {
        producer.close();
        admin.deleteTopics(List.of(topic)).all().get();
        eventually(() -> assertThat(admin.listTopics().names().get()).doesNotContain(topic));
        createTopics();
        producer = newProducer();
    }

    /** The producer uses the new partitions at once. The writer keeps its configuration. */
    public void growTopic(int count) throws Exception {
        producer.close();
        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(count))).all().get();
        partitions = count;
        eventually(() -> assertThat(admin.describeTopics(List.of(topic)).allTopicNames().get().values())
                .allMatch(found -> found.partitions().size() == count));
        createTopics();
        producer = newProducer();
    }

    /** Does what retention does. */
    public void deleteAllRecords() throws Exception {
        flush();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            admin.deleteRecords(Map.of(new TopicPartition(topic, partition), RecordsToDelete.beforeOffset(-1)))
                    .all()
                    .get();
        }
    }

    public WriterSettings settings() {
        var index = new QueuedIndex(SERVICE, name, topics.writes(SERVICE, name, partitions, Duration.ofDays(7)), epoch,
                PRIMARY, STANDBY, maxLag, mode);
        var quick = new KafkaSettings(Map.of("bootstrap.servers", kafka.bootstrapServers(), "fetch.max.wait.ms", "50",
                "retry.backoff.ms", "20"));
        return new WriterSettings(quick, topics, List.of(index),
                Map.of(PRIMARY, access(clusters.url(PRIMARY)), STANDBY, access(standbyUrl)), CHECKPOINT_INTERVAL);
    }

    private static ClusterAccess access(URI url) {
        return new ClusterAccess(List.of(url), RequestCredentials.of(NodeCredentials.HEADER), NodeCredentials::tls);
    }

    public QueuedCopy copy(ClusterId cluster) {
        return new QueuedCopy(settings().indices().getFirst(), cluster);
    }

    /** Of all indices whose names start with that of this one. The repository has that name too. */
    public void takeSnapshot(ClusterId source) {
        String repository = "/_snapshot/" + name;
        BOTH.forEach(cluster -> clusters.call(cluster, "PUT", repository + "?verify=false",
                "{\"type\": \"fs\", \"settings\": {\"location\": \"%s\", \"readonly\": %s}}".formatted(name,
                        !cluster.equals(source))));
        clusters.call(source, "PUT", repository + "/nightly?wait_for_completion=true",
                "{\"indices\": \"" + name + "*\", \"include_global_state\": false}");
    }

    public Restore restoreOfPrimary() {
        return new Restore(settings(), new RestoreRequest(PRIMARY, List.of(), name, null, STANDBY, false));
    }

    /** The index forgets a delete at once, as it does after a restart. So only the order of writes protects it. */
    public void create(ClusterId cluster) {
        call(cluster, "PUT", "", """
                {"settings": {"number_of_shards": 2, "number_of_replicas": 0, "gc_deletes": "0s"},
                 "mappings": {"dynamic": false, "properties": {"price": {"type": "long"}}}}""");
    }

    public void createBehindAlias(ClusterId cluster) {
        call(cluster, "PUT", "-000001", """
                {"settings": {"number_of_replicas": 0}, "aliases": {"%s": {"is_write_index": true}}}"""
                .formatted(name));
    }

    /** @param suffix follows the name of the index in the path */
    public JsonNode call(ClusterId cluster, String method, String suffix, String body) {
        return clusters.call(cluster, method, "/" + name + suffix, body);
    }

    public void set(ClusterId cluster, String setting, Object value) {
        call(cluster, "PUT", "/_settings", "{\"index." + setting + "\": \"" + value + "\"}");
    }

    public boolean exists(ClusterId cluster) {
        return !call(cluster, "GET", "*", "").isEmpty();
    }

    public void write(String id, String document) {
        expected.put(id, Json.tree(document));
        send(null, id, document);
    }

    /** As a producer with another partitioner does. */
    public void writeMisplaced(String id, String document) {
        expected.put(id, Json.tree(document));
        send((new RecordFormat(copy(PRIMARY).index()).partitionOf(id) + 1) % partitions, id, document);
    }

    /** As an application does before the index is queued. */
    public void writeDirectly(String id, String document, ClusterId... targets) {
        expected.put(id, Json.tree(document));
        Stream.of(targets).forEach(cluster -> call(cluster, "PUT", "/_doc/" + id, document));
    }

    public void delete(String id) {
        expected.remove(id);
        send(null, id, null);
    }

    /** Fills both clusters directly with {@code old-0} and so on, as before the first queued write. */
    public void load(int documents) {
        for (int from = 0; from < documents; from += 1_000) {
            String bulk = IntStream.range(from, Math.min(documents, from + 1_000))
                    .mapToObj(i -> "{\"index\": {\"_id\": \"old-%1$d\"}}\n{\"price\": %1$d}\n".formatted(i))
                    .collect(Collectors.joining());
            BOTH.forEach(cluster -> call(cluster, "POST", "/_bulk?filter_path=errors", bulk));
        }
    }

    public void deleteDirectly(ClusterId cluster, Stream<String> ids) {
        call(cluster, "POST", "/_bulk?refresh=true&filter_path=errors",
                ids.map(id -> "{\"delete\": {\"_id\": \"" + id + "\"}}\n").collect(Collectors.joining()));
    }

    /** Does what {@code _reindex} does, which the default engine lacks. The new index has the suffix {@code -2}. */
    public void reindex(ClusterId cluster, UnaryOperator<String> script) {
        call(cluster, "POST", "/_refresh", "");
        call(cluster, "POST", "-2/_bulk", call(cluster, "GET", "/_search?size=1000&version=true", "").at("/hits/hits")
                .valueStream()
                .map(hit -> "{\"index\": {\"_id\": %s, \"version_type\": \"external\", \"version\": %s}}\n%s\n"
                        .formatted(hit.path("_id"), hit.path("_version"), script.apply(hit.path("_source").toString())))
                .collect(Collectors.joining()));
    }

    /** The alert about differences, as {@code run} would report it now. */
    public ProblemReported differences() throws InterruptedException {
        read(STANDBY);
        return reader().findProblems(copy(STANDBY).index(), null).getFirst();
    }

    /** Changes some of 1,000 documents. Every fourth change is a delete. */
    public void change(int count) {
        var random = new SplittableRandom(sent.size());
        for (int i = 0; i < count; i++) {
            String id = "id-" + random.nextInt(1_000);
            if (random.nextInt(4) == 0) {
                delete(id);
            } else {
                write(id, "{\"price\": " + sent.size() + "}");
            }
        }
    }

    /** Sends a record without expecting it in the index. */
    public void send(@Nullable Integer partition, @Nullable String key, @Nullable String value) {
        sent.add(producer.send(new ProducerRecord<>(topic, partition, key, value)));
    }

    /** Returns when Kafka has acknowledged every record. */
    public void flush() throws Exception {
        for (var record : sent) {
            record.get();
        }
    }

    /** Creates the index where it is missing, starts the writer, and lets it apply some writes. */
    public void startAndFill() throws Exception {
        BOTH.stream().filter(cluster -> !exists(cluster)).forEach(this::create);
        startWriter();
        change(100);
        assertApplied(PRIMARY, STANDBY);
    }

    public void startWriter() {
        statuses = BOTH.stream().map(cluster -> new CopyStatus(copy(cluster), InstantSource.system())).toList();
        writer = new QueueWriter(settings(), statuses, List.of());
    }

    public void raiseEpoch() {
        stopWriter();
        epoch++;
        startWriter();
    }

    public void stopWriter() {
        if (writer != null) {
            writer.close();
            writer = null;
        }
    }

    public CopyStatus status(ClusterId cluster) {
        return statuses.get(BOTH.indexOf(cluster));
    }

    public void awaitAlert(ClusterId cluster, AlertName alert, String reason) {
        var status = status(cluster);
        eventually(() -> assertThat(status.alerts().get(alert)).as("%s", status.whyNotReady())
                .get()
                .asString()
                .contains(reason));
    }

    /** Waits for a checkpoint that is later than this moment, by more than a restore allows for wrong clocks. */
    public void awaitCheckpoint(ClusterId cluster) {
        var later = Instant.now().plus(CHECKPOINT_INTERVAL.multipliedBy(5));
        try (var clients = new WriterClients(settings())) {
            eventually(() -> assertThat(clients.checkpoints().history(copy(cluster)).tailMap(later))
                    .hasSizeGreaterThan(1));
        }
    }

    /** What {@code run} reads for the gates. */
    public QueueReader reader() {
        if (reader == null) {
            var clients = new WriterClients(settings());
            readerClients = clients;
            reader = new QueueReader(clients);
        }
        return reader;
    }

    public QueueReading read(ClusterId cluster) throws InterruptedException {
        return reader().read(copy(cluster));
    }

    public QueueReading.Backlog backlog(ClusterId cluster) throws InterruptedException {
        var reading = read(cluster);
        return requireNonNull(reading.backlog(), reading.problem());
    }

    /** Waits until the gates see that so many documents of this cluster are wrong. */
    public void awaitWrong(ClusterId cluster, long count) {
        eventually(() -> {
            var reading = read(cluster);
            assertThat(reading.comparison()).as("%s", reading)
                    .extracting(QueueReading.Comparison::wrong)
                    .isEqualTo(count);
        });
    }

    /** From the offsets alone, as any tool for consumer groups sees it. */
    public long lag(ClusterId cluster) throws Exception {
        var committed = admin.listConsumerGroupOffsets(copy(cluster).group()).partitionsToOffsetAndMetadata().get();
        var latest = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(partition -> new TopicPartition(topic, partition), _ -> OffsetSpec.latest()));
        return admin.listOffsets(latest).all().get().values().stream().mapToLong(end -> end.offset()).sum()
                - committed.values().stream().mapToLong(OffsetAndMetadata::offset).sum();
    }

    public List<String> members(ClusterId cluster) throws Exception {
        return admin.describeConsumerGroups(List.of(topic + "." + cluster))
                .all()
                .get()
                .values()
                .stream()
                .flatMap(group -> group.members().stream())
                .map(MemberDescription::consumerId)
                .toList();
    }

    public void awaitNoLag(ClusterId... targets) throws Exception {
        flush();
        for (var cluster : targets) {
            eventually(() -> assertThat(lag(cluster))
                    .as("lag of %s %s", cluster, statuses.stream().map(CopyStatus::whyNotReady).toList())
                    .isZero());
        }
    }

    /** Waits for a lag of 0, and then compares every id once. */
    public void assertApplied(ClusterId... targets) throws Exception {
        awaitNoLag(targets);
        for (var cluster : targets) {
            var actual = documents(cluster);
            var wrong = Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                    .filter(id -> !Objects.equals(expected.get(id), actual.get(id)));
            assertThat(wrong).as("lost, outdated or revived in %s", cluster).isEmpty();
        }
    }

    public Map<String, JsonNode> documents(ClusterId cluster) {
        call(cluster, "POST", "/_refresh", "");
        var documents = new HashMap<String, JsonNode>();
        var page = call(cluster, "GET", "/_search?size=5000&scroll=1m", "");
        while (!page.at("/hits/hits").isEmpty()) {
            page.at("/hits/hits").forEach(hit -> documents.put(hit.path("_id").asText(), hit.path("_source")));
            page = clusters.call(cluster, "POST", "/_search/scroll?scroll=1m",
                    "{\"scroll_id\": " + page.path("_scroll_id") + "}");
        }
        return documents;
    }

    /** Each as its value and its headers in one text. */
    public List<String> deadLetters(ClusterId cluster) {
        var letters = new ArrayList<String>();
        var partitions = IntStream.range(0, Topics.SPREAD)
                .mapToObj(number -> new TopicPartition(topics.deadLetters().name(), number))
                .toList();
        try (var reader = new KafkaConsumer<>(settings().kafka().reader("test"), new StringDeserializer(),
                new StringDeserializer())) {
            reader.assign(partitions);
            var ends = reader.endOffsets(partitions);
            while (ends.entrySet().stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
                reader.poll(Duration.ofMillis(100))
                        .forEach(letter -> letters.add(letter.value() + Stream.of(letter.headers().toArray())
                                .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
                                .toList()));
            }
        }
        return letters.stream().filter(letter -> letter.contains("cluster=" + cluster)).distinct().toList();
    }

    @Override
    public void close() {
        stopWriter();
        if (readerClients != null) {
            readerClients.close();
        }
        producer.close(Duration.ZERO);
        admin.deleteTopics(List.of(topic, topics.writeCheckpoints().name(), topics.deadLetters().name()));
        admin.close();
    }
}
