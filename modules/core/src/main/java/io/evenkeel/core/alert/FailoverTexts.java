package io.evenkeel.core.alert;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * What happens about a service that is down: it fails over now, later, or not until a person acts.
 *
 * @param isMoving whether traffic moves without a person
 * @param shortSentence the sentence without its condition, if it has one
 * @param next ends the first block, or moves traffic by hand. A change of the plan is sent as an update only if it has
 *     one
 */
record FailoverTexts(boolean isMoving, String sentence, String shortSentence, List<String> lines,
        List<? extends Remedy> next) {

    FailoverTexts(boolean isMoving, String sentence, List<String> lines, List<? extends Remedy> next) {
        this(isMoving, sentence, sentence, lines, next);
    }

    /** What clients feel, and what happens about it. Leaves out the condition if the title has no room for it. */
    String title(String impact) {
        String title = impact + ". " + sentence;
        return Alert.fittingTitle(title).equals(title) ? title : impact + ". " + shortSentence;
    }

    static FailoverTexts of(ServiceUse use, KnownCluster failed, Instant now) {
        if (use.decision().isEmpty()) {
            return new FailoverTexts(false, "Evenkeel has not decided yet what to do", List.of(),
                    List.of(AlertTexts.why(failed.cluster())));
        }
        var decision = use.decision().get();
        var lines = new ArrayList<String>();
        if (decision.attempt() != null) {
            lines.add(decision.attempt());
        }
        if (decision.verdict() == Verdict.ACT) {
            return new FailoverTexts(true, "Evenkeel moves its traffic to " + use.other() + " now", lines, List.of());
        }
        var lasting = decision.lasting();
        if (lasting.stream().anyMatch(GateAnswer::isSwitchInProgress)) {
            return new FailoverTexts(true, "A switch to " + use.other() + " is in progress", lines, List.of());
        }
        if (lasting.isEmpty()) {
            // A hold of the service would also end the fallback of its searches.
            lines.add("To keep traffic on " + failed.cluster() + ": "
                    + CommandLine.of(new Remedy.Hold(Subject.of(failed.cluster()))));
            String move = "Traffic moves to " + use.other() + " " + decision.when(now);
            return new FailoverTexts(true, move + ", unless " + failed.cluster() + " recovers", move, lines,
                    List.of(AlertTexts.why(failed.cluster())));
        }
        return blocked(use, decision, lasting, lines);
    }

    private static FailoverTexts blocked(ServiceUse use, KnownDecision decision, List<GateAnswer> lasting,
            List<String> lines) {
        var first = lasting.getFirst();
        String sentence = "Traffic is NOT moved: " + phrase(first, use);
        if (hasMoved(first) && use.otherState() == ClusterState.HEALTHY) {
            sentence += ". Move it back to " + use.other();
            lines.add(use.other() + " works, but lacks the data that came after the failover");
        } else if (first.gate() == GateName.FAIL_OVER_COOL_DOWN) {
            lines.add("Cool-down: " + first.detail());
        } else if (first.gate() == GateName.WITNESS) {
            sentence = "Evenkeel does NOT move traffic: " + first.detail();
            lines.add("If only the link is cut, clients are still served. If the Region is dead and the records have"
                    + " Route 53's own checks, these move traffic");
        } else if (first.gate() == GateName.APPROVAL) {
            lines.add("Before you approve, check that applications cannot reach the cluster either");
        } else if (KnownDecision.isOrder(first) && lasting.size() == 1) {
            lines.add("The command ends the " + first.gate() + ". Evenkeel then waits for the failover delay,"
                    + " and moves traffic to " + use.other());
        }
        lasting.stream().filter(block -> block.gate() == GateName.CATCH_UP).map(GateAnswer::detail).forEach(lines::add);
        if (!hasMoved(first)) {
            lasting.stream()
                    .skip(1)
                    .forEach(block -> lines.add("Also blocked by: " + phrase(block, use)
                            + (block.remedies().isEmpty()
                                    ? ""
                                    : ". To end that: " + CommandLine.of(block.remedies()))));
        }

        return new FailoverTexts(false, sentence, lines,
                first.remedies().isEmpty()
                        ? List.of(new Remedy.ExplainIncident(decision.incident()))
                        : first.remedies());
    }

    /** The same gate also waits while it is unknown where traffic goes. */
    private static boolean hasMoved(GateAnswer block) {
        return block.gate() == GateName.ACTIVE_CLUSTER && block.answer() == GateAnswer.Answer.NO;
    }

    private static String phrase(GateAnswer block, ServiceUse use) {
        return switch (block.gate()) {
            case RULE_ERROR -> "Evenkeel has an internal error";
            case ACTIVE_CLUSTER -> hasMoved(block) ? "Evenkeel has moved it once already" : block.detail();
            case STANDBY -> use.other() + " is "
                    + (use.otherState() == ClusterState.HEALTHY
                            ? "not healthy for long enough"
                            : use.otherState().toString());
            // Its detail does not fit into a title, and has numbers that change.
            case CATCH_UP -> use.other() + " may lack data";
            case FAIL_OVER_COOL_DOWN -> "the last failover was too recent";
            case APPROVAL -> "it waits for your approval";
            case ARMED ->
                KnownDecision.isOnlyDryRun(block) ? "Evenkeel is in dry run for " + use.service() : block.detail();
            default -> block.detail();
        };
    }
}
