package io.evenkeel.core.health;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.SharedParts;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.ProbeResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules of {@link ClusterHealth} to all clusters of one partition. Time is the newest append time of the
 * partition. A tick only checks the clusters that are due. A rule that throws makes its own cluster UNKNOWN, and the
 * others continue. Not thread-safe.
 */
public final class PartitionHealth {

    /**
     * After so many outputs of one tick the remaining clusters wait for the next one. If all agents fall silent at
     * once, a single tick for very many nodes would take longer than the transaction timeout.
     */
    public static final int OUTPUTS_OF_A_TICK = 5_000;

    private static final int LONGEST_ERROR = 1_000;

    private final Function<ClusterId, HealthPolicy> policies;
    private final Map<String, ClusterHealth> clusters = new HashMap<>();
    private final SharedParts shared = new SharedParts();
    private final DueClusters due = new DueClusters();
    private @Nullable EvaluationTime time;
    private boolean upToDate;

    /**
     * What an input changed in one cluster. The caller saves the changed rows of its tables and publishes the outputs.
     *
     * @param error what a rule threw; empty when none did
     */
    public record Change(ClusterHealth cluster, List<HealthOutput> outputs, Optional<RuntimeException> error) {}

    /** @param policies the policy of each cluster that is in force now */
    public PartitionHealth(Function<ClusterId, HealthPolicy> policies) {
        this.policies = policies;
    }

    /** Returns the cluster, and adds it if it is new, so that its tables can be restored. */
    public ClusterHealth cluster(ClusterId id) {
        return clusters.computeIfAbsent(id.value(), _ -> new ClusterHealth(id, shared));
    }

    public Collection<ClusterHealth> clusters() {
        return clusters.values();
    }

    /** Makes the next tick check all clusters. Call this after a restore and after a change of policy. */
    public void checkAll() {
        clusters.keySet().forEach(due::atOnce);
    }

    /** The newest append time. Needs a first record. */
    public Instant now() {
        return time().now();
    }

    private EvaluationTime time() {
        return Objects.requireNonNull(time, "there is no time before the first record");
    }

    /** Whether the newest tick checked all clusters that were due. */
    public boolean isUpToDate() {
        return upToDate;
    }

    /**
     * Applies one record.
     *
     * @return empty for a result of a cluster, vantage or node that is not expected: anyone may write the topic
     */
    public List<Change> apply(HealthInput input, Instant appendedAt) {
        time = EvaluationTime.next(time, appendedAt);
        return switch (input) {
            case HealthInput.Ticked _ -> tick(input);
            case HealthInput.Probed(var result) -> probed(result);
            case HealthInput.ClusterExpected(var cluster, _, _) -> List.of(apply(cluster, input));
            case HealthInput.NodeExpected(var target) -> List.of(apply(target.node().cluster(), input));
            case HealthInput.NodeForgotten(var node) -> List.of(apply(node.cluster(), input));
        };
    }

    /** Publishes all states of a cluster again, for readers that have lost them. Empty for an unknown cluster. */
    public Optional<Change> repeat(String id) {
        var cluster = clusters.get(id);
        return cluster == null
                ? Optional.empty()
                : apply(cluster, policy -> Optional.of(cluster.repeat(policy, time())));
    }

    private List<Change> tick(HealthInput tick) {
        var changes = new ArrayList<Change>();
        int outputs = 0;
        upToDate = true;
        for (String cluster : due.due(now())) {
            if (outputs < OUTPUTS_OF_A_TICK) {
                var change = apply(new ClusterId(cluster), tick);
                changes.add(change);
                outputs += change.outputs().size();
            } else {
                due.atLatest(cluster, now());
                upToDate = false;
            }
        }
        return changes;
    }

    /** Results of unknown clusters must not cost memory. */
    private List<Change> probed(ProbeResult result) {
        var cluster = clusters.get(result.cluster().value());
        return cluster == null
                ? List.of()
                : apply(cluster, policy -> cluster.applyIfExpected(policy, result, time())).stream().toList();
    }

    private Change apply(ClusterId id, HealthInput input) {
        var cluster = cluster(id);
        return apply(cluster, policy -> Optional.of(cluster.apply(policy, input, time()))).orElseThrow();
    }

    private Optional<Change> apply(ClusterHealth cluster, Function<HealthPolicy, Optional<ClusterHealth.Step>> rules) {
        var policy = policies.apply(cluster.id());
        try {
            return rules.apply(policy).map(step -> change(cluster, step, Optional.empty()));
        } catch (RuntimeException ruleError) {
            String error = ruleError.toString();
            var step = cluster.ruleThrew(error.substring(0, Math.min(error.length(), LONGEST_ERROR)), policy, time());
            return Optional.of(change(cluster, step, Optional.of(ruleError)));
        }
    }

    private Change change(ClusterHealth cluster, ClusterHealth.Step step, Optional<RuntimeException> error) {
        if (step.nextCheck() != null) {
            due.atLatest(cluster.id().value(), step.nextCheck());
        }
        return new Change(cluster, step.outputs(), error);
    }
}
