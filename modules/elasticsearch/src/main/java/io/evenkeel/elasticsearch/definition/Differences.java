package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.core.facts.DefinitionDifference;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the differences between two JSON trees, each with its path and both values. No I/O. */
final class Differences {

    private static final int LONGEST_VALUE = 80;
    private static final int SHOWN_BEFORE_DIFFERENCE = 20;
    static final Set<String> LISTS_OF_FIELDS = Set.of("properties", "fields", "runtime");
    /**
     * Matches words that suggest a secret in an ingest pipeline or a script. The values next to them are hidden,
     * because differences end up in alerts.
     */
    private static final Pattern SECRET = Pattern.compile(
            "(?i)passw|secret|api.?key|access.?key|token(?!iz)|credential|bearer|authorization|\"salt\"|\"key\"");

    private final @Nullable String asked;
    private final List<DefinitionDifference> found;

    /** @param asked see {@link DefinitionDifference#index} */
    Differences(@Nullable String asked, List<DefinitionDifference> found) {
        this.asked = asked;
        this.found = found;
    }

    /** Compares two trees. A subtree that only one cluster has counts as one difference, regardless of its size. */
    void compare(String path, JsonNode primary, JsonNode standby) {
        compare(path, primary, standby, _ -> false, false);
    }

    /** Compares two pipelines or scripts. It hides the values of any object that mentions a secret. */
    void compareCode(String path, JsonNode primary, JsonNode standby) {
        compare(path, primary, standby, Differences::mentionsSecret, false);
    }

    /** Compares two values as a whole, and shows neither. */
    void compareHidden(String path, JsonNode primary, JsonNode standby) {
        if (!primary.equals(standby)) {
            add(path, hidden(primary), hidden(standby), false);
        }
    }

    private void compare(String path, JsonNode primary, JsonNode standby, Predicate<JsonNode> isSecret, boolean hides) {
        if (primary.isObject() && standby.isObject()) {
            boolean hidesValues = hides || Stream.of(primary, standby).map(Differences::scalarsOf).anyMatch(isSecret);
            keys(primary, standby).forEach(
                    key -> compare(path + "." + key, primary.path(key), standby.path(key), isSecret, hidesValues));
        } else if (primary.isArray() && standby.isArray() && primary.size() == standby.size()) {
            IntStream.range(0, primary.size())
                    .forEach(i -> compare(path + "[" + i + "]", primary.path(i), standby.path(i), isSecret, hides));
        } else if (!Objects.equals(text(primary), text(standby))) {
            boolean isHidden = hides || isSecret.test(primary) || isSecret.test(standby);
            add(path, isHidden ? hidden(primary) : primary, isHidden ? hidden(standby) : standby, false);
        }
    }

    /**
     * Compares the mapping of an index, or of one of its fields.
     *
     * @param ignoresMissing whether to ignore a field that only one cluster has
     */
    void compareMapping(String path, JsonNode primary, JsonNode standby, boolean ignoresMissing) {
        if (primary.isMissingNode() || standby.isMissingNode()) {
            if (!ignoresMissing) {
                add(path, primary, standby, false);
            }
        } else if (!primary.path("type").equals(standby.path("type"))) {
            add(path + ".type", primary.path("type"), standby.path("type"), true);
        } else {
            for (String key : keys(primary, standby)) {
                var own = primary.path(key);
                var other = standby.path(key);
                if (LISTS_OF_FIELDS.contains(key)) {
                    keys(own, other).forEach(field -> compareMapping(path + "." + key + "." + field, own.path(field),
                            other.path(field), ignoresMissing));
                } else {
                    compare(path + "." + key, own, other);
                }
            }
        }
    }

    void add(String path, JsonNode primary, JsonNode standby, boolean breaksSearches) {
        String one = text(primary);
        String other = text(standby);
        int same = one == null || other == null ? 0 : Arrays.mismatch(one.toCharArray(), other.toCharArray());
        found.add(new DefinitionDifference(asked, path, shorten(one, same), shorten(other, same), breaksSearches));
    }

    static SortedSet<String> keys(JsonNode one, JsonNode other) {
        return Stream.of(one, other)
                .flatMap(JsonNode::propertyStream)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns a value as text, or null if it is missing. {@code "1"} and {@code 1} have the same text, because they
     * mean the same here.
     */
    private static @Nullable String text(JsonNode value) {
        if (value.isMissingNode()) {
            return null;
        }
        return value.isContainerNode()
                ? (value.isObject() && value.isEmpty() ? "present" : value.toString())
                : value.asText();
    }

    /** Truncates a long value, keeping the part where the two values begin to differ. */
    private static @Nullable String shorten(@Nullable String value, int same) {
        if (value == null || value.length() <= LONGEST_VALUE) {
            return value;
        }
        int from = Math.max(0, same - SHOWN_BEFORE_DIFFERENCE);
        int to = Math.min(value.length(), from + LONGEST_VALUE);
        return (from > 0 ? "..." : "") + value.substring(from, to) + (to < value.length() ? "..." : "");
    }

    private static JsonNode scalarsOf(JsonNode object) {
        var scalars = JsonNodeFactory.instance.objectNode();
        object.propertyStream()
                .filter(entry -> entry.getValue().isValueNode())
                .forEach(entry -> scalars.set(entry.getKey(), entry.getValue()));
        return scalars;
    }

    private static boolean mentionsSecret(JsonNode value) {
        return SECRET.matcher(value.toString()).find();
    }

    private static JsonNode hidden(JsonNode value) {
        return value.isMissingNode() ? value : JsonNodeFactory.instance.textNode("(hidden)");
    }
}
