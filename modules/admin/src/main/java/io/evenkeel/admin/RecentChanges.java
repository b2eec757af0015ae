package io.evenkeel.admin;

import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.admin.past.Approval;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import io.evenkeel.core.operator.OverrideRecord;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.events.PolicyRecord;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds the list of recent changes from transitions, overrides, notes, approvals, policies and completed actions.
 * Thread-safe.
 */
final class RecentChanges {

    private static final Duration PERIOD = Duration.ofHours(1);
    private static final int MAX_CHANGES = 100;
    /**
     * The maximum number of offsets to read from the end of each partition. It is much larger than
     * {@link #MAX_CHANGES}, because transaction markers also occupy offsets.
     */
    private static final long MAX_OFFSETS = 1_000;
    /**
     * The minimum time between two reads of the seven topics that changes come from. Reading them on each dashboard
     * refresh would delay the current states of clusters and services, which matter more.
     */
    private static final Duration READ_INTERVAL = Duration.ofSeconds(2);
    private static final Set<NodeState> PASSING = Set.of(NodeState.JOINING, NodeState.SUSPECT, NodeState.RECOVERING);

    private final Topics topics;
    private final EventLog log;
    private final InstantSource clock;
    private final Map<TopicSpec<?>, Map<Integer, Long>> positions = new HashMap<>();
    /** A set, because a failed read is retried and may return the same records again. */
    private final SortedSet<Change> changes =
            new TreeSet<>(Comparator.comparing(Change::at).reversed().thenComparing(Change::text));
    /**
     * The nodes that were last listed as not UP, so that their return to UP is listed too. After a restart they pass
     * through JOINING, and would otherwise look like new nodes, which are not listed.
     */
    private final Set<NodeId> away = new HashSet<>();
    private @Nullable Instant readAt;

    RecentChanges(Topics topics, EventLog log, InstantSource clock) {
        this.topics = topics;
        this.log = log;
        this.clock = clock;
    }

    synchronized List<Change> list() {
        var now = clock.instant();
        if (readAt == null || Duration.between(readAt, now).abs().compareTo(READ_INTERVAL) >= 0) {
            List.of(topics.nodeTransitions(), topics.clusterTransitions(), topics.failoverTransitions(),
                    topics.decisions()).forEach(topic -> read(topic, this::describeEvent));
            read(topics.overrides(), RecentChanges::describeOverride);
            read(topics.operatorCommands(), RecentChanges::describeCommand);
            read(topics.policies(), this::describePolicy);
            readAt = now;
        }
        changes.removeIf(change -> change.at().isBefore(now.minus(PERIOD)));
        return List.copyOf(changes);
    }

    private <V> void read(TopicSpec<V> topic, Function<LogRecord<V>, Optional<String>> describe) {
        log.readNew(topic, positions.computeIfAbsent(topic, _ -> new HashMap<>()), MAX_OFFSETS, record -> {
            describe.apply(record).ifPresent(text -> changes.add(new Change(record.appendedAt(), text)));
            if (changes.size() > MAX_CHANGES) {
                changes.removeLast();
            }
        });
    }

    /** Describes each policy only once, although it consists of several records. */
    private Optional<String> describePolicy(LogRecord<PolicyRecord> record) {
        return record.event()
                .map(part -> part.publishedBy() + " published the policy " + part.revision())
                .filter(text -> changes.stream().map(Change::text).noneMatch(text::equals));
    }

    private Optional<String> describeEvent(LogRecord<?> record) {
        return record.event().flatMap(event -> switch (event) {
            case NodeTransition node -> describeNode(node);
            case ClusterTransition cluster when !cluster.isUpdate() ->
                Optional.of(cluster.cluster() + " became " + cluster.to());
            case FailoverTransition move when !move.isSwitching() ->
                Optional.of(move.service() + " is served by " + move.active());
            case OperationProgress progress when progress.status() == OperationProgress.Status.DONE ->
                Optional.of(progress.subject() + ": " + progress.reason());
            default -> Optional.empty();
        });
    }

    private Optional<String> describeNode(NodeTransition node) {
        if (PASSING.contains(node.to())) {
            return Optional.empty();
        }
        boolean wasAway = away.remove(node.node());
        if (node.to() != NodeState.UP && node.to() != NodeState.RETIRED) {
            away.add(node.node());
        }
        boolean isRoutine = node.to() == NodeState.UP && !wasAway
                && (node.from() == NodeState.JOINING || node.from() == NodeState.SUSPECT);
        return isRoutine ? Optional.empty() : Optional.of(node.node() + " became " + node.to());
    }

    private static Optional<String> describeCommand(LogRecord<OperatorCommand> record) {
        return record.event()
                .flatMap(command -> command.instruction() instanceof Instruction.Note(var change)
                        ? Optional.of(command.by() + " " + change)
                        : Approval.of(command).map(Approval::text));
    }

    private static Optional<String> describeOverride(LogRecord<OverrideRecord> record) {
        String kind = OverrideKeys.kindLabel(record.key());
        var subject = OverrideKeys.subject(record.key());
        String name = "the " + kind + " on " + (subject.equals(Subject.everything()) ? "everything" : subject);
        if (record.isTombstone()) {
            return OverrideKeys.endsByTombstone(record.key())
                    ? Optional.of(name + " was deleted, without an author")
                    : Optional.empty();
        }
        return record.event().map(event -> switch (event) {
            case OperatorOverride override -> override.by() + " set " + name + ": " + override.reason();
            case OverrideRelease release ->
                release.by() + " released " + name + (release.reason().isBlank() ? "" : ": " + release.reason());
        });
    }
}
