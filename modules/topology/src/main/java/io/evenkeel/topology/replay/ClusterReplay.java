package io.evenkeel.topology.replay;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.health.ClusterHealth;
import io.evenkeel.core.health.EvaluationTime;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Tick.PolicyPointer;
import io.evenkeel.topology.health.HealthInputs;
import io.evenkeel.topology.policy.PolicySource;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Replays the past records of one cluster through the health rules, with the policies that were active. */
public final class ClusterReplay {

    private final ClusterHealth cluster;
    private final PolicySource source;
    private @Nullable PolicyPointer pointer;
    private PolicySet policies;
    private @Nullable EvaluationTime moment;

    /** Creates a replay that starts with an empty health state. */
    public ClusterReplay(ClusterId cluster, PolicySource source) {
        this.cluster = new ClusterHealth(cluster);
        this.source = source;
        this.policies = source.initial();
    }

    /** Applies the next record: an event of this cluster, or a tick. */
    public void apply(Instant appended, Object event) {
        moment = EvaluationTime.next(moment, appended);
        if (event instanceof Tick tick) {
            tick.policyAfter(pointer).ifPresent(newest -> {
                pointer = newest;
                source.find(newest).ifPresent(policy -> policies = policy);
            });
        }
        cluster.apply(policies.of(cluster.id()), HealthInputs.of(event), moment);
    }

    public ClusterHealth cluster() {
        return cluster;
    }

    /** Returns the current evaluation time, or empty before the first record. */
    public Optional<EvaluationTime> moment() {
        return Optional.ofNullable(moment);
    }

    public PolicySet policies() {
        return policies;
    }
}
