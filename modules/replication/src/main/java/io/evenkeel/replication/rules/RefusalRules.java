package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.index.IndexVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the reasons in the definition of an index why it cannot be copied exactly. Modes and kinds of storage are
 * accepted from a list, so that one that a later engine adds is refused until it has been tested.
 */
public final class RefusalRules {

    /** The refusal of an index whose shard has documents, but has never used a sequence number. */
    public static final Refusal NO_SEQ_NOS =
            Refusal.ofAnyCopy("it has documents without sequence numbers", RefusalRules.USE_THE_QUEUE);

    private static final String USE_THE_QUEUE = "Write it through the queue, or restore snapshots";

    private static final Set<String> MODES = Set.of("standard", "logsdb", "lookup", "vectordb_document");
    private static final Set<String> SOURCE_MODES = Set.of("stored", "synthetic");
    /** The stores that keep a writable index in local files. */
    private static final Set<String> STORES =
            Set.of("fs", "hybridfs", "mmapfs", "niofs", "simplefs", "smb_mmap_fs", "smb_nio_fs", "smb_simple_fs");

    private RefusalRules() {}

    /** Returns all refusals, starting with those that apply even to an existing copy. */
    public static List<Refusal> list(Definition index) {
        var refusals = new ArrayList<Refusal>();
        findUncopyable(index).ifPresent(refusals::add);
        findUnlisted(index, "mode", MODES).ifPresent(refusals::add);
        findUnlisted(index, "mapping.source.mode", SOURCE_MODES).ifPresent(refusals::add);
        findUnlisted(index, "store.type", STORES).ifPresent(refusals::add);
        if (index.is("source_only", "true")) {
            refusals.add(Refusal.ofNewCopy("it has index.source_only, so it has no indexed fields",
                    "Reindex it into an ordinary index"));
        }
        if (index.is("append_only.enabled", "true")) {
            refusals.add(Refusal.ofNewCopy(
                    "it has index.append_only.enabled, so it would reject the copied documents after a failover",
                    "Reindex it without that setting, or restore snapshots"));
        }
        return refusals;
    }

    private static Optional<Refusal> findUnlisted(Definition index, String setting, Set<String> accepted) {
        String value = index.value(setting);
        if (value == null || value.isEmpty() || accepted.contains(value.toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return Optional.of(Refusal.ofNewCopy("replication does not support index." + setting + ": " + value,
                "Exclude it, and restore snapshots. Or reindex it without that setting"));
    }

    /** Returns why not even an existing copy can follow this index. */
    static Optional<Refusal> findUncopyable(Definition index) {
        var source = index.mapping().path("_source");

        if (index.is("disable_sequence_numbers", "true")) {
            return refuse("it has no sequence numbers", USE_THE_QUEUE);
        }
        if (index.is("mode", "(logsdb_)?columnar") && !index.is("disable_sequence_numbers", "false")) {
            return refuse("it has index.mode: " + index.value("mode") + ", and so no sequence numbers", USE_THE_QUEUE);
        }
        if (index.is("ingestion_source.type", "(?!none$).+")) {
            return refuse("it has index.ingestion_source, so its documents get no sequence numbers",
                    "Exclude it, and let each cluster ingest the stream");
        }
        if (!source.path("enabled").asBoolean(true) || index.is("mapping.source.mode", "disabled")) {
            return refuse("it stores no _source", USE_THE_QUEUE);
        }
        if (!source.path("includes").isEmpty() || !source.path("excludes").isEmpty()) {
            return refuse("its _source is filtered, so a copy would lack fields", USE_THE_QUEUE);
        }
        if (index.is("mode", "time_series") || index.is("logsdb.route_on_sort_fields", "true")) {
            return refuse(
                    "it routes documents by their fields (index.mode time_series, or route_on_sort_fields), so a copy cannot keep their ids",
                    USE_THE_QUEUE);
        }
        if (index.is("final_pipeline", "(?!_none$).+")) {
            return refuse("it has a final pipeline, which would run again in the target",
                    "Make that its default_pipeline");
        }
        if (hasSemanticField(index)) {
            return refuse("it has a semantic field, which the target would compute again", USE_THE_QUEUE);
        }
        return RebuiltSource.findRefusal(index);
    }

    private static Optional<Refusal> refuse(String cause, String advice) {
        return Optional.of(Refusal.ofAnyCopy(cause, advice));
    }

    private static boolean hasSemanticField(Definition index) {
        return index.mapping()
                .path("properties")
                .findValuesAsText("type")
                .stream()
                .anyMatch(type -> type.matches("semantic(_text)?"));
    }

    /**
     * Returns why a new copy would put the same id into another shard than its source.
     *
     * @param ofSource the version that has created the index
     * @param ofCopy the version that would create the copy
     */
    public static Optional<Refusal> findForRouting(IndexMetadata index, IndexVersion ofSource, IndexVersion ofCopy) {
        if (ofSource.routesByRemainder() || !ofCopy.routesByRemainder() || index.shards() == 1
                || index.routingShards() == index.shards()) {
            return Optional.empty();
        }
        return Optional.of(Refusal.ofNewCopy(
                "it has several shards and was not created by Elasticsearch 9.4 or later, so a copy in the target"
                        + " would put the same id into another shard. An upgrade of the source does not change that",
                "Name a snapshot repository, with snapshotRepository or --snapshot-repository, because a restored"
                        + " copy keeps the routing. Or reindex it in the source, into an index whose"
                        + " number_of_routing_shards equals its number_of_shards"));
    }
}
