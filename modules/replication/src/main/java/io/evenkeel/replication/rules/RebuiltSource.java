package io.evenkeel.replication.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for an index that rebuilds {@code _source} from its fields: Elasticsearch's synthetic {@code _source} and
 * {@code logsdb}, and OpenSearch's derived one. Its copy receives the rebuilt documents, and must index them like the
 * original ones.
 */
public final class RebuiltSource {

    /** The types whose rebuilt text is the original one, apart from the order and the duplicates in an array. */
    private static final Set<String> VERBATIM =
            Set.of("keyword", "text", "wildcard", "match_only_text", "constant_keyword");

    /** The other types for which a test has shown that a copy returns and finds the same. */
    private static final Set<String> NORMALIZED = Set.of("object", "nested", "passthrough", "alias", "flattened",
            "boolean", "binary", "long", "integer", "short", "byte", "double", "float", "half_float", "scaled_float",
            "unsigned_long", "date", "date_nanos", "ip", "geo_point", "integer_range", "long_range", "float_range",
            "double_range", "date_range", "ip_range", "dense_vector", "sparse_vector", "completion");

    /** OpenSearch rebuilds no {@code match_only_text}, and only the milliseconds of a {@code date_nanos}. */
    private static final Set<String> LOST_IF_DERIVED = Set.of("match_only_text", "date_nanos");

    /** A date is rebuilt in the first format of its field. */
    private static final Set<String> EXACT_DATES =
            Set.of("strict_date_optional_time", "strict_date_optional_time_nanos", "date_optional_time",
                    "strict_date_time", "date_time", "epoch_millis", "epoch_second");

    private static final String ADVICE = "Reindex it with a stored _source, or write it through the queue";

    private RebuiltSource() {}

    public static boolean isRebuilt(Definition index) {
        String mode = index.value("mapping.source.mode");
        if (mode != null) {
            return mode.equalsIgnoreCase("synthetic");
        }
        return index.is("mode", "logsdb") || isDerived(index)
                || index.mapping().at("/_source/mode").asText().equals("synthetic");
    }

    private static boolean isDerived(Definition index) {
        return index.is("derived_source.enabled", "true");
    }

    /** Returns why a copy could find other documents than its source. */
    static Optional<Refusal> findRefusal(Definition index) {
        if (!isRebuilt(index)) {
            return Optional.empty();
        }
        if (isDerived(index) && index.is("mapping.ignore_malformed", "true")) {
            return Optional.of(Refusal.ofAnyCopy("it derives _source, and drops malformed values", ADVICE));
        }
        var field = findLossyField(index, "", index.mapping());
        if (field.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Refusal.ofAnyCopy("it rebuilds _source from its fields, and " + field.get(), ADVICE));
    }

    /** Returns the refusal of a copy that has another kind of {@code _source}, as under another license. */
    public static Optional<Refusal> findMismatch(Definition source, Definition copy) {
        if (isRebuilt(source) == isRebuilt(copy)) {
            return Optional.empty();
        }
        return Optional.of(Refusal.ofAnyCopy(
                "only one of the clusters rebuilds its _source, so they would return different documents",
                "Give both clusters the same license, and resync the index. Or reindex it with a stored _source"));
    }

    private static Optional<String> findLossyField(Definition index, String prefix, JsonNode object) {
        for (var each : object.path("properties").properties()) {
            String name = prefix + each.getKey();
            var field = each.getValue();
            String type = field.path("type").asText("object");
            boolean isKnown = VERBATIM.contains(type) || NORMALIZED.contains(type);
            if (!isKnown || (isDerived(index) && LOST_IF_DERIVED.contains(type))) {
                return Optional.of("replication does not support that for its field " + name + " of the type " + type);
            }
            if (isDerived(index) && field.path("ignore_malformed").asBoolean()) {
                return Optional
                        .of("its field " + name + " drops malformed values, which a copy would not list in _ignored");
            }
            if (!EXACT_DATES
                    .contains(field.path("format").asText("strict_date_optional_time").split("\\|\\|", -1)[0])) {
                return Optional.of("its field " + name + " has a date format that may round its values");
            }
            boolean isVerbatim = VERBATIM.contains(type) && !field.has("normalizer");
            if (!isVerbatim && (field.has("fields") || field.has("copy_to"))) {
                return Optional.of("its field " + name
                        + " passes the original value on to other fields, which a copy would not get");
            }
            var below = findLossyField(index, name + ".", field);
            if (below.isPresent()) {
                return below;
            }
        }
        return Optional.empty();
    }
}
