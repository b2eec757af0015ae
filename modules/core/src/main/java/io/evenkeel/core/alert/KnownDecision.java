package io.evenkeel.core.alert;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.text.Times;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What was decided last about a replacement or a failover, and what came of the last attempt.
 *
 * @param blocks the gates that did not pass
 * @param attempt what an operator should know about the last attempt; empty if there was none
 */
public record KnownDecision(String incident, Verdict verdict, List<GateAnswer> blocks, String attempt) {

    /** Their time is up to a person. */
    private static final Set<GateName> ORDERS = Set.of(GateName.BRAKE, GateName.HOLD);

    /** They usually pass within a minute. If HEALTH stays behind, that has a page of its own. */
    private static final Set<GateName> BRIEF = Set.of(GateName.INPUT_LAG, GateName.ALLOCATION);

    public KnownDecision {
        blocks = List.copyOf(blocks);
    }

    static KnownDecision of(ActionVerdict decision, String attempt) {
        var blocks = decision.gates().stream().filter(gate -> !gate.isYes()).toList();
        boolean isUnexplained = blocks.isEmpty() && decision.verdict() != Verdict.ACT;
        return new KnownDecision(decision.incident(), decision.verdict(),
                isUnexplained
                        ? List.of(new GateAnswer(GateName.UNKNOWN, GateAnswer.Answer.NO, decision.reason()))
                        : blocks,
                attempt);
    }

    KnownDecision attempted(String detail) {
        return new KnownDecision(incident, verdict, blocks, detail);
    }

    /** Blocks that time alone does not end. */
    List<GateAnswer> lasting() {
        return blocks.stream().filter(block -> !isTimed(block) && !isBrief(block)).toList();
    }

    private static boolean isBrief(GateAnswer block) {
        return BRIEF.contains(block.gate()) && !block.lacksData();
    }

    /** When the action follows, if no block lasts: such as {@code at 20:37 UTC}. */
    String when(Instant now) {
        return notBefore().equals(Instant.EPOCH) ? "soon" : "at " + Times.minute(notBefore(), now);
    }

    /** The same decision, blocked by something that only a {@code run} process knows. */
    KnownDecision blockedBy(String reason) {
        var block = new GateAnswer(GateName.UNKNOWN, GateAnswer.Answer.NO, reason);
        return new KnownDecision(incident, Verdict.WAIT, Stream.concat(lasting().stream(), Stream.of(block)).toList(),
                attempt);
    }

    static boolean isOrder(GateAnswer block) {
        return ORDERS.contains(block.gate());
    }

    private static boolean isTimed(GateAnswer block) {
        return block.answer() == GateAnswer.Answer.WAIT && block.nextCheckAt().isAfter(Instant.EPOCH)
                && !isOrder(block);
    }

    /** When time alone has ended all blocks that it can end; {@link Instant#EPOCH} if there are none. */
    private Instant notBefore() {
        return blocks.stream()
                .filter(KnownDecision::isTimed)
                .map(GateAnswer::nextCheckAt)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }
}
