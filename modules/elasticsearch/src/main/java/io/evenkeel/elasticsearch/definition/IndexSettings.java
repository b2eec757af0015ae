package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The single table of index settings. It defines which settings replication copies, which ones a comparison checks, and
 * which ones are local to a cluster. All names are relative to {@code index}, such as {@code sort.field}. No I/O.
 */
public final class IndexSettings {

    /** How Evenkeel treats a setting. */
    public enum Kind {
        /**
         * The setting changes what a search returns or a write stores. Replication copies it, and a comparison checks
         * it.
         */
        COMPARED,
        /** Replication copies the setting, but it may differ between clusters that are synced in another way. */
        COPIED,
        /**
         * The setting describes the cluster, its tuning or the history of the index. It is neither copied nor compared.
         */
        LOCAL,
        /** Both copying and omitting the setting may be harmful. So it is not copied, and a difference is reported. */
        UNKNOWN
    }

    /** The compared settings with their defaults, because an explicit default must not count as a difference. */
    static final Map<String, String> DEFAULTS =
            Map.ofEntries(Map.entry("max_result_window", "10000"), Map.entry("max_inner_result_window", "100"),
                    Map.entry("max_rescore_window", "10000"), Map.entry("max_docvalue_fields_search", "100"),
                    Map.entry("max_script_fields", "32"), Map.entry("max_terms_count", "65536"),
                    Map.entry("max_regex_length", "1000"), Map.entry("highlight.max_analyzed_offset", "1000000"),
                    Map.entry("query.default_field", "*"), Map.entry("query_string.lenient", "false"),
                    Map.entry("default_pipeline", "_none"), Map.entry("final_pipeline", "_none"),
                    Map.entry("search.default_pipeline", "_none"), Map.entry("mapping.coerce", "true"),
                    Map.entry("mapping.ignore_malformed", "false"), Map.entry("mapping.ignore_above", "2147483647"),
                    Map.entry("mapping.total_fields.limit", "1000"), Map.entry("mapping.depth.limit", "20"),
                    Map.entry("mapping.nested_objects.limit", "10000"), Map.entry("hidden", "false"),
                    Map.entry("knn", "false"), Map.entry("knn.space_type", "l2"), Map.entry("mode", "standard"));
    /** The compared groups of settings, which have no defaults. */
    static final List<String> SECTIONS = List.of("analysis", "similarity", "sort");

    /** The settings that are compared only if an index has them. */
    static final List<String> FLAGS = List.of("sparse");

    /**
     * The settings that are copied but not compared. In this set and the following ones, a name such as {@code mapping}
     * also covers all settings below it.
     */
    private static final Set<String> COPIED = names("""
            number_of_shards routing_partition_size codec refresh_interval gc_deletes
            analyze composite_index dense_vector derived_source highlight mapping percolator query query_string slice
            knn.advanced knn.algo_param knn.disk knn.faiss
            max_adjacency_matrix_filters max_ngram_diff max_refresh_listeners max_shingle_diff max_slices_per_pit
            max_slices_per_scroll""");

    /**
     * The local settings that describe how a cluster runs an index. They are listed in this order: placement, blocks,
     * lifecycle, storage, tuning and logs, and other replication.
     */
    private static final Set<String> OPERATIONAL = names("""
            allocation auto_expand_replicas auto_expand_search_replicas data_path number_of_replicas
            number_of_search_replicas priority routing shard_limit tiering ultrawarm unassigned write

            blocks frozen verified_before_close verified_read_only

            lifecycle opendistro.index_state_management plugins.index_state_management

            store translog

            aggregation auto_force_merge check_pending_flush fielddata flush_after_merge indexing.slowlog
            knn.remote_index_build load_fixed_bitset_filters_eagerly merge merge_on_flush periodic_flush_interval
            queries.cache requests.cache search.concurrent search.concurrent_segment_search search.idle search.slowlog
            search.throttled shard unreferenced_file_cleanup warmer

            plugins.replication xpack.ccr""");

