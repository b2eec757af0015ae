package io.evenkeel.core.decision.event;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One gate's answer.
 *
 * @param detail what it found, such as {@code 1 of 2 other data nodes UP}, and for a gate that blocks what a person can
 *     do
 * @param nextCheckAt when time alone may change the answer; null when it does not
 * @param remedies the orders with which a person ends the block, in turn; empty if no order does
 * @param lacksData whether the facts that the gate needs are missing or too old
 */
public record GateAnswer(GateName gate, Answer answer, String detail, @Nullable Instant nextCheckAt,
        List<Remedy.Order> remedies, boolean lacksData) {

    public enum Answer {
        YES,
        /** Passes without data, because facts are optional. */
        SKIPPED,
        /** Not now: time, new data or a person may change it. */
        WAIT,
        NO
    }

    /** A detail may list what an agent has sent, and all answers must fit in one record. */
    private static final int LONGEST_DETAIL = 4_000;

    public GateAnswer {
        detail = detail.length() > LONGEST_DETAIL ? detail.substring(0, LONGEST_DETAIL) : detail;
        remedies = List.copyOf(remedies);
    }

    /** An answer that time alone does not change. */
    public GateAnswer(GateName gate, Answer answer, String detail) {
        this(gate, answer, detail, null);
    }

    /** An answer that no order changes. */
    public GateAnswer(GateName gate, Answer answer, String detail, @Nullable Instant nextCheckAt) {
        this(gate, answer, detail, nextCheckAt, List.of(), false);
    }

    public GateAnswer endedBy(Remedy.Order remedy) {
        return endedBy(List.of(remedy));
    }

    public GateAnswer endedBy(List<Remedy.Order> next) {
        return new GateAnswer(gate, answer, detail, nextCheckAt, next, lacksData);
    }

    public static GateAnswer yes(GateName gate, String detail) {
        return new GateAnswer(gate, Answer.YES, detail);
    }

    public static GateAnswer notYet(GateName gate, String detail) {
        return new GateAnswer(gate, Answer.WAIT, detail);
    }

    public static GateAnswer waitUntil(@Nullable Instant time, GateName gate, String detail) {
        return new GateAnswer(gate, Answer.WAIT, detail, time);
    }

    public static GateAnswer no(GateName gate, String detail) {
        return new GateAnswer(gate, Answer.NO, detail);
    }

    /** The gate blocks without data, because facts are required. */
    public static GateAnswer noData(GateName gate, String why) {
        return new GateAnswer(gate, Answer.WAIT, "no data: " + why, null, List.of(), true);
    }

    /** The gate passes without data, because facts are optional. */
    public static GateAnswer skipped(GateName gate, String why) {
        return new GateAnswer(gate, Answer.SKIPPED, "no data: " + why + "; skipped, facts are optional", null,
                List.of(), true);
    }

    /** Traffic is already being moved. */
    public static GateAnswer switchInProgress() {
        return notYet(GateName.ACTIVE_CLUSTER, "a switch is in progress");
    }

    /** It is not known which cluster has the traffic. */
    public static GateAnswer activeClusterUnknown(String why) {
        return new GateAnswer(GateName.ACTIVE_CLUSTER, Answer.WAIT, why, null, List.of(), true);
    }

    /** The gate waits for only two reasons: {@link #switchInProgress} and {@link #activeClusterUnknown}. */
    public boolean isSwitchInProgress() {
        return gate == GateName.ACTIVE_CLUSTER && answer == Answer.WAIT && !lacksData;
    }

    public boolean isYes() {
        return answer == Answer.YES || answer == Answer.SKIPPED;
    }

    /** It passed only because facts are optional: there was no data. */
    public boolean isSkipped() {
        return answer == Answer.SKIPPED;
    }

    /** The verdict if this is the first gate that does not pass. */
    public Verdict verdict() {
        if (gate.isDryRun()) {
            return Verdict.DRY_RUN;
        }
        return answer == Answer.WAIT ? Verdict.WAIT : Verdict.REFUSE;
    }

    /** Whether it does not pass, and time alone will not change that soon. */
    public boolean blocks() {
        return !isYes() && switch (gate) {
            // They usually pass within a minute. If HEALTH stays behind, that has a page of its own.
            case INPUT_LAG, ALLOCATION -> lacksData;
            case BRAKE, HOLD, FAIL_OVER_COOL_DOWN -> true;
            default -> answer == Answer.NO || nextCheckAt == null;
        };
    }

    /** The one word that people see: {@code passes}, {@code waits} or {@code blocks}. */
    public String effect() {
        if (isYes()) {
            return "passes";
        }
        return blocks() ? "blocks" : "waits";
    }

    /** See {@link GateName#rule}. */
    public String rule() {
        return gate.rule();
    }
}
