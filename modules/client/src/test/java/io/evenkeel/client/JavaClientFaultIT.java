package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch.core.SearchResponse;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The Java client with real Elasticsearch, Kafka and DNS. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class JavaClientFaultIT {
    @AutoClose
    private final TwoClusters clusters;

    JavaClientFaultIT() throws Exception {
        clusters = new TwoClusters();
    }

    @BeforeEach
    void startOnThePrimary() {
        clusters.pointNameAt(TwoClusters.PRIMARY);
    }

    @Test
    void theQuickStartRuns(@TempDir Path folder) throws Exception {
        var source = Files.writeString(folder.resolve("QuickStart.java"), TwoClusters.quickStart("java"));

        String output = clusters.run(Map.of(), System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1",
                "-cp", System.getProperty("java.class.path"), "--source", "17", source.toString());

        assertThat(output).contains("1 hits, stale: false");
        assertThat(clusters.queuedWrites("42")).hasSize(1);
    }

    @Test
    void queuedWritesAreInKafkaWhenTheyComplete() {
        try (var writes = new QueuedWrites(new KafkaService("search", clusters.kafka))) {
            CompletableFuture
                    .allOf(writes.index("products", "größe", Map.of("name", "a\nb")),
                            writes.delete("products", "größe"))
                    .join();

            assertThat(clusters.queuedWrites("größe")).extracting(ConsumerRecord::value)
                    .containsExactly("{\"name\":\"a\\nb\"}", null);
        }
    }

    @Test
    void noQueuedWriteIsLostSilentlyIfTheApplicationIgnoresFuturesAndNeverCloses() throws Exception {
        var source = Files.writeString(clusters.processes.folder().resolve("Careless.java"), """
                import io.evenkeel.client.*;

                void main() {
                    // Only a flush or a full buffer sends the last batch in time.
                    var writes = new QueuedWrites(new KafkaService("search", Map.of("bootstrap.servers",
                            System.getenv("KAFKA_SERVERS"), "buffer.memory", 200_000, "linger.ms", 15_000)));
                    writes.index("products", "too-large", Map.of("name", "x".repeat(2_000_000)));
                    for (int n = 0; n < 200; n++) {
                        writes.index("products", "careless-" + n, Map.of("name", "x".repeat(20_000)));
                    }
                    var last = writes.delete("products", "careless-before-exit");
                    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                        last.join();
                        writes.delete("products", "careless-during-exit");
                    }));
                }
                """);

        String output = clusters.run(Map.of(), System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1",
                "-cp", System.getProperty("java.class.path"), source.toString());

        assertThat(output).containsOnlyOnce("failed to queue a write").contains("id=too-large");
        assertThat(clusters.queuedWrites("careless-")).hasSize(202);
    }

    @Test
    void aWriteWhoseAnswerIsLostIsAppliedOnce() throws Exception {
        clusters.pointNameAt(TwoClusters.PROXY);
        try (var _ = new ResettingProxy(clusters.port); var client = client().build()) {
            assertThatThrownBy(() -> client.index(index -> index.index("once").document(Map.of())))
                    .isInstanceOf(MaybeAppliedException.class);
        }
        assertThat(clusters.countOnStandby("once")).isOne();
    }

    @Test
    void aSearchOnAFrozenPrimaryIsAnsweredByTheStandby() throws Exception {
        try (var client = client().buildAsync()) {
            assertThat(client.info().join().clusterName()).isEqualTo("primary");
            clusters.primary.pause();
            var search = client.search(request -> request.index("products"), Object.class);

            clusters.pointNameAt(TwoClusters.STANDBY);

            assertThat(source(search.join())).isEqualTo("standby");
        } finally {
            clusters.primary.resume();
        }
    }

    @Test
    void followsKafkaWhileEvenkeelDecidesAndItsStateIsFresh() throws Exception {
        String prefix = SharedKafka.topicPrefix();
        String topic = prefix + "service-states.v1";
        clusters.createTopic(topic, 1);
        var fresh = Instant.now().plus(Duration.ofMinutes(30));
        publish(topic, "search", "standby", 1, "evenkeel", fresh);
        publish(topic, "other", "primary", 9, "evenkeel", fresh);
        try (var client = client().staleDnsWindow(Duration.ZERO)
                .clusters("search", cluster("primary", TwoClusters.PRIMARY), cluster("standby", TwoClusters.STANDBY))
                .follow(new KafkaService("search", clusters.kafka, prefix))
                .build()) {
            awaitAnswerFrom("standby", client);

            publish(topic, "search", "standby", 2, "route53", fresh);
            awaitAnswerFrom("primary", client);

            publish(topic, "search", "standby", 3, "evenkeel", fresh);
            awaitAnswerFrom("standby", client);

            publish(topic, "search", "standby", 3, "evenkeel", Instant.now().minusSeconds(29));
            awaitAnswerFrom("primary", client);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void noSearchFailsBetweenTheDeathOfThePrimaryAndTheSwitch() throws Exception {
        var cache = new StaleAnswers(1 << 20, Duration.ofHours(1));
        try (var client = client().staleAnswers(cache).build()) {
            assertThat(FailoverClient.sourceOf(search(client)).age()).isEmpty();

            clusters.primary.kill9();
            for (int call = 0; call < 50; call++) {
                assertThat(FailoverClient.sourceOf(search(client)).age()).isPresent();
            }

            clusters.pointNameAt(TwoClusters.STANDBY);
            awaitAnswerFrom("standby", client);
            assertThat(FailoverClient.sourceOf(search(client)).age()).isEmpty();
        }
    }

    private FailoverClient client() {
        return FailoverClient.builder(clusters.url)
                .deadline(TwoClusters.LIMIT)
                .resolver(NameResolver.server(clusters.dns.address()));
    }

    private Cluster cluster(String name, String address) {
        return Cluster.of(name, "http://" + address + ":" + clusters.port);
    }

    private void publish(String topic, String service, String active, long version, String decidedBy, Instant at)
            throws Exception {
        var record = new ProducerRecord<>(topic, 0, at.toEpochMilli(), service, "");
        Map.of("evenkeel.active", active, "evenkeel.version", String.valueOf(version), "evenkeel.decided-by", decidedBy)
                .forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
        try (var producer = new KafkaProducer<>(clusters.kafka, new StringSerializer(), new StringSerializer())) {
            producer.send(record).get();
        }
    }

    private static void awaitAnswerFrom(String cluster, ElasticsearchClient client) {
        await().atMost(TwoClusters.LIMIT).untilAsserted(() -> assertThat(source(search(client))).isEqualTo(cluster));
    }

    private static SearchResponse<Object> search(ElasticsearchClient client) throws IOException {
        return client.search(search -> search.index("products"), Object.class);
    }

    private static String source(SearchResponse<Object> found) {
        return requireNonNull(found.hits().hits().getFirst().id());
    }
}
