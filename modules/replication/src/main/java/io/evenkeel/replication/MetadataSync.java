package io.evenkeel.replication;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.definition.AccessComparison;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.definition.AliasCopy;
import io.evenkeel.replication.definition.DefinitionCopy;
import io.evenkeel.replication.definition.RetiredCopies;
import io.evenkeel.replication.definition.TemporaryTemplates;
import io.evenkeel.replication.lifecycle.LifecycleCheck;
import io.evenkeel.replication.lifecycle.LifecycleSync;
import io.evenkeel.replication.rules.AliasRules;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the metadata that does not belong to a single index: aliases, and what {@link DefinitionCopy} copies. It also
 * notes lifecycle policies, expires retired copies, and collects warnings about what replication does not copy.
 *
 * <p>
 * It runs at the end of each poll, on the polling thread of the {@link Replicator}. It sends requests only if a cluster
 * state or the readiness of an index has changed, if earlier work is unfinished, or once a minute. Not thread-safe.
 */
final class MetadataSync {

    /** The minimum time between two template syncs, because reading all templates is too expensive for every poll. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(5);
    /**
     * The maximum time between two metadata syncs. A sync is needed even if the cluster state is unchanged, because
     * synonym sets, users, roles, disk usage and expiry times can change without a new cluster state.
     */
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(1);
    private static final ClusterId SOURCE = new ClusterId("source");
    private static final ClusterId TARGET = new ClusterId("target");

    private final Clusters clusters;
    private final Replicator.Settings settings;
    private final Consumer<String> events;
    private final LifecycleSync lifecycles;
    private List<?> aliasesDoneFor = List.of();
    private List<?> restDoneFor = List.of();
    private Deadline notBefore = Deadline.after(Duration.ZERO);
    private Deadline due = notBefore;
    private Deadline registryRests = notBefore;
    private Deadline givesUp = Deadline.after(IndexWorker.PATIENCE);
    private List<String> aliasProblems = List.of();
    private List<String> otherProblems = List.of();
    private List<String> blockedAliases = List.of();
    private List<String> warnings = List.of();
    private List<String> notCompared = List.of();
    private Set<String> currentPipelines = Set.of();
    private volatile RetiredCopies.@Nullable Capacity capacity;

    MetadataSync(Clusters clusters, Replicator.Settings settings, Consumer<String> events) {
        this.settings = settings;
        this.clusters = clusters;
        this.events = events;
        lifecycles = new LifecycleSync(clusters, settings.retention(), events);
    }

    /** Call this before the steps of a poll start. */
    void beforeCreation(IndexRules rules, Map<String, Step> steps) throws ClusterException {
        lifecycles.noteNew(rules,
                steps.keySet().stream().filter(name -> steps.get(name) instanceof Step.Create).toList());
    }

    /**
     * Moves aliases, copies definitions, and expires retired copies, as far as each is due. Returns true if nothing was
     * left to do, or if the work has been failing for so long that the caller should stop waiting for it.
     *
     * @param statuses by index name
     * @param isSourceWhole whether each shard that is being copied has an active primary in the source
     * @param isUrgent whether to skip the minimum interval between two template syncs
     */
    boolean run(IndexRules rules, AliasRules aliases, List<AliasRules.Decision> decisions,
            Map<String, IndexStatus> statuses, boolean isSourceWhole, boolean isUrgent) {
        blockedAliases = describeBlocked(decisions, aliases, statuses);
        boolean isDone = moveAliases(rules, decisions,
                aliases.steps().values().stream().anyMatch(Step.Create.class::isInstance));
        // Do not expire retired copies if the source has lost data or has unavailable shards, because an operator may
        // need them.
        boolean hasSourceLostData = Failure.hasSourceLostData(statuses.values().stream().map(IndexStatus::failure));
        boolean mayExpire = settings.permit().allowsExpiry() && isSourceWhole && !hasSourceLostData;
        isDone &= copyAndExpireIfDue(rules, aliases, hasSourceLostData, mayExpire,
                (isUrgent && isDone) || settings.permit().isSwitching());
        if (isDone || problems().isEmpty()) {
            givesUp = Deadline.after(IndexWorker.PATIENCE);
        }
        return isDone || givesUp.hasPassed();
    }

