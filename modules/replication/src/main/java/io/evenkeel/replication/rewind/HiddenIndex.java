package io.evenkeel.replication.rewind;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.MultiGet;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.cluster.PointInTime;
import io.evenkeel.replication.cluster.Primary;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Lists what a rewind takes away when it hides an index of the old cluster.
 *
 * @param source the index that the active cluster has under the same name; null if there is none
 */
record HiddenIndex(Clusters clusters, ServiceId service, IndexMetadata index, long documents,
        @Nullable IndexMetadata source) {

    /** One entry for the whole index. Its key is the same if the rewind is repeated. */
    Map<String, UnreplicatedWrite> describe(String reason) {
        var now = clusters.clock().instant();
        String keptAs = RetiredCopy.of(index, now, null).keptAs();
        return Map.of(index.uuid(), UnreplicatedWrite.ofIndex(service, index.name(), now,
                reason + ". The old cluster keeps its " + Counts.exact(documents, "document") + " in " + keptAs));
    }

    /**
     * Saves each document, so that an operator can apply it. Call it only for an index that was never copied, and whose
     * documents are therefore all unreplicated. It changes nothing else.
     *
     * @return whether the list is complete. It is not if there are too many documents, or one cannot be saved
     */
    boolean saveDocuments(Limits.Work proceed) throws ClusterException, InterruptedException {
        if (source == null || documents > RewindPlan.MAX_AUTOMATIC) {
            return false;
        }
        var format = new IndexDefinition(clusters).readFormat(source, index);
        var saved = new AtomicLong();
        for (int number = 0; number < index.shards(); number++) {
            var shard = Primary.read(clusters.target(), index, number);
            try (var view = new PointInTime(shard, format.maxHits(), clusters.limits())) {
                view.read(SeqNoRange.above(-1), format.inTarget(), page -> {
                    proceed.run();
                    saved.addAndGet(save(page, source, shard.number()));
                });
            }
        }
        return saved.get() >= documents;
    }

    private int save(List<Hit> page, IndexMetadata other, int shard) throws ClusterException {
        var present = MultiGet.withoutSource(clusters.source().index(other.name()))
                .ignoringMissingRouting()
                .get(page.stream().map(Hit::documentId).toList());
        var writes = new LinkedHashMap<String, UnreplicatedWrite>();
        for (var hit : page) {
            if (UnreplicatedStore.canSave(hit)) {
                writes.put(UnreplicatedStore.key(index, shard, -1, hit),
                        new UnreplicatedWrite(service.value(), index.name(), Set.of(), hit.id(), hit.routing(),
                                hit.source(), other.uuid(), null, !present.containsKey(hit.documentId()),
                                clusters.clock().instant(), null));
            }
        }
        new UnreplicatedStore(clusters.target()).save(writes);
        return writes.size();
    }
}
