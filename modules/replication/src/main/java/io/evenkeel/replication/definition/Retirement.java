package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetentionRules;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.Step;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Frees an index name in the target without losing documents. It blocks writes, clones the index to a hidden one,
 * compares the document counts, and only then deletes the original. The retirement is recorded in the registry first,
 * so each step can be repeated after a crash, or by a second process.
 *
 * @param events receives a message for each change to the target
 */
public record Retirement(Clusters clusters, Consumer<String> events) {

    /**
     * Retires the copy of an index that the source has deleted or re-created. It first confirms the deletion with the
     * source.
     */
    public void afterDeletion(String name, Step.Retire step) throws ClusterException, InterruptedException {
        var link = step.link();
        var response = clusters.source().client().get(ReplicatedCluster.path(name) + "/_settings/index.uuid");
        boolean isGone = response.isIndexNotFound() || (!response.orThrow().isEmpty()
                && !response.body().findValuesAsText("uuid").contains(link.sourceUuid()));
        var catalog = clusters.source().state().readCatalog(name);
        if (!isGone || !catalog.clusterUuid().equals(link.sourceCluster()) || catalog.version() < link.sourceVersion()
                || catalog.find(name, link.sourceUuid()) != null) {
            throw FailureCode.TRANSIENT.exception("the source does not confirm that it has deleted the index");
        }
        var copy = step.target();
        if (copy != null) {
            for (var position : clusters.store().readPositions(copy)) {
                if (position.stopped() != null) {
                    throw position.stopped().exception();
                }
            }
            var registry = clusters.store().readRegistry();
            var closure = registry.findClosure(copy);
            if (closure.isPresent()) {
                // Reopen the copy first, because only an open index can be cloned.
                var _ = CopyReopener.finish(clusters.target(), clusters.store(), copy, closure.get());
            }
            retire(copy, link, RetentionRules.atDeletion(link, registry));
        }
        var rest = clusters.store().update(stored -> stored.replaceLink(name, link, null));
        if (BackingIndex.isName(name)) {
            removeStream(BackingIndex.streamOrIndex(name), rest);
        }
    }

    /** Removes the empty write index that is left once all generations of a deleted data stream are retired. */
    private void removeStream(String stream, Registry registry) throws ClusterException {
        if (registry.links().keySet().stream().map(BackingIndex::streamOrIndex).noneMatch(stream::equals)
                && clusters.source().state().readCatalog(stream).generations(stream).isEmpty()) {
            new TargetStream(clusters, stream, events).deleteIfEmpty();
        }
    }

    /**
     * Records the retirement of an index, and carries it out.
     *
     * @param expected the current registry entry for its name. If another process has changed the entry, this call does
     *     nothing
     * @param deleted see {@link RetiredCopy}
     */
    void retire(IndexMetadata index, @Nullable FollowedIndex expected, @Nullable FollowedIndex deleted)
            throws ClusterException {
        var wanted = RetiredCopy.of(index, clusters.clock().instant(), deleted);
        var stored = clusters.store().update(registry -> registry.retire(wanted, expected)).findRetired(index.uuid());
        if (stored.isPresent()) {
            finish(stored.get());
        }
    }

    public void finish(RetiredCopy copy) throws ClusterException {
        var index = findOriginal(copy);
        try {
            if (index != null) {
                finish(copy, index);
            }
        } catch (ClusterException failed) {
            // Ignore the failure if the index is gone. Every running process works on a retirement, so another one may
            // already have finished it.
            if (findOriginal(copy) != null) {
                throw failed;
            }
        }
    }

    private @Nullable IndexMetadata findOriginal(RetiredCopy copy) throws ClusterException {
        return clusters.target().state().readCatalog(copy.name()).find(copy.name(), copy.uuid());
    }

    private void finish(RetiredCopy copy, IndexMetadata index) throws ClusterException {
        var target = clusters.target();
        var clones = new HiddenClones(target, clusters.store());
        if (!index.isOpen()) {
            throw FailureCode.INDEX_CLOSED
                    .exception("it is closed in the target. Open it, so that it can be cloned, or delete it");
        }
        if (index.isBacking()) {
            new TargetStream(clusters, index.label(), events).leave(index);
        }
        clones.block(index);
        if (copy.deleted() != null && clusters.hasOnlyOwnWrites(index)) {
            clusters.store().update(registry -> registry.changeRetired(copy.uuid(), RetiredCopy::expiring));
        }
        boolean isEmpty = target.count(copy.name()) == 0;
        if (!isEmpty) {
            clones.start(target.state().reread(index), copy.keptAs());
            clones.requireComplete(index, copy.keptAs());
        }
        // Deleting an index cannot be conditional, so check its UUID right before.
        target.client().send("DELETE", ReplicatedCluster.path(target.state().reread(index).name()), "").orThrow();
        clusters.store().deletePositions(index);
        events.accept(copy.name() + (isEmpty
                ? ": removed the empty index of the target"
                : ": the target keeps the old copy as " + copy.keptAs()));
    }
}
