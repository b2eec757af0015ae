package io.evenkeel.cli;

import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.whatif.DecisionSnapshot;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaOperatorLog;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.NotAcknowledgedException;
import io.evenkeel.events.kafka.OperatorLog;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.policy.PolicyTable;
import io.evenkeel.topology.replay.PartitionReader;
import io.evenkeel.topology.replay.PresentReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** The connection to Kafka of one command. Each client is opened when it is first used. For one thread. */
public final class KafkaSession implements AutoCloseable {

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(15);
    private static final String CLIENT = "evenkeel-cli";

    private final Topics topics;
    private final KafkaSettings kafka;
    private final EventSerdes serdes;
    private final PolicySet configured;
    private @Nullable PartitionReader reader;
    private @Nullable PolicyTable policies;
    private @Nullable KafkaOperatorLog operatorLog;

    public KafkaSession(EvenkeelConfig config) {
        topics = new Topics(config.kafka().topicPrefix());
        var settings = new HashMap<>(config.kafka().clientSettings());
        // By default a broker lets a consumer that has read everything wait 500 ms before it can read the next topic.
        settings.putIfAbsent("consumer.fetch.max.wait.ms", "20");
        kafka = new KafkaSettings(settings);
        serdes = new EventSerdes(config.registry().settings());
        configured = config.policies();
    }

    public Topics topics() {
        return topics;
    }

    public PartitionReader reader() {
        var open = reader;
        if (open == null) {
            open = new PartitionReader(kafka, topics, serdes, CLIENT);
            reader = open;
        }
        return open;
    }

    /** Where orders of operators are written. */
    public OperatorLog operatorLog() {
        var open = operatorLog;
        if (open == null) {
            open = new KafkaOperatorLog(kafka, topics, CLIENT, serdes.serializer());
            operatorLog = open;
        }
        return open;
    }

    /**
     * Publishes events in this order.
     *
     * @throws NotAcknowledgedException when Kafka does not acknowledge all of them
     */
    public void publish(TopicSpec topic, List<?> events) throws InterruptedException {
        try (var publisher = new EventPublisher(kafka, CLIENT + "-publisher", serdes.serializer())) {
            for (var event : events) {
                publisher.send(topic, event).toCompletableFuture().get(ANSWER_WITHIN.toSeconds(), TimeUnit.SECONDS);
            }
        } catch (ExecutionException | TimeoutException failed) {
            throw new NotAcknowledgedException(
                    "Kafka did not acknowledge the change. Run the command again: " + (failed.getCause() == null
                            ? "no answer within " + ANSWER_WITHIN.toSeconds() + " s"
                            : KafkaFailures.text(failed.getCause())),
                    failed);
        }
    }

    /**
     * All policies that were ever published.
     *
     * @throws IllegalStateException when Kafka does not answer within 15 s
     */
    public PolicyTable policies() throws InterruptedException {
        var open = policies;
        if (open == null) {
            open = PolicyTable.start(kafka, CLIENT + "-policies", topics, serdes, configured);
            policies = open;
            if (!open.awaitCaughtUp(ANSWER_WITHIN)) {
                throw new IllegalStateException("Topic " + topics.policies().name() + " can't be read from Kafka at "
                        + kafka.bootstrapServers() + ": " + reason());
            }
        }
        return open;
    }

    private String reason() throws InterruptedException {
        try (var admin = Admin.create(kafka.admin(CLIENT))) {
            admin.describeTopics(List.of(topics.policies().name())).allTopicNames().get();
            return "it was not read within " + ANSWER_WITHIN.toSeconds() + " s";
        } catch (ExecutionException failed) {
            return failed.getCause() instanceof UnknownTopicOrPartitionException
                    ? "it does not exist. Check kafka.topicPrefix, and that 'evenkeel run' has been started"
                    : KafkaFailures.text(failed);
        }
    }

    /** The state that DECISION has now, and the policy that it follows. */
    public DecisionSnapshot present() throws InterruptedException {
        return new PresentReader(kafka, topics).read(reader(), policies(), CLIENT);
    }

    /** The age of states and alerts, measured at the slowest partition of HEALTH. */
    public DataAge age() {
        return new DataAge(reader().last(topics.healthProgress(), HealthProgress.class)
                .stream()
                .map(HealthProgress::evaluatedUpTo)
                .min(Instant::compareTo)
                .orElse(Instant.EPOCH), Instant.now());
    }

    @Override
    public void close() {
        if (policies != null) {
            policies.close();
        }
        if (reader != null) {
            reader.close();
        }
        if (operatorLog != null) {
            operatorLog.close();
        }
        serdes.close();
    }
}
