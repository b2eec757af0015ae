package io.evenkeel.admin;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.KafkaEventLog;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Topics;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaOperatorLog;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.OperatorLog;
import io.evenkeel.events.registry.RegistryUnavailableException;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.events.signing.Admission;
import io.evenkeel.topology.policy.PolicyTable;
import io.evenkeel.topology.policy.PublishedPolicies;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/** A {@link Connection} to Kafka. Each client is opened at its first use. */
final class KafkaConnection implements Connection {
    private static final String CLIENT = "evenkeel-admin";
    private static final Duration POLICIES_AT_LEAST = Duration.ofSeconds(15);

    private final Topics topics;
    private final KafkaSettings kafka;
    private final PolicySet configured;
    private final Duration policiesWithin;
    private final EventSerdes serdes;
    private final Deserializer<Object> events;
    private final String results;
    private final Supplier<Admission> readAdmission;
    private final KafkaEventLog present;
    private final KafkaEventLog past;
    private @Nullable Admission admission;
    private @Nullable PolicyTable policies;
    private @Nullable KafkaOperatorLog operatorLog;

    KafkaConnection(Topics topics, KafkaSettings kafka, Map<String, ?> registry, PolicySet configured,
            Supplier<Admission> admission, Duration timeout) {
        this.topics = topics;
        this.kafka = kafka;
        this.configured = configured;
        policiesWithin = Collections.max(List.of(timeout, POLICIES_AT_LEAST));
        serdes = new EventSerdes(registry);
        events = serdes.deserializer();
        readAdmission = admission;
        results = topics.probeResults().name();
        present = new KafkaEventLog(kafka, CLIENT + "-view", this::decode, timeout);
        past = new KafkaEventLog(kafka, CLIENT + "-history", this::decode, timeout);
    }

    /**
     * Decodes a record. Probe results pass the same admission check as in the HEALTH application, so that a replay does
     * not count results that HEALTH rejected.
     */
    private Object decode(ConsumerRecord<byte[], byte[]> record) {
        if (!record.topic().equals(results) || !admission().guards(results)) {
            return events.deserialize(record.topic(), record.value());
        }
        var received =
                new Admission.Received(results, record.partition(), record.key(), record.value(), record.headers());
        return switch (admission().check(received, value -> events.deserialize(results, value))) {
            case Admission.Admitted(var event) -> event;
            case Admission.Refused(_, var reason) ->
                throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED, reason);
        };
    }

    private synchronized Admission admission() {
        if (admission == null) {
            admission = readAdmission.get();
        }
        return admission;
    }

    @Override
    public EventLog present() {
        return present;
    }

    @Override
    public EventLog past() {
        return past;
    }

    @Override
    public synchronized OperatorLog operatorLog() {
        if (operatorLog == null) {
            operatorLog = new KafkaOperatorLog(kafka, topics, CLIENT, serdes.serializer());
        }
        return operatorLog;
    }

    @Override
    public EventPublisher openPublisher() {
        return new EventPublisher(kafka, CLIENT + "-targets", serdes.serializer());
    }

    private synchronized PolicyTable followPolicies() {
        if (policies == null) {
            policies = PolicyTable.start(kafka, CLIENT + "-policies", topics, serdes, configured);
        }
        return policies;
    }

    @Override
    public PublishedPolicies policies() {
        var table = followPolicies();
        try {
            if (!table.awaitCaughtUp(policiesWithin)) {
                serdes.registry().outage().ifPresent(outage -> {
                    throw new ReadFailedException(new RegistryUnavailableException(outage));
                });
                throw new ReadFailedException("Topic " + topics.policies() + " can't be read from Kafka at "
                        + kafka.bootstrapServers() + ": " + diagnosePolicies());
            }
            return table;
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    private String diagnosePolicies() throws InterruptedException {
        try (var admin = Admin.create(kafka.admin(CLIENT))) {
            admin.describeTopics(List.of(topics.policies().name())).allTopicNames().get();
            return "it was not read within " + policiesWithin.toSeconds() + " s";
        } catch (ExecutionException failed) {
            return failed.getCause() instanceof UnknownTopicOrPartitionException
                    ? "it does not exist. If Evenkeel is starting, try again. Otherwise check kafka.topicPrefix, and start 'evenkeel run'"
                    : KafkaFailures.text(failed);
        }
    }

    @Override
    public synchronized void close() {
        if (policies != null) {
            policies.close();
        }
        if (operatorLog != null) {
            operatorLog.close();
        }
        present.close();
        past.close();
        serdes.close();
    }
}
