package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.health.IncidentId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A stop of replacements, because so many nodes fail together that replacing them one by one would be wrong. It lasts
 * until it ends by itself or an operator resumes it.
 *
 * @param subject the id of the cluster, the name of the zone, or {@code *} for the circuit breaker
 * @param worst the largest number of failing nodes so far, with the number of expected nodes. The circuit breaker
 *     counts no nodes
 * @param calmSince since when few enough nodes have been failing; null while too many fail
 * @param resumed whether an operator has resumed the freeze, so that it no longer blocks anything
 * @param nodes for a resumed storm, the names of the nodes that were failing then and have not recovered. They no
 *     longer block each other's replacement, because otherwise each would wait for the others to be UP
 */
public record Freeze(Kind kind, String subject, Instant since, NodeCount worst, @Nullable Instant calmSince,
        boolean resumed, SortedSet<String> nodes) {

    public enum Kind {
        /** Many nodes of one cluster fail. */
        STORM,
        /** Most nodes of one zone fail, across all clusters. */
        ZONE,
        /** The circuit breaker: too many nodes across all clusters need a replacement. Only an operator can end it. */
        CIRCUIT_BREAKER
    }

    public Freeze {
        nodes = Collections.unmodifiableSortedSet(nodes);
    }

    public static Freeze begun(Kind kind, String subject, Instant now, NodeCount count) {
        return new Freeze(kind, subject, now, count, null, false, new TreeSet<>());
    }

    public static Freeze circuitBreaker(Instant since) {
        return begun(Kind.CIRCUIT_BREAKER, Subject.everything().toString(), since, NodeCount.NONE);
    }

    static String key(Kind kind, String subject) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + "/" + subject;
    }

    public String key() {
        return key(kind, subject);
    }

    public String incident() {
        return new IncidentId(key(), since).toString();
    }

    public StopCause cause() {
        return switch (kind) {
            case STORM -> new StopCause(StopCause.Kind.STORM, subject, "at least " + numbers());
            case ZONE -> new StopCause(StopCause.Kind.ZONE, subject,
                    "at least " + numbers() + " in " + subject + ", the other zones are healthy");
            case CIRCUIT_BREAKER -> StopCause.circuitBreaker("too many incidents needed a replacement");
        };
    }

    public boolean isCalm() {
        return calmSince != null;
    }

    /** Returns when the freeze ends if nothing else fails, or null while too many nodes fail. */
    public @Nullable Instant overAt(Duration coolDown) {
        return calmSince == null ? null : calmSince.plus(coolDown);
    }

    public String numbers() {
        return worst.bad() + " of " + worst.total() + " nodes are DOWN or UNREACHABLE";
    }

    public Freeze lasting(NodeCount count) {
        return new Freeze(kind, subject, since, new NodeCount(Math.max(worst.bad(), count.bad()), count.total()), null,
                resumed, nodes);
    }

    public Freeze calm(Instant now) {
        return isCalm() ? this : new Freeze(kind, subject, since, worst, now, resumed, nodes);
    }

    /**
     * Marks the freeze as resumed.
     *
     * @param failing the names of the nodes whose replacement the operator allows
     */
    public Freeze withResumed(SortedSet<String> failing) {
        return new Freeze(kind, subject, since, worst, calmSince, true, failing);
    }

    public Freeze without(String node) {
        var left = new TreeSet<>(nodes);
        left.remove(node);
        return new Freeze(kind, subject, since, worst, calmSince, resumed, left);
    }

    /**
     * Returns whether the freeze can be removed. The number of failing nodes must have stayed below the limit ever
     * since the given time. If an operator has resumed replacements, the nodes that were failing then must have
     * recovered.
     */
    public boolean isCalmSince(Instant time) {
        return calmSince != null && nodes.isEmpty() && !time.isBefore(calmSince);
    }

    /** Returns the subject to pass to the {@code resume} command. */
    public Subject resumeSubject() {
        return switch (kind) {
            case STORM -> new Subject.Named(subject);
            case ZONE -> new Subject.Zone(subject);
            case CIRCUIT_BREAKER -> Subject.everything();
        };
    }
}
