package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits.Lane;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.Step;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates the copy of an index. Each step can be repeated after a crash, or by a second process.
 *
 * <p>
 * The registry entry is written before the index is created. It receives the UUID of the copy only after the new index
 * is verified to be empty, and to route documents to the same shards as the source.
 *
 * @param events receives a message for each change to the target
 */
public record CopyCreator(Clusters clusters, Consumer<String> events) {

    /** The advice to show if the target rejects the definition of an index. */
    static final String CHECK_TARGET = "Check that the target has the version, the plugins and the files of the source,"
            + " and check its per-cluster settings (indexSettings, or --standby-setting),"
            + " which can name another path for a file";

    /**
     * How many routing values are checked to confirm that both clusters map them to the same shards. Each value has at
     * most a 50 % chance of missing a different routing function.
     */
    private static final int ROUTINGS_CHECKED = 12;

    /**
     * Checks that the copy may be created, and returns its definition. Read-only.
     *
     * @param rules the rules that chose the step
     * @throws ClusterException if the copy must not be created
     */
    public Definition check(Step.Create step, IndexRules rules) throws ClusterException {
        String name = step.source().name();
        var definition = define(step.source());
        var occupant = step.occupant();
        if (!rules.registry().links().containsKey(name)) {
            if (isCopyOf(rules.target(), name)) {
                throw FailureCode.SOURCE_IS_COPY
                        .exception("the source is itself a copy of the target. Check the order of the two URLs");
            }
            if (occupant != null && (!occupant.isOpen() || clusters.target().count(name) > 0)) {
                throw otherData();
            }
        }
        if (step.source().isBacking()) {
            streamOf(step.source()).check(step.source());
        }
        return definition;
    }

    /**
     * Returns the definition of a new copy. Read-only.
     *
     * @throws ClusterException also if the index is refused
     */
    public Definition define(IndexMetadata source) throws ClusterException {
        new RefusalCheck(clusters).requireNewCopy(source);
        return clusters.forCopy(source.name(), clusters.source().state().readDefinition(source), null);
    }

    /**
     * Checks that the target would accept an index with this definition. Read-only.
     *
     * @throws ClusterException if the target would reject it
     */
    public void simulate(Definition definition) throws ClusterException {
        var error = new TemporaryTemplates(clusters.target()).findError(definition);
        if (error.isPresent()) {
            throw FailureCode.UNSUPPORTED_INDEX
                    .exception("the target cannot create it: " + error.get() + ". " + CHECK_TARGET);
        }
    }

    /**
     * Returns whether the source index is itself a copy of the target. If the user may not read the registry of the
     * source, swapped URLs are still caught, because the target then has other data under this name.
     */
    private boolean isCopyOf(Catalog target, String name) throws ClusterException {
        var registry = StateStore.readIfAllowed(clusters.source(), StateStore::readRegistry).orElse(Registry.EMPTY);
        var link = registry.links().get(name);
        return link != null && link.sourceCluster().equals(target.clusterUuid());
    }

    private TargetStream streamOf(IndexMetadata generation) {
        return new TargetStream(clusters, generation.label(), events);
    }

    static ClusterException otherData() {
        return FailureCode.TARGET_OCCUPIED.exception(
                "the target has other data under this name. Unless it was restored, check the order of the two URLs");
    }

    /** Lets a snapshot seed a copy, instead of an empty index. */
    @FunctionalInterface
    public interface SeedOffer {

        /** Returns whether a seed will create the copy. */
        boolean offer(IndexMetadata source, Definition definition, FollowedIndex link) throws ClusterException;
    }

    /**
     * Creates the copy, or has it seeded. It holds no slot while it waits for the registry, so that many indices share
     * one write of it.
     */
    public void create(Step.Create step, IndexRules rules, SeedOffer seeds)
            throws ClusterException, InterruptedException {
        var source = step.source();
        String name = source.name();
        var definition = clusters.limits().call(Lane.CREATE, () -> check(step, rules));
        // Write the registry entry first, so that no process mistakes the new index for one that another program
        // created.
        var old = rules.registry().links().get(name);
        var link = old == null ? linkNew(step, definition, rules) : old;
        if (link == null) {
            return;
        }
        var copy = clusters.limits().call(Lane.CREATE, () -> {
            DefinitionWriter.createSynonymSets(clusters, definition, events);
            if (source.isBacking()) {
                return createGeneration(source, definition, link);
            }
            if (!rules.target().generations(name).isEmpty()) {
                // A rewind has emptied a stream whose name belongs to an ordinary index in the source.
                new TargetStream(clusters, name, events).deleteIfEmpty();
            }
            boolean isNameFree = old == null || step.occupant() == null;
            return isNameFree && seeds.offer(source, definition, link)
                    ? Optional.<IndexMetadata>empty()
                    : createEmpty(source, definition, link);
        });
        if (copy.isPresent()) {
            var _ = clusters.store().updateInGroup(stored -> stored.replaceLink(name, link, link.withCopy(copy.get())));
            events.accept(name + ": created in the target");
        }
    }