    private static List<String> describeBlocked(List<AliasRules.Decision> decisions, AliasRules aliases,
            Map<String, IndexStatus> statuses) {
        var lines = new ArrayList<String>();
        for (var decision : decisions) {
            describeBlocked(decision, aliases, statuses).ifPresent(lines::add);
        }
        for (var alias : aliases.findPartlySelected().entrySet()) {
            lines.add("alias " + alias.getKey() + " also points to " + alias.getValue()
                    + ", which is not selected, so it finds fewer documents in the target. Select that index");
        }
        return lines;
    }

    /**
     * Describes an alias that cannot follow the source. An alias that is only waiting for an initial sync is not
     * blocked.
     */
    private static Optional<String> describeBlocked(AliasRules.Decision decision, AliasRules aliases,
            Map<String, IndexStatus> statuses) {
        if (!(decision instanceof AliasRules.Wait(String alias, var indices))) {
            return Optional.empty();
        }
        for (String index : indices) {
            var status = requireNonNull(statuses.get(index));
            if ((status.failure() != null || !status.hasFewRejected()) && aliases.mayDiffer(alias)) {
                return Optional.of("alias " + alias + " cannot follow the source until " + status.index()
                        + " is copied. Until then, it may return different documents in the target");
            }
        }
        return Optional.empty();
    }

    /** @param isCreating whether copies are still being created, so that more aliases will soon be ready */
    private boolean moveAliases(IndexRules rules, List<AliasRules.Decision> decisions, boolean isCreating) {
        if (isCreating && !registryRests.hasPassed()) {
            return false;
        }
        var state = List.of(rules.source().stateUuid(), rules.target().stateUuid(), decisions);
        if (!state.equals(aliasesDoneFor) || due.hasPassed()) {
            try {
                if (!rules.rememberAliases(rules.registry(), decisions).equals(rules.registry())) {
                    registryRests = Deadline.after(clusters.store()
                            .update(stored -> rules.rememberAliases(stored, decisions))
                            .restAfterWrite());
                }
                var result = new AliasCopy(clusters, events).apply(decisions);
                aliasProblems = result.problems();
                aliasesDoneFor = result.isDone() ? state : List.of();
            } catch (ClusterException failed) {
                aliasProblems = List.of("failed to copy the aliases: " + failed.getMessage());
                aliasesDoneFor = List.of();
            }
        }
        return state.equals(aliasesDoneFor);
    }

    private boolean copyAndExpireIfDue(IndexRules rules, AliasRules aliases, boolean hasSourceLostData,
            boolean mayExpire, boolean isUrgent) {
        var caughtUp = aliases.steps().keySet().stream().filter(aliases.isReady()).collect(Collectors.toSet());
        var state = List.of(rules.source().stateUuid(), rules.target().stateUuid(), caughtUp, mayExpire);
        if (due.hasPassed() || (!state.equals(restDoneFor) && (isUrgent || notBefore.hasPassed()))) {
            otherProblems = List.of();
            restDoneFor = state;
            try {
                copyDefinitions(rules, aliases.steps(), hasSourceLostData);
            } catch (ClusterException failed) {
                noteFailure("failed to copy the definitions: ", failed);
            }
            try {
                var retired = new RetiredCopies(clusters, rules, settings.retention(), this::noteExpiry);
                if (mayExpire) {
                    retired.expire(caughtUp::contains,
                            (copy, failed) -> noteFailure("failed to expire " + copy + ": ", failed));
                }
                capacity = retired.checkCapacity();
            } catch (ClusterException failed) {
                noteFailure("failed to expire old copies: ", failed);
            }
            notBefore = Deadline.after(SHORTEST_INTERVAL);
            due = Deadline.after(LONGEST_INTERVAL);
        }
        return state.equals(restDoneFor);
    }

