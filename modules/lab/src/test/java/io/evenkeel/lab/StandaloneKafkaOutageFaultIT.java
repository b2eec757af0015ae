package io.evenkeel.lab;

import static io.evenkeel.lab.StandaloneSite.ids;
import static io.evenkeel.lab.StandaloneSite.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.client.KafkaService;
import io.evenkeel.client.QueuedWrites;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.kafka.KafkaBroker;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standalone process protects OpenSearch, with signing keys and its own topic prefix, while its Kafka fails. */
@Tag("long")
@Tag("standalone")
final class StandaloneKafkaOutageFaultIT {

    private static final String PREFIX = "team-search.";

    /** The ids of the queued writes that Kafka has acknowledged. */
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    @AutoClose
    private StandaloneSite site;
    private KafkaBroker broker;

    @Test
    void noAcknowledgedWriteIsLostAndDeletedTopicsDisarm() throws Exception {
        configure();
        broker.kill9();
        assertThat(site.start().await(Duration.ofSeconds(10))).as("it has exited without Kafka").isFalse();
        broker.start();
        var agent = site.launch("office", "agent", "--vantage", "office");
        site.awaitAlert(AlertName.RECORDS_LOST, alert -> alert.title().contains("Kafka topics"));
        site.succeed("arm shop failover --reason new");
        site.awaitProtected("primary");
        patiently().until(() -> site.run("why primary").output().matches("(?s).*office +\\S+ +UP.*"));

        var kafka = new KafkaService("shop", Map.of("bootstrap.servers", broker.bootstrapServers()), PREFIX);
        try (var writes = new QueuedWrites(kafka); var timer = Executors.newSingleThreadScheduledExecutor()) {
            var _ = timer.scheduleWithFixedDelay(() -> write(writes), 0, 100, TimeUnit.MILLISECONDS);
            awaitMoreWrites();
            killTheBroker();
            agent.kill9();
            site.primary.kill9();
            site.approveFailover();
            awaitMoreWrites();
        }
        site.primary.start();
        awaitAcknowledged(site.standby);
        awaitAcknowledged(site.primary);

        deleteTheTopics();
        assertThat(site.routed()).isEqualTo(site.standby);
        assertThat(site.aws.journal().calls("UpdateHealthCheck")).hasSize(1);
    }

    private void configure() throws IOException {
        site = new StandaloneSite("shop", null, Engine.OPENSEARCH_3_8);
        broker = site.addOwnKafka();
        site.addOutsideVantage();
        site.addQueuedProducts();
        site.edit("kafka: {", "kafka: {topicPrefix: " + PREFIX + ", " + createKey("run"));
        site.edit("standalone: {", "standalone: {" + createKey("own"));
        site.edit("{name: office, ", "{name: office, " + createKey("office"));
    }

    private String createKey(String name) throws IOException {
        var file = site.processes.directory().resolve(name + ".key");
        LabConfig.secret(file, (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", ""));
        return "signingKey: {file: \"" + file + "\"}, ";
    }

    private void write(QueuedWrites writes) {
        String id = UUID.randomUUID().toString();
        var _ = writes.index("products", id, Map.of("name", id)).thenRun(() -> acknowledged.add(id));
    }

    private void killTheBroker() {
        broker.kill9();
        Indices.call(site.primary.url(), "PUT", "/shop/_doc/without-kafka", "{}");
        patiently().until(() -> ids(site.standby).contains("without-kafka"));
        broker.start();
        awaitMoreWrites();
        site.awaitProtected("primary");
    }

    private void deleteTheTopics() throws ExecutionException, InterruptedException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            var topics = admin.listTopics().names().get();
            assertThat(topics).allMatch(name -> name.startsWith(PREFIX));
            admin.deleteTopics(topics.stream().filter(name -> !name.startsWith(PREFIX + "writes.")).toList())
                    .all()
                    .get();
        }
        assertThat(site.process().onExit()).succeedsWithin(StandaloneSite.LIMIT).isEqualTo(1);
        site.start();
        var status =
                site.awaitStatus(now -> now.overrides().stream().anyMatch(row -> "overrides-lost".equals(row.id())));
        assertThat(status.overrides()).noneMatch(row -> row.kind() == OperatorOverride.Kind.ARM);
    }

    /** Waits until new writes are acknowledged, and the standby has them. */
    private void awaitMoreWrites() {
        int before = acknowledged.size();
        patiently().until(() -> acknowledged.size() > before + 20);
        awaitAcknowledged(site.standby);
    }

    private void awaitAcknowledged(ElasticsearchNode node) {
        var expected = Set.copyOf(acknowledged);
        patiently().untilAsserted(() -> {
            Indices.call(node.url(), "POST", "/products/_refresh", "");
            var hits = Json.tree(Indices.call(node.url(), "GET", "/products/_search?size=10000&_source=false", ""));
            assertThat(Set.copyOf(hits.findValuesAsText("_id")).containsAll(expected))
                    .as("%s has all %d acknowledged writes", node.spec().name(), expected.size())
                    .isTrue();
        });
    }
}
