package io.evenkeel.core.simulator.world;

import java.util.ArrayDeque;
import java.util.Deque;

/** Periods in which a condition was true. They may overlap, and old ones are dropped. Times are milliseconds. */
public final class Periods {

    /** Longer than the oldest evidence that a rule accepts. */
    private static final long KEPT = 2 * 3_600_000L;

    private record Period(long from, long to) {}

    private final Deque<Period> over = new ArrayDeque<>();
    private int open;
    private long openSince;

    public void begin(long now) {
        if (open++ == 0) {
            openSince = now;
        }
    }

    public void end(long now) {
        if (--open == 0) {
            over.addLast(new Period(openSince, now));
            while (!over.isEmpty() && over.peekFirst().to() < now - KEPT) {
                over.removeFirst();
            }
        }
        if (open < 0) {
            throw new IllegalStateException("a period ended that had not begun");
        }
    }

    public boolean isNow() {
        return open > 0;
    }

    /** Whether the condition was true at any moment of the span. */
    public boolean within(long from, long to) {
        if (open > 0 && openSince <= to) {
            return true;
        }
        for (var period : over) {
            if (period.from() <= to && period.to() >= from) {
                return true;
            }
        }
        return false;
    }
}
