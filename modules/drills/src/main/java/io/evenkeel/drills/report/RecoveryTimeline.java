package io.evenkeel.drills.report;

import io.evenkeel.admin.PastEvent;
import io.evenkeel.admin.past.Approval;
import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.operator.OperatorCommand;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a failure was handled, reconstructed from the events in the topics.
 *
 * @param stages the stages that were reached, in chronological order
 * @param pages how often the person on call was paged
 * @param actions the number of changes that Evenkeel made in AWS
 */
public record RecoveryTimeline(List<Milestone> stages, int pages, int actions, List<Entry> timeline) {

    public static final RecoveryTimeline NONE = new RecoveryTimeline(List.of(), 0, 0, List.of());

    public enum Stage {
        DETECTED("Detected"),
        DECIDED("Decided"),
        ACTED("Acted"),
        NAME_MOVED("DNS has switched"),
        SERVED("A client is served"),
        HEALTHY("Fully healthy");

        private final String title;

        Stage(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /**
     * When the recovery reached one of its stages.
     *
     * @param after the time since the fault
     */
    public record Milestone(Stage stage, Duration after) {}

    /** @param source such as {@code Decision} */
    public record Entry(Duration after, String source, String text) {}

    /**
     * Reconstructs the handling of a failure from past events.
     *
     * @param events oldest first
     * @param names the clusters and services whose events are included
     * @param faultAt the start of the fault, by the broker's clock
     * @param wayBackAt the start of the failback, or null if it has not begun. Later decisions and actions are not
     *     stages of the recovery
     */
    public static RecoveryTimeline of(List<PastEvent> events, Set<String> names, Instant faultAt,
            @Nullable Instant wayBackAt) {
        var stages = new EnumMap<Stage, Duration>(Stage.class);
        var timeline = new ArrayList<Entry>();
        var pages = new HashSet<String>();
        var lost = new HashSet<ClusterId>();
        int actions = 0;
        for (var past : relevant(events, names)) {
            var after = Duration.between(faultAt, past.at()).truncatedTo(ChronoUnit.MILLIS);
            // If Evenkeel did not move the traffic itself, adopting the move counts as the detection.
            boolean isAdoption =
                    stages.isEmpty() && past.event() instanceof FailoverTransition move && !move.isSwitching();
            var stage = isAdoption ? Optional.of(Stage.DETECTED) : stage(past.event());
            if (past.event() instanceof ClusterTransition cluster) {
                if (cluster.to() == ClusterState.HEALTHY) {
                    lost.remove(cluster.cluster());
                } else if (stage.isPresent()) {
                    lost.add(cluster.cluster());
                }
            }
            // The stage HEALTHY is the last return to health, and only if no cluster is lost then or later.
            if (stage.isPresent() && (stage.get() == Stage.HEALTHY || stage.get() == Stage.DETECTED)) {
                stages.remove(Stage.HEALTHY);
            }
            boolean isBeforeFailback = wayBackAt == null || past.at().isBefore(wayBackAt);
            if (stage.isPresent() && (stage.get() == Stage.HEALTHY ? lost.isEmpty() : isBeforeFailback)) {
                stages.putIfAbsent(stage.get(), after);
            }
            actions += stage.equals(Optional.of(Stage.ACTED)) ? 1 : 0;
            if (past.event() instanceof Notification sent && isPage(sent)
                    && pages.add(sent.incident() + "#" + sent.page())) {
                timeline.add(new Entry(after, "Page", sent.title()));
            }
            entry(past.event(), after).ifPresent(timeline::add);
            describeData(past.event()).ifPresent(data -> timeline.add(new Entry(after, "Data", data)));
        }
        var milestones =
                stages.entrySet().stream().map(reached -> new Milestone(reached.getKey(), reached.getValue())).toList();
        return NONE.with(milestones, timeline, pages.size(), actions);
    }

    /** Selects the events about these subjects. If a whole cluster fails, node events are omitted as noise. */
    private static List<PastEvent> relevant(List<PastEvent> events, Set<String> names) {
        var own = events.stream()
                .filter(past -> subjects(past.event()).anyMatch(subject -> names.contains(subject.toString())))
                .toList();
        boolean clusterFails = own.stream()
                .anyMatch(past -> past.event() instanceof ClusterTransition cluster
                        && cluster.to() == ClusterState.FAILED);
        return own.stream().filter(past -> !clusterFails || !isAboutNodes(past.event())).toList();
    }

    private static boolean isAboutNodes(Object event) {
        return event instanceof NodeTransition || event instanceof Stop || (event instanceof ActionVerdict verdict
                && verdict.action() == Action.REPLACE_INSTANCE && verdict.requestId() == null);
    }

    /** Adds the stages and timeline entries that only the drill itself has observed. */
    public RecoveryTimeline with(List<Milestone> moreStages, List<Entry> moreEntries) {
        return with(moreStages, moreEntries, pages, actions);
    }

    private RecoveryTimeline with(List<Milestone> moreStages, List<Entry> moreEntries, int allPages, int allActions) {
        return new RecoveryTimeline(
                Stream.concat(stages.stream(), moreStages.stream())
                        .sorted(Comparator.comparing(Milestone::after))
                        .toList(),
                allPages, allActions,
                Stream.concat(timeline.stream(), moreEntries.stream())
                        .sorted(Comparator.comparing(Entry::after))
                        .toList());
    }

    private static boolean isPage(Notification sent) {
        return sent.kind().isIncident() && sent.severity() == Alert.Severity.PAGE && sent.firing() > 0;
    }

    /** Returns the clusters and services that an event is about. An event about a node counts for its cluster. */
    private static Stream<Subject> subjects(Object event) {
        return switch (event) {
            case NodeTransition node -> Stream.of(Subject.of(node.node().cluster()));
            case ClusterTransition cluster -> Stream.of(Subject.of(cluster.cluster()));
            case FailoverTransition move -> Stream.of(Subject.of(move.service()));
            case Decision decision -> Stream.of(Subject.parse(decision.subject()).withoutNode());
            case ActionOutcome outcome ->
                IncidentId.parse(outcome.request().incident()).map(IncidentId::owner).stream();
            case Alert alert ->
                Stream.of(alert.label(Labels.CLUSTER), alert.label(Labels.SERVICE)).map(Subject.Named::new);
            case Notification sent -> sent.alerts().stream().flatMap(RecoveryTimeline::subjects);
            case OperatorCommand operatorCommand ->
                Approval.of(operatorCommand).map(given -> Subject.parse(given.subject()).withoutNode()).stream();
            default -> Stream.empty();
        };
    }

    private static Optional<Stage> stage(Object event) {
        return Optional.ofNullable(switch (event) {
            case NodeTransition node -> switch (node.to()) {
                case DOWN, UNREACHABLE, DRAINING -> Stage.DETECTED;
                case RETIRED -> node.from() == NodeState.UP || node.from() == NodeState.SUSPECT ? Stage.DETECTED : null;
                case UP -> node.from() == NodeState.SUSPECT ? null : Stage.HEALTHY;
                case JOINING, SUSPECT, RECOVERING, FLAPPING, UNKNOWN -> null;
            };
            case ClusterTransition cluster -> switch (cluster.to()) {
                case FAILED, OVERLOADED, QUORUM_LOST -> Stage.DETECTED;
                case HEALTHY -> Stage.HEALTHY;
                case DEGRADED, UNKNOWN, RETIRED -> null;
            };
            case ActionVerdict verdict when verdict.verdict() == Verdict.ACT -> Stage.DECIDED;
            case OperationProgress progress when progress.status() == OperationProgress.Status.DONE
                    && progress.step() == OperationStep.AWAITING_CLIENTS ->
                Stage.NAME_MOVED;
            case Alert alert when !alert.fires() -> Stage.HEALTHY;
            case ActionOutcome outcome when outcome.status().isEffective()
                    && !(outcome.request().command() instanceof Command.ClusterTask) ->
                Stage.ACTED;
            default -> null;
        });
    }

    /** Returns what the new cluster had when a move was decided. Later, replication no longer shows what it lacked. */
    private static Optional<String> describeData(Object event) {
        if (!(event instanceof ActionVerdict verdict) || verdict.verdict() != Verdict.ACT) {
            return Optional.empty();
        }
        return verdict.gates()
                .stream()
                .filter(gate -> gate.gate() == GateName.CATCH_UP)
                .map(GateAnswer::detail)
                .findFirst();
    }

    private static Optional<Entry> entry(Object event, Duration after) {
        return Optional.ofNullable(switch (event) {
            case NodeTransition node when node.from() != node.to() && stage(node).isPresent() ->
                new Entry(after, "Node", node.node() + " is " + node.to() + ": " + node.reason());
            case ClusterTransition cluster when cluster.from() != cluster.to() ->
                new Entry(after, "Cluster", cluster.cluster() + " is " + cluster.to() + ": " + cluster.reason());
            case FailoverTransition move when !move.isSwitching() ->
                new Entry(after, "Traffic", move.service() + " is served by " + move.active());
            case Decision decision ->
                new Entry(after, "Decision", decision.subject() + ": " + decision.result() + ", " + decision.reason());
            case OperatorCommand operatorCommand ->
                Approval.of(operatorCommand).map(given -> new Entry(after, "Approval", given.text())).orElse(null);
            case ActionOutcome outcome when outcome.status().isEnd()
                    && outcome.status() != ActionOutcome.Status.POSTPONED ->
                new Entry(after, "Action", outcome.status() + ": " + outcome.detail());
            default -> null;
        });
    }
}
