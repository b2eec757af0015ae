package io.evenkeel.writer.elasticsearch;

import java.util.List;

/**
 * An index whose primary shards are all active.
 *
 * @param name of the index itself, also if it was found through an alias
 * @param histories the {@code history_uuid} of each shard. A restart keeps it. A restore or a loss of data changes it
 * @param documents as of the last refresh, nested ones included
 */
public record IndexState(String name, List<String> histories, long documents) {

    public IndexState {
        histories = List.copyOf(histories);
    }
}
