package io.evenkeel.topology.alert;

import io.evenkeel.core.alert.AlertPolicy;
import io.evenkeel.core.alert.AlertRules;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.events.Topics;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.Sinks;
import io.evenkeel.topology.decode.DecodeProcessor;
import io.evenkeel.topology.position.PositionedSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.streams.Topology;

/**
 * The topology of ALERT, which turns transitions, decisions and reported problems into alerts, and alerts into
 * notifications.
 *
 * <pre>
 * decision-inputs, decisions, service-states, alert-deliveries, problems, drills
 *   -> decode -> alert (store alert-state) -> alerts
 *                  -> notification (store notification-state) -> notifications
 * </pre>
 */
public record AlertTopology(Topics topics, EventSerdes serdes, NotificationPolicy policy, AlertPolicy forAlerts)
        implements Supplier<Topology> {

    static final String ALERTS = "write-alerts";
    static final String NOTIFICATION = "notification";
    private static final String NOTIFICATIONS = "write-notifications";
    private static final String READ = "read-inputs";
    private static final String DECODE = "decode";
    private static final String ALERT = "alert";

    /** Creates a topology that routes alerts to no channel. */
    public AlertTopology(Topics topics, EventSerdes serdes) {
        this(topics, serdes, NotificationPolicy.oneRoute(), NotificationPolicy.oneRoute().forAlerts());
    }

    @Override
    public Topology get() {
        var topology = new Topology();
        var source =
                new PositionedSource(READ, List.of(topics.decisionInputs(), topics.decisions(), topics.serviceStates(),
                        topics.alertDeliveries(), topics.problems(), topics.drills()), AlertProcessor.STORE);
        source.addTo(topology, topics, serdes, DECODE);
        topology.addProcessor(DECODE, new DecodeProcessor.Wiring(topics, serdes, ALERT, Optional.empty()).supplier(),
                source.output());
        topology.addProcessor(ALERT,
                new AlertProcessor.Supplier((state, input, now) -> AlertRules.apply(state, forAlerts, input, now)),
                DECODE);
        source.connect(topology);
        Sinks.events(topology, ALERTS, topics.alerts(), serdes, ALERT);
        topology.addProcessor(NOTIFICATION, new NotificationProcessor.Supplier(policy), ALERT);
        Sinks.events(topology, NOTIFICATIONS, topics.notifications(), serdes, NOTIFICATION);
        return topology;
    }
}
