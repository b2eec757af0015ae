package io.evenkeel.core.alert;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.data.Comparisons;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.Readiness;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.HealthWatermarks;
import io.evenkeel.core.decision.state.RuleClock;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The state of {@link AlertRules}: the open alerts, and the latest known state of the clusters, nodes, services and
 * decisions that their texts describe.
 *
 * <p>
 * The data is held in {@link Tables}, which the caller stores and loads. Table names are part of the stored state and
 * must not change. This class is not thread-safe.
 */
public final class AlertState {

    private final Tables tables = new Tables();
    private final Table<OpenAlert> open = tables.table("open", OpenAlert.class);
    private final Table<OpenAlert> deferred = tables.table("deferred", OpenAlert.class);
    private final Table<KnownCluster> clusters = tables.table("cluster", KnownCluster.class);
    private final Table<KnownNode> nodes = tables.table("node", KnownNode.class);
    private final Table<KnownVantage> vantages = tables.table("vantage", KnownVantage.class);
    private final Table<ServiceStatus> services = tables.table("service", ServiceStatus.class);
    private final Table<KnownDecision> decisions = tables.table("decision", KnownDecision.class);
    private final Table<OperationProgress> replacements = tables.table("replacement", OperationProgress.class);

    private final Table<KnownMove> moves = tables.table("move", KnownMove.class);
    private final Table<Boolean> fallbackAliases = tables.table("fallback-alias", Boolean.class);
    private final Table<Instant> begun = tables.table("begun", Instant.class);
    private final Table<String> holdFiles = tables.table("obstacle", String.class);
    private final Table<OperatorOverride> lostOverrides = tables.table("lost-overrides", OperatorOverride.class);
    private final Table<KnownDrill> drills = tables.table("drill", KnownDrill.class);
    private final Comparisons comparisons = new Comparisons(tables);
    private final HealthWatermarks watermarks;
    private final RuleClock clock;

    /** @param partitions maps a cluster to the HEALTH partition that evaluates it */
    public AlertState(ToIntFunction<ClusterId> partitions) {
        this.watermarks = new HealthWatermarks(tables, partitions);
        this.clock = new RuleClock(tables, partitions);
    }

    /** Returns whether the state of this cluster is known. */
    public boolean knows(ClusterId cluster) {
        return clusters.contains(cluster.value());
    }

    /** Returns the version that was published last of each alert that is not resolved. */
    public List<Alert> firing() {
        return open.values().stream().map(OpenAlert::alert).toList();
    }

    /** Returns all tables, so that the caller can store and load them. */
    public Tables tables() {
        return tables;
    }

    public RuleClock clock() {
        return clock;
    }

    Comparisons comparisons() {
        return comparisons;
    }

    /**
     * The disarm override that Evenkeel sets when it suspects that overrides were lost. Empty once that disarm is
     * released.
     */
    Table<OperatorOverride> lostOverrides() {
        return lostOverrides;
    }

    /** The open drills, by id. */
    Table<KnownDrill> drills() {
        return drills;
    }

    /** The open alerts, by subject. */
    Table<OpenAlert> open() {
        return open;
    }

    /** The alerts that wait for the end of a start, by subject. They have not been published. */
    Table<OpenAlert> deferred() {
        return deferred;
    }

    /** The latest state of each cluster, by cluster id. */
    Table<KnownCluster> clusters() {
        return clusters;
    }

    /** Nodes that are not healthy, by {@code cluster/node}. */
    Table<KnownNode> nodes() {
        return nodes;
    }

    /** Vantage points that have no vote, by {@code vantage/cluster}. */
    Table<KnownVantage> vantages() {
        return vantages;
    }

    /** The latest status of each service, by service id. */
    Table<ServiceStatus> services() {
        return services;
    }

    /** Returns the readiness of the service, or empty until the DECISION application has published it. */
    Optional<Readiness> readiness(ServiceId service) {
        return Optional.ofNullable(services.get(service.value())).map(ServiceStatus::readiness);
    }

    /** Returns whether the gates would let an operator switch the service to its passive cluster now. */
    boolean allowsSwitch(ServiceId service) {
        return readiness(service).filter(Readiness::allowsSwitch).isPresent();
    }

    /**
     * Returns the end of a sentence that offers a switch: a colon and the command. Unless the catch-up gate is known to
     * pass, the command forces it, and what that would lose comes first.
     */
    String offerSwitch(DecisionPolicy.Service service, ClusterId to, Instant now) {
        return readiness(service.id()).filter(gates -> !gates.refusesSwitch(GateName.CATCH_UP)).isPresent()
                ? ": " + CommandLine.of(new Remedy.Switch(service.id(), to))
                : ", you must force the switch. " + comparisons.about(service, to, now).describeCost(Strictness.SWITCH)
                        + ": " + CommandLine.of(new Remedy.Switch(service.id(), to, GateName.CATCH_UP));
    }

    /**
     * The latest decisions, by {@code cluster/node}, or by {@code service@cluster} for a failover away from a cluster.
     */
    Table<KnownDecision> decisions() {
        return decisions;
    }

    /** The replacements that AWS has accepted and that have not ended, by {@code cluster/node}. */
    Table<OperationProgress> replacements() {
        return replacements;
    }

    /** The latest traffic move of each service, by service id. */
    Table<KnownMove> moves() {
        return moves;
    }

    /** Whether a cluster had the fallback alias at the last reading, by {@code service@cluster}. */
    Table<Boolean> fallbackAliases() {
        return fallbackAliases;
    }

    /** The start times of conditions that fire an alert only after a delay. */
    Table<Instant> begun() {
        return begun;
    }

    HealthWatermarks watermarks() {
        return watermarks;
    }

    /**
     * Returns the decision, marked as blocked if a hold file stops all actions. The gates do not know about hold files.
     */
    KnownDecision withHoldFile(KnownDecision decision) {
        return holdFiles.values().stream().findFirst().map(decision::blockedBy).orElse(decision);
    }

    /** The firing HoldFile problems as reasons for not acting, by problem key. */
    Table<String> holdFiles() {
        return holdFiles;
    }

    /** Returns the known clusters that the HEALTH application has not evaluated up to {@code limit}. */
    List<String> unchecked(Instant limit) {
        return clusters.values()
                .stream()
                .map(KnownCluster::cluster)
                .filter(cluster -> watermarks.isStalled(cluster, limit))
                .map(ClusterId::value)
                .toList();
    }
}
