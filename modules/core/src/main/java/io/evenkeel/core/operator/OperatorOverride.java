package io.evenkeel.core.operator;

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
 * An override: an instruction from an operator that stays in force until it expires or is released. A hold stops
 * replacements and failovers, a silence suppresses alerts, an arming allows Evenkeel to act, and a disarming returns it
 * to dry run. Several overrides may apply to one subject, such as a cluster, and {@link OverridesInForce} decides which
 * one wins.
 */
public sealed interface OperatorOverride extends OverrideRecord {

    /**
     * Stops the actions on a cluster, a service, a node or everything.
     *
     * @param silencing whether the hold also suppresses the alerts that planned work causes
     */
    record Hold(Terms terms, boolean silencing) implements OperatorOverride {

        /**
         * Returns whether this is a hold on everything. It cannot be forced, and only an {@link OverrideRelease} ends
         * it early.
         */
        public boolean coversEverything() {
            return subject().equals(Subject.everything());
        }

        /**
         * Returns whether an operator command forces this hold. A command can force only a hold that existed when it
         * was issued.
         */
        public boolean isForcedBy(Mandate mandate) {
            return !coversEverything() && mandate.waived().contains(GateName.HOLD)
                    && !setAt().isAfter(mandate.givenAt());
        }
    }

    /** Suppresses alerts. Its subject is the subject of an alert, or a set of label matchers. */
    record Silence(Terms terms) implements OperatorOverride {

        /**
         * Returns whether this silence covers the subject. A silence on a cluster also covers all alerts about its
         * nodes.
         */
        public boolean silences(String alertSubject) {
            return covers(alertSubject) || alertSubject.startsWith(subject() + "/");
        }
    }

    /**
     * An arming or a disarming, which ends or starts a dry run. Its subject is a cluster, a service or everything,
     * optionally restricted to one action.
     */
    sealed interface Mode extends OperatorOverride {

        /** Returns the subject without the action. */
        default Subject name() {
            return subject().withoutAction();
        }

        /**
         * Returns whether the override covers this action on the cluster or service with this name. It may name the
         * action, or cover all actions.
         */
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
     * The fields that all overrides share.
     *
     * @param id distinguishes overrides of the same kind on the same subject; null if another program gave none
     * @param setAt the append time of the record. Until the record is appended, this is the time on the sender's clock
     */
    record Terms(@Nullable String id, Subject subject, Author by, String reason, Instant setAt, Expiry expiry) {

        public Terms {
            reason = Printable.reason(reason);
        }
    }

    /** The kind of an override, as named in keys, in JSON and on the command line. */
    enum Kind {
        HOLD, SILENCE, ARM, DISARM;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Parses the subject of an override of this kind. */
        public Subject subject(String text) {
            return this == ARM || this == DISARM ? Subject.parseWithAction(text) : Subject.parse(text);
        }

        /** Creates an override of this kind. A hold that is created here suppresses no alerts. */
        public OperatorOverride with(Terms terms) {
            return switch (this) {
                case HOLD -> new Hold(terms, false);
                case SILENCE -> new Silence(terms);
                case ARM -> new Arm(terms);
                case DISARM -> new Disarm(terms);
            };
        }
    }

    /**
     * Reconstructs an override that this version cannot decode from its record key. It lasts until an operator releases
     * it.
     *
     * @return empty if the kind is unknown too. Also empty for ARM, because an unreadable record must not allow
     *     anything
     */
    static Optional<OperatorOverride> unreadable(String key, Instant appendedAt) {
        return OverrideKeys.kind(key)
                .filter(kind -> kind != Kind.ARM)
                .map(kind -> kind.with(new Terms(OverrideKeys.id(key), OverrideKeys.subject(key), Author.UNKNOWN,
                        "the record of this override can't be decoded", appendedAt, Expiry.never())));
    }

    /**
     * Returns the override that keeps everything in dry run after overrides were lost, until an operator has checked
     * them.
     */
    static OperatorOverride afterLoss(String evidence, Instant now) {
        return new Disarm(new Terms(OverrideKeys.AFTER_LOSS_ID, Subject.everything(), Author.EVENKEEL, evidence, now,
                Expiry.never()));
    }

    /** Returns the hold that stops everything until the direction of replication is confirmed. */
    static OperatorOverride untilDirectionIsKnown(Instant now) {
        return new Hold(new Terms(OverrideKeys.DIRECTION_UNKNOWN_ID, Subject.everything(), Author.EVENKEEL,
                "Evenkeel has started without its state, and the direction of replication is not confirmed yet", now,
                Expiry.never()), false);
    }

    /** Returns the hold that stops everything because the clusters have seen a newer data directory. */
    static OperatorOverride onOutdatedDirectory(String evidence, Instant now) {
        return new Hold(new Terms(OverrideKeys.DIRECTORY_OUTDATED_ID, Subject.everything(), Author.EVENKEEL, evidence,
                now, Expiry.never()), false);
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

    /** Returns the expiry time, or empty if only an operator can end the override. */
    default Optional<Instant> expiresAt() {
        return terms().expiry().end();
    }

    /** Returns the lifetime, or empty if only an operator can end the override. */
    default Optional<Duration> lasting() {
        return expiresAt().map(end -> Duration.between(setAt(), end));
    }

    @Override
    default String key() {
        return OverrideKeys.of(kind(), subject(), id());
    }

    default boolean activeAt(Instant now) {
        return expiresAt().map(now::isBefore).orElse(true);
    }

    default boolean covers(String name) {
        return subject().equals(Subject.everything()) || subject().toString().equals(name);
    }

    /** Returns a copy whose lifetime starts at the append time, because the sender's clock may be wrong. */
    default OperatorOverride appendedAt(Instant time) {
        return withTimes(time, Expiry.after(time, lasting()));
    }

    default OperatorOverride withTimes(Instant setAt, Expiry expiry) {
        var next = new Terms(id(), subject(), by(), reason(), setAt, expiry);
        return this instanceof Hold hold ? new Hold(next, hold.silencing()) : kind().with(next);
    }

}
