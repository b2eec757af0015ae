package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Link;
import io.evenkeel.replication.rules.Step;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Creates the copy of an index. Each step can be repeated after a crash, or by a second process.
 *
 * @param events gets a sentence for each change of the target
 */
public record Creation(Clusters clusters, Consumer<String> events) {

    /** The advice if the target rejects the definition of an index. */
    static final String CHECK_TARGET = "Check that the target has the version, the plugins and the files of the source,"
            + " and check its own settings (indexSettings, or --standby-setting), which can name another path for a file";

    /** Each has an even chance, at most, of hiding another function for routing. */
    private static final int ROUTINGS_CHECKED = 12;

    /**
     * Changes nothing.
     *
     * @param rules those that have chosen the step
     * @throws ClusterException if the copy must not be created
     */
    public Definition check(Step.Create step, IndexRules rules) throws ClusterException {
        String name = step.source().name();
        var definition = clusters.forCopy(name, IndexDefinition.readCopyable(clusters.source(), step.source()), null);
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
     * Changes nothing.
     *
     * @throws ClusterException if the target would reject an index with this definition
     */
    public void simulate(Definition definition) throws ClusterException {
        var error = new TemporaryTemplates(clusters.target()).findError(definition);
        if (error.isPresent()) {
            throw FailureCode.UNSUPPORTED_INDEX
                    .exception("the target cannot create it: " + error.get() + ". " + CHECK_TARGET);
        }
    }

    /** If the user may not read that, swapped URLs still meet other data. */
    private boolean isCopyOf(Catalog target, String name) throws ClusterException {
        return StateStore.readIfAllowed(clusters.source(), StateStore::readRegistry)
                .map(registry -> registry.links().get(name))
                .filter(link -> link.sourceCluster().equals(target.clusterUuid()))
                .isPresent();
    }

    private static ClusterException otherData() {
        return FailureCode.TARGET_OCCUPIED.exception(
                "the target has other data under this name. Unless it was restored, check the order of the two URLs");
    }

    public void create(Step.Create step, IndexRules rules) throws ClusterException {
        var definition = check(step, rules);
        String name = step.source().name();
        if (step.occupant() != null && !rules.registry().links().containsKey(name)) {
            // The empty index that an operator has prepared stays, unless a copy can take its place.
            simulate(definition);
        }
        // The link comes first, so that no process mistakes the new index for that of another program.
        var link = rules.registry().links().containsKey(name)
                ? rules.registry().links().get(name)
                : link(name, step.source(), step.occupant(), rules);
        if (link == null) {
            return;
        }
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
                    "the two versions put the same id into different shards. Use the same version on both sides, and reindex it. Or restore snapshots");
        }
        clusters.store().update(registry -> registry.replaceLink(name, link, link.withCopy(copy)));
        events.accept(name + ": created in the target");
    }

    /**
     * On the order of a person: keeps what the target has under this name, and lets the next step create a new copy.
     */
    public void refill(String name, IndexRules rules) throws ClusterException {
        var source = rules.source().indices().get(name);
        if (source != null) {
            var _ = IndexDefinition.readCopyable(clusters.source(), source);
        }
        var _ = link(name, source, rules.target().indices().get(name), rules);
    }

    /** Null if the source has no such index, or another process was faster. */
    private @Nullable Link link(String name, @Nullable IndexMetadata source, @Nullable IndexMetadata occupant,
            IndexRules rules) throws ClusterException {
        var old = rules.registry().links().get(name);
        if (occupant != null) {
            new Retirement(clusters, events).retire(occupant, old, null);
        }
        var link = source == null
                ? null
                : Link.to(rules.selection()
                        .findPattern(source)
                        .orElseGet(() -> old == null ? rules.selection().patterns().getFirst() : old.selectedBy()),
                        rules.source(), source);
        var stored = clusters.store().update(registry -> registry.replaceLink(name, old, link)).links().get(name);
        return Objects.equals(link, stored) ? link : null;
    }

    private IndexMetadata createIndex(IndexMetadata source, Definition definition) throws ClusterException {
        var settings = definition.copiedSettings()
                .put("index.number_of_routing_shards", source.routingShards())
                .put("index.translog.durability", "request");
        var answer = createWithoutTemplates(source.name(), "{\"settings\": %s, \"mappings\": %s}".formatted(settings,
                definition.mapping().isObject() ? definition.mapping() : "{}"));
        if (!answer.errorType().equals("resource_already_exists_exception")) {
            // The name may still be an alias, which is about to move.
            if (answer.status() == 400 && !answer.errorType().equals("invalid_index_name_exception")) {
                throw explainRefusal(answer);
            }
            answer.orThrow();
        }
        var copy = clusters.target().readCatalog(source.name()).indices().get(source.name());
        if (copy == null) {
            throw FailureCode.TRANSIENT.exception("the target has not created it yet");
        }
        if (copy.shards() != source.shards()) {
            throw otherData();
        }
        return copy;
    }

    private static ClusterException explainRefusal(Answer answer) {
        String error = "the target cannot create it: " + answer.error();
        if (answer.exceedsShardLimit()) {
            return FailureCode.BLOCKED.exception(error);
        }
        return FailureCode.UNSUPPORTED_INDEX
                .exception(answer.errorType().equals("validation_exception") ? error : error + ". " + CHECK_TARGET);
    }

    private Answer createWithoutTemplates(String name, String body) throws ClusterException {
        var templates = new TemporaryTemplates(clusters.target());
        templates.add(name, clusters.clock().instant());
        try {
            return clusters.target().client().send("PUT", Cluster.path(name) + "?timeout=20s", body);
        } finally {
            templates.remove(name);
        }
    }

    /** Otherwise the search for deletes would look for a document in the wrong shard. */
    private boolean hasSameRouting(IndexMetadata source) throws ClusterException {
        int active = clusters.source().readActive(source).size();
        if (active == 0) {
            throw clusters.source().describeUnavailable(0).exception();
        }
        // The source names no shard for a routing that leads to a lost one, so it takes more attempts.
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
