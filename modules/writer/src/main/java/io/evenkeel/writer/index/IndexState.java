package io.evenkeel.writer.index;

import io.evenkeel.elasticsearch.index.Rollover;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The index that gets the writes for a name. All its primary shards are active.
 *
 * @param name of the index itself, also if it was found through an alias or a data stream
 * @param histories the {@code history_uuid} of each shard. A restart keeps it. A restore or a loss of data changes it
 * @param members each open index that the name stands for, and when it was created
 * @param hasAllShards whether the older members have all their primary shards too
 * @param pipelines its default and its final ingest pipeline, if it has them
 */
public record IndexState(String name, List<String> histories, Map<String, Instant> members, boolean hasAllShards,
        boolean hasWriteBlock, List<String> pipelines) {

    public IndexState {
        histories = List.copyOf(histories);
        members = Map.copyOf(members);
        pipelines = List.copyOf(pipelines);
    }

    /** Documents from before this time may have expired. Empty as long as the first index exists. */
    public Optional<Instant> keptSince() {
        return members.entrySet()
                .stream()
                .min(Comparator.comparingLong(member -> Rollover.number(member.getKey())))
                .filter(oldest -> Rollover.number(oldest.getKey()) > 1)
                .map(Map.Entry::getValue);
    }
}
