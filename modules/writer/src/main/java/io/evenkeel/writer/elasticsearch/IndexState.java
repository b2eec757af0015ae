package io.evenkeel.writer.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final Pattern ROLLED_OVER = Pattern.compile("(.*?)(?:-\\d{4}\\.\\d\\d\\.\\d\\d)?-(\\d{6})");

    public IndexState {
        histories = List.copyOf(histories);
        members = Map.copyOf(members);
        pipelines = List.copyOf(pipelines);
    }

    /** @param settings those below {@code index} */
    public static List<String> pipelines(JsonNode settings) {
        return Stream.of("default_pipeline", "final_pipeline")
                .map(key -> settings.path(key).asText("_none"))
                .filter(name -> !name.equals("_none"))
                .toList();
    }

    /** The number that each rollover raises, such as 7 for {@code logs-000007}; 0 if the name has none. */
    public static long rolloverNumber(String index) {
        var parts = ROLLED_OVER.matcher(index);
        return parts.matches() ? Long.parseLong(parts.group(2)) : 0;
    }

    /** The part of the name that a rollover keeps, such as {@code logs} for {@code logs-2026.11.22-000007}. */
    public static String rolloverStem(String index) {
        var parts = ROLLED_OVER.matcher(index);
        return parts.matches() ? parts.group(1) : index;
    }

    /** Documents from before this time may have expired. Empty as long as the first index exists. */
    public Optional<Instant> keptSince() {
        return members.entrySet()
                .stream()
                .min(Comparator.comparingLong(member -> rolloverNumber(member.getKey())))
                .filter(oldest -> rolloverNumber(oldest.getKey()) > 1)
                .map(Map.Entry::getValue);
    }
}