    /** Writes the first registry entry of an index. Returns null if another process has written one first. */
    private @Nullable FollowedIndex linkNew(Step.Create step, Definition definition, IndexRules rules)
            throws ClusterException, InterruptedException {
        var source = step.source();
        var occupant = step.occupant();
        if (source.isBacking()) {
            clusters.limits().run(Lane.CREATE, () -> {
                simulate(definition);
                streamOf(source).makeRoom(source);
            });
        } else if (occupant != null) {
            // The target has an empty index with this name, which an operator may have prepared. Check that the copy
            // can be created before that index is removed.
            clusters.limits().run(Lane.CREATE, () -> {
                simulate(definition);
                new Retirement(clusters, events).retire(occupant, null, null);
            });
        }
        var link = FollowedIndex.to(findPattern(source, null, rules), rules.source(), source);
        var stored = clusters.store().updateInGroup(registry -> registry.replaceLink(source.name(), null, link));
        return link.equals(stored.links().get(source.name())) ? link : null;
    }

    /** Returns the verified index, or empty if another process has already begun to fill it. */
    private Optional<IndexMetadata> createEmpty(IndexMetadata source, Definition definition, FollowedIndex link)
            throws ClusterException {
        var copy = createIndex(source, definition);
        if (clusters.target().readStats(copy).stream().anyMatch(shard -> shard.maxSeqNo() >= 0)) {
            return requireTakenOver(source, link);
        }
        if (!hasSameRouting(source)) {
            new Retirement(clusters, _ -> {}).retire(copy, link, null);
            throw FailureCode.UNSUPPORTED_INDEX.exception(
                    "its copy would put the same id into another shard. Reindex it in the source, with the version of"
                            + " the target. Or restore snapshots");
        }
        return Optional.of(copy);
    }

    /** Like {@link #createEmpty}. The target may already have the generation, and a rewind may have emptied it. */
    private Optional<IndexMetadata> createGeneration(IndexMetadata source, Definition definition, FollowedIndex link)
            throws ClusterException {
        var copy = streamOf(source).create(source, describeNew(source, definition));
        var inTarget = clusters.target().readStats(copy);
        if (clusters.target().count(copy.name()) > 0) {
            return requireTakenOver(source, link);
        }
        if (copy.shards() != source.shards() || !hasSameRouting(source)) {
            throw FailureCode.DEFINITION_CONFLICT.exception(
                    "both clusters have created this generation, with different shards. Resync the data stream with --resync");
        }
        var inSource = clusters.source().readStats(source);
        for (int shard = 0; shard < copy.shards(); shard++) {
            if (inTarget.get(shard).maxSeqNo() >= 0) {
                var _ = clusters.store()
                        .writePosition(copy.uuid(), shard, Position.startEmptied(inSource.get(shard),
                                source.primaryTerms().get(shard), inTarget.get(shard)), null);
            }
        }
        return Optional.of(copy);
    }

    /** Only another process may have written to a new copy, and it has changed the registry entry before that. */
    private Optional<IndexMetadata> requireTakenOver(IndexMetadata source, FollowedIndex link) throws ClusterException {
        if (link.equals(clusters.store().readRegistry().links().get(source.name()))) {
            throw otherData();
        }
        return Optional.empty();
    }

    /**
     * Starts a resync: retires the index that the target has under this name, so that the next step creates a new copy.
     * Only an operator's request or a rewind leads here. A data stream can only be resynced as a whole.
     */
    public void resync(String name, IndexRules rules) throws ClusterException {
        if (BackingIndex.isName(name)) {
            resyncStream(BackingIndex.streamOrIndex(name), rules);
        } else {
            retire(name, rules);
        }
    }