    /**
     * The other local settings, which describe the identity of an index or the format of its files. In both sets, an
     * entry overrides a wider one in {@link #COPIED}.
     */
    private static final Set<String> STRUCTURAL = names("""
            append_only context creation_date creation_date_string format history number_of_routing_shards provided_name
            resize shrink transport_version uuid version

            dimensions dimensions_tsid_strategy_enabled downsample failure_store logsdb look_ahead_time look_back_time
            rollup routing_path time_series

            composite_store compound_format context_aware disable_sequence_numbers knn.derived_source
            mapping.pattern_text.disable_templating recovery remote_store searchable_snapshot seq_no soft_deletes
            source_only synthetic_id.bloom_filter use_compound_file use_legacy_postings_format
            use_time_series_doc_values_format use_time_series_doc_values_format_large_binary_block_size
            use_time_series_doc_values_format_large_block_size

            bloom_filter_for_id_field fast_refresh force_memory_term_dictionary knn.memory_optimized_search mapper
            optimize_auto_generated_id optimize_doc_id_lookup search.star_tree_index

            ingestion_source replication segment_replication xpack""");

    /**
     * The known settings that may have per-cluster values. A difference in any other setting could make a copy inexact.
     */
    static final List<String> OWN = List.of("analysis", "auto_expand_replicas", "codec", "indexing.slowlog", "merge",
            "number_of_replicas", "priority", "refresh_interval", "routing.allocation", "search.slowlog", "unassigned");

    private IndexSettings() {}

    private static Set<String> names(String text) {
        return Set.of(text.split("\\s+"));
    }

    public static Kind kindOf(String setting) {
        if (DEFAULTS.containsKey(setting) || isIn(SECTIONS, setting) || FLAGS.contains(setting)) {
            return Kind.COMPARED;
        }
        if (isIn(OPERATIONAL, setting) || isIn(STRUCTURAL, setting)) {
            return Kind.LOCAL;
        }
        return isIn(COPIED, setting) ? Kind.COPIED : Kind.UNKNOWN;
    }

    /**
     * Returns the names of the settings that a restored copy must not inherit from its snapshot. Each one also covers
     * the settings below it.
     *
     * @param present the settings that the source index has now
     */
    public static List<String> listLeftBehind(Collection<String> present) {
        return Stream.concat(OPERATIONAL.stream(), present.stream().filter(name -> kindOf(name) == Kind.UNKNOWN))
                .sorted()
                .toList();
    }

    public static boolean isCopied(String setting) {
        return switch (kindOf(setting)) {
            case COMPARED, COPIED -> true;
            case LOCAL, UNKNOWN -> false;
        };
    }

    /**
     * Returns whether an open copy must reset this setting when its source lacks it. An open index cannot reset its
     * analysis settings or its codec.
     */
    public static boolean isReset(String setting) {
        return isCopied(setting) && !isIn(SECTIONS, setting) && !isIn(List.of("codec"), setting);
    }

    /**
     * Returns whether the setting defines an analyzer or a part of one. Such a setting makes sense only together with
     * the other settings of that analyzer.
     */
    public static boolean isAnalysis(String setting) {
        return isIn(List.of("analysis"), setting);
    }

    static boolean mayBeOwn(String setting) {
        // A plugin's settings have a prefix, so an unknown name without a dot is a typo.
        return isIn(OWN, setting) || (kindOf(setting) == Kind.UNKNOWN && setting.contains("."));
    }

    private static boolean isIn(Collection<String> names, String setting) {
        return names.stream().anyMatch(name -> setting.equals(name) || setting.startsWith(name + "."));
    }

    /**
     * Returns the values by their dotted names. The engines return both nested objects and dotted keys. They also
     * return null for a setting that was created as null, which is omitted here.
     */
    public static SortedMap<String, JsonNode> flatten(JsonNode settings) {
        var flat = new TreeMap<String, JsonNode>();
        settings.forEachEntry((name, value) -> {
            if (value.isObject()) {
                flatten(value).forEach((below, child) -> flat.put(name + "." + below, child));
            } else if (!value.isNull()) {
                flat.put(name, value);
            }
        });
        return flat;
    }

    /**
     * Returns a copy of the settings with these changes applied.
     *
     * @param changes the new values by their dotted names. Null removes a setting
     */
    public static JsonNode with(JsonNode settings, Map<String, @Nullable JsonNode> changes) {
        var changed = settings instanceof ObjectNode object ? object.deepCopy() : JsonNodeFactory.instance.objectNode();
        changes.forEach((name, value) -> set(changed, name, value));
        return changed;
    }

    private static void set(ObjectNode settings, String name, @Nullable JsonNode value) {
        // A key can itself have dots, as in {"knn": "true", "knn.algo_param": {"ef_search": "100"}}.
        for (int dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
            if (settings.get(name.substring(0, dot)) instanceof ObjectNode below) {
                set(below, name.substring(dot + 1), value);
                return;
            }
        }
        if (value == null) {
            settings.remove(name);
        } else {
            settings.set(name, value);
        }
    }
}
