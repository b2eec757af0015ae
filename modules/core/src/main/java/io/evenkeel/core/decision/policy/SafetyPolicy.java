package io.evenkeel.core.decision.policy;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.health.policy.Quorum;
import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Safety limits on automatic actions. docs/understand/how-it-works.md lists them with their gates.
 *
 * @param replaceCoolDown the pause between two replacements in a cluster, unless an operator resumes it; may be zero
 * @param rebuildWithin for how long after its first failure a node keeps its instance, if that has not failed and the
 *     cluster has not rebuilt its shards; may be zero
 * @param approval the actions that an operator must approve each time
 * @param quorum the quorum of the HEALTH application
 */
public record SafetyPolicy(Limits limits, Storm storm, CircuitBreaker circuitBreaker, FactUse facts,
        Duration replaceCoolDown, @Nullable Duration rebuildWithin, SortedSet<Action> approval,
        @Nullable Quorum quorum) {

    private static final Duration REBUILD_WITHIN = Duration.ofMinutes(30);

    /**
     * Limits on replacements. Each is at least 1, so that a limit never means "off".
     *
     * @param atOnce the maximum number in progress across all clusters
     * @param perHour the maximum number requested per cluster within an hour
     * @param perZone the maximum number in progress per zone, across all clusters
     */
    public record Limits(int atOnce, int perHour, int perZone) {
        public Limits {
            atLeastOne("limits.atOnce", atOnce);
            atLeastOne("limits.perHour", perHour);
            atLeastOne("limits.perZone", perZone);
        }
    }

    /**
     * The thresholds of a storm. When many nodes of a cluster fail together, none is replaced.
     *
     * @param nodes the minimum number of failing nodes
     * @param percent the minimum percentage of the cluster's expected nodes that must fail
     * @param window the time within which the nodes must have started to fail
     * @param coolDown the pause until the next replacement, once fewer nodes fail
     */
    public record Storm(int nodes, int percent, Duration window, Duration coolDown) {
        public Storm {
            atLeastOne("storm.nodes", nodes);
            percentage("storm.percent", percent);
            notNegative("storm.window", window);
            notNegative("storm.coolDown", coolDown);
        }

        public int threshold(int expected) {
            return Math.max(nodes, (expected * percent + 99) / 100);
        }
    }

    /**
     * The settings of the circuit breaker. Once it has tripped, it stops replacements in all clusters until an operator
     * resumes them.
     *
     * @param incidents the maximum number of incidents with a replacement within the window. The next one trips the
     *     circuit breaker
     */
    public record CircuitBreaker(int incidents, Duration window) {
        public CircuitBreaker {
            atLeastOne("circuitBreaker.incidents", incidents);
            notNegative("circuitBreaker.window", window);
        }
    }

    public SafetyPolicy {
        notNegative("replaceCoolDown", replaceCoolDown);
        // A published policy lacks these fields if they have their defaults.
        quorum = quorum == null ? Quorum.CONFIGURED : quorum;
        rebuildWithin = rebuildWithin == null ? REBUILD_WITHIN : rebuildWithin;
        notNegative("rebuildWithin", rebuildWithin);
        approval = Collections.unmodifiableSortedSet(new TreeSet<>(approval));
    }

    @Override
    public Duration rebuildWithin() {
        return Objects.requireNonNull(rebuildWithin);
    }

    @Override
    public Quorum quorum() {
        return Objects.requireNonNull(quorum);
    }

    public static SafetyPolicy defaults() {
        return new SafetyPolicy(new Limits(3, 3, 1), new Storm(2, 30, Duration.ofMinutes(5), Duration.ofMinutes(10)),
                new CircuitBreaker(5, Duration.ofMinutes(10)), FactUse.REQUIRED, Duration.ofMinutes(10), REBUILD_WITHIN,
                new TreeSet<>(), Quorum.CONFIGURED);
    }

    public SafetyPolicy with(Limits next) {
        return new SafetyPolicy(next, storm, circuitBreaker, facts, replaceCoolDown, rebuildWithin, approval, quorum);
    }

    public SafetyPolicy with(Storm next) {
        return new SafetyPolicy(limits, next, circuitBreaker, facts, replaceCoolDown, rebuildWithin, approval, quorum);
    }

    public SafetyPolicy with(CircuitBreaker next) {
        return new SafetyPolicy(limits, storm, next, facts, replaceCoolDown, rebuildWithin, approval, quorum);
    }

    public SafetyPolicy with(FactUse next) {
        return new SafetyPolicy(limits, storm, circuitBreaker, next, replaceCoolDown, rebuildWithin, approval, quorum);
    }

    public SafetyPolicy withReplaceCoolDown(Duration next) {
        return new SafetyPolicy(limits, storm, circuitBreaker, facts, next, rebuildWithin, approval, quorum);
    }

    public SafetyPolicy withRebuildWithin(Duration next) {
        return new SafetyPolicy(limits, storm, circuitBreaker, facts, replaceCoolDown, next, approval, quorum);
    }

    public SafetyPolicy withApproval(Set<Action> next) {
        return new SafetyPolicy(limits, storm, circuitBreaker, facts, replaceCoolDown, rebuildWithin,
                new TreeSet<>(next), quorum);
    }

    /** Returns the quorum that must confirm a failure before this action. */
    public Quorum quorumFor(Action action) {
        return approval.contains(action) ? quorum() : Quorum.CONFIGURED;
    }

    private static void atLeastOne(String key, int value) {
        if (value < 1) {
            throw new IllegalArgumentException("decision." + key + " must be >= 1, was " + value);
        }
    }

    private static void percentage(String key, int value) {
        if (value < 1 || value > 100) {
            throw new IllegalArgumentException("decision." + key + " must be 1 to 100, was " + value);
        }
    }

    private static void notNegative(String key, Duration value) {
        if (value.isNegative()) {
            throw new IllegalArgumentException("decision." + key + " must not be negative, was " + value);
        }
    }
}
