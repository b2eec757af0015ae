package io.evenkeel.topology.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Topics;
import io.evenkeel.events.testing.RealParts;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.topology.policy.PolicySource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The copy into one order on a real broker. */
@Tag("slow")
@Tag("on-testcontainers")
final class CopyFaultIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final int TRANSITIONS = 30;

    @TempDir
    Path directory;

    @Test
    void eachCommittedRecordIsCopiedOnceAlsoAfterARestart() throws Exception {
        try (var parts = RealParts.start(directory.resolve("parts"))) {
            parts.createTopics(TOPICS.all());
            writeAndAbort(parts);
            for (int restart = 1; restart <= 2; restart++) {
                for (int version = 1; version <= TRANSITIONS; version++) {
                    parts.send(TOPICS.clusterTransitions(), transition(version));
                }
                int copies = restart * TRANSITIONS;
                try (var decision = decision(parts)) {
                    decision.start();
                    await().atMost(LIMIT)
                            .untilAsserted(() -> assertThat(parts.read(TOPICS.decisionInputs())).hasSize(copies));
                }
            }
        }
    }

    private StreamsRunner decision(RealParts parts) {
        var policies = PolicySource.fixed(
                new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(), DecisionPolicy.defaults("r1", List.of())));
        var settings = new StreamsSettings(TOPICS.decisionGroup(), directory.resolve("state").toString(), 1,
                Map.of("bootstrap.servers", parts.kafka().bootstrapServers()), TOPICS.deadLetters(),
                TopologyMeters.unread());
        return new StreamsRunner(new DecisionTopology(TOPICS, parts.serdes(), policies).get(), settings, error -> {
            throw new AssertionError(error);
        });
    }

    private static ClusterTransition transition(int version) {
        var now = Instant.now();
        return new ClusterTransition(new ClusterId("shop"),
                version % 2 == 0 ? ClusterState.HEALTHY : ClusterState.DEGRADED,
                version % 2 == 0 ? ClusterState.DEGRADED : ClusterState.HEALTHY, now, version, version - 1, now, "",
                Voters.of(3, 3), List.of(), List.of(), "r1");
    }

    private static void writeAndAbort(RealParts parts) {
        var settings = parts.kafka().producer("never-committed");
        settings.put("transactional.id", "never-committed");
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer
                    .send(new ProducerRecord<>(TOPICS.operatorCommands().name(), 0, new byte[0], new byte[]{1}));
            producer.flush();
            producer.abortTransaction();
        }
    }
}
