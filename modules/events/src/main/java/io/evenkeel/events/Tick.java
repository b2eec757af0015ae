package io.evenkeel.events;

import io.evenkeel.core.time.Instants;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives rules the current time. Each {@code run} process appends one to every partition of {@code probe-results} and
 * {@code decision-inputs} once a second. The time is the record's append time.
 *
 * @param writer the process that wrote it, for information only
 * @param sequence counts up from 1 within a writer
 * @param policy the newest policy that the writer knows; null if it knows none
 * @param repeat id of a cluster whose states HEALTH must publish again; usually null
 */
public record Tick(String writer, long sequence, @Nullable PolicyPointer policy, @Nullable String repeat) {

    /**
     * Refers to a policy. Because ticks carry it, a replay applies each policy from the same record on. The policy with
     * the highest version is in force.
     *
     * @param revision hash of the policy
     * @param version append time of the policy in microseconds, plus its offset. An offset alone would start again at 0
     *     if the topic is recreated
     */
    public record PolicyPointer(String revision, long version) {

        /** For the record that completes a policy. */
        public static PolicyPointer of(String revision, Instant appendedAt, long offset) {
            return new PolicyPointer(revision, Instants.micros(appendedAt) + offset);
        }
    }

    /** A usual tick. */
    public Tick(String writer, long sequence, @Nullable PolicyPointer policy) {
        this(writer, sequence, policy, null);
    }

    /** From a writer that knows no policy. */
    public Tick(String writer, long sequence) {
        this(writer, sequence, null);
    }

    /** Its policy, if that replaces the one in force. */
    public Optional<PolicyPointer> policyAfter(@Nullable PolicyPointer inForce) {
        return Optional.ofNullable(policy).filter(own -> inForce == null || own.version() > inForce.version());
    }
}
