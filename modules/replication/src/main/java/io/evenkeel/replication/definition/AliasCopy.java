package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.AliasRules;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.PendingAlias;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Applies the decisions of {@link AliasRules} to the target. Each alias changes atomically, and many share a request.
 */
public final class AliasCopy {

    /**
     * The time budget of one call of {@link #apply}. The remaining aliases wait for the next poll, because this runs on
     * the polling thread, and thousands of new aliases must not delay the copying of documents.
     */
    private static final Duration TIME_PER_CALL = Duration.ofSeconds(1);
    private static final int ALIASES_PER_REQUEST = 1_000;

    /**
     * The outcome of one attempt to update the index aliases in the target.
     *
     * @param isDone whether all aliases were already up to date, or failed for a reason that only an operator can fix
     */
    public record Result(boolean isDone, List<String> problems) {}

    private final Clusters clusters;
    private final Consumer<String> events;

    /** @param events receives a message for each change to the target */
    public AliasCopy(Clusters clusters, Consumer<String> events) {
        this.clusters = clusters;
        this.events = events;
    }

    /** The actions that update one alias. There are none if it is up to date. */
    private record Change(AliasRules.Point point, List<JsonNode> actions) {}

    /** Store {@link IndexRules#rememberAliases} before this call. */
    public Result apply(List<AliasRules.Decision> decisions) throws ClusterException {
        var points = new ArrayList<AliasRules.Point>();
        var problems = new ArrayList<String>();
        for (var decision : decisions) {
            switch (decision) {
                case AliasRules.Unselected(String alias, String index) ->
                    problems.add("alias " + alias + " cannot follow the source to " + index
                            + ", which is not selected. Select that index, or remove the alias in the target");
                case AliasRules.Wait _ -> {
                }
                case AliasRules.Conflict(String alias, String index) ->
                    problems.add("alias " + alias + " is not copied, because in the target that name refers to " + index
                            + ", which is not a copy. Remove it there");
                case AliasRules.Point point -> points.add(point);
            }
        }
        var indices = new TreeSet<String>();
        points.forEach(point -> indices.addAll(point.indices()));
        var round = new Round(clusters.source().readAliases(indices), clusters.target().readAliases(indices), problems);
        return new Result(round.apply(points), problems);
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
        clusters.store().update(stored -> stored.withMovingAlias(point));
        var round = new Round(definitions, clusters.target().readAliases(point.indices()), new ArrayList<>());
        var change = round.prepare(point).orElse(null);
        if (change != null && !change.actions().isEmpty()) {
            send(List.of(change)).orThrow();
        }
    }

    /** @param changes not empty */
    private ClusterResponse send(List<Change> changes) throws ClusterException {
        var actions = changes.stream().flatMap(change -> change.actions().stream()).toList();
        var response = clusters.target().client().post("/_aliases", Map.of("actions", actions));
        if (response.isSuccess()) {
            report(changes);
        }
        return response;
    }

    private void report(List<Change> changes) {
        for (var change : changes) {
            var point = change.point();
            events.accept("alias " + point.alias()
                    + (point.indices().isEmpty()
                            ? ": removed"
                            : ": now points to " + String.join(", ", point.indices())));
        }
    }

    /** One attempt to update the aliases, from their definitions by index name. */
    private final class Round {

        private final Map<String, JsonNode> inSource;
        private final Map<String, JsonNode> inTarget;
        private final List<String> problems;
        private final Set<String> refreshed = new HashSet<>();
        private boolean isDone = true;

        Round(Map<String, JsonNode> inSource, Map<String, JsonNode> inTarget, List<String> problems) {
            this.inSource = inSource;
            this.inTarget = inTarget;
            this.problems = problems;
        }

        /** See {@link Result#isDone}. */
        boolean apply(List<AliasRules.Point> points) {
            var end = Deadline.after(TIME_PER_CALL);
            var changes = new ArrayList<Change>();
            for (var point : points) {
                if (end.hasPassed() || changes.size() == ALIASES_PER_REQUEST) {
                    isDone = false;
                    break;
                }
                try {
                    var change = prepare(point);
                    isDone &= change.isPresent();
                    change.filter(each -> !each.actions().isEmpty()).ifPresent(changes::add);
                } catch (ClusterException failed) {
                    noteFailure(point, failed);
                }
            }
            if (!changes.isEmpty()) {
                sendInParts(changes);
            }
            return isDone;
        }

        /** A request fails as a whole, so a refused one is halved until the alias at fault is alone. */
        private void sendInParts(List<Change> changes) {
            try {
                var response = send(changes);
                if (response.isSuccess()) {
                    isDone = false;
                } else if (changes.size() > 1 && isAboutAnAlias(response)) {
                    sendInParts(changes.subList(0, changes.size() / 2));
                    sendInParts(changes.subList(changes.size() / 2, changes.size()));
                } else if (response.error().contains("more than one write index")) {
                    throw FailureCode.BLOCKED.exception(
                            "another program has rolled it over in the target. Save the documents of the new index there, and delete it: "
                                    + response.error());
                } else {
                    throw response.failure();
                }
            } catch (ClusterException failed) {
                changes.forEach(change -> noteFailure(change.point(), failed));
            }
        }

        /** The engines respond with 500 to some invalid aliases, such as one with two write indices. */
        private static boolean isAboutAnAlias(ClusterResponse response) {
            return response.status() == 500 || response.failure().kind() == ClusterException.Kind.REFUSED;
        }

        private void noteFailure(AliasRules.Point point, ClusterException failed) {
            isDone &= Failure.of(failed).effect() == Effect.WAIT;
            problems.add("alias " + point.alias() + " is not copied: " + failed.getMessage());
        }

        /** Returns empty if the alias has moved again since the catalog was read. */
        Optional<Change> prepare(AliasRules.Point point) throws ClusterException {
            var nodes = JsonNodeFactory.instance;
            var actions = new ArrayList<JsonNode>();
            for (String index : point.removed()) {
                actions.add(nodes.objectNode()
                        .set("remove", nodes.objectNode().put("index", index).put("alias", point.alias())));
            }
            for (String index : point.indices()) {
                if (!(inSource.getOrDefault(index, nodes.nullNode())
                        .path(point.alias()) instanceof ObjectNode wanted)) {
                    requireVisible(point.alias(), index);
                    return Optional.empty();
                }
                var actual = inTarget.getOrDefault(index, nodes.nullNode()).path(point.alias());
                if (actual.isMissingNode() && !refreshed.contains(index)) {
                    clusters.target().refresh(index);
                    refreshed.add(index);
                }
                if (!wanted.equals(actual)) {
                    actions.add(nodes.objectNode()
                            .set("add", wanted.deepCopy().put("index", index).put("alias", point.alias())));
                }
            }
            return Optional.of(new Change(point, actions));
        }

        private void requireVisible(String alias, String index) throws ClusterException {
            var original = clusters.source().state().readCatalog(index).indices().get(index);
            if (original != null && original.aliases().contains(alias)) {
                throw FailureCode.BLOCKED
                        .exception("the user of the source may not read it. Grant view_index_metadata on that name");
            }
        }
    }
}
