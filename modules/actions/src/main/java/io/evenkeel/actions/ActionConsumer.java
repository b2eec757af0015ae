package io.evenkeel.actions;

import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.events.Host;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/**
 * The entry point of ACTIONS, which consumes {@code action-requests} and carries out each request.
 *
 * <p>
 * A process first claims a request with a lease, in one Kafka transaction with the request's offset. It then acts, and
 * publishes the result on {@code action-outcomes}. Several processes share the partitions through the consumer group
 * {@code <prefix>actions}. If a process dies, the next owner of the partition waits for the lease to expire, fences the
 * former owner, and finishes its requests.
 *
 * <p>
 * The exactly-once guarantee does not extend to AWS. A process that stalls between its last check and its call may send
 * that call after its lease has expired. All calls are therefore idempotent.
 */
public final class ActionConsumer implements AutoCloseable {

    private final Parts parts;
    private final TopicReader ticks;
    private final RestartingWorker claims;

    /**
     * The components that all {@link ClaimLoop}s of this process share. They survive when a failed loop is replaced and
     * rejoins the consumer group.
     */
    record Parts(String owner, Topics topics, ActionTimes times, KafkaClients clients, Serializer<Object> encoder,
            Deserializer<Object> decoder, DeadLetters deadLetters, StopSignals signals, ActionRunner runner,
            TopicReader state, OutcomeLedger outcomes) {}

    /**
     * Creates the consumer. It reads nothing until {@link #start} is called.
     *
     * @param kafka how to reach Kafka
     * @param serdes owned by the caller, which must close it
     * @param home a file named {@code HOLD} in this directory stops all actions of this process
     * @param signals a new instance, which this consumer keeps up to date
     */
    public ActionConsumer(KafkaSettings kafka, Topics topics, EventSerdes serdes, ActionHandlers handlers,
            ActionTimes times, Path home, StopSignals signals) {
        var owner = ownerName();
        var clients = new KafkaClients(kafka, "evenkeel-actions");
        var outcomes = new OutcomeLedger();
        var state = TopicReader.fromBeginning(kafka, "evenkeel-actions-state", serdes.deserializer())
                .follow(topics.overrides(), new OverrideListener(signals))
                .follow(topics.actionOutcomes(), outcomes);
        var overrides = new TopicPartition(topics.overrides().name(), 0);
        var runner = new ActionRunner(handlers, times, signals,
                new StopCheck(HoldFile.in(home), () -> state.caughtUp(overrides), signals));
        this.parts = new Parts(owner, topics, times, clients, serdes.serializer(), serdes.deserializer(),
                new DeadLetters(topics.deadLetters()), signals, runner, state, outcomes);
        this.ticks = TopicReader.fromEnd(kafka, "evenkeel-actions-ticks", serdes.deserializer())
                .follow(topics.decisionInputs(), this::readTick);
        this.claims = new RestartingWorker("claims", () -> new ClaimLoop(parts), times.stopWithin());
    }

    /**
     * Passes the time of a tick to the stop signals. It also checks asynchronously that {@code overrides} has been read
     * to its end, and then marks the overrides as up to date.
     */
    private void readTick(TopicReader.Entry<Object> entry) {
        if (entry.value() instanceof Tick) {
            parts.signals().tick(entry.appendedAt());
            long asked = System.nanoTime();
            var _ = parts.state()
                    .caughtUp(new TopicPartition(parts.topics().overrides().name(), 0))
                    .thenRun(() -> parts.signals().overridesComplete(asked));
        }
    }

    /**
     * Returns the name under which this process claims action requests, {@code host/pid/uuid}. The name is unique, so a
     * restarted process does not mistake old claims for its own.
     */
    private static String ownerName() {
        return Host.name() + "/" + ProcessHandle.current().pid() + "/" + UUID.randomUUID();
    }

    /** Returns the owner name in the claims of this process. */
    public String owner() {
        return parts.owner();
    }

    /** Starts to consume. The topics must exist. Failures of Kafka, the schema registry or AWS are retried. */
    public void start() {
        parts.state().start();
        ticks.start();
        claims.start();
    }

    /**
     * Stops claiming action requests, and waits up to {@code stopWithin} for actions in flight. The process that takes
     * over their partitions finishes the rest.
     */
    @Override
    public void close() {
        claims.close();
        parts.runner().close();
        ticks.close();
        parts.state().close();
    }
}
