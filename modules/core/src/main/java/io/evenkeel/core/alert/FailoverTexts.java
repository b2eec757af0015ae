package io.evenkeel.core.alert;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.ShellLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes the plan for a service that is down: it fails over now, later, or only after an operator acts.
 *
 * @param isMoving whether traffic moves automatically
 * @param shortSentence the sentence without its condition, for titles that would otherwise be too long
 * @param next the commands that clear the first blocking gate or move traffic manually. A change of plan is sent as an
 *     update only if it has a command
 */
record FailoverTexts(boolean isMoving, String sentence, String shortSentence, List<String> lines,
        List<? extends Remedy> next) {

    /** The maximum number of different plans that get a line, so that the lines after them still fit. */
    private static final int MAX_PLANS = 3;

    FailoverTexts(boolean isMoving, String sentence, List<String> lines, List<? extends Remedy> next) {
        this(isMoving, sentence, sentence, lines, next);
    }

    /** Joins the impact on clients and the plan into a title. Omits the condition if the title would be too long. */
    String title(String impact) {
        String title = impact + ". " + sentence;
        return Titles.fit(title).equals(title) ? title : impact + ". " + shortSentence;
    }

    /**
     * Combines the plans of the services on one cluster. The sentence is true for all of them. The lines and the
     * command are those of the {@linkplain #mostUrgent most urgent} service, and further lines give the plan of each
     * service.
     */
    static FailoverTexts together(List<ServiceUse> uses, Function<ServiceUse, FailoverTexts> plans) {
        var first = plans.apply(mostUrgent(uses, plans));
        if (uses.size() == 1) {
            return first;
        }
        var bySentence = uses.stream()
                .sorted(Comparator.comparing(use -> plans.apply(use).isMoving()))
                .collect(Collectors.groupingBy(use -> plans.apply(use).sentence(), LinkedHashMap::new,
                        Collectors.toList()));
        var lines = new ArrayList<String>();
        bySentence.forEach((sentence, same) -> lines.add(ServiceUse.names(same) + ": " + sentence));
        if (lines.size() > MAX_PLANS) {
            lines.subList(MAX_PLANS, lines.size()).clear();
            lines.add("For the other services, run: evenkeel status");
        }
        lines.addAll(first.lines());
        if (bySentence.size() == 1) {
            return new FailoverTexts(first.isMoving(), first.sentence(), first.shortSentence(), lines, first.next());
        }
        var moving = uses.stream().filter(use -> plans.apply(use).isMoving()).toList();
        var staying = uses.stream().filter(use -> !moving.contains(use)).toList();
        if (moving.isEmpty() || staying.isEmpty()) {
            return new FailoverTexts(staying.isEmpty(),
                    staying.isEmpty() ? "Traffic moves for each of them" : "Traffic is NOT moved", lines, first.next());
        }
        // The services that need an operator come first, because a title that is too long loses its end.
        String stays = "Traffic is NOT moved for " + Titles.services(staying);
        return new FailoverTexts(false, stays + ", but moves for " + Titles.services(moving), stays, lines,
                first.next());
    }

    /** Returns the first service whose traffic does not move, or the first of all if they all move. */
    static ServiceUse mostUrgent(List<ServiceUse> uses, Function<ServiceUse, FailoverTexts> plans) {
        return uses.stream().filter(use -> !plans.apply(use).isMoving()).findFirst().orElse(uses.getFirst());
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
        if (decision.approval() != null) {
            lines.add("Approval: " + decision.approval());
        }
        if (decision.verdict() == Verdict.ACT) {
            return new FailoverTexts(true, "Evenkeel moves its traffic to " + use.other() + " now", lines, List.of());
        }
        var lasting = decision.lasting();
        if (lasting.stream().anyMatch(GateAnswer::isSwitchInProgress)) {
            return new FailoverTexts(true, "A switch to " + use.other() + " is in progress", lines, List.of());
        }
        if (lasting.isEmpty() && use.keepsFailing() && decision.notBefore().isPresent()) {
            lines.add("Each recovery restarts the failover delay. Traffic moves to " + use.other()
                    + " only if this outage lasts");
            return new FailoverTexts(false, failed.cluster() + " keeps failing. Consider a switch", lines,
                    List.of(new Remedy.Switch(use.service(), use.other())));
        }
        if (lasting.isEmpty()) {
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
            lines.add(use.other() + " works, but lacks the data written after the failover");
        } else if (first.gate() == GateName.FAIL_OVER_COOL_DOWN) {
            lines.add("Cool-down: " + first.detail());
        } else if (first.gate() == GateName.WITNESS) {
            sentence = "Evenkeel does NOT move traffic: " + first.detail();
            lines.add(
                    "If only the network link is down, clients are still served. If the Region is dead and the records have"
                            + " Route 53 health checks, Route 53 moves traffic");
        } else if (first.gate() == GateName.APPROVAL) {
            lines.add("Before you approve, check that applications cannot reach the cluster either" + use.url()
                    .map(url -> ". On one of their hosts, this must get no response from Elasticsearch: curl -gkm 5 "
                            + ShellLine.quote(url))
                    .orElse(""));
            lines.add("If you approve, the writes that have not reached " + use.other() + " yet are missing there");
        } else if (KnownDecision.needsOperator(first) && lasting.size() == 1) {
            lines.add("If you release the " + first.gate() + ", Evenkeel waits for the failover delay,"
                    + " and moves traffic to " + use.other());
        }
        lasting.stream().filter(block -> block.gate() == GateName.CATCH_UP).map(GateAnswer::detail).forEach(lines::add);
        if (!hasMoved(first)) {
            lasting.stream()
                    .skip(1)
                    .forEach(block -> lines.add("Also blocked by: " + phrase(block, use)
                            + (block.remedies().isEmpty() ? "" : ". " + offer(block, use))));
        }
        if (first.gate() == GateName.CATCH_UP && !first.remedies().isEmpty()) {
            // Lists of alerts show the next command without the lines, so --force would appear without its cost.
            lines.add(offer(first, use));
            return new FailoverTexts(false, sentence, lines, List.of(new Remedy.CheckFailover(use.service())));
        }

        return new FailoverTexts(false, sentence, lines,
                first.remedies().isEmpty()
                        ? List.of(new Remedy.ExplainIncident(decision.incident()))
                        : first.remedies());
    }

    private static String offer(GateAnswer block, ServiceUse use) {
        return (block.gate() == GateName.CATCH_UP
                ? "To move traffic anyway, without the data that " + use.other() + " lacks: "
                : "To clear it: ") + CommandLine.of(block.remedies());
    }

    /**
     * Returns whether the {@code active-cluster} gate blocks because traffic has already moved. That gate only defers
     * if the active cluster is unknown.
     */
    private static boolean hasMoved(GateAnswer block) {
        return block.gate() == GateName.ACTIVE_CLUSTER && block.answer() == GateAnswer.Answer.NO;
    }

    private static String phrase(GateAnswer block, ServiceUse use) {
        return switch (block.gate()) {
            case RULE_ERROR -> "Evenkeel has an internal error";
            case ACTIVE_CLUSTER -> hasMoved(block) ? "Evenkeel has already moved it once" : block.detail();
            case STANDBY -> use.other() + " is "
                    + (use.otherState() == ClusterState.HEALTHY
                            ? "not healthy for long enough"
                            : use.otherState().toString());
            // The detail of the catch-up gate is too long for a title, and contains numbers that change.
            case CATCH_UP -> use.other() + " may lack data";
            // If the pre-flight check has found the cluster alive, the line about the attempt has the details.
            case ATTEMPTS ->
                block.detail().contains("(" + GateName.EVIDENCE + ":") ? "it may have just recovered" : block.detail();
            case FAIL_OVER_COOL_DOWN -> "the last failover was too recent";
            case APPROVAL -> "it waits for your approval";
            case ARMED ->
                KnownDecision.isOnlyDryRun(block) ? "Evenkeel is in dry run for " + use.service() : block.detail();
            default -> block.detail();
        };
    }

}
