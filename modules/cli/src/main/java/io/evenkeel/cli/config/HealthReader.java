package io.evenkeel.cli.config;

import io.evenkeel.core.health.policy.ClusterPolicy;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.FailureClass;
import io.evenkeel.core.health.policy.Flapping;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.health.policy.NodeRole;
import io.evenkeel.core.health.policy.Threshold;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.time.Durations;
import io.evenkeel.probe.ProbePace;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/**
 * Reads {@code clusters[].health}: the numbers of the cluster, and those of each role, which by default are the
 * cluster's.
 *
 * @param pace of the cluster's probes
 * @param paces of the probes of nodes, for each role
 * @param actAfter time from the first failure of a node to its replacement
 */
record HealthReader(ProbePace pace, Map<NodeRole, ProbePace> paces, Duration actAfter) {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final String CLASSES = "classes";
    private static final String STALE_AFTER = "staleAfter";

    HealthPolicy read(Section section) {
        var cluster = new ClusterPolicy(failures(section, HealthDefaults.FAILURE_THRESHOLD),
                recovery(section, HealthDefaults.RECOVERY_THRESHOLD), healthy(section, HealthDefaults.MINIMUM_HEALTHY));
        var classes = HealthDefaults.classes(cluster.failureThreshold());
        override(classes, section.section(CLASSES));
        var staleAfter = staleAfter(section, usualStaleAfter(pace), pace);
        var nodes = roles(section, node(section, usual(), classes, staleAfter), cluster.failureThreshold());
        return new HealthPolicy("", nodes, cluster, staleAfter,
                section.duration("maxLateness", HealthDefaults.MAX_LATENESS, Duration.ZERO, DAY));
    }

    private Map<NodeRole, NodePolicy> roles(Section section, NodePolicy cluster, int clusterFailures) {
        var roles = section.section("roles");
        var nodes = new EnumMap<NodeRole, NodePolicy>(NodeRole.class);
        for (var role : NodeRole.values()) {
            var own = roles.section(role.name().toLowerCase(Locale.ROOT));
            var classes = HealthDefaults.classes(failures(own, clusterFailures));
            override(classes, section.section(CLASSES));
            override(classes, own.section(CLASSES));
            var ofRole = paces.getOrDefault(role, pace);
            boolean same = ofRole.equals(pace) && !own.has(STALE_AFTER);
            var staleAfter = section.has(STALE_AFTER) ? cluster.staleAfter() : usualStaleAfter(ofRole);
            nodes.put(role, node(own, cluster, classes, same ? staleAfter : staleAfter(own, staleAfter, ofRole)));
        }
        return nodes;
    }

    /** The defaults. A node that hangs but is still a member must become UNREACHABLE before it could be replaced. */
    private NodePolicy usual() {
        var usual = HealthDefaults.node();
        var contradiction = shorter(usual.contradictionAfter(), actAfter.multipliedBy(3).dividedBy(4));
        return new NodePolicy(usual.classes(), usual.recoveryThreshold(), usual.minimumHealthy(), usual.startupGrace(),
                usual.confirmations(), contradiction, shorter(usual.overrideFlappingAfter(), actAfter),
                usual.flapping(), usualStaleAfter(pace));
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private NodePolicy node(Section section, NodePolicy usual, Map<FailureReason, FailureClass> classes,
            Duration staleAfter) {
        return new NodePolicy(classes, recovery(section, usual.recoveryThreshold()),
                healthy(section, usual.minimumHealthy()),
                section.duration("startupGrace", usual.startupGrace(), Duration.ZERO, DAY),
                section.integer("confirmations", usual.confirmations(), 0, HealthDefaults.CONFIRMATIONS),
                contradictionAfter(section, usual.contradictionAfter()),
                section.duration("overrideFlappingAfter", usual.overrideFlappingAfter(), Duration.ZERO, DAY),
                flapping(section.section("flapping"), usual.flapping()), staleAfter);
    }

    private static int failures(Section section, int usual) {
        return section.integer("failureThreshold", usual, 1, Threshold.MAX_WINDOW);
    }

    private static int recovery(Section section, int usual) {
        return section.integer("recoveryThreshold", usual, 1, 100);
    }

    private static Duration healthy(Section section, Duration usual) {
        return section.duration("minimumHealthy", usual, Duration.ZERO, DAY);
    }

    private Duration contradictionAfter(Section section, Duration usual) {
        var after = section.duration("contradictionAfter", usual, Duration.ZERO, DAY);
        if (after.compareTo(actAfter) > 0) {
            section.complain("contradictionAfter",
                    "must not be longer than decision.actAfter (" + Durations.text(actAfter) + "), was "
                            + Durations.text(after) + ": a node that is still alive would be replaced first");
        }
        return after;
    }

    /** Three intervals and a timeout, so that one lost result does not make a vantage silent. */
    private static Duration usualStaleAfter(ProbePace pace) {
        return pace.interval().multipliedBy(3).plus(pace.timeout()).plus(SECOND);
    }

    private static Duration staleAfter(Section section, Duration usual, ProbePace pace) {
        var stale = section.duration(STALE_AFTER, usual, SECOND, DAY);
        if (stale.compareTo(pace.interval()) <= 0) {
            section.complain(STALE_AFTER, "must be longer than probe.interval (" + Durations.text(pace.interval())
                    + "), was " + Durations.text(stale));
        }
        return stale;
    }

    private static void override(Map<FailureReason, FailureClass> classes, Section section) {
        for (var reason : FailureReason.values()) {
            if (section.has(reason.name())) {
                classes.compute(reason, (_, usual) -> failureClass(section.section(reason.name()), reason,
                        usual == null ? new FailureClass(Threshold.inARow(1), Consequence.NOTHING) : usual));
            }
        }
    }

    private static FailureClass failureClass(Section section, FailureReason reason, FailureClass usual) {
        int failures = section.integer("failures", usual.threshold().failures(), 1, Threshold.MAX_WINDOW);
        int of = section.integer("of", section.has("failures") ? failures : usual.threshold().of(), 1,
                Threshold.MAX_WINDOW);
        var follows = Consequence.valueOf(section.choice("allows", text(usual.mayFollow()), text(Consequence.NOTHING),
                text(Consequence.ALERT), text(Consequence.REPLACE)).toUpperCase(Locale.ROOT));
        if (of < failures) {
            section.complain("of", "must be at least failures (" + failures + "), was " + of);
            return usual;
        }
        if (follows == Consequence.REPLACE && !Proof.of(reason).isDeath()) {
            section.complain("allows", "must be nothing or alert: " + reason + " does not prove that the node is dead");
            return usual;
        }
        return new FailureClass(new Threshold(failures, of), follows);
    }

    private static String text(Consequence consequence) {
        return consequence.name().toLowerCase(Locale.ROOT);
    }

    private static Flapping flapping(Section section, Flapping usual) {
        double high = section.decimal("high", usual.high(), 0.01, 1_000);
        double low = section.decimal("low", usual.low(), 0.001, 1_000);
        var halfLife = section.duration("halfLife", usual.halfLife(), SECOND, DAY);
        if (low >= high) {
            section.complain("low", "must be less than flapping.high (" + high + "), was " + low);
            return usual;
        }
        return new Flapping(high, low, halfLife);
    }
}
