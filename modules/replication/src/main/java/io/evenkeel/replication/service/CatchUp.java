package io.evenkeel.replication.service;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.Canonical;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.replication.cluster.CatalogReader;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.definition.DefinitionCopy;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether the target has everything that the source has now: documents, deletes, definitions and aliases. A
 * planned switch waits for this check. It compares the stored positions with fresh shard statistics, and does not rely
 * on a reported lag. Read-only.
 */
record CatchUp(Clusters clusters, Selection selection) {

    /** Describes the first thing that the target lacks, or returns empty if it has caught up. */
    Optional<String> findMissing() throws ClusterException {
        var rules = new CatalogReader(clusters, selection, Set.of()).read();
        for (String name : rules.names()) {
            var step = rules.next(name, _ -> true);
            if (isLagOfLogs(step, name, rules)) {
                continue;
            }
            var missing = switch (step) {
                case Step.Follow(var source, var copy) -> findMissing(source, copy);
                case Step.Refuse(var failure) -> Optional.of(failure.message());
                case Step.Stop(var failure) -> Optional.of(failure.message());
                case Step.Wait(var failure) -> Optional.of(failure.message());
                // A closed index accepts no writes and serves no searches. So it is enough that its copy has all
                // documents.
                case Step.Close(var source, var copy) ->
                    clusters.findMissingDocuments(source, copy).map("it is closed in the source, and "::concat);
                case Step.Open _ -> Optional.of("its copy is not opened yet");
                case Step.Create _ -> Optional.of("it is not copied yet");
                case Step.AwaitSuccessor _,
                        Step.Retire _,
                        Step.FinishRetiring _ ->
                    Optional.of("its deletion is not copied yet");
            };
            if (missing.isPresent()) {
                return Optional.of(rules.label(name) + ": " + missing.get());
            }
        }
        var outdated = new DefinitionCopy(clusters, selection, rules.findFollowed(), true).copy(true).outdated();
        return outdated.isEmpty() ? Optional.empty() : Optional.of(outdated.getFirst() + " is not copied yet");
    }

    /** Shippers keep writing during a switch, so logs never catch up. The gate {@code catch-up} limits their lag. */
    private boolean isLagOfLogs(Step step, String name, IndexRules rules) {
        var index = rules.source().indices().getOrDefault(name, rules.target().indices().get(name));
        return index != null && selection.appends(index) && switch (step) {
            case Step.Follow _,
                    Step.Create _,
                    Step.AwaitSuccessor _,
                    Step.Retire _,
                    Step.FinishRetiring _ -> true;
            case Step.Refuse _,
                    Step.Stop _,
                    Step.Wait _,
                    Step.Close _,
                    Step.Open _ -> false;
        };
    }

    private Optional<String> findMissing(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var missing = clusters.findMissingDocuments(source, copy);
        return missing.isPresent() ? missing : findMissingDefinition(source, copy);
    }

    /**
     * Compares settings, field types and aliases. Anything that only the copy has, or that replication does not copy,
     * does not delay a planned switch.
     */
    private Optional<String> findMissingDefinition(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        var actual = clusters.target().state().readDefinition(copy);
        var wanted = clusters.forCopy(copy.name(), clusters.source().state().readDefinition(source), actual);
        if (!wanted.changesFor(actual).isEmpty()
                || DefinitionComparison.compare(wanted.tree(), wanted.mapping(), actual.tree(), actual.mapping())
                        .stream()
                        .anyMatch(DefinitionDifference::breaksSearches)) {
            return Optional.of("its settings or the types of its fields differ");
        }
        if (!readAliases(clusters.source(), source).equals(readAliases(clusters.target(), copy))) {
            return Optional.of("its aliases differ");
        }
        return Optional.empty();
    }

    private static List<ObjectNode> readAliases(ReplicatedCluster cluster, IndexMetadata index)
            throws ClusterException {
        return cluster.readAliases(List.of(index.name())).values().stream().map(Canonical::aliases).toList();
    }
}
