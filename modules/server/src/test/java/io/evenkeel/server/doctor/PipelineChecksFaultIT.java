package io.evenkeel.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.Delivery.Outcome;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.topology.run.TickWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class PipelineChecksFaultIT {

    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());

    @TempDir
    private Path directory;

    private final KafkaSettings kafka = new KafkaSettings(Map.of("bootstrap.servers", SharedKafka.bootstrapServers()));
    private SchemaRegistry registry;
    private EventSerdes serdes;
    private EventPublisher publisher;
    private PipelineChecks checks;

    @BeforeEach
    void start() throws InterruptedException {
        registry = new SchemaRegistry(directory.resolve("registry.json"));
        registry.start();
        serdes = new EventSerdes(
                Map.of("schema.registry.url", registry.url().toString(), "auto.register.schemas", "true"));
        publisher = new EventPublisher(kafka, "test", serdes.serializer());
        try (var admin = Admin.create(kafka.admin("test"))) {
            TopicBootstrap.ensure(admin, TOPICS.all(), (short) 1);
        }
        var config = ConfigFile.parse("test.yaml", """
                kafka: {bootstrapServers: "%s", topicPrefix: %s}
                schemaRegistry: {url: "%s"}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ["http://127.0.0.1:1"]}]
                alerts:
                  route: {channels: [pager]}
                  channels:
                    pager: {type: pagerduty, routingKey: {file: none}}
                    chat: {type: slack, url: {file: none}}
                    new: {type: slack, url: {file: none}}
                """.formatted(kafka.bootstrapServers(), TOPICS.prefix(), registry.url()));
        checks = new PipelineChecks(config, TOPICS, new KafkaAccess(config, Duration.ZERO));
    }

    @AfterEach
    void stop() {
        publisher.close();
        serdes.close();
        registry.close();
        SharedKafka.delete(name -> name.startsWith(TOPICS.prefix()));
    }

    private void publish(String channel, Instant at, Outcome outcome, String detail) throws Exception {
        publisher
                .send(TOPICS.alertDeliveries(),
                        new Delivery("primary@1795341720000000", 1, channel, channel, outcome, 1, null, detail, at))
                .toCompletableFuture()
                .get(30, TimeUnit.SECONDS);
    }

    @Test
    void theLastDeliveryOfEachChannelCountsAlsoForOneIncident() throws Exception {
        var now = Instant.parse("2026-11-22T10:00:00Z");
        publish("chat", now.minus(Duration.ofHours(3)), Outcome.REJECTED, "404 no_team");
        publish("chat", now.minus(Duration.ofHours(2)), Outcome.DELIVERED, "ok");
        publish("pager", now.minus(Duration.ofHours(5)), Outcome.DELIVERED, "ok");
        publish("pager", now.minus(Duration.ofHours(4)), Outcome.FAILING, "401 invalid key");
        assertThat(checks.deliveries(now)).containsExactlyInAnyOrder(Finding.ok("chat delivered 2 h ago"),
                Finding.failed("channel pager failed 4 h ago: 401 invalid key", "evenkeel alerts send-test pager"),
                new Finding(Finding.Level.SKIPPED, "channel new has delivered no alert yet. Test messages do not count",
                        "evenkeel alerts send-test new"));
    }

    @Test
    void aMemberOfTheGroupCountsOnlyWhileItWritesTheTime() throws Exception {
        try (var member = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", kafka.bootstrapServers(),
                "group.id", TOPICS.prefix() + "health"), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            member.subscribe(List.of(TOPICS.targets().name()));
            await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
                member.poll(Duration.ofMillis(100));
                return !member.assignment().isEmpty();
            });
            assertThat(checks.pipeline(Instant::now)).anyMatch(PipelineChecksFaultIT::saysDead);

            try (var ticks = new TickWriter(publisher, List.of(TOPICS.decisionInputs().carrying(Tick.class)), "run-1",
                    Optional::empty)) {
                ticks.start();
                assertThat(checks.pipeline(Instant::now)).noneMatch(PipelineChecksFaultIT::saysDead);
            }
        }
    }

    @Test
    @Tag("long")
    @Tag("modules")
    void noCheckGivesUpOnKafkaBeforeTheTimeout() throws Exception {
        var config = ConfigFile.parse("test.yaml",
                """
                        kafka: {bootstrapServers: "127.0.0.1:1"}
                        schemaRegistry: {url: "%s"}
                        vantages: [{name: a, zone: a}]
                        clusters: [{id: primary, seeds: ["http://127.0.0.1:1"]}, {id: standby, seeds: ["http://127.0.0.1:2"]}]
                        services: [{name: search, primary: primary, standby: standby, indices: [{name: orders, syncedBy: queue}],
                          dns: {strategy: health-check, healthCheckId: none, checkRecords: false}}]
                        alerts: {route: {channels: [chat]}, channels: {chat: {type: slack, url: {file: none}}}}
                        """
                        .formatted(registry.url()));

        var results = new Doctor(config, false, Duration.ofSeconds(30)).check();

        assertThat(List.of("kafka", "pipeline", "vantages", "failovers", "replacements", "overrides", "deliveries",
                "primary/orders", "dead letters", "snapshots", "indices"))
                .allSatisfy(group -> assertThat(results.get(group)).as(group)
                        .extracting(Finding::text)
                        .allMatch(text -> text.endsWith("no response within 30 s")));
    }

    private static boolean saysDead(Finding finding) {
        return finding.level() == Finding.Level.FAILED && String.valueOf(finding.text()).contains("dead or frozen");
    }

    @Test
    void aWrongClockIsNamedWhileAProcessWritesTheTime() throws Exception {
        var later = Duration.ofMinutes(10);
        assertThat(checks.pipeline(() -> Instant.now().plus(later)))
                .noneMatch(finding -> finding.text() != null && finding.text().contains("clock"));
        try (var ticks = new TickWriter(publisher, List.of(TOPICS.decisionInputs().carrying(Tick.class)), "run-1",
                Optional::empty)) {
            ticks.start();
            publisher.send(TOPICS.decisionInputs(), "run-2", 0, new Tick("run-2", 1))
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);
            assertThat(checks.pipeline(Instant::now))
                    .noneMatch(finding -> finding.text() != null && finding.text().contains("clock"));
            for (var wrong : List.of(Instant.now().plus(later), Instant.now().minus(later))) {
                assertThat(checks.pipeline(() -> wrong)).anyMatch(finding -> finding.text() != null
                        && finding.text().startsWith("the clocks of this host and of Kafka differ"));
            }
        }
    }
}
