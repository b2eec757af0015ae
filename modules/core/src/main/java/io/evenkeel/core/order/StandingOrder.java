package io.evenkeel.core.order;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.action.Mandate;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.text.Printable;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An order that lasts until it expires or is released. Several may be in force for one subject, and
 * {@link OrdersInForce} decides which one wins.
 */
public sealed interface StandingOrder extends StandingOrderRecord {

    /**
     * Stops the actions on a cluster, a service, a node or everything.
     *
     * @param silencing whether it also suppresses the alerts that planned work causes
     */
    record Hold(Terms terms, boolean silencing) implements StandingOrder {

        /** Nobody can force such a hold, and only an {@link OrderRelease} ends it early. */
        public boolean coversEverything() {
            return subject().equals(Subject.everything());
        }

        /** A person can only force a hold that was there to be seen. */
        public boolean isForcedBy(Mandate mandate) {
            return !coversEverything() && mandate.waived().contains(GateName.HOLD)
                    && !setAt().isAfter(mandate.givenAt());
        }
    }

    /** Suppresses alerts. Its subject is that of an alert, or conditions on labels. */
    record Silence(Terms terms) implements StandingOrder {

        /** A silence on a cluster covers all alerts about the cluster's nodes too. */
        public boolean silences(String alertSubject) {
            return covers(alertSubject) || alertSubject.startsWith(subject() + "/");
        }
    }

    /** Begins or ends a dry run. Its subject is a name, or one action of a name. */
    sealed interface Mode extends StandingOrder {

        /** The subject without the action. */
        default Subject name() {
            return subject().withoutAction();
        }

        /** Whether it is about this action of the name, or about all of its actions. */
        default boolean appliesTo(String name, Action action) {
            return (name().equals(Subject.everything()) || name().toString().equals(name)) && includes(action);
        }

        default boolean includes(Action action) {
            return !(subject() instanceof Subject.ForAction one) || one.action().equals(action.label());
        }
    }

    record Arm(Terms terms) implements Mode {}

    record Disarm(Terms terms) implements Mode {}

    /**
     * What every standing order has.
     *
     * @param id distinguishes orders of the same kind on the same subject; null if another program gave none
     * @param setAt append time of its record; before that, the sender's clock
     */
    record Terms(@Nullable String id, Subject subject, Author by, String reason, Instant setAt, Expiry expiry) {

        public Terms {
            reason = Printable.reason(reason);
        }
    }

    /** The name of a case in keys, in JSON and on the command line. */
    enum Kind {
        HOLD, SILENCE, ARM, DISARM;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Reads the subject of an order of this kind. */
        public Subject subject(String text) {
            return this == ARM || this == DISARM ? Subject.parseWithAction(text) : Subject.parse(text);
        }

        /** A hold that is made here suppresses no alert. */
        public StandingOrder with(Terms terms) {
            return switch (this) {
                case HOLD -> new Hold(terms, false);
                case SILENCE -> new Silence(terms);
                case ARM -> new Arm(terms);
                case DISARM -> new Disarm(terms);
            };
        }
    }

    /**
     * An order that this version can't read, from its record key. It stands until a person releases it.
     *
     * @return empty if the kind is unknown too, and for ARM: what can't be read must allow nothing
     */
    static Optional<StandingOrder> unreadable(String key, Instant appendedAt) {
        return OrderKeys.kind(key)
                .filter(kind -> kind != Kind.ARM)
                .map(kind -> kind.with(new Terms(OrderKeys.id(key), OrderKeys.subject(key), Author.UNKNOWN,
                        "the record of this order can't be decoded", appendedAt, Expiry.never())));
    }

    /** Keeps everything in dry run until a person has checked the orders. */
    static StandingOrder afterLoss(String evidence, Instant now) {
        return new Disarm(new Terms(OrderKeys.AFTER_LOSS_ID, Subject.everything(), Author.EVENKEEL, evidence, now,
                Expiry.never()));
    }

    /** Stops everything until it is certain which cluster replication must copy to the other one. */
    static StandingOrder untilDirectionIsKnown(Instant now) {
        return new Hold(new Terms(OrderKeys.DIRECTION_UNKNOWN_ID, Subject.everything(), Author.EVENKEEL,
                "the data directory was empty, and the direction of replication is not confirmed yet", now,
                Expiry.never()), false);
    }

    Terms terms();

    default Kind kind() {
        return switch (this) {
            case Hold _ -> Kind.HOLD;
            case Silence _ -> Kind.SILENCE;
            case Arm _ -> Kind.ARM;
            case Disarm _ -> Kind.DISARM;
        };
    }

    default @Nullable String id() {
        return terms().id();
    }

    default Subject subject() {
        return terms().subject();
    }

    default Author by() {
        return terms().by();
    }

    default String reason() {
        return terms().reason();
    }

    default Instant setAt() {
        return terms().setAt();
    }

    /** Empty if only a person can end it. */
    default Optional<Instant> expiresAt() {
        return terms().expiry().end();
    }

    /** Empty if only a person can end it. */
    default Optional<Duration> lasting() {
        return expiresAt().map(end -> Duration.between(setAt(), end));
    }

    @Override
    default String key() {
        return OrderKeys.of(kind(), subject(), id());
    }

    default boolean activeAt(Instant now) {
        return expiresAt().map(now::isBefore).orElse(true);
    }

    default boolean covers(String name) {
        return subject().equals(Subject.everything()) || subject().toString().equals(name);
    }

    /** The same order, which lasts as long from the time at which Kafka has it. The sender's clock may be wrong. */
    default StandingOrder appendedAt(Instant time) {
        return withTimes(time, Expiry.after(time, lasting()));
    }

    default StandingOrder withTimes(Instant setAt, Expiry expiry) {
        var next = new Terms(id(), subject(), by(), reason(), setAt, expiry);
        return this instanceof Hold hold ? new Hold(next, hold.silencing()) : kind().with(next);
    }

}
