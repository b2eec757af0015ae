package io.evenkeel.actions;

import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Carries out {@code action-requests}. It claims each request with a lease, in one transaction with the request's
 * offset. Then it acts, and writes the result to {@code action-outcomes}. Several processes share the partitions in the
 * consumer group {@code <prefix>actions}. When a process dies, the next owner of the partition finishes its requests
 * after the lease has expired, and fences the former owner.
 *
 * <p>
 * Exactly-once ends at AWS. A process that stalls between its last check and its call may send the call after its lease
 * has expired, so all calls are idempotent.
 */
public final class ActionConsumer implements AutoCloseable {

    private final Parts parts;
    private final TopicReader ticks;
    private final RestartingWorker claims;

    /** The parts that outlive a membership in the consumer group. */
    record Parts(String owner, Topics topics, ActionTimes times, KafkaClients clients, Serializer<Object> encoder,
            Deserializer<Object> decoder, DeadLetters deadLetters, StopSignals signals, ActionRunner runner,
            TopicReader state, OutcomeLedger outcomes) {}

    /**
     * Nothing is read before {@link #start}.
     *
     * @param kafka how to reach Kafka
     * @param serdes stays the caller's to close
     * @param home a file named {@code HOLD} in this folder stops all actions of this process
     * @param signals new; this keeps them up to date
     */
    public ActionConsumer(KafkaSettings kafka, Topics topics, EventSerdes serdes, ActionHandlers handlers,
            ActionTimes times, Path home, StopSignals signals) {
        var owner = ownerName();
        var clients = new KafkaClients(kafka, "evenkeel-actions");
        var outcomes = new OutcomeLedger();
        var state = TopicReader.fromBeginning(kafka, "evenkeel-actions-state", serdes.deserializer())
                .follow(topics.standingOrders(), new OrderListener(signals))
                .follow(topics.actionOutcomes(), outcomes);
        var orders = new TopicPartition(topics.standingOrders().name(), 0);
        var runner = new ActionRunner(handlers, times, signals,
                new StopCheck(HoldFile.in(home), () -> state.caughtUp(orders), signals));
        this.parts = new Parts(owner, topics, times, clients, serdes.serializer(), serdes.deserializer(),
                new DeadLetters(topics.deadLetters()), signals, runner, state, outcomes);
        this.ticks = TopicReader.fromEnd(kafka, "evenkeel-actions-ticks", serdes.deserializer())
                .follow(topics.decisionInputs(), this::readTick);
        this.claims = new RestartingWorker("claims", () -> new ClaimLoop(parts), times.stopWithin());
    }

    /** Each tick also checks that all orders up to now are read. */
    private void readTick(TopicReader.Entry<Object> entry) {
        if (entry.value() instanceof Tick) {
            parts.signals().tick(entry.appendedAt());
            long asked = System.nanoTime();
            var _ = parts.state()
                    .caughtUp(new TopicPartition(parts.topics().standingOrders().name(), 0))
                    .thenRun(() -> parts.signals().ordersComplete(asked));
        }
    }

    /** {@code host/pid/uuid}: unique, so that a restarted process does not mistake old claims for its own. */
    private static String ownerName() {
        return host() + "/" + ProcessHandle.current().pid() + "/" + UUID.randomUUID();
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException _) {
            return "unknown-host";
        }
    }

    /** The name in the claims of this process. */
    public String owner() {
        return parts.owner();
    }

    /** The topics must exist. After failures of Kafka, the registry or AWS it retries. */
    public void start() {
        parts.state().start();
        ticks.start();
        claims.start();
    }

    /** Stops claiming, and waits up to {@code stopWithin} for actions in flight. The next owner finishes the others. */
    @Override
    public void close() {
        claims.close();
        parts.runner().close();
        ticks.close();
        parts.state().close();
    }
}
