package io.evenkeel.admin;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.admin.log.TopicTable;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.Freeze;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.notification.FiringAlert;
import io.evenkeel.core.notification.NotificationState;
import io.evenkeel.core.order.OrderRelease;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrderRecord;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.whatif.DecisionSnapshot;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.policy.PolicyInForce;
import io.evenkeel.topology.policy.PolicySource;
import io.evenkeel.topology.policy.PublishedPolicies;
import io.evenkeel.topology.run.Changelogs;
import io.evenkeel.topology.state.DecodedRows;
import io.evenkeel.topology.state.StoredRows;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The present state of the fleet. Each method reads only the topics that it needs, and only the records that are new
 * since the last call. A command asks once; {@code serve} and {@code status --watch} keep their view and ask again.
 *
 * <p>
 * An answer is complete, or the method throws {@link ReadFailedException}. Thread-safe.
 */
public final class FleetView {
    private final FleetConfig config;
    private final Topics topics;
    private final EventLog log;
    private final Supplier<PublishedPolicies> policies;
    private final InstantSource clock;
    private final Map<TopicSpec<?>, TopicTable<?>> tables = new ConcurrentHashMap<>();
    private final RecentChanges changes;
    private final DecodedRows decoded = new DecodedRows();

    public FleetView(FleetConfig config, EventLog log, Supplier<PublishedPolicies> policies, InstantSource clock) {
        this.config = config;
        this.topics = config.topics();
        this.log = log;
        this.policies = policies;
        this.clock = clock;
        changes = new RecentChanges(topics, log, clock);
    }

    public FleetConfig config() {
        return config;
    }

    /** By the clock of this machine. */
    public Instant now() {
        return clock.instant();
    }

    /** The age of states and alerts, measured at the slowest partition of HEALTH. */
    public DataAge age() {
        var times = progress().stream().map(HealthProgress::evaluatedUpTo).toList();
        return new DataAge(times.size() < Topics.SPREAD ? null : Collections.min(times), clock.instant());
    }

    /** The newest progress of each partition of HEALTH that has reported any. */
    public List<HealthProgress> progress() {
        return tail(topics.healthProgress()).events();
    }

    /** The broker's time at the newest input of DECISION. Each {@code run} process writes one every second. */
    public Optional<Instant> newestInputAt() {
        return newestTime(TopicTable.tail(log, topics.decisionInputs(), clock).records().stream());
    }

    /** The alerts that fire, sorted by key. */
    public List<Alert> alerts() {
        return table(topics.alerts()).retain(Alert::fires);
    }

    /** The alerts that fire, the most urgent first. Those that are not sent come last, with the reason. */
    public List<FiringAlert> rankedAlerts() {
        return FiringAlert.of(config.notifications(), alerts(),
                table(topics.standingOrders()).events(StandingOrder.class), clock.instant());
    }

    /** Who has acknowledged an alert, by the key of the alert. */
    public Map<String, String> acknowledgements() {
        var state = new NotificationState();
        decoded.load(state.tables(), StoredRows.in(table(Changelogs.notifications(topics)).bytes()));
        return state.acknowledgements();
    }

    /** Includes orders that only a newer version can decode, since they are in force too. Needs no schema registry. */
    public ActiveOrders orders() {
        var records = table(topics.standingOrders()).records();
        var now = newestTime(Stream.concat(records.stream(), tail(topics.healthProgress()).records().stream()))
                .orElseGet(clock::instant);
        // DECISION extends a hold by each gap.
        var holds = storedDecisionState().orders()
                .stream()
                .filter(StandingOrder.Hold.class::isInstance)
                .collect(Collectors.toMap(StandingOrder::key, hold -> hold));
        var active = records.stream()
                .flatMap(record -> order(record).stream())
                .map(order -> longer(order, holds.getOrDefault(order.key(), order)))
                .filter(order -> order.activeAt(now))
                .sorted(Comparator.comparing(StandingOrder::kind).thenComparing(order -> order.subject().toString()))
                .toList();
        return new ActiveOrders(now, active);
    }

    private static StandingOrder longer(StandingOrder published, StandingOrder extended) {
        return published.expiresAt().filter(extended::activeAt).isPresent() ? extended : published;
    }

    private static Optional<StandingOrder> order(LogRecord<StandingOrderRecord> record) {
        return switch (record.event().orElse(null)) {
            case StandingOrder order -> Optional.of(order);
            case OrderRelease _ -> Optional.empty();
            case null -> StandingOrder.unreadable(record.key(), record.appendedAt());
        };
    }

    /** The brake, if it has tripped. Needs no schema registry. */
    public Optional<Freeze> brake() {
        return storedDecisionState().brake();
    }

    private DecisionState storedDecisionState() {
        var state = new DecisionState(Partitioning.SPREAD::forCluster);
        decoded.load(state.tables(), StoredRows.in(table(Changelogs.decision(topics)).bytes()));
        return state;
    }

    /** The newest record of each run of a drill, the oldest run first. */
    public List<DrillRun> drills() {
        return table(topics.drills()).events().stream().sorted(Comparator.comparing(DrillRun::startedAt)).toList();
    }

    /** The nodes that discovery has found, retired ones included. */
    public List<NodeTarget> nodeTargets() {
        return table(topics.targets()).events(NodeTarget.class);
    }

    /** Needs no schema registry. */
    boolean hasTarget(String name) {
        return table(topics.targets()).find(name).isPresent();
    }

