package io.evenkeel.events;

/**
 * Gives rules the current time. Each {@code run} process appends one to every partition of {@code probe-results} and
 * {@code decision-inputs} once a second. The time is the record's append time.
 *
 * @param writer the process that wrote it, for information only
 * @param sequence counts up from 1 within a writer
 * @param policy the newest policy that the writer knows
 */
public record Tick(String writer, long sequence, PolicyPointer policy) {

    /**
     * Refers to a policy. Because ticks carry it, a replay applies each policy from the same record on. The policy with
     * the highest offset is in force.
     *
     * @param revision hash of the policy; empty when none is known
     * @param offset of the policy in {@code policies}; -1 when none is known
     */
    public record PolicyPointer(String revision, long offset) {
        public static final PolicyPointer NONE = new PolicyPointer("", -1);
    }

    /** From a writer that knows no policy. */
    public Tick(String writer, long sequence) {
        this(writer, sequence, PolicyPointer.NONE);
    }
}
