package io.evenkeel.admin.status;

import io.evenkeel.admin.DataAge;
import io.evenkeel.admin.FleetView;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.notification.FiringAlert;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The subset of {@link FleetStatus} that shows whether services are protected. It reads nothing about individual nodes.
 *
 * @param clusters the state of each cluster, by name
 * @param lags the lags that are known
 * @param alerts the firing alerts that are not suppressed
 */
public record Protection(DataAge age, Map<String, ClusterState> clusters, List<ServiceRow> services, List<Lag> lags,
        List<Alert> alerts) {

    /**
     * The lag of the index that is furthest behind.
     *
     * @param syncedBy {@code queue}, {@code replication} or {@code external}
     */
    public record Lag(String service, String cluster, String syncedBy, long seconds) {}

    /**
     * Reads the current protection.
     *
     * @throws io.evenkeel.admin.log.ReadFailedException if any part cannot be read
     */
    public static Protection read(FleetView fleet) {
        var askedAt = fleet.now();
        var decision = fleet.decision();
        var services = decision.policies().decision().services();
        return new Protection(fleet.age().including(decision.asOf()).at(askedAt),
                fleet.config()
                        .clusters()
                        .stream()
                        .collect(Collectors.toMap(ClusterId::value, id -> decision.state().cluster(id).state())),
                ServiceRow.list(decision, services, List.of()), lags(decision),
                fleet.rankedAlerts()
                        .stream()
                        .filter(firing -> firing.suppressed() == null)
                        .map(FiringAlert::alert)
                        .toList());
    }

    private static List<Lag> lags(DecisionSnapshot decision) {
        var queued = QueueRow.list(decision)
                .stream()
                .flatMap(row -> Stream.ofNullable(row.seconds())
                        .map(seconds -> new Lag(row.service(), row.cluster(), "queue", seconds)));
        var replicated = ReplicationRow.list(decision)
                .stream()
                .flatMap(row -> Stream.ofNullable(row.seconds())
                        .map(seconds -> new Lag(row.service(), row.cluster(), "replication", seconds)));
        var external = decision.policies().decision().services().stream().flatMap(service -> {
            var passive = service.other(decision.state().activeOrPrimary(service));
            return decision.state()
                    .comparisons()
                    .agents()
                    .externalLag(service, passive, decision.asOf())
                    .stream()
                    .map(lag -> new Lag(service.id().value(), passive.value(), "external", lag.toSeconds()));
        });
        return List.copyOf(Stream.of(queued, replicated, external)
                .flatMap(lags -> lags)
                .collect(Collectors.toMap(lag -> List.of(lag.service(), lag.cluster(), lag.syncedBy()), lag -> lag,
                        BinaryOperator.maxBy(Comparator.comparingLong(Lag::seconds))))
                .values());
    }
}
