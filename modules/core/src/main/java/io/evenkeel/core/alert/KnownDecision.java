package io.evenkeel.core.alert;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Times;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What was decided last about a replacement or a failover, and what came of the last attempt.
 *
 * @param blocks the gates that did not pass
 * @param attempt what an operator should know about the last attempt; null if there was none
 */
public record KnownDecision(String incident, Verdict verdict, List<GateAnswer> blocks, @Nullable String attempt) {

    /** Their time is up to a person. */
    private static final Set<GateName> ORDERS = Set.of(GateName.BRAKE, GateName.HOLD);

    public KnownDecision {
        blocks = List.copyOf(blocks);
    }

    static KnownDecision of(ActionVerdict decision, @Nullable String attempt) {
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

    /** Whether the state of the cluster is a reason to move traffic. */
    boolean hasEvidence() {
        return blocks.stream().noneMatch(block -> block.gate() == GateName.EVIDENCE);
    }

    /** Whether only a vote that may be on its way keeps traffic from moving. */
    boolean awaitsVotes() {
        return !lasting().isEmpty() && lasting().stream()
                .allMatch(block -> block.gate() == GateName.VOTES || block.gate() == GateName.WITNESS);
    }

    /** Whether the gate catch-up blocks. */
    boolean lacksData() {
        return blocks.stream().anyMatch(block -> block.gate() == GateName.CATCH_UP);
    }

    /** Blocks that time alone does not end, or not soon. */
    List<GateAnswer> lasting() {
        return blocks.stream().filter(GateAnswer::blocks).toList();
    }

    /** When the action follows, if no block lasts: such as {@code at 20:37 UTC}. */
    String when(Instant now) {
        return notBefore().map(time -> "at " + Times.minute(time, now)).orElse("soon");
    }

    /** The same decision, blocked by something that only a {@code run} process knows. */
    KnownDecision blockedBy(String reason) {
        var block = new GateAnswer(GateName.UNKNOWN, GateAnswer.Answer.NO, reason);
        return new KnownDecision(incident, Verdict.WAIT, Stream.concat(lasting().stream(), Stream.of(block)).toList(),
                attempt);
    }

    /** False if a person has disarmed Evenkeel: an alert must then name that person. */
    static boolean isOnlyDryRun(GateAnswer block) {
        return block.gate().isDryRun() && block.remedies().stream().noneMatch(Remedy.Release.class::isInstance);
    }

    static boolean isOrder(GateAnswer block) {
        return ORDERS.contains(block.gate());
    }

    /** When time alone has ended all blocks that it can end; empty if there are none. */
    private Optional<Instant> notBefore() {
        return blocks.stream()
                .filter(block -> !block.blocks())
                .flatMap(block -> Stream.ofNullable(block.nextCheckAt()))
                .max(Comparator.naturalOrder());
    }
}
