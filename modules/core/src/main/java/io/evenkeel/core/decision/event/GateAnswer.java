package io.evenkeel.core.decision.event;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating one gate.
 *
 * @param detail what the gate found, such as {@code 1 of 2 other data nodes UP}. If the gate blocks, it also says what
 *     an operator can do
 * @param nextCheckAt when time alone may change the result; null if it cannot
 * @param remedies the commands that an operator can run, in this order, to unblock the gate; empty if there are none
 * @param lacksData whether the facts that the gate needs are missing or too old
 */
public record GateAnswer(GateName gate, Answer answer, String detail, @Nullable Instant nextCheckAt,
        List<Remedy.ForGate> remedies, boolean lacksData) {

    public enum Answer {
        YES,
        /** The gate lacks the cluster facts that it needs, and passes because the policy makes facts optional. */
        SKIPPED,
        /** The gate defers the action. Time, new data or an operator may change the result. */
        WAIT,
        NO
    }

    /**
     * The maximum number of characters in a detail. A detail may include text from an agent, and the results of all
     * gates must fit in one record.
     */
    private static final int LONGEST_DETAIL = 4_000;

    public GateAnswer {
        detail = detail.length() > LONGEST_DETAIL ? detail.substring(0, LONGEST_DETAIL) : detail;
        remedies = List.copyOf(remedies);
    }

    /** Creates a result that time alone does not change. */
    public GateAnswer(GateName gate, Answer answer, String detail) {
        this(gate, answer, detail, null);
    }

    /** Creates a result that has no remedy. */
    public GateAnswer(GateName gate, Answer answer, String detail, @Nullable Instant nextCheckAt) {
        this(gate, answer, detail, nextCheckAt, List.of(), false);
    }

    public GateAnswer endedBy(Remedy.ForGate remedy) {
        return endedBy(List.of(remedy));
    }

    public GateAnswer endedBy(List<Remedy.ForGate> next) {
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

    /** Returns the result of a gate that blocks because required facts are missing. */
    public static GateAnswer noData(GateName gate, String why) {
        return new GateAnswer(gate, Answer.WAIT, "no data: " + why, null, List.of(), true);
    }

    /** Returns the result of a gate that passes because the missing facts are optional. */
    public static GateAnswer skipped(GateName gate, String why) {
        return new GateAnswer(gate, Answer.SKIPPED, "no data: " + why + "; skipped, facts are optional", null,
                List.of(), true);
    }

    /** Returns the result of the {@code active-cluster} gate while traffic is already being moved. */
    public static GateAnswer switchInProgress() {
        return notYet(GateName.ACTIVE_CLUSTER, "a switch is in progress");
    }

    /** Returns the result of the {@code active-cluster} gate while it is unknown which cluster gets the traffic. */
    public static GateAnswer activeClusterUnknown(String why) {
        return new GateAnswer(GateName.ACTIVE_CLUSTER, Answer.WAIT, why, null, List.of(), true);
    }

    /**
     * Returns whether the {@code active-cluster} gate defers because a switch is in progress
     * ({@link #switchInProgress}). Its only other reason to defer is {@link #activeClusterUnknown}.
     */
    public boolean isSwitchInProgress() {
        return gate == GateName.ACTIVE_CLUSTER && answer == Answer.WAIT && !lacksData;
    }

    public boolean isYes() {
        return answer == Answer.YES || answer == Answer.SKIPPED;
    }

    /** Returns the first of these results that does not pass, as {@code gate: detail}. Empty if all of them pass. */
    public static Optional<String> describeFirstBlocking(List<GateAnswer> answers) {
        for (var answer : answers) {
            if (!answer.isYes()) {
                return Optional.of(answer.gate() + ": " + answer.detail());
            }
        }
        return Optional.empty();
    }

    /** Returns whether the gate had no data, and passed only because facts are optional. */
    public boolean isSkipped() {
        return answer == Answer.SKIPPED;
    }

    /** Returns the verdict that follows if this is the first gate that does not pass. */
    public Verdict verdict() {
        if (gate.isDryRun()) {
            return Verdict.DRY_RUN;
        }
        return answer == Answer.WAIT ? Verdict.WAIT : Verdict.REFUSE;
    }

    /** Returns whether the gate does not pass, and time alone will not change that soon. */
    public boolean blocks() {
        return !isYes() && switch (gate) {
            // These gates usually pass within a minute. A separate alert pages if HEALTH stays behind.
            case INPUT_LAG, ALLOCATION -> lacksData;
            case CIRCUIT_BREAKER, HOLD, FAIL_OVER_COOL_DOWN -> true;
            default -> answer == Answer.NO || nextCheckAt == null;
        };
    }

    /** Returns the word that is displayed for this result: {@code passes}, {@code waits} or {@code blocks}. */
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
