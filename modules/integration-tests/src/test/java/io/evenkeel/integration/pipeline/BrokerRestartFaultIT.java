package io.evenkeel.integration.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.cli.pipeline.FakeAgent;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills the only broker under an armed {@code run}. The primary dies while the broker is down. */
@Tag("long")
@Tag("pipeline-faults")
@Tag("on-kafka-3-9")
final class BrokerRestartFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration FAIL_OVER_AFTER = Duration.ofSeconds(20);
    private static final Duration RESUMES_WITHIN = Duration.ofSeconds(30);
    private static final List<String> CLUSTERS = List.of("primary", "standby");
    private static final Topics TOPICS = new Topics();
    private static final String OFFSETS = "__consumer_offsets";

    @TempDir
    Path directory;
    private final ScheduledExecutorService probes = Executors.newSingleThreadScheduledExecutor();
    private PipelineBench bench;
    private ChildProcess run;
    private Path config;
    private volatile boolean primaryServes = true;

    @BeforeEach
    void healthyClusters() throws Exception {
        // Kafka's default. Until then a restarted broker leads by old metadata, and can abort a transaction too early.
        bench = PipelineBench.withoutBroker(directory.resolve("bench"), Map.of("broker.session.timeout.ms", "9000"));
        bench.startBroker();
        config = directory.resolve("bench").resolve("run.yaml");
        try (var route53 = bench.route53()) {
            run = bench.run("run", "{name: vantage-a, zone: zone-a}",
                    CLUSTERS.stream()
                            .map("""
                                    - {id: %s, seeds: ["http://127.0.0.1:1"], probe: {interval: 2s, timeout: 1s}, health: {minimumHealthy: 0s}}
                                    """::formatted)
                            .collect(Collectors.joining()),
                    """
                            services: [{name: search, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: %s, checkRecords: false}}]
                            decision: {armed: true, standbyHealthyFor: 10s, failOverAfter: %ds, facts: {use: off}}
                            """
                            .formatted(PipelineBench.healthCheck(route53, "search"), FAIL_OVER_AFTER.toSeconds()));
        }
        startAgent();
        awaitReadyToFailOver();
    }

    @AfterEach
    void stop() {
        probes.shutdownNow();
        // Before its broker, for which it would wait.
        run.kill9();
        bench.close();
    }

    /** A broker that needs long to load its offsets can return old ones. See deploy/kafka-faults/README.md. */
    @Test
    void aDeadPrimaryFailsOverAfterABrokerWithManyOffsetCommitsHasReturned() throws Exception {
        commitOffsets(120_000);
        awaitReadyToFailOver();

        bench.killBroker();
        primaryServes = false;
        await().during(Duration.ofSeconds(90)).atMost(LIMIT).until(() -> run.isAlive() && moves() == 0);
        bench.startBroker();

        assertFailsOver();
    }

    /** Brokers from 4.3.0 on can abort that transaction without a marker, which blocks its partition for good. */
    @Test
    void aRunThatStartedWithoutKafkaResumesAlthoughATransactionWasOpen() throws Exception {
        killBrokerDuringATransaction();
        run.kill9();
        run = bench.evenkeel("again", List.of("run", "--config", config.toString()));
        primaryServes = false;
        await().atMost(LIMIT).untilAsserted(() -> assertThat(run.log()).content().contains("waiting for Kafka"));
        bench.startBroker();

        assertFailsOver();
        run.stop(Duration.ofSeconds(20));
        assertThat(run.onExit()).as("exit code after SIGTERM").succeedsWithin(LIMIT).isEqualTo(143);
    }

    private void startAgent() {
        var agent = new FakeAgent(TOPICS, this::publish);
        CLUSTERS.forEach(agent::findCluster);
        var primary = agent.findNode("primary", "d1", "data", "zone-a");
        var standby = agent.findNode("standby", "d1", "data", "zone-a");
        var _ = probes.scheduleWithFixedDelay(() -> {
            agent.report(primary, primaryServes);
            agent.reportCluster("primary", primaryServes);
            agent.report(standby, true);
            agent.reportCluster("standby", true);
        }, 0, 2, TimeUnit.SECONDS);
    }

    /** Does not wait, so that probing continues without Kafka. */
    private <V> void publish(TopicSpec<V> topic, Object event) {
        var _ = bench.publisher().send(topic, topic.type().cast(event));
    }

    private void awaitReadyToFailOver() {
        var start = Instant.now();
        try (var session = AdminSessions.open(ConfigFile.read(config))) {
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptionsInstanceOf(ReadFailedException.class)
                    .until(() -> {
                        var present = session.fleet().decision();
                        var service = present.policies().decision().services().getFirst();
                        return present.asOf().isAfter(start)
                                && present.failover(service).decision().verdict() == Verdict.ACT;
                    });
        }
    }

    private void commitOffsets(int count) throws Exception {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (var topic : TOPICS.all()) {
            for (int partition = 0; partition < topic.partitions(); partition++) {
                offsets.put(new TopicPartition(topic.name(), partition), new OffsetAndMetadata(0));
            }
        }
        try (var admin = Admin.create(bench.kafka().admin("test"))) {
            assertThat(admin.describeTopics(List.of(OFFSETS)).allTopicNames().get().get(OFFSETS).partitions())
                    .as("all groups share one partition")
                    .hasSize(1);
            for (int committed = 0; committed < count; committed += offsets.size()) {
                admin.alterConsumerGroupOffsets("other", offsets).all().get();
            }
        }
    }

    /** The transactions of {@code run} itself are too short to be sure that the kill hits one. */
    private void killBrokerDuringATransaction() throws Exception {
        var settings = bench.kafka().transactionalProducer("test", "test");
        settings.put("transaction.timeout.ms", "4000");
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        try {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPICS.decisionInputs().name(), "key", "never committed")).get();
            bench.killBroker();
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private void assertFailsOver() {
        try (var alerts = new RecordedEvents<>(bench.kafka(), TOPICS.alerts(), bench.serdes().deserializer())) {
            await().atMost(FAIL_OVER_AFTER.plus(RESUMES_WITHIN)).until(() -> moves() > 0);
            // With this line, ALERT has processed everything up to the failover.
            await().atMost(LIMIT)
                    .until(() -> events(alerts)
                            .anyMatch(alert -> alert.lines().toString().contains("Route 53 leads to standby now")));
            assertThat(events(alerts).filter(alert -> alert.severity() == Alert.Severity.PAGE))
                    .extracting(alert -> alert.labels().get("cluster"))
                    .contains("primary")
                    .doesNotContain("standby");
        }
        assertThat(moves()).isOne();
    }

    private static Stream<Alert> events(RecordedEvents<Object> alerts) {
        return alerts.seen()
                .stream()
                .map(RecordedEvents.Seen::event)
                .flatMap(event -> event instanceof Alert alert ? Stream.of(alert) : Stream.empty());
    }

    private int moves() {
        return bench.aws().journal().calls("UpdateHealthCheck").size();
    }
}
