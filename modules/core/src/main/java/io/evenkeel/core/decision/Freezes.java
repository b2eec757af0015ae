package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.decision.state.ClusterSituation;
import io.evenkeel.core.decision.state.EndedStop;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.decision.state.Freeze;
import io.evenkeel.core.decision.state.Freeze.Kind;
import io.evenkeel.core.decision.state.NodeCount;
import io.evenkeel.core.decision.state.NodeSituation;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Starts and ends freezes, which stop replacements when a common cause is likely. There are three kinds: a storm (many
 * nodes of one cluster fail), an impaired zone, and the circuit breaker (too many incidents across all clusters need a
 * replacement).
 */
final class Freezes {

    /** A zone with fewer nodes than this, across all clusters, is never considered impaired. */
    private static final int ZONE_NODES = 3;
    /** The minimum percentage of failing nodes in an impaired zone. */
    private static final int ZONE_PERCENT = 60;
    /**
     * A zone is impaired only if fewer than this percentage of the nodes in other zones fail. Otherwise the zone is not
     * the cause.
     */
    private static final int OTHER_ZONES_PERCENT = 20;

    private final DecisionStep step;

    Freezes(DecisionStep step) {
        this.step = step;
    }

    /** Checks for a storm and an impaired zone. Call this when a node fails, recovers, joins or leaves. */
    void check(ClusterSituation cluster, String zone) {
        storm(cluster);
        if (!zone.equals(NodeTarget.UNKNOWN_ZONE)) {
            zone(zone);
        }
    }

    private void storm(ClusterSituation cluster) {
        var numbers = step.policy().safety().storm();
        var expected = cluster.nodes().values().stream().filter(this::counts).toList();
        var bad = failing(cluster);
        var since = step.state().clock().gaps(cluster.cluster()).before(step.now(), numbers.window());
        int together =
                (int) expected.stream().filter(node -> node.bad() && !node.firstFailureAt().isBefore(since)).count();
        int threshold = numbers.threshold(expected.size());
        check(Kind.STORM, cluster.cluster().value(), new NodeCount(bad.size(), expected.size()),
                new Signs(together >= threshold, bad.size() >= threshold, storm -> !storm.nodes().containsAll(bad)));
    }

    /**
     * Returns whether the node counts toward a storm. A node does not count if its EC2 instance was taken out of
     * service, because it is then allowed to be down.
     */
    private boolean counts(NodeSituation node) {
        if (!node.expected()) {
            return false;
        }
        var instance =
                step.state().facts(node.target().node().cluster()).instance(node.target().incarnation(), step.now());
        return instance.isEmpty() || !instance.get().isAside();
    }

