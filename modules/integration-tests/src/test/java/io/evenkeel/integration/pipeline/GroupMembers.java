package io.evenkeel.integration.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.kafka.KafkaSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/**
 * Lists the partitions of each member of a consumer group. A process of Kafka Streams is one member, also after its
 * thread was replaced.
 */
record GroupMembers(KafkaSettings kafka, String group, TopicSpec<?> topic) {

    /** Partitions by member id. Empty while the group rebalances or does not exist. */
    Map<String, Set<Integer>> partitions() throws InterruptedException {
        try (var admin = Admin.create(kafka.admin("test"))) {
            var found = new HashMap<String, Set<Integer>>();
            for (var description : admin.describeConsumerGroups(List.of(group)).all().get().values()) {
                if (description.groupState() == GroupState.STABLE) {
                    found.putAll(partitions(description));
                }
            }
            return found;
        } catch (ExecutionException notYet) {
            assertThat(notYet).hasCauseInstanceOf(GroupIdNotFoundException.class);
            return Map.of();
        }
    }

    private Map<String, Set<Integer>> partitions(ConsumerGroupDescription description) {
        return description.members()
                .stream()
                .collect(
                        Collectors
                                .groupingBy(
                                        member -> member.consumerId()
                                                .replaceFirst("-StreamThread-.*", ""),
                                        Collectors.flatMapping(member -> member.assignment()
                                                .topicPartitions()
                                                .stream()
                                                .filter(partition -> partition.topic().equals(topic.name()))
                                                .map(TopicPartition::partition), Collectors.toSet())));
    }
}
