package io.evenkeel.core.decision.event;

import java.time.Instant;

/**
 * One gate's answer.
 *
 * @param gate the gate's name, such as {@code hold} or {@code act-after}
 * @param detail what it found, such as {@code 1 of 2 other data nodes UP}, and for a gate that blocks what a person can
 *     do
 * @param nextCheckAt when time alone may change the answer; {@link Instant#EPOCH} when it does not
 * @param command what a person types to end the block; empty if no command does
 */
public record GateAnswer(String gate, Answer answer, String detail, Instant nextCheckAt, String command) {

    private static final String NO_DATA = "no data: ";

    public enum Answer {
        YES,
        /** Not now: time, new data or a person may change it. */
        WAIT,
        NO
    }

    /** An answer that time alone does not change. */
    public GateAnswer(String gate, Answer answer, String detail) {
        this(gate, answer, detail, Instant.EPOCH);
    }

    /** An answer that no command changes. */
    public GateAnswer(String gate, Answer answer, String detail, Instant nextCheckAt) {
        this(gate, answer, detail, nextCheckAt, "");
    }

    public GateAnswer endedBy(String next) {
        return new GateAnswer(gate, answer, detail, nextCheckAt, next);
    }

    public static GateAnswer yes(String gate, String detail) {
        return new GateAnswer(gate, Answer.YES, detail);
    }

    public static GateAnswer notYet(String gate, String detail) {
        return new GateAnswer(gate, Answer.WAIT, detail);
    }

    public static GateAnswer waitUntil(Instant time, String gate, String detail) {
        return new GateAnswer(gate, Answer.WAIT, detail, time);
    }

    public static GateAnswer no(String gate, String detail) {
        return new GateAnswer(gate, Answer.NO, detail);
    }

    /** The gate passes without data, because facts are optional. */
    public static GateAnswer skipped(String gate, String why) {
        return yes(gate, NO_DATA + why + "; skipped, facts are optional");
    }

    public boolean isYes() {
        return answer == Answer.YES;
    }

    /** It passed only because facts are optional: there was no data. */
    public boolean isSkipped() {
        return isYes() && detail.startsWith(NO_DATA);
    }
}
