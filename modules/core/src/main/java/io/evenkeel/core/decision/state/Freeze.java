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
 * So many nodes fail together that replacing them one by one is wrong. Blocks replacements until it ends or a person
 * resumes.
 *
 * @param subject cluster id, name of the zone, or {@code *} for the brake
 * @param worst the largest number of failing nodes so far, and of nodes expected then; the brake counts none
 * @param calmSince since when few enough nodes fail; null while too many do
 * @param resumed whether a person has resumed it: it blocks nothing any more
 * @param nodes of a resumed storm, the names of nodes that failed then and have not recovered. They no longer block one
 *     another's replacement (docs/decisions/0021)
 */
public record Freeze(Kind kind, String subject, Instant since, NodeCount worst, @Nullable Instant calmSince,
        boolean resumed, SortedSet<String> nodes) {

    public enum Kind {
        /** Many nodes of one cluster. */
        STORM,
        /** Most nodes of one zone, over all clusters. */
        ZONE,
        /** Too many nodes of all clusters need a replacement. Only a person ends it. */
        BRAKE
    }

    public Freeze {
        nodes = Collections.unmodifiableSortedSet(nodes);
    }

    public static Freeze begun(Kind kind, String subject, Instant now, NodeCount count) {
        return new Freeze(kind, subject, now, count, null, false, new TreeSet<>());
    }

    public static Freeze brake(Instant since) {
        return begun(Kind.BRAKE, Subject.everything().toString(), since, NodeCount.NONE);
    }

    static String key(Kind kind, String subject) {
        return kind.name().toLowerCase(Locale.ROOT) + "/" + subject;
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
            case BRAKE -> StopCause.brake("too many incidents needed a replacement");
        };
    }

    public boolean isCalm() {
        return calmSince != null;
    }

    /** When it ends if nothing else fails; null while too many nodes fail. */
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

    /** @param failing names of the nodes whose replacement the person allows */
    public Freeze withResumed(SortedSet<String> failing) {
        return new Freeze(kind, subject, since, worst, calmSince, true, failing);
    }

    public Freeze without(String node) {
        var left = new TreeSet<>(nodes);
        left.remove(node);
        return new Freeze(kind, subject, since, worst, calmSince, resumed, left);
    }

    /** Whether it has been calm from this time on, and allows nothing any more. */
    public boolean isCalmSince(Instant time) {
        return calmSince != null && nodes.isEmpty() && !time.isBefore(calmSince);
    }

    /** The subject of the order that resumes it. */
    public Subject orderSubject() {
        return switch (kind) {
            case STORM -> new Subject.Named(subject);
            case ZONE -> new Subject.Zone(subject);
            case BRAKE -> Subject.everything();
        };
    }
}
