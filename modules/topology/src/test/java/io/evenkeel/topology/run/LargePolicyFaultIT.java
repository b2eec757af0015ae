package io.evenkeel.topology.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.health.policy.ClusterPolicy;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.testing.RealParts;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.topology.policy.PolicyJson;
import io.evenkeel.topology.policy.PolicyPublisher;
import io.evenkeel.topology.policy.PolicyTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A policy for a large fleet, on a broker with its default limit of 1 MiB for a record. */
@Tag("long")
@Tag("components")
final class LargePolicyFaultIT {

    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    /** Each cluster has other settings: the worst case. */
    private static PolicySet fleet(int clusters) {
        var usual = HealthPolicy.defaults(PolicySet.NO_REVISION);
        var health = new TreeMap<String, HealthPolicy>();
        for (int i = 0; i < clusters; i++) {
            health.put("tenant-%04d".formatted(i), new HealthPolicy(PolicySet.NO_REVISION, usual.node(),
                    new ClusterPolicy(3, 2, Duration.ofSeconds(60 + i))));
        }
        return PolicyJson
                .revised(new PolicySet(usual, health, DecisionPolicy.defaults(PolicySet.NO_REVISION, List.of())));
    }

    @Test
    void thousandsOfClustersWithDifferentSettingsArePublishedAndRead() throws Exception {
        var fleet = fleet(3_500);
        assertThat(PolicyJson.records(fleet, Author.typed("test"))).hasSizeGreaterThan(4);
        try (var parts = RealParts.start(directory.resolve("parts"))) {
            parts.createTopics(List.of(TOPICS.policies()));
            try (var publisher = new EventPublisher(parts.kafka(), "test", parts.serdes().serializer());
                    var table = PolicyTable.start(parts.kafka(), "test-policies", TOPICS, parts.serdes(), fleet(1))) {
                new PolicyPublisher(publisher, TOPICS).publish(fleet(2), Author.typed("test")).join();
                new PolicyPublisher(publisher, TOPICS).publish(fleet, Author.typed("test")).join();
                assertThat(table.awaitCaughtUp(LIMIT)).isTrue();
                assertThat(table.newest().flatMap(table::find)).hasValue(fleet);
                assertThat(table.initial().of(new ClusterId("tenant-0999")).cluster().minimumHealthy())
                        .isEqualTo(Duration.ofSeconds(1_059));
            }
        }
    }
}
