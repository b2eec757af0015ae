package io.evenkeel.core.order;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * An order that lasts until it expires or is released, such as a hold. Several may be in force for one subject;
 * {@link OrdersInForce} decides which one wins. A tombstone releases it. Only a brake is released by an expired record
 * with the same key, because a tombstone can't name the person.
 *
 * @param id distinguishes orders of the same kind on the same subject; empty for the brake, of which there is one
 * @param subject cluster id, service id or {@code cluster/node}; {@code *} for everything. Of ARM and DISARM also
 *     {@code name/action} for one action only, of SILENCE any alert's subject, or conditions on labels
 * @param by name of the person
 * @param setAt append time of its record; before that, the sender's clock
 * @param expiresAt {@link Instant#MAX} if only a person can end it
 */
public record StandingOrder(String id, Kind kind, String subject, String by, String reason, Instant setAt,
        Instant expiresAt) {

    public enum Kind {
        HOLD, MAINTENANCE, SILENCE, ARM, DISARM, BRAKE;

        /**
         * Whether it stops actions for a while. Disarming is a mode and not a stop: decisions continue as a dry run.
         */
        public boolean stops() {
            return switch (this) {
                case HOLD, MAINTENANCE, BRAKE -> true;
                case SILENCE, ARM, DISARM -> false;
            };
        }
    }

    /** {@code by} of a brake that tripped itself. */
    public static final String ITSELF = "evenkeel";

    /** The subject that covers all clusters, nodes and services. */
    public static final String EVERYTHING = "*";

    /** The key of {@link #afterLoss}. Orders of people have an id. */
    public static final String AFTER_LOSS = key(Kind.DISARM, EVERYTHING);
    private static final char ID = '#';

    /** The only order of its kind on its subject. */
    public StandingOrder(Kind kind, String subject, String by, String reason, Instant setAt, Instant expiresAt) {
        this("", kind, subject, by, reason, setAt, expiresAt);
    }

    /**
     * An order that this version can't read, from its record key. It stands until a person releases it.
     *
     * @return empty if the kind is unknown too, and for ARM: what can't be read must allow nothing
     */
    public static Optional<StandingOrder> unreadable(String key, Instant appendedAt) {
        int end = key.lastIndexOf(ID);
        return Arrays.stream(Kind.values())
                .filter(kind -> kind != Kind.ARM && key.startsWith(key(kind, "")))
                .findFirst()
                .map(kind -> new StandingOrder(end < 0 ? "" : key.substring(end + 1), kind, subjectOf(key), "unknown",
                        "the record of this order can't be decoded", appendedAt, Instant.MAX));
    }

    /** Keeps everything in dry run until a person has checked the orders. */
    public static StandingOrder afterLoss(String evidence, Instant now) {
        return new StandingOrder(Kind.DISARM, EVERYTHING, ITSELF, evidence, now, Instant.MAX);
    }

    public static StandingOrder trippedBrake(String reason, Instant now) {
        return new StandingOrder(Kind.BRAKE, EVERYTHING, ITSELF, reason, now, Instant.MAX);
    }

    /** Such a brake stops only replacements: the loss of a Region needs many failovers at once. */
    public boolean isTripped() {
        return kind == Kind.BRAKE && by.equals(ITSELF);
    }

    /** @param by name of the person; not blank */
    public static StandingOrder brakeRelease(String by, String reason, Instant now) {
        if (by.isBlank() || by.equals(ITSELF)) {
            throw new IllegalArgumentException("to release a brake, name the person who does it; was '" + by + "'");
        }
        return new StandingOrder(Kind.BRAKE, EVERYTHING, by, reason, now, Instant.EPOCH);
    }

    /** What DECISION keeps of a brake's release: from then on the brake counts again. */
    public StandingOrder releasedAt(Instant time) {
        return new StandingOrder(id, kind, subject, by, reason, time, Instant.EPOCH);
    }

    /** The same order, which lasts as long from the time at which Kafka has it. The sender's clock may be wrong. */
    public StandingOrder appendedAt(Instant time) {
        boolean fixed = expiresAt.equals(Instant.MAX) || expiresAt.equals(Instant.EPOCH);
        return new StandingOrder(id, kind, subject, by, reason, time,
                fixed ? expiresAt : time.plus(Duration.between(setAt, expiresAt)));
    }

    /** Record key on the {@code standing-orders} topic: {@code kind/subject#id}, with the kind in lower case. */
    public String key() {
        return key(kind, subject) + (id.isEmpty() ? "" : ID + id);
    }

    /** The key of an order without an id. */
    public static String key(Kind kind, String subject) {
        return kind.name().toLowerCase(Locale.ROOT) + "/" + subject;
    }

    /** The subject in a record key. */
    public static String subjectOf(String key) {
        int end = key.lastIndexOf(ID);
        return key.substring(key.indexOf('/') + 1, end < 0 ? key.length() : end);
    }

    /** False for brakes: their release must name a person. */
    public static boolean endsByTombstone(String key) {
        return !key.startsWith(key(Kind.BRAKE, ""));
    }

    public boolean activeAt(Instant now) {
        return now.isBefore(expiresAt);
    }

    public boolean covers(String name) {
        return subject.equals(EVERYTHING) || subject.equals(name);
    }

    /** A silence on a cluster covers all alerts about the cluster's nodes too. */
    public boolean silences(String alertSubject) {
        return kind == Kind.SILENCE && (covers(alertSubject) || alertSubject.startsWith(subject + "/"));
    }

    /** The subject, of ARM and DISARM without the action. */
    public String armedName() {
        if (kind != Kind.ARM && kind != Kind.DISARM) {
            return subject;
        }
        return Arrays.stream(Action.values())
                .map(action -> "/" + action.label())
                .filter(subject::endsWith)
                .map(end -> subject.substring(0, subject.length() - end.length()))
                .findFirst()
                .orElse(subject);
    }

    /** Of ARM and DISARM: whether it is about this action of the name, or about all of its actions. */
    boolean arms(String name, Action action) {
        String named = armedName();
        return (named.equals(EVERYTHING) || named.equals(name))
                && (named.equals(subject) || subject.equals(named + "/" + action.label()));
    }

    /** How any operator can end it. */
    public Remedy.Order remedy() {
        if (kind != Kind.ARM) {
            return new Remedy.Release(kind, Subject.parse(subject), id.isEmpty() ? null : id);
        }
        var action = Arrays.stream(Action.values()).filter(each -> subject.endsWith("/" + each.label())).findFirst();
        return new Remedy.Disarm(Subject.parse(armedName()), action.orElse(null));
    }
}
