package io.evenkeel.replication;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.definition.CopyCloser;
import io.evenkeel.replication.definition.CopyCreator;
import io.evenkeel.replication.definition.DefinitionCopy;
import io.evenkeel.replication.definition.RefusalCheck;
import io.evenkeel.replication.definition.SyncMethod;
import io.evenkeel.replication.lifecycle.LifecycleCheck;
import io.evenkeel.replication.rules.Caveat;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The result of a dry run: what replication would do first.
 *
 * @param excluded the indices of the source that match a pattern but are excluded
 * @param definitions the definitions that would be copied
 * @param deletions the definitions that would be deleted, because the source has deleted them
 * @param problems the definitions that could not be copied or deleted
 * @param warnings the {@linkplain Caveat caveats} of the copies that would continue, and the warnings about definitions
 */
public record Plan(List<Entry> indices, List<String> excluded, List<String> definitions, List<String> deletions,
        List<String> problems, List<String> warnings) {

    /** What replication would do with an index. The names are printed by {@code --output json}. */
    public enum Action {
        CREATE, CONTINUE, CLOSED, RESYNC, RETIRE, WAIT, REFUSE, STOP
    }

    /**
     * The plan for one index.
     *
     * @param documents the number of documents in the source, including nested ones
     * @param changedSettings the names of the settings that would change in an existing copy
     * @param usesSnapshot whether the new copy would be seeded from a snapshot
     */
    public record Entry(String index, Action action, long documents, List<String> changedSettings,
            @Nullable Failure failure, boolean usesSnapshot) {}

    /** Computes the plan without changing anything. It does not detect foreign writes; only a real run does. */
    static Plan read(Clusters clusters, IndexRules rules, Pace pace, Map<String, Duration> retention,
            Predicate<String> mayResync, List<String> adopted) throws ClusterException {
        var entries = new TreeMap<String, Entry>();
        var copied = new ArrayList<String>();
        var warnings = new ArrayList<String>();
        var stats = clusters.source()
                .readStats(rules.source()
                        .indices()
                        .values()
                        .stream()
                        .filter(index -> index.isOpen() && !index.hidesMetadata()
                                && rules.selection().findPattern(index).isPresent()
                                && rules.selection().findRefusal(index).isEmpty())
                        .toList());
        for (String name : rules.names()) {
            var source = rules.source().indices().get(name);
            long documents = source == null
                    ? 0
                    : stats.getOrDefault(source.uuid(), Map.of())
                            .values()
                            .stream()
                            .mapToLong(ShardStats::documents)
                            .sum();
            var entry = readEntry(clusters, rules, name, documents, mayResync.test(name), warnings::add);
            if (source != null && (entry.action() == Action.CREATE || entry.action() == Action.RESYNC)) {
                entry = withMethod(entry, clusters, source, pace, warnings::add);
            }
            entries.merge(entry.index(), entry, Plan::mergeGenerations);
            if (List.of(Action.CREATE, Action.CONTINUE, Action.CLOSED, Action.RESYNC).contains(entry.action())) {
                copied.add(name);
            }
        }
        boolean hasSourceLostData = Failure.hasSourceLostData(entries.values().stream().map(Entry::failure));
        var definitions = new DefinitionCopy(clusters, rules.selection(), copied, true).afterAdopting(adopted)
                .copy(hasSourceLostData);
        warnings.addAll(definitions.warnings());
        rules.findStreamCaveats().forEach((stream, caveat) -> warnings.add(caveat.describe(stream)));
        warnings.addAll(LifecycleCheck.predict(clusters, rules, retention, true));
        var excluded = new Selection(rules.selection().patterns(), Set.of()).findNames(rules.source());
        excluded.removeAll(rules.selection().findNames(rules.source()));
        excluded.removeAll(rules.names());
        return new Plan(List.copyOf(entries.values()), excluded.stream().map(rules::label).distinct().toList(),
                definitions.copied(), definitions.deleted(), definitions.problems(), warnings);
    }

    /** A data stream is one entry, with the action of the generation that needs the most attention. */
    private static Entry mergeGenerations(Entry older, Entry newer) {
        var order = List.of(Action.RESYNC, Action.STOP, Action.REFUSE, Action.WAIT, Action.CREATE, Action.CONTINUE,
                Action.CLOSED, Action.RETIRE);
        var worst = order.indexOf(older.action()) < order.indexOf(newer.action()) ? older : newer;
        return new Entry(worst.index(), worst.action(), older.documents() + newer.documents(), worst.changedSettings(),
                worst.failure(), false);
    }

    private static Entry readEntry(Clusters clusters, IndexRules rules, String name, long documents, boolean mayResync,
            Consumer<String> warnings) throws ClusterException {
        var source = rules.source().indices().get(name);
        var step = rules.next(name, _ -> true);
        Action action;
        Failure failure = null;
        try {
            var caveats = step instanceof Step.Follow(var original, var copy)
                    ? new RefusalCheck(clusters).predictExistingCopy(original, copy)
                    : List.<Caveat>of();
            action = check(clusters, rules, step);
            if (mayResync && caveats.stream().anyMatch(Caveat::needsResync)) {
                action = Action.RESYNC;
            } else {
                caveats.forEach(caveat -> warnings.accept(caveat.describe(name)));
            }
        } catch (ClusterException failed) {
            failure = Failure.of(failed);
            action = switch (failure.effect()) {
                case RETRY, YIELD, WAIT -> Action.WAIT;
                case REFUSE -> Action.REFUSE;
                case STOP -> source != null && mayResync ? Action.RESYNC : Action.STOP;
            };
        }
        if (action == Action.RESYNC && source != null) {
            var refusal = new RefusalCheck(clusters).findForNewCopy(source);
            if (refusal.isPresent()) {
                return new Entry(rules.label(name), Action.REFUSE, documents, List.of(), refusal.get().failure(),
                        false);
            }
        }
        return new Entry(rules.label(name), action, documents,
                action == Action.CONTINUE ? findChangedSettings(clusters, step) : List.of(), failure, false);
    }

    private static Entry withMethod(Entry entry, Clusters clusters, IndexMetadata source, Pace pace,
            Consumer<String> warnings) throws ClusterException {
        var method = SyncMethod.choose(clusters, source, clusters.source().state().readDefinition(source),
                pace.seedAbove(), null);
        if (method instanceof SyncMethod.Documents(String advice) && advice != null) {
            warnings.accept(entry.index() + ": " + advice);
        }
        return new Entry(entry.index(), entry.action(), entry.documents(), entry.changedSettings(), entry.failure(),
                method instanceof SyncMethod.Snapshot);
    }

    private static Action check(Clusters clusters, IndexRules rules, Step step) throws ClusterException {
        return switch (step) {
            case Step.Refuse(var failure) -> throw failure.exception();
            case Step.Stop(var failure) -> throw failure.exception();
            case Step.Wait(var failure) -> throw failure.exception();
            case Step.AwaitSuccessor _,
                    Step.Retire _,
                    Step.FinishRetiring _ -> Action.RETIRE;
            case Step.Close close -> {
                CopyCloser.requireComplete(clusters, close);
                yield Action.CLOSED;
            }
            case Step.Open _ -> Action.CONTINUE;
            case Step.Create create -> {
                var creation = new CopyCreator(clusters, _ -> {});
                creation.simulate(creation.check(create, rules));
                yield Action.CREATE;
            }
            case Step.Follow(var source, var copy) -> {
                requireHistories(clusters, source, copy);
                yield Action.CONTINUE;
            }
        };
    }

    private static List<String> findChangedSettings(Clusters clusters, Step step) throws ClusterException {
        if (!(step instanceof Step.Follow(var source, var copy))) {
            return List.of();
        }
        var actual = clusters.target().state().readDefinition(copy);
        var changes = clusters.forCopy(copy.name(), clusters.source().state().readDefinition(source), actual)
                .changesForClosed(actual);
        return changes.propertyStream().map(Map.Entry::getKey).toList();
    }

    private static void requireHistories(Clusters clusters, IndexMetadata source, IndexMetadata copy)
            throws ClusterException {
        for (int shard = 0; shard < copy.shards(); shard++) {
            var stored = clusters.store().readPosition(copy.uuid(), shard, null);
            if (stored != null) {
                var loss = stored.value()
                        .findLoss(clusters.source().readStats(source, shard), clusters.target().readStats(copy, shard));
                var stop = stored.value().stopped();
                if (stop != null) {
                    throw stop.exception();
                }
                if (loss.isPresent()) {
                    throw loss.get().exception();
                }
            }
        }
    }
}
