package io.evenkeel.admin;

import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.signing.Admission;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A connection to an Evenkeel installation, and the entry point of this module for commands and the API.
 *
 * <p>
 * {@link #fleet} reads the current state, {@link #history} reads the past, and {@link #operatorActions} publishes
 * overrides and operator commands. Kafka clients are opened at their first use, and are closed with the session.
 * Thread-safe.
 */
public final class AdminSession implements AutoCloseable {
    private final Connection connection;
    private final InstantSource clock;
    private final FleetView fleet;

    /**
     * Creates a session that connects to Kafka.
     *
     * @param registry the settings of the schema registry
     * @param configured the policy that applies until one is published
     * @param admission called only when probe results are read, because it needs the signing keys
     * @param timeout how long a read waits for Kafka
     */
    public AdminSession(FleetConfig config, KafkaSettings kafka, Map<String, ?> registry, PolicySet configured,
            Supplier<Admission> admission, Duration timeout) {
        this(config, new KafkaConnection(config.topics(), kafka, registry, configured, admission, timeout),
                InstantSource.system());
    }

    /** Creates a session over this connection, which is closed with the session. */
    public AdminSession(FleetConfig config, Connection connection, InstantSource clock) {
        this.connection = connection;
        this.clock = clock;
        fleet = new FleetView(config, connection.present(), connection::policies, clock);
    }

    public FleetView fleet() {
        return fleet;
    }

    public History history() {
        return new History(fleet.config().topics(), connection.past(), clock);
    }

    public OperatorActions operatorActions() {
        return new OperatorActions(fleet, history(), connection.operatorLog(), clock);
    }

    /**
     * Returns a new {@link StateRecovery}. It reads whole topics, so it has its own view, whose memory is freed along
     * with it.
     *
     * @param publisher remains owned by the caller, which must close it
     */
    public StateRecovery recovery(EventPublisher publisher) {
        return new StateRecovery(new FleetView(fleet.config(), connection.present(), connection::policies, clock),
                connection.present(), publisher);
    }

    public TargetOperations targetOperations() {
        return new TargetOperations(fleet, operatorActions(), connection::openPublisher);
    }

    @Override
    public void close() {
        connection.close();
    }
}
