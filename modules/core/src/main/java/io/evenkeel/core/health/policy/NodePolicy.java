package io.evenkeel.core.health.policy;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * When a node changes its state.
 *
 * @param classes how each kind of failure counts; one for every {@link FailureReason}
 * @param recoveryThreshold successes in a row that make the vote of a vantage UP, 1 to 100
 * @param minimumHealthy how long a node that was DOWN must be healthy before it is UP
 * @param startupGrace a JOINING node has this long before failures count
 * @param confirmations re-probes of one vantage that must be refused before its vote is CONFIRMED_DOWN, 1 to 10; 0
 *     turns this off
 * @param contradictionAfter a sign of life this long after the first failure makes a node UNREACHABLE instead of DOWN.
 *     Must be longer than Elasticsearch takes to remove a node that hangs (33 s), and shorter than {@code actAfter}
 * @param overrideFlappingAfter a FLAPPING node is DOWN once a quorum has voted DOWN for this long
 * @param staleAfter older results don't count; at least 1 s, and longer than the probe interval of this role
 */
public record NodePolicy(Map<FailureReason, FailureClass> classes, int recoveryThreshold, Duration minimumHealthy,
        Duration startupGrace, int confirmations, Duration contradictionAfter, Duration overrideFlappingAfter,
        Flapping flapping, Duration staleAfter) {

    public NodePolicy {
        classes = Collections.unmodifiableMap(new EnumMap<>(classes));
        for (var reason : FailureReason.values()) {
            if (!classes.containsKey(reason)) {
                throw new IllegalArgumentException("health.classes has no entry for " + reason);
            }
        }
        classes.forEach((reason, counted) -> {
            if (!Proof.of(reason).isDeath() && counted.mayFollow() == Consequence.REPLACE) {
                throw new IllegalArgumentException(
                        reason + " must not lead to a replacement: it does not prove that the node is dead");
            }
        });
        PolicyChecks.between("health.recoveryThreshold", recoveryThreshold, 1, 100);
        PolicyChecks.between("health.confirmations", confirmations, 0, 10);
        PolicyChecks.notNegative("health.minimumHealthy", minimumHealthy);
        PolicyChecks.notNegative("health.startupGrace", startupGrace);
        PolicyChecks.notNegative("health.contradictionAfter", contradictionAfter);
        PolicyChecks.notNegative("health.overrideFlappingAfter", overrideFlappingAfter);
        PolicyChecks.stale(staleAfter);
    }

    public FailureClass of(FailureReason reason) {
        return classes.getOrDefault(reason, new FailureClass(Threshold.inARow(1), Consequence.NOTHING));
    }
}
