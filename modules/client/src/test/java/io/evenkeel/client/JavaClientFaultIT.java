package io.evenkeel.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.elasticsearch._types.Refresh;
import co.elastic.clients.elasticsearch.core.SearchResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The Java client with real Elasticsearch, Kafka and DNS. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
final class JavaClientFaultIT {
    private static final String CANARY = "evenkeel-canary";
    private static final String FALLBACK_ALIAS = "evenkeel-readable-shop";

    @AutoClose
    private final TwoClusters clusters;

    JavaClientFaultIT() throws Exception {
        clusters = new TwoClusters();
        try (var primary = connectTo(TwoClusters.PRIMARY); var standby = connectTo(TwoClusters.STANDBY)) {
            primary.indices().create(index -> index.index(CANARY));
            standby.indices().create(index -> index.index(CANARY).aliases(FALLBACK_ALIAS, alias -> alias));
        }
    }

    @BeforeEach
    void startOnThePrimary() {
        clusters.pointNameAt(TwoClusters.PRIMARY);
    }

    @Test
    void theQuickStartRuns(@TempDir Path directory) throws Exception {
        var source = Files.writeString(directory.resolve("QuickStart.java"), TwoClusters.quickStart("java"));

        String output = clusters.run(Map.of("SEARCH_URL", clusters.url), System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), "--source", "17",
                source.toString());

        assertThat(output).contains("1 hits from primary");
        assertThat(clusters.queuedWrites("42")).hasSize(1);
    }

    @Test
    void queuedWritesAreInKafkaWhenTheyComplete() {
        try (var writes = new QueuedWrites(new KafkaService("shop", clusters.kafka))) {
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
        var source = Files.writeString(clusters.processes.directory().resolve("Careless.java"), """
                import io.evenkeel.client.*;

                void main() {
                    // Only a flush or a full buffer sends the last batch in time.
                    var writes = new QueuedWrites(new KafkaService("shop", Map.of("bootstrap.servers",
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

        String output = clusters.run(Map.of("SEARCH_URL", clusters.url), System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), source.toString());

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
    void searchesOnAFrozenPrimaryFallBackBeforeAnySwitchAndReturn() throws Exception {
        try (var client = clientWithClusters().build()) {
            awaitAnswerFrom("primary", client);
            clusters.primary.pause();
            try {
                var found = search(client);
                var multi = client.msearch(
                        all -> all.searches(one -> one.header(head -> head.index("products")).body(body -> body)),
                        Object.class);

                assertThat(source(found)).isEqualTo("standby");
                assertThat(List.of(found, multi, client.count()))
                        .allMatch(response -> FailoverClient.sourceOf(response).isFallback());
            } finally {
                clusters.primary.resume();
            }
            awaitAnswerFrom("primary", client);
        }
    }

    @Test
    void sendsEncodedPathsParametersAndBulkBodiesAsTheOfficialClientDoes() throws Exception {
        String id = "a/b +ö?";
        try (var client = clientWithClusters().build()) {
            client.bulk(bulk -> bulk.refresh(Refresh.True)
                    .operations(
                            one -> one.index(index -> index.index("encoded").id(id).document(Map.of("name", "ö&")))));

            assertThat(client.exists(get -> get.index("encoded").id(id)).value()).isTrue();
            assertThat(client.exists(get -> get.index("encoded").id("other")).value()).isFalse();
            assertThat(client.count(count -> count.index("encoded").q("+name.keyword:\"ö&\" -name:x")).count()).isOne();
            assertThatThrownBy(() -> client.create(create -> create.index("encoded").id(id).document(Map.of())))
                    .isInstanceOfSatisfying(ElasticsearchException.class, e -> assertThat(e.status()).isEqualTo(409));
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void noSearchFailsBetweenTheDeathOfThePrimaryAndTheSwitch() throws Exception {
        var cache = new StaleAnswers(1 << 20, Duration.ofHours(1));
        try (var client = client().staleAnswers(cache).build(); var withClusters = clientWithClusters().build()) {
            assertThat(FailoverClient.sourceOf(search(client)).age()).isEmpty();

            clusters.primary.kill9();
            for (int call = 0; call < 50; call++) {
                assertThat(FailoverClient.sourceOf(search(client)).age()).isPresent();
                assertThat(source(search(withClusters))).isEqualTo("standby");
            }

            clusters.pointNameAt(TwoClusters.STANDBY);
            await().atMost(TwoClusters.LIMIT).until(() -> !FailoverClient.sourceOf(search(withClusters)).isFallback());
            awaitAnswerFrom("standby", client);
            assertThat(FailoverClient.sourceOf(search(client)).age()).isEmpty();
        }
    }

    private FailoverClient client() {
        return FailoverClient.builder(clusters.url)
                .deadline(TwoClusters.LIMIT)
                .resolver(NameResolver.server(clusters.dns.address()));
    }

    private FailoverClient clientWithClusters() {
        return client().clusters("shop", Cluster.of("primary", clusters.primary.url().toString()),
                Cluster.of("standby", clusters.standby.url().toString()));
    }

    private ElasticsearchClient connectTo(String address) {
        return FailoverClient.builder("http://" + address + ":" + clusters.port).deadline(TwoClusters.LIMIT).build();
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