    public Optional<ClusterExpected> clusterTarget(String cluster) {
        return find(topics.targets(), cluster).filter(ClusterExpected.class::isInstance)
                .map(ClusterExpected.class::cast);
    }

    public List<NodeStatus> nodes() {
        return table(topics.nodeStates()).events();
    }

    public Optional<NodeStatus> node(NodeId node) {
        return find(topics.nodeStates(), node.toString());
    }

    public List<ClusterStatus> clusters() {
        return table(topics.clusterStates()).events();
    }

    public Optional<ClusterStatus> cluster(ClusterId cluster) {
        return find(topics.clusterStates(), cluster.value());
    }

    public Optional<ServiceStatus> service(ServiceId service) {
        return find(topics.serviceStates(), service.value());
    }

    /** Empty also if DECISION has not repeated it lately. */
    public Optional<ServiceStatus> currentService(ServiceId service) {
        return table(topics.serviceStates()).find(service.value())
                .filter(record -> record.appendedAt().plus(ServiceStatus.MAX_AGE).isAfter(clock.instant()))
                .flatMap(LogRecord::event);
    }

    /**
     * The members of a cluster as DECISION knows them, because the topic of facts also has refused records. Empty if
     * agents have long read only other facts.
     */
    public Set<String> members(ClusterId cluster) {
        var known = storedDecisionState().facts(cluster);
        return known.readAt()
                .values()
                .stream()
                .max(Comparator.naturalOrder())
                .filter(newest -> known.isFresh(FactGroup.MEMBERSHIP, newest))
                .<Set<String>>map(_ -> known.facts().membership().members())
                .orElse(Set.of());
    }

    /** The newest action that took effect on AWS. */
    public Optional<ActionOutcome> lastAction() {
        return tail(topics.actionOutcomes()).records()
                .stream()
                .sorted(Comparator.comparing(LogRecord::appendedAt, Comparator.reverseOrder()))
                .flatMap(record -> record.event().stream())
                .filter(outcome -> outcome.status().isEffective())
                .filter(outcome -> !(outcome.request().command() instanceof Command.ClusterTask))
                .findFirst();
    }

    /** At most 100 changes of the last hour, newest first. Those of the last 2 s may be missing. */
    public List<Change> recentChanges() {
        return changes.list();
    }

    /** All policies that were ever published. */
    public PolicySource policies() {
        return policies.get();
    }

    /** Needs no schema registry. */
    boolean hasPolicy() {
        return !table(topics.policies()).records().isEmpty();
    }

    /** Empty if this version cannot read it. */
    Optional<PolicySet> newestPolicy() {
        var published = policies.get();
        return published.newest().flatMap(published::find);
    }

    /** A copy of DECISION's state, restored from its changelog as a process that takes over would. */
    public DecisionSnapshot decision() {
        var askedAt = clock.instant();
        var asOf = log.processedUpTo(topics.decisionGroup(), topics.decisionInputs());
        var rows = table(Changelogs.decision(topics)).bytes();
        var inForce = new PolicyInForce(policies());
        inForce.load(rows.get(PolicyInForce.KEY));
        var state = new DecisionState(Partitioning.SPREAD::forCluster);
        decoded.load(state.tables(), StoredRows.in(rows));
        // DECISION does not store the progress of HEALTH.
        progress().forEach(each -> state.watermarks().advance(each.partition(), each.evaluatedUpTo()));
        var alerts = alerts();
        var obstacles = new ArrayList<>(obstacles(alerts));
        var health = age().at(askedAt);
        if (new DataAge(asOf, askedAt).isOld()) {
            obstacles.addFirst("no 'evenkeel run' has decided anything since " + asOf);
        } else if (health.asOf() != null && health.isOld()) {
            obstacles.addFirst("HEALTH has not checked all clusters since " + health.asOf());
        }
        return new DecisionSnapshot(state, inForce.now(), state.clock().now().filter(asOf::isBefore).orElse(asOf),
                obstacles, alerts);
    }

    /** Why no action would be carried out now, as alerts and stalls say it. */
    public List<String> obstacles() {
        return obstacles(alerts());
    }

    private List<String> obstacles(List<Alert> alerts) {
        return Stream
                .concat(alerts.stream().filter(AlertName::stopsActions).map(Alert::title),
                        stalls().stream().map(ProblemReported::title))
                .toList();
    }

    /** The parts that are stalled, as {@code run} has reported them. ALERT may be one of them. */
    public List<ProblemReported> stalls() {
        return tail(topics.problems()).retain(
                problem -> problem.name() == AlertName.PIPELINE_STALLED && problem.status() == Alert.Status.FIRING);
    }

    private <V> Optional<V> find(TopicSpec<V> topic, String key) {
        return table(topic).find(key).flatMap(LogRecord::event);
    }

    private <V> TopicTable<V> table(TopicSpec<V> topic) {
        return cached(topic, () -> TopicTable.whole(log, topic, clock));
    }

    private <V> TopicTable<V> tail(TopicSpec<V> topic) {
        return cached(topic, () -> TopicTable.tail(log, topic, clock));
    }

    @SuppressWarnings("unchecked") // The key of a table has the type of its values.
    private <V> TopicTable<V> cached(TopicSpec<V> topic, Supplier<TopicTable<V>> table) {
        return (TopicTable<V>) tables.computeIfAbsent(topic, _ -> table.get());
    }

    private static Optional<Instant> newestTime(Stream<? extends LogRecord<?>> records) {
        return records.map(LogRecord::appendedAt).max(Comparator.naturalOrder());
    }
}
