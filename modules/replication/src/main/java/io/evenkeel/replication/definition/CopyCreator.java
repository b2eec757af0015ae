package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.Step;
import java.util.Objects;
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

    private static ClusterException otherData() {
        return FailureCode.TARGET_OCCUPIED.exception(
                "the target has other data under this name. Unless it was restored, check the order of the two URLs");
    }

    public void create(Step.Create step, IndexRules rules) throws ClusterException {
        var definition = check(step, rules);
        String name = step.source().name();
        if (step.occupant() != null && !rules.registry().links().containsKey(name)) {
            // The target has an empty index with this name, which an operator may have prepared. Check that the copy
            // can be created before that index is removed.
            simulate(definition);
        }
        // Write the registry entry first, so that no process mistakes the new index for one that another program
        // created.
        var link = rules.registry().links().containsKey(name)
                ? rules.registry().links().get(name)
                : link(name, step.source(), step.occupant(), rules);
        if (link == null) {
            return;
        }
        DefinitionWriter.createSynonymSets(clusters, definition, events);
        var copy = createIndex(step.source(), definition);
        if (clusters.target().readStats(copy).stream().anyMatch(shard -> shard.maxSeqNo() >= 0)) {
            if (link.equals(clusters.store().readRegistry().links().get(name))) {
                throw otherData();
            }
            return;
        }
        if (!hasSameRouting(step.source())) {
            new Retirement(clusters, _ -> {}).retire(copy, link, null);
            throw FailureCode.UNSUPPORTED_INDEX.exception(
                    "its copy would put the same id into another shard. Reindex it in the source, with the version of"
                            + " the target. Or restore snapshots");
        }
        clusters.store().update(registry -> registry.replaceLink(name, link, link.withCopy(copy)));
        events.accept(name + ": created in the target");
    }

    /**
     * Starts a resync: retires the index that the target has under this name, so that the next step creates a new copy.
     * Only an operator's request or a rewind leads here.
     */
    public void resync(String name, IndexRules rules) throws ClusterException {
        var source = rules.source().indices().get(name);
        if (source != null) {
            new RefusalCheck(clusters).requireNewCopy(source);
        }
        var _ = link(name, source, rules.target().indices().get(name), rules);
    }

    /**
     * Retires any index that the target has under this name, and writes a new registry entry. Returns null if the
     * source has no such index, or if another process has changed the entry first.
     */
    private @Nullable FollowedIndex link(String name, @Nullable IndexMetadata source, @Nullable IndexMetadata occupant,
            IndexRules rules) throws ClusterException {
        var old = rules.registry().links().get(name);
        if (occupant != null) {
            new Retirement(clusters, events).retire(occupant, old, null);
        }
        var link = source == null ? null : FollowedIndex.to(findPattern(source, old, rules), rules.source(), source);
        var stored = clusters.store().update(registry -> registry.replaceLink(name, old, link)).links().get(name);
        return Objects.equals(link, stored) ? link : null;
    }

    private static String findPattern(IndexMetadata source, @Nullable FollowedIndex old, IndexRules rules) {
        var pattern = rules.selection().findPattern(source);
        if (pattern.isPresent()) {
            return pattern.get();
        }
        return old == null ? rules.selection().patterns().getFirst() : old.selectedBy();
    }

    private IndexMetadata createIndex(IndexMetadata source, Definition definition) throws ClusterException {
        // With one routing shard for each shard, an older version routes by the remainder too.
        int routingShards = definition.createdBy().routesByRemainder()
                && !clusters.target().readNewIndexVersion().routesByRemainder()
                        ? source.shards()
                        : source.routingShards();
        var settings = definition.copiedSettings()
                .put("index.number_of_routing_shards", routingShards)
                .put("index.translog.durability", "request");
        var response = createWithoutTemplates(source.name(), "{\"settings\": %s, \"mappings\": %s}".formatted(settings,
                definition.mapping().isObject() ? definition.mapping() : "{}"));
        if (!response.errorType().equals("resource_already_exists_exception")) {
            // Do not refuse the index because of an invalid name: the target may still use that name for an alias that
            // is about to move.
            if (response.status() == 400 && !response.errorType().equals("invalid_index_name_exception")) {
                throw explainRefusal(response);
            }
            response.orThrow();
        }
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
