package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.StreamRules;
import java.util.List;
import java.util.function.Consumer;

/**
 * A data stream in the target. Only a rollover can add a generation to it, and only the next one. Each step can be
 * repeated after a crash. If two processes roll over at once, the target merely gets ahead by an empty generation.
 *
 * @param events receives a message for each change to the target
 */
record TargetStream(Clusters clusters, String name, Consumer<String> events) {

    private static final int SKIPPED_PER_EVENT = 50;

    /** Checks that this generation of the source may be created in the target. Read-only. */
    void check(IndexMetadata source) throws ClusterException {
        if (!clusters.target().readNewIndexVersion().isOpenSearch()) {
            throw FailureCode.UNSUPPORTED_INDEX.exception(
                    "it is a data stream, and the target is Elasticsearch. Write its logs through the queue, with mode: append");
        }
        if (clusters.source().state().readCatalog(name).find(source.name(), source.uuid()) == null) {
            throw FailureCode.UNSUPPORTED_INDEX.exception(source.name()
                    + " has the name of a generation, but is no member of the stream. Reindex it under another name, and delete it");
        }
        for (var index : readUnlinked()) {
            // Another process may have begun to copy into the index since.
            if (!isEmpty(index) && isUnlinked(index)) {
                throw CopyCreator.otherData();
            }
        }
    }

    /**
     * Deletes an empty index or stream that has this name, if it would keep the generation from being created with its
     * own definition. Call this before the generation gets its registry entry.
     */
    void makeRoom(IndexMetadata source) throws ClusterException {
        var plain = readCatalog().indices().get(name);
        if (plain != null && isUnlinked(plain)) {
            new Retirement(clusters, events).retire(plain, null, null);
        } else if (readNewest() >= source.generation()) {
            deleteIfEmpty();
        }
    }

    /**
     * Rolls the stream over until it has this generation, and returns that index. It may have existed before.
     *
     * @param content the settings and the mappings of the new index
     */
    IndexMetadata create(IndexMetadata source, ObjectNode content) throws ClusterException {
        if (readNewest() < source.generation()) {
            try {
                rollOverTo(source.generation(), content);
            } finally {
                new TemporaryTemplates(clusters.target()).remove(name);
            }
        }
        var copy = readCatalog().indices().get(source.name());
        if (copy == null) {
            throw explainPassed(source);
        }
        deleteSkipped(source.generation());
        return copy;
    }

    private void rollOverTo(long generation, ObjectNode content) throws ClusterException {
        long start = readNewest();
        for (long newest = start; newest < generation; newest = readNewest()) {
            clusters.limits().requireRunning();
            boolean isLast = newest + 1 == generation;
            // Another process removes a template that looks abandoned, so a long series renews it.
            if (newest == start || isLast || newest % SKIPPED_PER_EVENT == 0) {
                new TemporaryTemplates(clusters.target()).addForStream(name, content, clusters.clock().instant());
            }
            if (!isLast && newest % SKIPPED_PER_EVENT == 0) {
                events.accept(name + ": rolling over to generation " + generation + ", now at " + newest);
            }
            var response = newest == 0
                    ? clusters.target().client().send("PUT", "/_data_stream" + ReplicatedCluster.path(name), "")
                    : sendRollover();
            CopyCreator.requireCreated(response);
            if (readNewest() == newest) {
                throw FailureCode.BLOCKED
                        .exception("the target has not added a generation, and responds with " + response.error());
            }
            deleteSkipped(generation);
        }
    }

    private ClusterResponse sendRollover() throws ClusterException {
        return clusters.target().client().send("POST", ReplicatedCluster.path(name) + "/_rollover?timeout=20s", "");
    }

    /** Deletes the empty generations below this one that are no copies. */
    private void deleteSkipped(long generation) throws ClusterException {
        long newest = readNewest();
        for (var index : readUnlinked()) {
            if (index.isBacking() && index.generation() < Math.min(generation, newest) && isEmpty(index)
                    && isUnlinked(index)) {
                new HiddenClones(clusters.target(), clusters.store()).block(index);
                if (isEmpty(index)) {
                    delete(ReplicatedCluster.path(index.name()));
                }
            }
        }
    }

    private ClusterException explainPassed(IndexMetadata source) throws ClusterException {
        var rules = new StreamRules(clusters.source().state().readCatalog(name), readCatalog(),
                clusters.store().readRegistry());
        if (rules.source().generations(name).stream().anyMatch(rules::hasCopy)) {
            return FailureCode.TARGET_LOST_WRITES.exception(
                    "the target has rolled over beyond " + source.name() + ", so it cannot create that generation");
        }
        deleteIfEmpty();
        return FailureCode.TRANSIENT.exception("the target still has an earlier stream of this name");
    }

    /** Rolls over if this is the write index, which can be neither cloned nor deleted. */
    void leave(IndexMetadata generation) throws ClusterException {
        if (readNewest() == generation.generation()) {
            sendRollover().orThrow();
        }
    }

    /** Deletes the stream if it has neither copies nor documents. */
    void deleteIfEmpty() throws ClusterException {
        var present = readCatalog().generations(name);
        if (present.isEmpty() || !readUnlinked().containsAll(present)) {
            return;
        }
        for (var index : present) {
            if (!isEmpty(index)) {
                return;
            }
        }
        // Deleting cannot be conditional, so check right before that no process has used the stream since.
        if (readUnlinked().equals(present)) {
            delete("/_data_stream" + ReplicatedCluster.path(name));
            events.accept(name + ": removed the empty data stream of the target");
        }
    }

    private void delete(String path) throws ClusterException {
        var response = clusters.target().client().send("DELETE", path, "");
        if (response.status() != 404) {
            response.orThrow();
        }
    }

    private boolean isEmpty(IndexMetadata index) throws ClusterException {
        return index.isOpen() && clusters.target().count(index.name()) == 0;
    }

    /** Returns 0 if the target lacks the stream. */
    private long readNewest() throws ClusterException {
        var present = readCatalog().generations(name);
        return present.isEmpty() ? 0 : present.getLast().generation();
    }

    private boolean isUnlinked(IndexMetadata index) throws ClusterException {
        return readUnlinked().stream().anyMatch(each -> each.uuid().equals(index.uuid()));
    }

    /** Returns the indices under this name that are no copies. */
    private List<IndexMetadata> readUnlinked() throws ClusterException {
        var catalog = readCatalog();
        var rules = new StreamRules(catalog, catalog, clusters.store().readRegistry());
        return catalog.indices()
                .values()
                .stream()
                .filter(index -> index.label().equals(name) && !rules.isCopy(index))
                .toList();
    }

    private Catalog readCatalog() throws ClusterException {
        return clusters.target().state().readCatalog(name);
    }
}
