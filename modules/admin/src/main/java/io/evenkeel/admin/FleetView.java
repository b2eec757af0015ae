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
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.alert.StartProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.data.KnownDefinitions;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.Freeze;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.notification.FiringAlert;
import io.evenkeel.core.notification.NotificationState;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRecord;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.whatif.DecisionSnapshot;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.topology.decision.DecisionTopology;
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
 * The read model of the current state of the fleet: clusters, nodes, services, alerts and overrides.
 *
 * <p>
 * Each method reads only the topics that it needs, and only the records that are new since the previous call. Most
 * commands query the view once. {@code serve} and {@code status --watch} keep their view and query it repeatedly.
 *
 * <p>
 * A method either returns a complete result or throws {@link ReadFailedException}. A result may be stale if the
 * pipeline is down, so check {@link #age}. Thread-safe.
 */
public final class FleetView {
    private final FleetConfig config;
    private final Topics topics;
    private final EventLog log;
    private final Supplier<PublishedPolicies> policies;
    private final InstantSource clock;
    private final Map<TopicSpec<?>, TopicTable<?>> tables = new ConcurrentHashMap<>();
    private final RecentChanges changes;
    private final ProbedHealth probed;
    private final DecodedRows decoded = new DecodedRows();

    public FleetView(FleetConfig config, EventLog log, Supplier<PublishedPolicies> policies, InstantSource clock) {
        this.config = config;
        this.topics = config.topics();
        this.log = log;
        this.policies = policies;
        this.clock = clock;
        changes = new RecentChanges(topics, log, clock);
        probed = new ProbedHealth(topics, log);
    }

    public FleetConfig config() {
        return config;
    }

    /** Returns the current time by the clock of this host. */
    public Instant now() {
        return clock.instant();
    }

    /** Returns the age of the states and alerts, measured at the slowest partition of the HEALTH application. */
    public DataAge age() {
        var times = progress().stream().map(HealthProgress::evaluatedUpTo).toList();
        return new DataAge(times.size() < Topics.SPREAD ? null : Collections.min(times), clock.instant());
    }

    /** Returns the latest progress of each HEALTH partition that has reported any. */
    public List<HealthProgress> progress() {
        return tail(topics.healthProgress()).events();
    }

    /**
     * Returns the broker's timestamp of the latest input of the DECISION application. Each pipeline process publishes a
     * tick every second, so this time is normally recent.
     */
    public Optional<Instant> newestInputAt() {
        return newestTime(TopicTable.tail(log, topics.decisionInputs(), clock).records().stream());
    }

    /** Returns the firing alerts, sorted by key. */
    public List<Alert> alerts() {
        return table(topics.alerts()).retain(Alert::fires);
    }

    /**
     * Returns the firing alerts, most urgent first. Suppressed alerts come last, with the reason for their suppression.
     */
    public List<FiringAlert> rankedAlerts() {
        return FiringAlert.of(config.notifications(), alerts(),
                table(topics.overrides()).events(OperatorOverride.class), clock.instant());
    }

    /** Returns who has acknowledged each alert, by alert key. */
    public Map<String, String> acknowledgements() {
        var state = new NotificationState();
        decoded.load(state.tables(), StoredRows.in(table(Changelogs.notifications(topics)).bytes()));
        return state.acknowledgements();
    }

    /**
     * Returns the active overrides. This includes those that only a newer version can decode, because they also apply.
     * Works without the schema registry.
     */
    public ActiveOverrides overrides() {
        var records = table(topics.overrides()).records();
        var now = newestTime(Stream.concat(records.stream(), tail(topics.healthProgress()).records().stream()))
                .orElseGet(clock::instant);
        // DECISION extends a hold by each gap in which the pipeline was not running, such as a Kafka outage. Its state
        // may therefore have a later expiry than the published hold.
        var holds = storedDecisionState().overrides()
                .stream()
                .filter(OperatorOverride.Hold.class::isInstance)
                .collect(Collectors.toMap(OperatorOverride::key, hold -> hold));
        var active = records.stream()
                .flatMap(record -> override(record).stream())
                .map(override -> longer(override, holds.getOrDefault(override.key(), override)))
                .filter(override -> override.activeAt(now))
                .sorted(Comparator.comparing(OperatorOverride::kind)
                        .thenComparing(override -> override.subject().toString()))
                .toList();
        return new ActiveOverrides(now, active);
    }

    private static OperatorOverride longer(OperatorOverride published, OperatorOverride extended) {
        return published.expiresAt().filter(extended::activeAt).isPresent() ? extended : published;
    }

    private static Optional<OperatorOverride> override(LogRecord<OverrideRecord> record) {
        return switch (record.event().orElse(null)) {
            case OperatorOverride override -> Optional.of(override);
            case OverrideRelease _ -> Optional.empty();
            case null -> OperatorOverride.unreadable(record.key(), record.appendedAt());
        };
    }

    /**
     * Returns the circuit breaker, which stops replacements after too many incidents, if it has tripped. Works without
     * the schema registry.
     */
    public Optional<Freeze> circuitBreaker() {
        return storedDecisionState().circuitBreaker();
    }

    /** Returns the differences between the definitions of the service's clusters that the gates know. */
    public List<DefinitionDifference> definitionDifferences(DecisionPolicy.Service service) {
        return storedDecisionState().comparisons()
                .definitions(service)
                .map(known -> known.differences().stream().map(KnownDefinitions.Seen::difference).toList())
                .orElse(List.of());
    }

    private DecisionState storedDecisionState() {
        var state = new DecisionState(Partitioning.SPREAD::forCluster);
        decoded.load(state.tables(), StoredRows.in(table(Changelogs.decision(topics)).bytes()));
        return state;
    }

    /** Returns the latest record of each drill run, oldest run first. */
    public List<DrillRun> drills() {
        return table(topics.drills()).events().stream().sorted(Comparator.comparing(DrillRun::startedAt)).toList();
    }

    /** Returns the nodes that discovery has found, including retired ones. */
    public List<NodeTarget> nodeTargets() {
        return table(topics.targets()).events(NodeTarget.class);
    }

    /**
     * Returns whether the {@code targets} topic has a node or cluster with this key. Works without the schema registry.
     */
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

    /**
     * Like {@link #service}, but also returns empty if the DECISION application has not republished the state recently.
     */
    public Optional<ServiceStatus> currentService(ServiceId service) {
        return table(topics.serviceStates()).find(service.value())
                .filter(record -> record.appendedAt().plus(ServiceStatus.MAX_AGE).isAfter(clock.instant()))
                .flatMap(LogRecord::event);
    }

    /**
     * Returns the nodes that a cluster lists as its members. They come from the state of the DECISION application,
     * because the topic of cluster facts also contains rejected records. Returns an empty set if the membership is
     * stale compared with the cluster's other facts.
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

    /** Returns the latest action that took effect on AWS. */
    public Optional<ActionOutcome> lastAction() {
        return tail(topics.actionOutcomes()).records()
                .stream()
                .sorted(Comparator.comparing(LogRecord::appendedAt, Comparator.reverseOrder()))
                .flatMap(record -> record.event().stream())
                .filter(outcome -> outcome.status().isEffective())
                .filter(outcome -> !(outcome.request().command() instanceof Command.ClusterTask))
                .findFirst();
    }

    /** Returns up to 100 changes from the last hour, newest first. Changes from the last 2 s may be missing. */
    public List<Change> recentChanges() {
        return changes.list();
    }

    /**
     * Returns the health that these clusters have reported to a probe within the last minute, by name.
     *
     * @param now on the broker's clock
     */
    public Map<String, ProbedHealth.Health> probedHealth(Set<String> clusters, Instant now) {
        return probed.read(clusters, now);
    }

    /** Returns all policies that were ever published. */
    public PolicySource policies() {
        return policies.get();
    }

    /** Returns whether any policy has been published. Works without the schema registry. */
    public boolean hasPolicy() {
        return !table(topics.policies()).records().isEmpty();
    }

    /** Returns whether the latest policy arms everything. False if there is none that this version can read. */
    public boolean isArmedByPolicy() {
        return newestPolicy().filter(policy -> policy.decision().armed()).isPresent();
    }

    /** Returns the latest policy, or empty if this version cannot read it. */
    Optional<PolicySet> newestPolicy() {
        var published = policies.get();
        return published.newest().flatMap(published::find);
    }

    /**
     * Returns a copy of the DECISION application's state. It is restored from the changelog, in the same way as by a
     * process that takes over.
     */
    public DecisionSnapshot decision() {
        var askedAt = clock.instant();
        var asOf = decidedUpTo();
        var rows = table(Changelogs.decision(topics)).bytes();
        var inForce = new PolicyInForce(policies());
        inForce.load(rows.get(PolicyInForce.KEY));
        var state = new DecisionState(Partitioning.SPREAD::forCluster);
        decoded.load(state.tables(), StoredRows.in(rows));
        // DECISION does not store the progress of HEALTH, so it is added from its topic.
        progress().forEach(each -> state.watermarks().advance(each.partition(), each.evaluatedUpTo()));
        var alerts = alerts();
        var obstacles = new ArrayList<>(obstacles(alerts));
        var health = age().at(askedAt);
        if (new DataAge(asOf, askedAt).isOld()) {
            obstacles.addFirst("the pipeline has not decided anything since " + asOf);
        } else if (health.asOf() != null && health.isOld()) {
            obstacles.addFirst("HEALTH has not checked all clusters since " + health.asOf());
        }
        return new DecisionSnapshot(state, inForce.now(), state.clock().now().filter(asOf::isBefore).orElse(asOf),
                obstacles, alerts);
    }

    private Instant decidedUpTo() {
        try {
            return log.processedUpTo(topics.decisionGroup(), topics.decisionInputs());
        } catch (ReadFailedException failed) {
            // With a cause, Kafka itself has failed, and a second read would only wait as long again.
            throw failed.getCause() != null
                    ? failed
                    : start().map(StartProblems::describe).map(ReadFailedException::new).orElse(failed);
        }
    }

    /**
     * Returns the first of the HEALTH, DECISION and ALERT applications that has not processed its recent input, or
     * empty if all of them work.
     *
     * @throws ReadFailedException also if DECISION or ALERT has never processed anything
     */
    public Optional<String> findLaggingApplication(Instant now) {
        if (age().at(now).isOld()) {
            return Optional.of(RunProblems.HEALTH);
        }
        return Stream.of(DecisionTopology.NAME, RunProblems.ALERT)
                .filter(name -> new DataAge(log.processedUpTo(topics.prefix() + name, topics.decisionInputs()), now)
                        .isOld())
                .findFirst();
    }

    /** Returns the reasons why no action would be executed now, according to the alerts and stall reports. */
    public List<String> obstacles() {
        return obstacles(alerts());
    }

    private List<String> obstacles(List<Alert> alerts) {
        return Stream
                .concat(alerts.stream().filter(AlertName::stopsActions).map(Alert::title),
                        stalls().stream().map(ProblemReported::title))
                .toList();
    }

    /**
     * Returns the stall reports of the pipeline. They are read directly, because the ALERT application itself may be
     * stalled.
     */
    public List<ProblemReported> stalls() {
        return stallsAndStart().stream().filter(problem -> !StartProblems.isProgress(problem)).toList();
    }

    /** Returns the progress report of a pipeline that is starting. Empty once it has started, or has died. */
    public Optional<ProblemReported> start() {
        return tail(topics.problems()).find(StartProblems.started().key())
                .filter(record -> record.appendedAt().plus(StartProblems.VALID_FOR).isAfter(clock.instant()))
                .flatMap(LogRecord::event)
                .filter(report -> report.status() == Alert.Status.FIRING);
    }

    private List<ProblemReported> stallsAndStart() {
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
