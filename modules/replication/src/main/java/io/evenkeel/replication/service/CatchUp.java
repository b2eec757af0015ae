package io.evenkeel.replication.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.Canonical;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Whether the target has everything that the source has now. It changes nothing. */
record CatchUp(Clusters clusters, Selection selection) {

    /** The first thing that is missing. */
    Optional<String> findMissing() throws ClusterException {
        var rules = new CatalogReader(clusters, selection, Set.of()).read();
        for (String name : rules.names()) {
            var missing = switch (rules.next(name, _ -> true)) {
                case Step.Follow(var source, var copy) -> findMissing(source, copy);
                case Step.Refuse(var failure) -> Optional.of(failure.message());
                case Step.Stop(var failure) -> Optional.of(failure.message());
                case Step.Wait(var failure) -> isClosedAndComplete(rules, name, failure)
                        ? Optional.<String>empty()
                        : Optional.of(failure.message());
                case Step.Create _ -> Optional.of("it is not copied yet");
                case Step.AwaitSuccessor _,
                        Step.Retire _,
                        Step.FinishRetiring _ ->
                    Optional.of("its deletion is not copied yet");
            };
            if (missing.isPresent()) {
                return Optional.of(name + ": " + missing.get());
            }
        }
        return Optional.empty();
    }

    /** A closed index takes no writes, and no search uses it. So it is enough that its copy has its documents. */
    private boolean isClosedAndComplete(IndexRules rules, String name, Failure failure) throws ClusterException {
        var source = rules.source().indices().get(name);
        var link = rules.registry().links().get(name);
        var copy = link == null ? null : rules.target().find(name, link.targetUuid());
        return failure.code() == FailureCode.INDEX_CLOSED && source != null && !source.isOpen() && copy != null
                && findMissingDocuments(source, copy).isEmpty();
    }

    private Optional<String> findMissing(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var missing = findMissingDocuments(source, copy);
        return missing.isPresent() ? missing : findMissingDefinition(source, copy);
    }

    private Optional<String> findMissingDocuments(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var positions = new ArrayList<Position>();
        for (int shard = 0; shard < copy.shards(); shard++) {
            var stored = clusters.store().readPosition(copy.uuid(), shard, null);
            if (stored == null) {
                return Optional.of("it is not copied yet");
            }
            positions.add(stored.value());
        }
        var inSource = clusters.source().readStats(source);
        var inTarget = clusters.target().readStats(copy);
        for (int shard = 0; shard < copy.shards(); shard++) {
            var position = positions.get(shard);
            // Closing an index raises its term, and replication cannot follow that until it is opened.
            long term = source.isOpen() ? source.primaryTerms().get(shard) : position.source().term();
            var missing = position.findMissing(inSource.get(shard), term, inTarget.get(shard));
            if (missing.isPresent()) {
                return missing;
            }
        }
        return Optional.empty();
    }

    /** What only the copy has, or what replication does not copy, is no reason to delay a switch. */
    private Optional<String> findMissingDefinition(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var wanted = clusters.source().readDefinition(source);
        var actual = clusters.target().readDefinition(copy);
        if (!wanted.changesFor(actual).isEmpty()
                || DefinitionComparison.compare(wanted.tree(), wanted.mapping(), actual.tree(), actual.mapping())
                        .stream()
                        .anyMatch(DefinitionDifference::breaksSearches)) {
            return Optional.of("its settings or the types of its fields differ");
        }
        return readAliases(clusters.source(), source).equals(readAliases(clusters.target(), copy))
                ? Optional.empty()
                : Optional.of("its aliases differ");
    }

    private static List<ObjectNode> readAliases(Cluster cluster, IndexMetadata index) throws ClusterException {
        return cluster.readAliases(List.of(index.name())).values().stream().map(Canonical::aliases).toList();
    }
}
