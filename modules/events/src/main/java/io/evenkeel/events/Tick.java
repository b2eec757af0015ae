package io.evenkeel.events;

import io.evenkeel.core.time.Instants;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A record that provides the current time to the rules, which never read a clock. Once per second, each {@code run}
 * process appends a tick to every partition of {@code probe-results} and {@code decision-inputs}. The time of a tick is
 * the append time of its record.
 *
 * @param writer the process that wrote the tick, for information only
 * @param sequence a counter that starts at 1 for each writer
 * @param policy the newest policy that the writer knows, or null if it knows none
 * @param repeat the ID of a cluster whose states the HEALTH application must publish again. Usually null
 */
public record Tick(String writer, long sequence, @Nullable PolicyPointer policy, @Nullable String repeat) {

    /**
     * A reference to a policy. Because ticks carry it, a replay switches to each policy at the same record as the
     * original run did. The policy with the highest version is in force.
     *
     * @param revision the hash of the policy
     * @param version the policy's append time in microseconds, plus its offset. The offset alone would restart at 0 if
     *     the topic were recreated
     */
    public record PolicyPointer(String revision, long version) {

        /** Creates a pointer from the position of the record that completes a policy. */
        public static PolicyPointer of(String revision, Instant appendedAt, long offset) {
            return new PolicyPointer(revision, Instants.micros(appendedAt) + offset);
        }
    }

    /** Creates a normal tick, which does not ask the HEALTH application to repeat any states. */
    public Tick(String writer, long sequence, @Nullable PolicyPointer policy) {
        this(writer, sequence, policy, null);
    }

    /** Creates a tick from a writer that knows no policy. */
    public Tick(String writer, long sequence) {
        this(writer, sequence, null);
    }

    /** Returns this tick's policy if it is newer than the policy in force. */
    public Optional<PolicyPointer> policyAfter(@Nullable PolicyPointer inForce) {
        return Optional.ofNullable(policy).filter(own -> inForce == null || own.version() > inForce.version());
    }
}
