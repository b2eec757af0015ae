package io.evenkeel.server.config;

import io.evenkeel.core.health.policy.ClusterPolicy;
import io.evenkeel.core.health.policy.Flapping;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.health.policy.SearchPolicy;
import io.evenkeel.core.health.policy.Threshold;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.time.Durations;
import io.evenkeel.probe.ProbePace;
import java.time.Duration;

/**
 * Reads {@code clusters[].health}.
 *
 * @param pace the interval and timeout of the cluster's probes
 * @param replaceAfter the time from the first failure of a node to its replacement
 * @param failOverAfter the shortest failover delay of the services that use the cluster
 */
record HealthReader(ProbePace pace, Duration replaceAfter, Duration failOverAfter) {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final String STALE_AFTER = "staleAfter";

    HealthPolicy read(Section section) {
        var node = node(section);
        return new HealthPolicy(PolicySet.NO_REVISION, node, new ClusterPolicy(node.failureThreshold(),
                node.successThreshold(), node.minimumHealthy(), searches(section)));
    }

    private SearchPolicy searches(Section section) {
        var usual = SearchPolicy.DEFAULT;
        return new SearchPolicy(section.duration("slowAfter", usual.slowAfter(), Duration.ofMillis(1), DAY),
                section.integer("maxBadPercent", usual.maxBadPercent(), 1, 100), failOverAfter);
    }

    private NodePolicy node(Section section) {
        return new NodePolicy(
                section.integer("failureThreshold", HealthDefaults.FAILURE_THRESHOLD, 1, Threshold.MAX_WINDOW),
                section.integer("successThreshold", HealthDefaults.SUCCESS_THRESHOLD, 1, 100),
                section.duration("minimumHealthy", HealthDefaults.MINIMUM_HEALTHY, Duration.ZERO, DAY),
                section.duration("startupGrace", HealthDefaults.STARTUP_GRACE, Duration.ZERO, DAY),
                section.integer("confirmations", HealthDefaults.CONFIRMATIONS, 0, HealthDefaults.CONFIRMATIONS),
                contradictionAfter(section),
                section.duration("overrideFlappingAfter", shorter(HealthDefaults.OVERRIDE_FLAPPING_AFTER, replaceAfter),
                        Duration.ZERO, DAY),
                flapping(section.section("flapping"), HealthDefaults.FLAPPING), staleAfter(section));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /**
     * Reads {@code contradictionAfter}, which must not exceed {@code replaceAfter}. A node that fails its probes but is
     * still a cluster member must become UNREACHABLE before it could be replaced.
     */
    private Duration contradictionAfter(Section section) {
        var usual = shorter(HealthDefaults.CONTRADICTION_AFTER, replaceAfter.multipliedBy(3).dividedBy(4));
        var after = section.duration("contradictionAfter", usual, Duration.ZERO, DAY);
        if (after.compareTo(replaceAfter) > 0) {
            section.reportError("contradictionAfter",
                    "must not be longer than decision.replaceAfter (" + Durations.text(replaceAfter) + "), was "
                            + Durations.text(after) + ": a node that is still alive would be replaced first");
        }
        return after;
    }

    private Duration staleAfter(Section section) {
        // The default is three probe intervals, a timeout and one second, so that one lost probe result does not mark a
        // vantage point as silent.
        var usual = pace.interval().multipliedBy(3).plus(pace.timeout()).plus(SECOND);
        var stale = section.duration(STALE_AFTER, usual, SECOND, DAY);
        if (stale.compareTo(pace.interval()) <= 0) {
            section.reportError(STALE_AFTER, "must be longer than probe.interval (" + Durations.text(pace.interval())
                    + "), was " + Durations.text(stale));
        }
        return stale;
    }

    private static Flapping flapping(Section section, Flapping usual) {
        double high = section.decimal("high", usual.high(), 0.01, 1_000);
        double low = section.decimal("low", usual.low(), 0.001, 1_000);
        var halfLife = section.duration("halfLife", usual.halfLife(), SECOND, DAY);
        if (low >= high) {
            section.reportError("low", "must be less than flapping.high (" + high + "), was " + low);
            return usual;
        }
        return new Flapping(high, low, halfLife);
    }
}