    private SortedSet<String> failing(ClusterSituation cluster) {
        return cluster.nodes()
                .values()
                .stream()
                .filter(node -> counts(node) && node.bad())
                .map(node -> node.target().node().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void zone(String name) {
        var here = NodeCount.NONE;
        var elsewhere = NodeCount.NONE;
        for (var cluster : step.state().clusters().values()) {
            for (var zone : cluster.zones().entrySet()) {
                if (zone.getKey().equals(name)) {
                    here = here.plus(zone.getValue());
                } else {
                    elsewhere = elsewhere.plus(zone.getValue());
                }
            }
        }
        boolean hit = here.total() >= ZONE_NODES && here.bad() * 100 >= here.total() * ZONE_PERCENT;
        boolean othersHealthy =
                elsewhere.total() > 0 && elsewhere.bad() * 100 < elsewhere.total() * OTHER_ZONES_PERCENT;
        int bad = here.bad();
        check(Kind.ZONE, name, here, new Signs(hit && othersHealthy, hit, zone -> bad > zone.worst().bad()));
    }

    /**
     * What the current failures mean for a freeze.
     *
     * @param begin whether the failures are enough to begin a freeze
     * @param last whether the failures are enough to continue a freeze
     * @param worse whether the failures go beyond those that an operator has resumed
     */
    private record Signs(boolean begin, boolean last, Predicate<Freeze> worse) {}

    /**
     * Trips the circuit breaker if this replacement would exceed its limit, and returns whether it tripped. The
     * incident that exceeds the limit gets no action.
     */
    boolean tripsCircuitBreaker(Fault fault) {
        var circuitBreaker = step.policy().safety().circuitBreaker();
        var since = step.state().clock().gaps().before(step.now(), circuitBreaker.window());
        var resumedAt = step.state().resumption(Subject.everything()).map(OperatorCommand::givenAt).orElse(since);
        var from = resumedAt.isAfter(since) ? resumedAt : since;
        var counted = new HashSet<>(List.of(fault.incident()));
        for (var action : step.state().recentActions().values()) {
            if (action.action() == fault.action() && !action.at().isBefore(from)) {
                counted.add(action.incident());
            }
        }
        int incidents = counted.size();
        if (incidents <= circuitBreaker.incidents()) {
            return false;
        }
        var freeze = Freeze.circuitBreaker(step.now());
        var cause = StopCause.circuitBreaker(
                incidents + " incidents needed a replacement within " + circuitBreaker.window().toSeconds()
                        + " s in all clusters, at most " + circuitBreaker.incidents() + " are allowed");
        step.state().put(freeze);
        step.publish(freeze.incident(), cause, Stop.Status.IMPOSED, "circuit breaker tripped: " + cause.finding()
                + "; Evenkeel replaces no node until: " + CommandLine.of(new Remedy.Resume(freeze.resumeSubject())));
        return true;
    }

    private void check(Kind kind, String subject, NodeCount count, Signs signs) {
        var known = step.state().freeze(kind, subject).orElse(null);
        boolean resumedLess = known != null && known.resumed() && signs.worse().test(known);
        boolean calm = known != null && known.isCalm() && !known.resumed();
        if (signs.begin() && (known == null || calm || resumedLess)) {
            begin(Freeze.begun(kind, subject, step.now(), count));
        } else if (known != null) {
            step.state().put(signs.last() ? known.lasting(count) : known.calm(step.now()));
        }
    }

    private void begin(Freeze freeze) {
        step.state().put(freeze);
        if (freeze.kind() == Kind.STORM) {
            publish(freeze, Stop.Status.IMPOSED,
                    "storm: " + freeze.cause().finding() + "; no node of " + freeze.subject() + " is replaced until "
                            + words(step.policy().safety().storm().coolDown())
                            + " after the storm subsides. To replace them now, one by one: "
                            + CommandLine.of(new Remedy.Resume(freeze.resumeSubject())));
        } else {
            publish(freeze, Stop.Status.IMPOSED, "zone impaired: " + freeze.cause().finding()
                    + "; no node there is replaced. " + "Move traffic out of the zone by hand (zonal shift)");
        }
    }

    private static String words(Duration time) {
        return time.toMinutes() > 0 ? time.toMinutes() + " min" : time.toSeconds() + " s";
    }

    /**
     * Removes a node from the list of nodes that were failing when an operator resumed a storm. Call this when the node
     * has recovered, was removed, or runs on a new instance.
     */
    void leave(NodeId node) {
        var storm = step.state().freeze(Kind.STORM, node.cluster().value()).orElse(null);
        if (storm != null && storm.nodes().contains(node.name())) {
            step.state().put(storm.without(node.name()));
        }
    }

    /**
     * Lifts the freezes of this cluster or zone, or the circuit breaker, on an operator's {@code resume} command. The
     * failing nodes of a storm then no longer block each other's replacement.
     */
    void resume(Subject subject, String reason) {
        for (var freeze : step.state().freezes().values()) {
            if (!freeze.resumeSubject().equals(subject) || freeze.resumed()) {
                continue;
            }
            switch (freeze.kind()) {
                case STORM -> resume(freeze, failing(step.state().cluster(new ClusterId(freeze.subject()))));
                case ZONE -> resume(freeze, new TreeSet<>());
                case CIRCUIT_BREAKER -> {
                    step.state().freezes().remove(freeze.key());
                    step.state()
                            .endedStops()
                            .put(EndedStop.CIRCUIT_BREAKER, new EndedStop(EndedStop.CIRCUIT_BREAKER, step.now()));
                }
            }
            publish(freeze, Stop.Status.ENDED, reason);
        }
    }

    private void resume(Freeze freeze, SortedSet<String> failing) {
        var resumed = freeze.withResumed(failing);
        if (resumed.isCalmSince(step.now())) {
            step.state().freezes().remove(freeze.key());
        } else {
            step.state().put(resumed);
        }
    }

    void expire() {
        var coolDown = step.policy().safety().storm().coolDown();
        for (var freeze : step.state().freezes().values()) {
            if (freeze.isCalmSince(step.state().clock().gaps().before(step.now(), coolDown))) {
                step.state().freezes().remove(freeze.key());
                if (!freeze.resumed()) {
                    publish(freeze, Stop.Status.ENDED,
                            "failures have been below the threshold since " + freeze.calmSince());
                }
            }
        }
    }

    private void publish(Freeze freeze, Stop.Status status, String reason) {
        step.publish(freeze.incident(), freeze.cause(), status, reason);
    }
}
