package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.AliasRules;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.PendingAlias;
import io.evenkeel.replication.rules.Registry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Applies the decisions of {@link AliasRules} to the target. Each alias changes in one atomic request.
 *
 * @param events receives a message for each change to the target
 */
public record AliasCopy(Clusters clusters, Consumer<String> events) {

    /**
     * The time budget of one call of {@link #apply}. The remaining aliases wait for the next poll, because this runs on
     * the polling thread, and thousands of new aliases must not delay the copying of documents.
     */
    private static final Duration TIME_PER_CALL = Duration.ofSeconds(1);

    /**
     * The outcome of one attempt to update the index aliases in the target.
     *
     * @param isDone whether all aliases were already up to date, or failed for a reason that only an operator can fix
     */
    public record Result(boolean isDone, List<String> problems) {}

    public Result apply(List<AliasRules.Decision> decisions, Registry registry) throws ClusterException {
        var indices = new TreeSet<String>();
        for (var decision : decisions) {
            if (decision instanceof AliasRules.Point point) {
                indices.addAll(point.indices());
            }
        }
        var inSource = clusters.source().readAliases(indices);
        var inTarget = clusters.target().readAliases(indices);
        var problems = new ArrayList<String>();
        boolean isDone = true;
        var end = Deadline.after(TIME_PER_CALL);
        for (var decision : decisions) {
            if (end.hasPassed()) {
                return new Result(false, problems);
            }
            switch (decision) {
                case AliasRules.Unselected(String alias, String index) ->
                    problems.add("alias " + alias + " cannot follow the source to " + index
                            + ", which is not selected. Select that index, or remove the alias in the target");
                case AliasRules.Wait _ -> {
                }
                case AliasRules.Conflict(String alias, String index) ->
                    problems.add("alias " + alias + " is not copied, because in the target that name refers to " + index
                            + ", which is not a copy. Remove it there");
                case AliasRules.Point point -> {
                    try {
                        rememberSoleAlias(point, registry);
                        isDone &= !point(point, inSource, inTarget);
                    } catch (ClusterException failed) {
                        isDone &= Failure.of(failed).effect() == Effect.WAIT;
                        problems.add("alias " + point.alias() + " is not copied: " + failed.getMessage());
                    }
                }
            }
        }
        return new Result(isDone, problems);
    }

    /**
     * Moves an alias without the source, to copies that have caught up.
     *
     * @param removed the other copies that have the alias
     */
    public void finish(PendingAlias pending, Set<String> removed) throws ClusterException {
        var point = new AliasRules.Point(pending.alias(), pending.indices().keySet(), removed);
        var definitions = new HashMap<String, JsonNode>();
        pending.indices()
                .forEach((name, index) -> definitions.put(name,
                        JsonNodeFactory.instance.objectNode().set(pending.alias(), Json.tree(index.definition()))));
        rememberSoleAlias(point, clusters.store().update(stored -> stored.withMovingAlias(point)));
        var _ = point(point, definitions, clusters.target().readAliases(point.indices()));
    }

    private void rememberSoleAlias(AliasRules.Point point, Registry registry) throws ClusterException {
        if (point.indices().size() != 1) {
            return;
        }
        String index = point.indices().iterator().next();
        var link = registry.links().get(index);
        if (link == null || link.soleAliases().contains(point.alias())) {
            return;
        }
        // Use the current registry entry, because the update for an earlier alias may have changed it.
        clusters.store().update(current -> {
            var now = current.links().getOrDefault(index, link);
            if (!now.sourceUuid().equals(link.sourceUuid())) {
                return current;
            }
            return current.replaceLink(index, now, now.withSoleAlias(point.alias()));
        });
    }

    /** Updates one alias in the target. Returns false if it was already up to date. */
    private boolean point(AliasRules.Point point, Map<String, JsonNode> inSource, Map<String, JsonNode> inTarget)
            throws ClusterException {
        var actions = JsonNodeFactory.instance.arrayNode();
        point.removed()
                .forEach(index -> actions.addObject()
                        .putObject("remove")
                        .put("index", index)
                        .put("alias", point.alias()));
        for (String index : point.indices()) {
            if (!(inSource.getOrDefault(index, actions.nullNode()).path(point.alias()) instanceof ObjectNode wanted)) {
                if (clusters.source()
                        .state()
                        .readCatalog(index)
                        .aliases()
                        .getOrDefault(point.alias(), Set.of())
                        .contains(index)) {
                    throw FailureCode.BLOCKED.exception(
                            "the user of the source may not read it. Grant view_index_metadata on that name");
                }
                // The alias has moved again since the catalog was read.
                return true;
            }
            var actual = inTarget.getOrDefault(index, actions.nullNode()).path(point.alias());
            if (actual.isMissingNode()) {
                clusters.target().refresh(index);
            }
            if (!wanted.equals(actual)) {
                actions.addObject().set("add", wanted.deepCopy().put("index", index).put("alias", point.alias()));
            }
        }
        if (actions.isEmpty()) {
            return false;
        }
        clusters.target().client().post("/_aliases", Map.of("actions", actions)).orThrow();
        events.accept("alias " + point.alias()
                + (point.indices().isEmpty() ? ": removed" : ": now points to " + String.join(", ", point.indices())));
        return true;
    }
}
