package io.evenkeel.dashboard.model;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.order.StandingOrder;
import java.util.List;
import java.util.Optional;

/** The alerts that fire, the silences that are active, and the nodes that both can be about. Thread-safe. */
public interface AlertsView {

    /**
     * All at one moment, in no order.
     */
    record Snapshot(List<Alert> firing, List<StandingOrder> silences, List<NodeTarget> nodes) {
        public Snapshot {
            firing = List.copyOf(firing);
            silences = List.copyOf(silences);
            nodes = List.copyOf(nodes);
        }
    }

    /** Includes everything that was written before this call. Empty if Kafka cannot be read now. */
    Optional<Snapshot> now() throws InterruptedException;
}