    /** Also asks for another poll, because the status of this one still lists the deleted copy. */
    private void noteExpiry(String event) {
        events.accept(event);
        restDoneFor = List.of();
    }

    /**
     * Records a failed template sync or expiry, and schedules a retry. A failure that needs an operator is retried only
     * after a minute, or after a cluster state changes.
     */
    private void noteFailure(String what, ClusterException failed) {
        var problems = new ArrayList<>(otherProblems);
        problems.add(what + failed.getMessage());
        otherProblems = problems;
        if (Failure.of(failed).effect() != Effect.WAIT) {
            restDoneFor = List.of();
        }
    }

    private void copyDefinitions(IndexRules rules, Map<String, Step> steps, boolean hasSourceLostData)
            throws ClusterException {
        var followed = steps.keySet()
                .stream()
                .filter(name -> steps.get(name) instanceof Step.Follow || steps.get(name) instanceof Step.Close)
                .toList();
        var result = new DefinitionCopy(clusters, rules.selection(), followed, false).copy(hasSourceLostData);
        // A data stream can lose its temporary template only once it has another one.
        var created = steps.keySet().stream().map(rules::label).collect(Collectors.toCollection(HashSet::new));
        steps.forEach((name, step) -> {
            if (step instanceof Step.Create) {
                created.remove(rules.label(name));
            }
        });
        new TemporaryTemplates(clusters.target()).removeLeftovers(created::contains, clusters.clock().instant());
        result.copied().forEach(path -> events.accept(path + ": copied"));
        result.deleted().forEach(path -> events.accept(path + ": deleted, as in the source"));
        currentPipelines = result.current();
        otherProblems = result.problems();

        var found = new ArrayList<>(result.warnings());
        found.addAll(compareAccess());
        found.addAll(comparePolicies(lifecycles.run(rules)));
        warnings = found;
    }

    /** Describes the lifecycle policies that differ. For a service, {@code evenkeel run} compares them instead. */
    private List<String> comparePolicies(Collection<Lifecycle> used) throws ClusterException {
        return settings.isByHand() ? LifecycleCheck.describeDifferences(clusters, used) : List.of();
    }

    /** Describes the users and roles that differ. For a service, {@code evenkeel run} compares them instead. */
    private List<String> compareAccess() throws ClusterException {
        if (!settings.isByHand()) {
            return List.of();
        }
        var source = clusters.source();
        var target = clusters.target();
        var access =
                AccessComparison.read(source.client(), source.ownSettings(), target.client(), target.ownSettings());
        if (!access.notCompared().equals(notCompared)) {
            notCompared = access.notCompared();
            notCompared.forEach(what -> events.accept("Not compared: " + what));
        }
        return access.differences()
                .stream()
                .map(difference -> difference.describe(SOURCE, TARGET)
                        + ". Replication does not copy this. If the target needs it, change it there")
                .toList();
    }

    List<String> problems() {
        return Stream.of(aliasProblems, blockedAliases, otherProblems).flatMap(List::stream).toList();
    }

    /** Returns a message for each of these pipelines that the last sync did not find equal in both clusters. */
    List<String> describeOutdated(List<String> pipelines) {
        return pipelines.stream()
                .filter(path -> !currentPipelines.contains(path))
                .map(path -> "it uses " + path + ", which is not copied yet")
                .toList();
    }

    List<String> caveats() {
        return lifecycles.caveats();
    }

    Optional<RetiredCopies.Capacity> capacity() {
        var checked = capacity;
        if (checked != null && checked.warning() == null) {
            return Optional.of(new RetiredCopies.Capacity(lifecycles.findMissingRetention().orElse(null)));
        }
        return Optional.ofNullable(checked);
    }

    List<String> warnings() {
        var all = new ArrayList<>(warnings);
        capacity().map(RetiredCopies.Capacity::warning).ifPresent(all::add);
        return all;
    }
}
