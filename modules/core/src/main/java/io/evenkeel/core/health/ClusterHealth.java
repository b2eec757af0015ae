package io.evenkeel.core.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Interner;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.NodeReported;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import io.evenkeel.core.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The health state machine of one cluster, including its nodes and vantage points. It processes one {@link HealthInput}
 * at a time, and each step depends only on the state, the policy, the input and the time. {@link NodeRules},
 * {@link ClusterRules} and {@link VantageRules} list the states and transitions. This class is not thread-safe.
 *
 * <p>
 * A vantage point is a location, usually a zone, from which agents probe. It has one vote on each node:
 *
 * <pre>
 * DOWN            its results meet the {@linkplain Threshold threshold} of a {@linkplain FailureClass failure class}
 * CONFIRMED_DOWN  {@code confirmations} re-probes right after a failure were refused or reset; counts as DOWN
 * UP              {@code successThreshold} consecutive successes
 * UNRELIABLE      the agent distrusts its own failures, or runs late; does not count
 * SILENT          no result for {@code staleAfter}; does not count
 * </pre>
 *
 * <p>
 * A majority is more than half of the <em>expected</em> vantage points. If they span two or more zones, the majority
 * must also come from at least two zones. Results from unexpected vantage points, duplicates, and results older than
 * {@link #MAX_AGE} are ignored.
 */
public final class ClusterHealth {

    /**
     * Probe results that are older than this when they are sent are ignored. Agents drop such results instead of
     * publishing them.
     */
    public static final Duration MAX_AGE = Duration.ofSeconds(10);

    /**
     * How long a cluster stays UNKNOWN after a rule has thrown an exception. It covers two probe rounds of 30 s, so a
     * rule that throws for every result keeps the cluster UNKNOWN without interruption.
     */
    static final Duration TRUSTED_AFTER = Duration.ofSeconds(65);

    private final Interner shared;
    private final Tables tables = new Tables();
    private final Table<ClusterLevelHealth> clusters = tables.table("cluster", ClusterLevelHealth.class);
    private final Table<VantageHealth> vantages = tables.table("vantage", VantageHealth.class);
    private final Table<NodeHealth> nodes = tables.table("node", NodeHealth.class);
    private final ClusterId id;

    public ClusterHealth(ClusterId id) {
        this(id, new Interner());
    }

    /** @param shared a pool of equal objects, which all clusters of a thread share to save memory */
    public ClusterHealth(ClusterId id, Interner shared) {
        this.id = id;
        this.shared = shared;
    }

    /**
     * The result of processing one input.
     *
     * @param outputs the transitions, in order
     * @param nextCheck the earliest time at which a state could change without new input, or null if it cannot. The
     *     next {@link HealthInput.Ticked} is due at that time
     */
    public record Step(List<HealthOutput> outputs, @Nullable Instant nextCheck) {

        private static final Step NOTHING = new Step(List.of(), null);

        public Step {
            outputs = List.copyOf(outputs);
        }
    }

    public ClusterId id() {
        return id;
    }

    /** Returns the state. Rows that must survive a crash are marked as changed. */
    public Tables tables() {
        return tables;
    }

    public ClusterLevelHealth clusterLevel() {
        var clusterLevel = clusters.get(id.value());
        return clusterLevel == null ? ClusterLevelHealth.unknown(id) : clusterLevel;
    }

    public Collection<NodeHealth> nodes() {
        return nodes.rows().values();
    }

    public Optional<NodeHealth> node(String name) {
        return Optional.ofNullable(nodes.get(name));
    }

    /** Explains the state of a node, or returns empty if no such node is expected. */
    public Optional<NodeExplanation> explain(String node, HealthPolicy policy, EvaluationTime moment) {
        return node(node).map(known -> NodeRules.explain(known, policy, moment));
    }

    public ClusterExplanation explain(HealthPolicy policy, EvaluationTime moment) {
        return new ClusterRules(this, policy, moment).explained();
    }

    /**
     * Applies a probe result from {@code probe-results}, which any producer may write to. Returns empty if the vantage
     * point or the node of the result is not expected.
     */
    public Optional<Step> applyIfExpected(HealthPolicy policy, ProbeResult result, EvaluationTime moment) {
        return isExpected(result)
                ? Optional.of(apply(policy, new HealthInput.Probed(result), moment))
                : Optional.empty();
    }

    private boolean isExpected(ProbeResult result) {
        String vantage = result.source().vantage();
        return switch (result) {
            case NodeProbed probed -> vantages.contains(vantage)
                    || node(probed.node().name()).filter(node -> node.isExpectedFrom(vantage)).isPresent();
            case ClusterProbed _ -> vantages.contains(vantage);
            case NodeReported _ -> true;
        };
    }

    /**
     * Applies one input. If a rule throws an exception, the state is unchanged and the caller must call
     * {@link #ruleThrew}.
     */
    public Step apply(HealthPolicy policy, HealthInput input, EvaluationTime moment) {
        if (input instanceof HealthInput.Probed(var result) && result.timing().ageAtSend().compareTo(MAX_AGE) > 0) {
            return Step.NOTHING;
        }
        var step = new HealthStep(this, policy, moment);
        tables.attempt(() -> step.apply(input));
        return new Step(step.outputs(), step.nextCheck());
    }

    /**
     * Makes the cluster UNKNOWN until no rule has thrown for {@link #TRUSTED_AFTER}, because the effect of the failed
     * input is not known. Only the first error produces a transition. This method calls no rule.
     *
     * @param error a description of the exception
     */
    public Step ruleThrew(String error, HealthPolicy policy, EvaluationTime moment) {
        var trustedFrom = moment.now().plus(TRUSTED_AFTER);
        var before = clusterLevel();
        if (before.isDistrusted(moment.now())) {
            put(before.distrusted(trustedFrom));
            return new Step(List.of(), trustedFrom);
        }
        var transition = before.transitionOnRuleError(moment.now(), error, policy.revision());
        put(before.moved(transition).distrusted(trustedFrom));
        return new Step(List.of(new HealthOutput.ClusterChanged(transition)), trustedFrom);
    }

    /** Republishes every state as a transition to itself, or to the next state if a change is due. */
    Step repeat(HealthPolicy policy, EvaluationTime moment) {
        var step = new HealthStep(this, policy, moment);
        tables.attempt(step::repeat);
        return new Step(step.outputs(), step.nextCheck());
    }

    Voters voters() {
        return Voters
                .count(nodes.rows().values().stream().filter(node -> node.target().isVoter()).map(NodeHealth::state));
    }

    /** Returns since when all data nodes have been DOWN and voted dead, or null if any of them may be alive. */
    @Nullable
    Instant dataNodesDeadSince() {
        Instant since = null;
        for (var node : nodes.rows().values()) {
            if (holdsData(node)) {
                if (node.state() != NodeState.DOWN || !node.isVotedDead()) {
                    return null;
                }
                since = Instants.later(since, node.current().since());
            }
        }
        return since;
    }

    /**
     * Corrects a cluster probe result with what is already known about the cluster.
     * <ul>
     * <li>A rejected search counts as an outage if a majority votes all data nodes dead, and this probe confirms that
     * they have left the cluster. Signs of life are ignored here, because a single vantage point can forge them.
     * <li>A response from a cluster with an unknown UUID does not end an outage, because that cluster may be empty.
     * <li>A search that is still running does not end an outage.
     * </ul>
     */
    ClusterView interpret(ClusterView view) {
        if (view.canary() == Proof.REPLACED && clusterLevel().wasLost()) {
            return view.withCanary(Proof.FAILED);
        }
        if (view.progress() == SearchProgress.WAITING && clusterLevel().state() == ClusterState.FAILED) {
            return view.with(SearchProgress.UNKNOWN);
        }
        if (view.canary() != Proof.ALIVE) {
            return view;
        }
        var data = nodes().stream().filter(ClusterHealth::holdsData).toList();
        boolean allDead =
                data.stream().allMatch(node -> node.isVotedDead() && view.confirmsLossOf(node.target().node().name()));
        return !data.isEmpty() && allDead ? view.withCanary(Proof.FAILED) : view;
    }

    private static boolean holdsData(NodeHealth node) {
        return node.target().phase() == NodeTarget.Phase.EXPECTED && node.target().holdsData();
    }

    Table<NodeHealth> nodeTable() {
        return nodes;
    }

    Table<VantageHealth> vantageTable() {
        return vantages;
    }

    Interner shared() {
        return shared;
    }

    void put(ClusterLevelHealth clusterLevel) {
        clusters.put(id.value(), clusterLevel);
    }

    void putUnsaved(ClusterLevelHealth clusterLevel) {
        clusters.putUnsaved(id.value(), clusterLevel);
    }
}
