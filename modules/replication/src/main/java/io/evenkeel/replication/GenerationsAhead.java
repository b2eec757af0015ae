package io.evenkeel.replication;

import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Watches the {@linkplain StreamRules#findAhead generations that only the target has}. They are no copies, so no
 * position would reveal a write to one. Not thread-safe.
 */
final class GenerationsAhead {

    /** @param writes how many sequence numbers the index had used before it was counted */
    private record Count(long writes, long documents) {}

    private final ReplicatedCluster target;

    /** By index UUID. */
    private Map<String, Count> counts = Map.of();

    GenerationsAhead(ReplicatedCluster target) {
        this.target = target;
    }

    /** Returns a stopped status for each such generation that has documents. */
    List<IndexStatus> findWritten(IndexRules rules) throws ClusterException {
        var ahead = rules.findStreams()
                .stream()
                .flatMap(stream -> rules.streams().findAhead(stream).stream())
                .filter(index -> index.isOpen() && !rules.registry().links().containsKey(index.name()))
                .toList();
        var stats = target.readStats(ahead);
        var next = new HashMap<String, Count>();
        var written = new ArrayList<IndexStatus>();
        for (var index : ahead) {
            var shards = stats.getOrDefault(index.uuid(), Map.of());
            long writes = ShardStats.countWrites(shards.values());
            var count = counts.getOrDefault(index.uuid(), new Count(0, 0));
            if (writes != count.writes() && shards.size() == index.shards()) {
                count = new Count(writes, target.count(index.name()));
            }
            next.put(index.uuid(), count);
            if (count.documents() > 0) {
                written.add(new IndexStatus(index.name(), IndexStatus.State.STOPPED, IndexStatus.Progress.NONE,
                        FailureCode.FOREIGN_WRITE.because("another program has written "
                                + Counts.exact(count.documents(), "document") + " in the target"),
                        List.of()));
            }
        }
        counts = next;
        return written;
    }
}
