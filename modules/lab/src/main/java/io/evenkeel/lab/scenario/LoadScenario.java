package io.evenkeel.lab.scenario;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.json.jackson.JacksonJsonpMapper;
import co.elastic.clients.transport.rest5_client.Rest5ClientTransport;
import io.evenkeel.client.FailoverClient;
import io.evenkeel.client.NameResolver;
import io.evenkeel.client.StaleAnswers;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Applications search and write while the primary dies, returns, and gets its traffic back. */
final class LoadScenario {

    private static final int WARM_UP_ROUNDS = 300;
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final Stage stage;
    private final Lab lab;
    private final StaleAnswers cache = new StaleAnswers(1 << 20, Duration.ofHours(1));

    LoadScenario(Stage stage) {
        this.stage = stage;
        lab = stage.lab();
    }

    void play() throws InterruptedException {
        if (lab.engine() != Engine.ELASTICSEARCH_9) {
            throw new StageFailure("the Java client needs Elasticsearch 9. Leave out --engine " + lab.engine());
        }
        var hosts = Map.of(LabPlan.PRIMARY.value(), stage.resolved().getFirst(), LabPlan.STANDBY.value(),
                lab.standby().spec().host());
        try (var products = new ProductClient(lab);
                var byKafka = client().follow(products.kafka(), hosts).build();
                var byDns = client().staleDnsWindow(Duration.ofSeconds(5)).build();
                var plain = new ElasticsearchClient(
                        new Rest5ClientTransport(NamedClient.open(lab), new JacksonJsonpMapper()))) {
            long recordsBefore = products.countRecords();
            warmUp(List.of(byKafka, byDns, plain), products);
            failOverAndBack(byKafka, byDns, plain, products);
            stage.await("both clusters have every write",
                    () -> products.isApplied(lab.primaryUrl()) && products.isApplied(lab.standby().url()), LIMIT);
            int written = products.acknowledged().size();
            long doubled = products.countRecords() - recordsBefore - written;
            stage.reach("writes were counted", written + " acknowledged, 0 lost, " + doubled + " doubled");
            stage.require("no write was doubled", () -> doubled == 0);
        } catch (IOException e) {
            throw new StageFailure("a client failed: " + e);
        }
    }

    /** Nodes that have just started would time out under the full load, and so fail before the scenario kills them. */
    private void warmUp(List<ElasticsearchClient> clients, ProductClient products) throws IOException {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            products.write();
            for (var client : clients) {
                search(client);
            }
        }
    }

    private void failOverAndBack(ElasticsearchClient byKafka, ElasticsearchClient byDns, ElasticsearchClient plain,
            ProductClient products) throws InterruptedException, IOException {
        String primaryName = byKafka.info().clusterName();
        try (var kafkaSearches = new Load(100, () -> search(byKafka));
                var dnsSearches = new Load(10, () -> search(byDns));
                var plainSearches = new Load(10, () -> search(plain));
                var writes = new Load(50, products::write)) {
            stage.await("the load runs", () -> Stream.of(kafkaSearches, dnsSearches, plainSearches, writes)
                    .allMatch(load -> load.ok() >= 30), LIMIT);
            failOver(kafkaSearches, dnsSearches);
            ClusterScenarios.goBack(stage);
            stage.await("the clients use the primary", () -> Stream.of(byKafka, byDns)
                    .allMatch(client -> clusterOf(client).equals(Optional.of(primaryName))), LIMIT);

            stage.reach("searches that follow Kafka", kafkaSearches.finish());
            stage.reach("searches that follow DNS", dnsSearches.finish());
            stage.reach("searches of the plain client",
                    plainSearches.finish() + ", now on " + clusterOf(plain).orElse("no cluster"));
            stage.reach("queued writes", writes.finish());
            stage.require("no queued write failed", () -> writes.failed() == 0);
        }
    }

    private void failOver(Load kafkaSearches, Load dnsSearches) throws InterruptedException {
        var standby = List.of(lab.standby().spec().host());
        try (var lookups = new Load(10, () -> stage.resolved().equals(standby) ? Load.Result.OK : Load.Result.STALE)) {
            ClusterScenarios.failOver(stage);
            stage.await("the name was resolved", () -> lookups.ok() > 0, LIMIT);
            reportDelay("Kafka", kafkaSearches,
                    stage.all(FailoverTransition.class, move -> move.isStableOn(LabPlan.STANDBY)).getFirst().at());
            reportDelay("DNS", dnsSearches, lookups.firstOk(Instant.EPOCH).orElseThrow());
        }
    }

    private void reportDelay(String source, Load searches, Instant visibleAt) throws InterruptedException {
        stage.await("fresh answers by " + source, () -> searches.firstOk(visibleAt).isPresent(), LIMIT);
        var delay = Duration.between(visibleAt, searches.firstOk(visibleAt).orElseThrow());
        stage.reach("delay by " + source,
                "%.2f s after %s showed the switch".formatted(delay.toMillis() / 1000.0, source));
    }

    private FailoverClient client() {
        return FailoverClient.builder("http://" + lab.addresses().serviceName())
                .resolver(NameResolver.server(lab.dns().address()))
                .staleAnswers(cache);
    }

    private Load.Result search(ElasticsearchClient client) throws IOException {
        var found = client.search(search -> search.index(Indices.PRODUCTS_INDEX).size(1), Object.class);
        return cache.ageOf(found).isPresent() ? Load.Result.STALE : Load.Result.OK;
    }

    private static Optional<String> clusterOf(ElasticsearchClient client) {
        try {
            return Optional.of(client.info().clusterName());
        } catch (IOException | ElasticsearchException down) {
            return Optional.empty();
        }
    }
}
