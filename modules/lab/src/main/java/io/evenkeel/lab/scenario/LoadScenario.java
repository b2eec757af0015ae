package io.evenkeel.lab.scenario;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import io.evenkeel.client.FailoverClient;
import io.evenkeel.client.KafkaService;
import io.evenkeel.client.NameResolver;
import io.evenkeel.client.QueuedWrites;
import io.evenkeel.client.StaleAnswers;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.elasticsearch.ElasticsearchNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Applications search and write while the primary dies, returns, and gets its traffic back. */
final class LoadScenario {
    private static final String INDEX = "products";
    private static final int WARM_UP_ROUNDS = 300;
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Stage stage;
    private final Lab lab;
    private final KafkaService kafka;
    private final StaleAnswers cache = new StaleAnswers(1 << 20, Duration.ofHours(1));
    /** Marks the documents of this run. */
    private final long run = System.currentTimeMillis();

    LoadScenario(Stage stage) {
        this.stage = stage;
        lab = stage.lab();
        kafka = new KafkaService(LabPlan.SERVICE.value(),
                Map.of("bootstrap.servers", lab.addresses().bootstrapServers()));
    }

    void play() throws InterruptedException {
        var hosts = Map.of(LabPlan.PRIMARY.value(), primary().spec().host(), LabPlan.STANDBY.value(),
                lab.standby().spec().host());
        try (var byKafka = client().follow(kafka, hosts).build();
                var byDns = client().staleDnsWindow(Duration.ofSeconds(5)).build();
                var plain = NamedClient.open(lab);
                var queue = new QueuedWrites(kafka)) {
            warmUp(List.of(byKafka, byDns, plain));
            long recordsBefore = countRecords();
            int written = failOverAndBack(byKafka, byDns, plain, queue);
            stage.await("no write was lost on either cluster",
                    () -> countDocuments(primary()) == written && countDocuments(lab.standby()) == written, LIMIT);
            stage.require("no write was doubled", () -> countRecords() - recordsBefore == written);
            stage.reach("no write was doubled", written + " writes, records and documents");
        } catch (IOException e) {
            throw new ScenarioFailure("a client failed: " + e);
        }
    }

    /** Nodes that have just started would time out under the full load, and so fail before the scenario kills them. */
    private void warmUp(List<ElasticsearchClient> clients) throws IOException {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            for (var client : clients) {
                search(client);
            }
        }
    }

    /** Returns the number of acknowledged writes. */
    private int failOverAndBack(ElasticsearchClient byKafka, ElasticsearchClient byDns, ElasticsearchClient plain,
            QueuedWrites queue) throws InterruptedException, IOException {
        String primaryName = byKafka.info().clusterName();
        try (var kafkaSearches = new Load(100, () -> search(byKafka));
                var dnsSearches = new Load(10, () -> search(byDns));
                var plainSearches = new Load(10, () -> search(plain));
                var writes = new Load(50, () -> write(queue))) {
            stage.await("the load runs", () -> Stream.of(kafkaSearches, dnsSearches, plainSearches, writes)
                    .allMatch(load -> load.ok() >= 20), LIMIT);
            ClusterScenarios.failOver(stage);
            stage.await("the clients use the standby",
                    () -> clusterOf(byKafka).isPresent() && clusterOf(byDns).isPresent(), LIMIT);
            ClusterScenarios.goBack(stage);
            stage.await("the clients use the primary", () -> Stream.of(byKafka, byDns)
                    .allMatch(client -> clusterOf(client).equals(Optional.of(primaryName))), LIMIT);

            stage.reach("searches that follow Kafka", kafkaSearches.finish());
            stage.reach("searches that follow DNS", dnsSearches.finish());
            stage.reach("searches of the plain client",
                    plainSearches.finish() + ", now on " + clusterOf(plain).orElse("no cluster"));
            stage.reach("queued writes", writes.finish());
            stage.require("no queued write failed", () -> writes.failed() == 0);
            return writes.ok();
        }
    }

    private ElasticsearchNode primary() {
        return lab.masters().getFirst();
    }

    private FailoverClient client() {
        return FailoverClient.builder("http://" + lab.addresses().serviceName())
                .resolver(NameResolver.server(lab.dns().address()))
                .staleAnswers(cache);
    }

    private Load.Result search(ElasticsearchClient client) throws IOException {
        var found = client.search(search -> search.index(INDEX).size(1), Object.class);
        return cache.ageOf(found).isPresent() ? Load.Result.STALE : Load.Result.OK;
    }

    private Load.Result write(QueuedWrites queue) {
        queue.index(INDEX, UUID.randomUUID().toString(), Map.of("name", "load" + run)).join();
        return Load.Result.OK;
    }

    private static Optional<String> clusterOf(ElasticsearchClient client) {
        try {
            return Optional.of(client.info().clusterName());
        } catch (IOException down) {
            return Optional.empty();
        }
    }

    private long countDocuments(ElasticsearchNode node) {
        try (var client = ElasticsearchClient.of(config -> config.host(node.url().toString()))) {
            return client.count(count -> count.index(INDEX).q("name:load" + run)).count();
        } catch (IOException e) {
            throw new ScenarioFailure("failed to count the documents on " + node.url() + ": " + e);
        }
    }

    private long countRecords() {
        String topic = kafka.topicPrefix() + "writes." + kafka.name() + "." + INDEX;
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>copyOf(kafka.properties()),
                new StringDeserializer(), new StringDeserializer())) {
            var partitions = consumer.partitionsFor(topic)
                    .stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            return consumer.endOffsets(partitions).values().stream().mapToLong(Long::longValue).sum();
        }
    }
}
