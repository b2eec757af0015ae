package io.evenkeel.topology.replay;

import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.whatif.DecisionSnapshot;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.policy.PolicyInForce;
import io.evenkeel.topology.policy.PolicySource;
import io.evenkeel.topology.state.StoredRows;
import io.evenkeel.topology.state.StoredTables;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads the present state of DECISION from its changelog, as a process that takes over would. The progress of HEALTH is
 * not stored, so it is read from its topic.
 */
public final class PresentReader {

    private final KafkaSettings kafka;
    private final Topics topics;
    private final String applicationId;

    public PresentReader(KafkaSettings kafka, Topics topics) {
        this.kafka = kafka;
        this.topics = topics;
        applicationId = topics.prefix() + DecisionTopology.NAME;
    }

    /**
     * Reads the state.
     *
     * @throws IllegalStateException if DECISION has never run here
     */
    public DecisionSnapshot read(PartitionReader reader, PolicySource policies, String clientId)
            throws InterruptedException {
        long position = committed(clientId).orElseThrow(() -> new IllegalStateException("DECISION has never run here: "
                + "there is no consumer group " + applicationId + " in Kafka at " + kafka.bootstrapServers()
                + ". Check kafka.topicPrefix, and whether 'evenkeel run' has started"));
        var asOf = reader.appendedBefore(topics.decisionInputs(), 0, position)
                .orElseThrow(() -> new IllegalStateException(
                        "the last record that DECISION read is no longer in " + topics.decisionInputs().name()
                                + ": DECISION has been down for longer than the retention of the topic"));
        var kept = reader.newest(DecisionTopology.changelog(applicationId));
        var inForce = new PolicyInForce(policies);
        inForce.load(kept.get(PolicyInForce.KEY));
        var state = new DecisionState(Partitioning.SPREAD::forCluster);
        StoredTables.load(state.tables(), StoredRows.in(kept));
        for (var progress : reader.last(topics.healthProgress(), HealthProgress.class)) {
            state.watermarks().advance(progress.partition(), progress.evaluatedUpTo());
        }
        return new DecisionSnapshot(state, inForce.now(), asOf);
    }

    private Optional<Long> committed(String clientId) throws InterruptedException {
        var inputs = new TopicPartition(topics.decisionInputs().name(), 0);
        try (var admin = Admin.create(kafka.admin(clientId))) {
            return Optional.ofNullable(
                    admin.listConsumerGroupOffsets(applicationId).partitionsToOffsetAndMetadata().get().get(inputs))
                    .map(OffsetAndMetadata::offset);
        } catch (ExecutionException e) {
            throw new IllegalStateException("failed to read the offset of group " + applicationId + " from Kafka at "
                    + kafka.bootstrapServers() + ": " + e.getCause(), e);
        }
    }
}
