package io.evenkeel.core.alert;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.Readiness;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.state.Comparisons;
import io.evenkeel.core.decision.state.HealthWatermarks;
import io.evenkeel.core.decision.state.RuleClock;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Everything that {@link AlertRules} remember. */
public final class AlertState {

    private final Tables tables = new Tables();
    private final Table<OpenAlert> open = tables.table("open", OpenAlert.class);
    private final Table<KnownCluster> clusters = tables.table("cluster", KnownCluster.class);
    private final Table<KnownNode> nodes = tables.table("node", KnownNode.class);
    private final Table<KnownVantage> vantages = tables.table("vantage", KnownVantage.class);
    private final Table<ServiceStatus> services = tables.table("service", ServiceStatus.class);
    private final Table<KnownDecision> decisions = tables.table("decision", KnownDecision.class);
    private final Table<OperationProgress> replacements = tables.table("replacement", OperationProgress.class);

    private final Table<KnownMove> moves = tables.table("move", KnownMove.class);
    private final Table<Boolean> marks = tables.table("mark", Boolean.class);
    private final Table<Instant> begun = tables.table("begun", Instant.class);
    private final Table<String> obstacles = tables.table("obstacle", String.class);
    private final Table<StandingOrder> lostOrders = tables.table("lost-orders", StandingOrder.class);
    private final Table<KnownDrill> drills = tables.table("drill", KnownDrill.class);
    private final Comparisons comparisons = new Comparisons(tables);
    private final HealthWatermarks watermarks;
    private final RuleClock clock;

    /** @param partitions the partition of HEALTH that judges a cluster */
    public AlertState(ToIntFunction<ClusterId> partitions) {
        this.watermarks = new HealthWatermarks(tables, partitions);
        this.clock = new RuleClock(tables, partitions);
    }

    /** Whether it knows the state of this cluster. */
    public boolean knows(ClusterId cluster) {
        return clusters.contains(cluster.value());
    }

    /** All tables, to store and load them. */
    public Tables tables() {
        return tables;
    }

    public RuleClock clock() {
        return clock;
    }

    Comparisons comparisons() {
        return comparisons;
    }

    /** The order that Evenkeel gives itself after a loss, while it is in force. */
    Table<StandingOrder> lostOrders() {
        return lostOrders;
    }

    /** The open drills, by id. */
    Table<KnownDrill> drills() {
        return drills;
    }

    /** By subject. */
    Table<OpenAlert> open() {
        return open;
    }

    /** By cluster id. */
    Table<KnownCluster> clusters() {
        return clusters;
    }

    /** Nodes that are not healthy, by {@code cluster/node}. */
    Table<KnownNode> nodes() {
        return nodes;
    }

    /** Vantages without a vote, by {@code vantage/cluster}. */
    Table<KnownVantage> vantages() {
        return vantages;
    }

    /** By service id. */
    Table<ServiceStatus> services() {
        return services;
    }

    /** Empty until DECISION has published it. */
    Optional<Readiness> readiness(ServiceId service) {
        return Optional.ofNullable(services.get(service.value())).map(ServiceStatus::readiness);
    }

    /** Whether the gates would let an operator switch the service now. */
    boolean allowsSwitch(ServiceId service) {
        return readiness(service).filter(Readiness::allowsSwitch).isPresent();
    }

    /** The command that moves the service if an operator knows better than the gate catch-up. */
    Remedy switchDespiteData(ServiceId service, ClusterId to) {
        return readiness(service).filter(gates -> !gates.refusesSwitch(GateName.CATCH_UP)).isPresent()
                ? new Remedy.Switch(service, to)
                : new Remedy.Switch(service, to, GateName.CATCH_UP);
    }

    /** By {@code cluster/node}, or {@code service@cluster} for a failover away from this cluster. */
    Table<KnownDecision> decisions() {
        return decisions;
    }

    /** The replacements that AWS has accepted and that have not ended, by {@code cluster/node}. */
    Table<OperationProgress> replacements() {
        return replacements;
    }

    /** By service id. */
    Table<KnownMove> moves() {
        return moves;
    }

    /** Whether the cluster had the mark when it was last read, by {@code service@cluster}. */
    Table<Boolean> marks() {
        return marks;
    }

    /** Since when something lasts that is an alert only after a while. */
    Table<Instant> begun() {
        return begun;
    }

    HealthWatermarks watermarks() {
        return watermarks;
    }

    /** The decision, and what stops its action although no gate knows it. */
    KnownDecision withObstacle(KnownDecision decision) {
        return obstacles.values().stream().findFirst().map(decision::blockedBy).orElse(decision);
    }

    /** Titles of reported problems that stop all actions, by subject. */
    Table<String> obstacles() {
        return obstacles;
    }

    /** Known clusters about which HEALTH has judged nothing newer than this. */
    List<String> unchecked(Instant limit) {
        return clusters.values()
                .stream()
                .map(KnownCluster::cluster)
                .filter(cluster -> watermarks.isStalled(cluster, limit))
                .map(ClusterId::value)
                .toList();
    }
}
