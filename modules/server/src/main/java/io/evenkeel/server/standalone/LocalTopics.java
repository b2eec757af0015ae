package io.evenkeel.server.standalone;

import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.topology.run.Changelogs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares the topics of the embedded broker, before any other component connects to it. */
record LocalTopics(Admin admin, Topics topics) {

    /**
     * A single broker has no replica to recover from after a power loss, so it fsyncs each batch before acknowledging
     * it. This includes Kafka's internal topics, because a claim is only as durable as its transaction.
     */
    static final Map<String, String> BROKER_SETTINGS = Map.of("log.flush.interval.messages", "1");

    private static final Logger LOG = LoggerFactory.getLogger(LocalTopics.class);
    private static final Duration POLL = Duration.ofMillis(250);
    /**
     * How long to wait at startup for the broker to end the transactions of the previous process. They time out after
     * 60 s, unless {@link #dismissPreviousProcess} has ended them.
     */
    private static final Duration TRANSACTIONS_END_WITHIN = Duration.ofSeconds(90);

    /** Creates the missing topics. */
    void create() throws InterruptedException {
        TopicBootstrap.ensure(admin, Changelogs.withTopics(topics).stream().<TopicSpec<?>>map(this::adapt).toList(),
                (short) 1);
    }

    private TopicSpec<?> adapt(TopicSpec<?> topic) {
        // Exempt operator commands, action requests and drills from the broker's size limit, which may delete only
        // history.
        if (List.of(topics.operatorCommands(), topics.actionRequests(), topics.drills()).contains(topic)) {
            return topic.with("retention.bytes", "-1");
        }
        // Do not fsync these topics: each of their 12 partitions is written every second, and the next probes replace
        // any records that a power loss destroys.
        if (List.of(topics.probeResults(), topics.clusterFacts(), topics.healthProgress(), Changelogs.health(topics),
                Changelogs.copy(topics)).contains(topic)) {
            return topic.with("flush.messages", Long.toString(Long.MAX_VALUE));
        }
        return topic;
    }

    /**
     * Removes the consumers of a killed process from their groups, and aborts its open transactions. The broker would
     * do both by itself, but only after the long {@link KafkaSettings#SAME_HOST_TIMEOUTS}.
     */
    void dismissPreviousProcess() throws InterruptedException {
        try {
            var ongoing = new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING));
            var transactions = KafkaFailures.await(admin.listTransactions(ongoing).all());
            KafkaFailures
                    .await(admin.fenceProducers(transactions.stream().map(TransactionListing::transactionalId).toList())
                            .all());
            for (var group : KafkaFailures.await(admin.listGroups().all())) {
                if (!group.groupState().equals(Optional.of(GroupState.EMPTY))) {
                    var allMembers = new RemoveMembersFromConsumerGroupOptions();
                    KafkaFailures.await(admin.removeMembersFromConsumerGroup(group.groupId(), allMembers).all());
                }
            }
        } catch (RuntimeException failed) {
            LOG.atWarn()
                    .addKeyValue("error", failed.toString())
                    .log("failed to dismiss the clients of the previous process, so the start may take a minute longer");
        }
    }

    /**
     * Aborts the transactions that the broker will never end. In a topic that is not fsynced, a power loss can drop the
     * marker that ends a transaction, and consumers of that partition would then wait forever. No producer is alive at
     * this point.
     */
    void abortHangingTransactions() throws InterruptedException {
        var deadline = Deadline.after(TRANSACTIONS_END_WITHIN);
        var unfinished = new ListTransactionsOptions().filterStates(
                List.of(TransactionState.ONGOING, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT));
        // Wait for the transactions that the broker knows about. It ends them itself, and may have to commit them.
        while (!KafkaFailures.await(admin.listTransactions(unfinished).all()).isEmpty()) {
            if (deadline.hasPassed()) {
                return;
            }
            Thread.sleep(POLL);
        }
        for (var partition : KafkaFailures.await(admin.describeProducers(listPartitions()).all()).entrySet()) {
            for (var producer : partition.getValue().activeProducers()) {
                if (producer.currentTransactionStartOffset().isPresent()) {
                    LOG.atWarn()
                            .addKeyValue("partition", partition.getKey())
                            .log("aborting a transaction whose end was lost");
                    KafkaFailures.await(admin.abortTransaction(new AbortTransactionSpec(partition.getKey(),
                            producer.producerId(), (short) producer.producerEpoch(),
                            Math.max(0, producer.coordinatorEpoch().orElse(0)))).all());
                }
            }
        }
    }

    private List<TopicPartition> listPartitions() throws InterruptedException {
        var names = KafkaFailures.await(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        return KafkaFailures.await(admin.describeTopics(names).allTopicNames())
                .values()
                .stream()
                .flatMap(topic -> topic.partitions()
                        .stream()
                        .map(each -> new TopicPartition(topic.name(), each.partition())))
                .toList();
    }
}
