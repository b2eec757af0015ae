package io.evenkeel.replication.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.elasticsearch.index.IndexVersion;
import io.evenkeel.elasticsearch.index.Storage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives a copy the values that are in effect in its source, where the version that creates the copy would choose
 * others. The defaults are listed here because {@code include_defaults} reports those of a new index, and not those of
 * the index that it is asked about.
 */
public final class EffectiveSettings {

    private static final String HIDES_VECTORS = "mapping.exclude_source_vectors";
    private static final String REBUILDS_VECTORS = "knn.derived_source.enabled";

    /** The settings that cannot change once an index exists, each with the settings below it. */
    private static final List<String> FINAL = List.of(HIDES_VECTORS, REBUILDS_VECTORS, "sparse", "composite_index");

    /**
     * A setting whose default depends on the version that has created the index, and changes what a client gets.
     *
     * @param isLater whether a version has the default {@code later}
     * @param isAlwaysKnown whether the versions with the default {@code earlier} accept the setting too
     */
    private record Default(String name, String earlier, String later, Predicate<IndexVersion> isLater,
            boolean isAlwaysKnown) {

        String of(IndexVersion version) {
            return isLater.test(version) ? later : earlier;
        }

        boolean isKnownTo(IndexVersion version) {
            return isAlwaysKnown || isLater.test(version);
        }

        boolean appliesTo(Definition index) {
            return !name.startsWith("knn.") || index.is("knn", "true");
        }
    }

    /** The numbers are from Elasticsearch's class {@code IndexVersions}. */
    private static final List<Default> DEFAULTS =
            List.of(new Default(HIDES_VECTORS, "false", "true", since(9_035_000), false),
                    new Default("mapping.nested_fields.limit", "50", "100", since(9_050_000), true),
                    new Default("mapping.nested_parents.limit", "2147483647", "50", since(9_050_000), false),
                    new Default("mapping.array_objects.limit", String.valueOf(Long.MAX_VALUE), "50000",
                            since(9_107_000), false),
                    new Default("dense_vector.hnsw_filter_heuristic", "fanout", "acorn", since(9_026_000), false),
                    new Default("dense_vector.hnsw_enable_early_termination", "false", "true", since(9_059_000), false),
                    new Default("knn.algo_param.ef_search", "512", "100", version -> version.isOpenSearchSince(2, 12),
                            true),
                    new Default(REBUILDS_VECTORS, "false", "true", version -> version.isOpenSearchSince(3, 0), false));

    private EffectiveSettings() {}

    private static Predicate<IndexVersion> since(int first) {
        return version -> version.isElasticsearchSince(first);
    }

    /** Returns the definition with which a cluster of this version creates a copy that behaves like the source. */
    public static Definition forNewCopy(Definition source, IndexVersion ofCopy) {
        var changes = new HashMap<String, @Nullable JsonNode>();
        for (var setting : DEFAULTS) {
            String wanted = valueOf(setting.name(), source);
            boolean isDefault = wanted.equalsIgnoreCase(setting.of(ofCopy));
            if (setting.appliesTo(source) && !isDefault && setting.isKnownTo(ofCopy)) {
                changes.put(setting.name(), TextNode.valueOf(wanted));
            } else if (isDefault && !setting.isKnownTo(ofCopy)) {
                // After a failover, the source is a former copy, with settings that the other cluster may not know.
                changes.put(setting.name(), null);
            }
        }
        return source.withCopied(changes);
    }

    /** Returns the definition that an existing copy must have. It keeps the settings that it cannot change. */
    public static Definition forExistingCopy(Definition source, Definition copy) {
        var wanted = forNewCopy(source, copy.createdBy());
        var inCopy = copy.settings();
        var kept = new HashMap<String, @Nullable JsonNode>();
        for (var settings : List.of(wanted.settings(), inCopy)) {
            for (String name : settings.keySet()) {
                if (FINAL.stream().anyMatch(each -> name.equals(each) || name.startsWith(each + "."))) {
                    kept.put(name, inCopy.get(name));
                }
            }
        }
        return wanted.withCopied(kept);
    }

    /** Returns a caveat for each setting in which the copy differs, cannot change, and so answers differently. */
    public static List<Caveat> findCaveats(Definition source, Definition copy) {
        var caveats = new ArrayList<Caveat>();
        for (String name : FINAL) {
            String wanted = valueOf(name, source);
            String actual = valueOf(name, copy);
            if (!wanted.equalsIgnoreCase(actual) && matters(name, source)) {
                String need = name.equals(HIDES_VECTORS) && wanted.equals("true")
                        ? ". The target needs Elasticsearch 9.2 or later for it"
                        : "";
                caveats.add(Caveat.untilResync(
                        "index." + name + " is " + wanted + " in the source, but " + actual + " in the copy" + need));
            }
        }
        if (copy.is("append_only.enabled", "true")) {
            caveats.add(Caveat.untilResync("the copy has index.append_only.enabled, so it rejects copied documents"));
        }
        return caveats;
    }

    private static boolean matters(String name, Definition source) {
        return switch (name) {
            case HIDES_VECTORS -> !Storage.findVectors(source.mapping()).isEmpty();
            // A copy that stores its vectors returns them exactly as the source has rebuilt them.
            case REBUILDS_VECTORS -> valueOf(name, source).equals("false");
            default -> true;
        };
    }

    /** Returns the value that is in effect. A setting without a listed default is a flag that is off. */
    private static String valueOf(String name, Definition index) {
        String explicit = index.value(name);
        if (explicit != null) {
            return explicit;
        }
        for (var setting : DEFAULTS) {
            if (setting.name().equals(name) && setting.appliesTo(index)) {
                return setting.of(index.createdBy());
            }
        }
        return "false";
    }
}
