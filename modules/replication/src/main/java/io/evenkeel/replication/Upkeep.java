package io.evenkeel.replication;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.definition.AliasCopy;
import io.evenkeel.replication.definition.Retirement;
import io.evenkeel.replication.definition.TemplateCopy;
import io.evenkeel.replication.rules.AliasRules;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The work for all indices together: aliases, templates, pipelines and expiry. For the thread of the
 * {@link Replicator}.
 */
final class Upkeep {

    /** After a change of a cluster state. Reading all templates is too expensive for each poll. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(5);
    /** Users, roles, disks and the time change without a new cluster state. */
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(1);
    private static final ClusterId SOURCE = new ClusterId("source");
    private static final ClusterId TARGET = new ClusterId("target");

    private final Clusters clusters;
    private final Consumer<String> events;
    private List<?> aliasesDoneFor = List.of();
    private List<?> restDoneFor = List.of();
    private Deadline notBefore = Deadline.after(Duration.ZERO);
    private Deadline due = notBefore;
    private Deadline givesUp = Deadline.after(IndexWorker.PATIENCE);
    private List<String> aliasProblems = List.of();
    private List<String> otherProblems = List.of();
    private List<String> warnings = List.of();

    Upkeep(Clusters clusters, Consumer<String> events) {
        this.clusters = clusters;
        this.events = events;
    }

    /**
     * Returns whether nothing was left to do, or it has failed for too long to wait for it.
     *
     * @param isUrgent whether to do at once what could wait a few seconds
     */
    boolean run(IndexRules rules, AliasRules aliases, boolean isUrgent) {
        boolean isDone = moveAliases(rules, aliases);
        isDone &= copyAndExpireIfDue(rules, aliases, isUrgent && isDone);
        if (isDone || problems().isEmpty()) {
            givesUp = Deadline.after(IndexWorker.PATIENCE);
        }
        return isDone || givesUp.hasPassed();
    }

    private boolean moveAliases(IndexRules rules, AliasRules aliases) {
        var decisions = aliases.decide();
        var state = List.of(rules.source().stateUuid(), rules.target().stateUuid(), decisions);
        if (!state.equals(aliasesDoneFor) || due.hasPassed()) {
            try {
                var result = new AliasCopy(clusters, events).apply(decisions, rules.registry());
                aliasProblems = result.problems();
                aliasesDoneFor = result.isDone() ? state : List.of();
            } catch (ClusterException failed) {
                aliasProblems = List.of("failed to read the aliases: " + failed.getMessage());
                aliasesDoneFor = List.of();
            }
        }
        return state.equals(aliasesDoneFor);
    }

    private boolean copyAndExpireIfDue(IndexRules rules, AliasRules aliases, boolean isUrgent) {
        var caughtUp = aliases.steps().keySet().stream().filter(aliases.isReady()).collect(Collectors.toSet());
        var state = List.of(rules.source().stateUuid(), rules.target().stateUuid(), caughtUp);
        if (due.hasPassed() || (!state.equals(restDoneFor) && (isUrgent || notBefore.hasPassed()))) {
            try {
                copyAndExpire(rules, aliases.steps(), caughtUp);
                restDoneFor = state;
            } catch (ClusterException failed) {
                otherProblems = List.of("failed to copy templates, or to expire old copies: " + failed.getMessage());
                restDoneFor = Failure.of(failed).effect() == Effect.WAIT ? state : List.of();
            }
            notBefore = Deadline.after(SHORTEST_INTERVAL);
            due = Deadline.after(LONGEST_INTERVAL);
        }
        return state.equals(restDoneFor);
    }

    private void copyAndExpire(IndexRules rules, Map<String, Step> steps, Set<String> caughtUp)
            throws ClusterException {
        var followed = steps.keySet().stream().filter(name -> steps.get(name) instanceof Step.Follow).toList();
        otherProblems = List.of();
        // Without a copy, the URLs may be swapped.
        if (!followed.isEmpty()) {
            var result = new TemplateCopy(clusters).copy(followed, rules.selection().patterns(), false);
            result.copied().forEach(path -> events.accept(path + ": copied"));
            otherProblems = result.problems();
        }
        new Retirement(clusters, events).expire(rules, caughtUp::contains);
        warnings = new DefinitionComparison(clusters.source().client(), clusters.target().client()).compare(List.of())
                .differences()
                .stream()
                .map(difference -> difference.describe(SOURCE, TARGET)
                        + ". Replication does not copy this. If the target needs it, change it there")
                .toList();
    }

    List<String> problems() {
        return Stream.concat(aliasProblems.stream(), otherProblems.stream()).toList();
    }

    List<String> warnings() {
        return warnings;
    }
}
