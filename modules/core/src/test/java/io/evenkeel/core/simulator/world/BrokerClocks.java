package io.evenkeel.core.simulator.world;

import java.time.Instant;

/** Jumps of the brokers' clocks, one at a time. Each is corrected later. Times are milliseconds. */
public final class BrokerClocks {

    /** Longer than {@code replaceAfter}. */
    public static final long LONGEST_JUMP = 6 * 60_000;

    /** So long after its correction, a jump may still show in the time of a record. */
    private static final long SHOWS_FOR = 2 * LONGEST_JUMP;

    private final EventQueue timeline;
    private final Periods wrong = new Periods();
    private long inputsAhead;

    BrokerClocks(EventQueue timeline) {
        this.timeline = timeline;
    }

    public boolean areWrong() {
        return wrong.isNow();
    }

    /** @param inputs the jump of the broker that leads {@code decision-inputs} and the overrides */
    public void jump(long inputs) {
        wrong.begin(timeline.now());
        inputsAhead = inputs;
    }

    public void correct() {
        wrong.end(timeline.now());
        inputsAhead = 0;
    }

    /** The append time of {@code decision-inputs} and of overrides. */
    public Instant ofInputs() {
        return timeline.instant().plusMillis(inputsAhead);
    }

    /** By how much the time in a recent record may differ from the true time. */
    public long error() {
        return wrong.within(timeline.now() - SHOWS_FOR, timeline.now()) ? LONGEST_JUMP : 0;
    }
}
