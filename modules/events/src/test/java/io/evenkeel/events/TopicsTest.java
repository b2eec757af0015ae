package io.evenkeel.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TopicsTest {

    @Test
    void namesHavePrefixAndVersion() {
        assertThat(new Topics().probeResults().name()).isEqualTo("evenkeel.probe-results.v1");
        assertThat(new Topics("").all()).hasSize(26)
                .extracting(TopicSpec::name)
                .contains("overrides.v1")
                .doesNotHaveDuplicates();
    }

    @Test
    void everyTopicHasTimestampsOfTheBroker() {
        assertThat(new Topics().all()).allSatisfy(
                topic -> assertThat(topic.configs()).containsEntry("message.timestamp.type", "LogAppendTime"));
    }

    @Test
    void topicsOfDecisionHaveOnePartition() {
        var topics = new Topics();
        assertThat(topics.all()).filteredOn(topic -> topic.partitions() == 1)
                .containsExactlyInAnyOrder(topics.policies(), topics.failoverTransitions(), topics.serviceStates(),
                        topics.decisionInputs(), topics.decisions(), topics.problems(), topics.dataComparisons(),
                        topics.alerts(), topics.notifications(), topics.alertDeliveries(), topics.overrides(),
                        topics.operatorCommands(), topics.drills(), topics.clusterHistory());
        assertThat(topics.all()).filteredOn(topic -> topic.partitions() != 1)
                .allSatisfy(topic -> assertThat(topic.partitions()).isEqualTo(12));
    }

    @Test
    void retentionAndCompactionAreAsDocumented() {
        var topics = new Topics();
        assertThat(topics.probeResults().configs()).containsEntry("cleanup.policy", "delete")
                .containsEntry("retention.ms", "604800000");
        assertThat(topics.actionOutcomes().configs()).containsEntry("cleanup.policy", "compact")
                .containsEntry("min.compaction.lag.ms", "2592000000");
        assertThat(topics.alerts().configs()).containsEntry("min.compaction.lag.ms", "604800000");
    }

    @Test
    void compactedTopicsCloseASegmentAtLeastDaily() {
        assertThat(new Topics().all()).filteredOn(topic -> topic.configs().containsValue("compact"))
                .extracting(topic -> topic.configs().get("segment.ms"))
                .containsOnly("600000", "86400000");
    }

    @Test
    void onlyTwoTopicsHaveSeveralTypes() {
        var topics = new Topics("any.");
        assertThat(topics.all()).filteredOn(topic -> Topics.carriesSeveralTypes(topic.name()))
                .containsExactlyInAnyOrder(topics.probeResults(), topics.decisionInputs(), topics.decisions());
    }

    @Test
    void aPrefixThatKafkaRejectsIsRejected() {
        assertThatThrownBy(() -> new Topics("a/b")).hasMessageContaining("topic prefix").hasMessageContaining("a/b");
    }
}