    /** It retires the newest generation first, so that the rest of an aborted resync does not look expired. */
    private void resyncStream(String stream, IndexRules rules) throws ClusterException {
        for (var source : rules.source().generations(stream)) {
            new RefusalCheck(clusters).requireNewCopy(source);
        }
        var names = new TreeSet<>(rules.registry().links().keySet());
        names.addAll(rules.target().indices().keySet());
        for (String name : names.reversed()) {
            if (BackingIndex.streamOrIndex(name).equals(stream)) {
                retire(name, rules);
            }
        }
        new TargetStream(clusters, stream, events).deleteIfEmpty();
    }

    /** Retires the index that the target has under this name. If the source has one, a new copy follows. */
    public void retire(String name, IndexRules rules) throws ClusterException {
        var source = rules.source().indices().get(name);
        if (source != null) {
            new RefusalCheck(clusters).requireNewCopy(source);
        }
        var old = rules.registry().links().get(name);
        var occupant = rules.target().indices().get(name);
        if (occupant != null) {
            new Retirement(clusters, events).retire(occupant, old, null);
        }
        var link = source == null ? null : FollowedIndex.to(findPattern(source, old, rules), rules.source(), source);
        clusters.store().update(registry -> registry.replaceLink(name, old, link));
    }

    private static String findPattern(IndexMetadata source, @Nullable FollowedIndex old, IndexRules rules) {
        var pattern = rules.selection().findPattern(source);
        if (pattern.isPresent()) {
            return pattern.get();
        }
        return old == null ? rules.selection().patterns().getFirst() : old.selectedBy();
    }

    /** Returns the settings and the mappings of a new copy. */
    private ObjectNode describeNew(IndexMetadata source, Definition definition) throws ClusterException {
        // With one routing shard for each shard, an older version routes by the remainder too.
        int routingShards = definition.createdBy().routesByRemainder()
                && !clusters.target().readNewIndexVersion().routesByRemainder()
                        ? source.shards()
                        : source.routingShards();
        var content = definition.toRequest();
        content.withObjectProperty("settings")
                .put("index.number_of_routing_shards", routingShards)
                .put("index.translog.durability", "request");
        return content;
    }

    static void requireCreated(ClusterResponse response) throws ClusterException {
        if (!response.errorType().equals("resource_already_exists_exception")) {
            // Do not refuse the index because of an invalid name: the target may still use that name for an alias that
            // is about to move.
            if (response.status() == 400 && !response.errorType().equals("invalid_index_name_exception")) {
                throw explainRefusal(response);
            }
            response.orThrow();
        }
    }

    private IndexMetadata createIndex(IndexMetadata source, Definition definition) throws ClusterException {
        requireCreated(createWithoutTemplates(source.name(), describeNew(source, definition).toString()));
        var copy = clusters.target().state().readCatalog(source.name()).indices().get(source.name());
        if (copy == null) {
            throw FailureCode.TRANSIENT.exception("the target has not created it yet");
        }
        if (copy.shards() != source.shards()) {
            throw otherData();
        }
        return copy;
    }

    private static ClusterException explainRefusal(ClusterResponse response) {
        String error = "the target cannot create it: " + response.error();
        if (response.exceedsShardLimit()) {
            return FailureCode.BLOCKED.exception(error);
        }
        return FailureCode.UNSUPPORTED_INDEX
                .exception(response.errorType().equals("validation_exception") ? error : error + ". " + CHECK_TARGET);
    }

    private ClusterResponse createWithoutTemplates(String name, String body) throws ClusterException {
        var templates = new TemporaryTemplates(clusters.target());
        templates.add(name, clusters.clock().instant());
        try {
            return clusters.target().client().send("PUT", ReplicatedCluster.path(name) + "?timeout=20s", body);
        } finally {
            templates.remove(name);
        }
    }

    /**
     * Returns whether both clusters route documents to the same shards. Otherwise the delete search would look for a
     * document in the wrong shard.
     */
    private boolean hasSameRouting(IndexMetadata source) throws ClusterException {
        int active = clusters.source().readActive(source).size();
        if (active == 0) {
            throw clusters.source().describeUnavailable(0).exception();
        }
        // The source returns no shard for a routing value that maps to a lost shard, so more attempts are needed.
        int routings = source.shards() == 1 ? 0 : ROUTINGS_CHECKED * source.shards() / active;
        for (int routing = 0; routing < routings; routing++) {
            if (!clusters.target()
                    .findShards(source.name(), routing)
                    .containsAll(clusters.source().findShards(source.name(), routing))) {
                return false;
            }
        }
        return true;
    }

}
