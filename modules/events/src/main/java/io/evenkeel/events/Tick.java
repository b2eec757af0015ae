package io.evenkeel.events;

import io.evenkeel.core.time.Instants;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Gives rules the current time. Each {@code run} process appends one to every partition of {@code probe-results} and
 * {@code decision-inputs} once a second. The time is the record's append time.
 *
 * @param writer the process that wrote it, for information only
 * @param sequence counts up from 1 within a writer
 * @param policy the newest policy that the writer knows
 * @param repeat id of a cluster whose states HEALTH must publish again; usually null
 */
public record Tick(String writer, long sequence, PolicyPointer policy, @Nullable String repeat) {

    /**
     * Refers to a policy. Because ticks carry it, a replay applies each policy from the same record on. The policy with
     * the highest version is in force.
     *
     * @param revision hash of the policy; empty when none is known
     * @param version append time of the policy in microseconds, plus its offset; -1 when none is known. An offset alone
     *     would start again at 0 if the topic is recreated
     */
    public record PolicyPointer(String revision, long version) {
        public static final PolicyPointer NONE = new PolicyPointer("", -1);

        /** For the record that completes a policy. */
        public static PolicyPointer of(String revision, Instant appendedAt, long offset) {
            return new PolicyPointer(revision, Instants.micros(appendedAt) + offset);
        }
    }

    /** A usual tick. */
    public Tick(String writer, long sequence, PolicyPointer policy) {
        this(writer, sequence, policy, null);
    }

    /** From a writer that knows no policy. */
    public Tick(String writer, long sequence) {
        this(writer, sequence, PolicyPointer.NONE);
    }
}
