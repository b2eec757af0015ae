package io.evenkeel.core.decision.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects indices by name, such as {@code shop-*,-shop-tmp-*}. In each part, {@code *} stands for any text.
 *
 * @param inclusion the name or pattern of the selected indices, or of their aliases
 * @param exclusions names or patterns of indices, without the leading {@code -}. They are not matched against aliases
 */
public record IndexPattern(String inclusion, List<String> exclusions) {

    /**
     * Parses an expression.
     *
     * @param expression one name or pattern, followed by any number of exclusions that each begin with {@code ,-}
     */
    public static IndexPattern parse(String expression) {
        var parts = List.of(expression.split(",-", -1));
        return new IndexPattern(parts.getFirst(), parts.subList(1, parts.size()));
    }

    /**
     * Turns a list from a command line into one expression per pattern. As in Elasticsearch, an exclusion applies to
     * all patterns before it.
     */
    public static List<String> toExpressions(List<String> parts) {
        var expressions = new ArrayList<String>();
        for (String part : parts) {
            if (part.startsWith("-")) {
                expressions.replaceAll(expression -> expression + "," + part);
            } else {
                expressions.add(part);
            }
        }
        return List.copyOf(expressions);
    }

    /**
     * Returns whether a pattern without exclusions matches a name. If {@code name} is itself a pattern, returns whether
     * {@code pattern} matches everything that {@code name} matches.
     */
    public static boolean matches(String pattern, String name) {
        // Callers match each index against each pattern, so compiling a regular expression would be too slow.
        String[] parts = pattern.split("\\*", -1);
        if (parts.length == 1) {
            return pattern.equals(name);
        }
        if (!name.startsWith(parts[0])) {
            return false;
        }
        int position = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int found = name.indexOf(parts[i], position);
            if (found < 0) {
                return false;
            }
            position = found + parts[i].length();
        }
        return name.substring(position).endsWith(parts[parts.length - 1]);
    }

    /** Returns whether the inclusion matches this name, ignoring the exclusions. */
    public boolean includes(String name) {
        return matches(inclusion, name);
    }

    public boolean excludes(String index) {
        return exclusions.stream().anyMatch(exclusion -> matches(exclusion, index));
    }

    /**
     * Returns a copy that also has the exclusions of another pattern. A plain name needs no exclusions, so it is
     * returned unchanged.
     */
    public IndexPattern withExclusionsOf(IndexPattern other) {
        var all = Stream.concat(exclusions.stream(), other.exclusions.stream()).distinct().toList();
        return inclusion.contains("*") ? new IndexPattern(inclusion, all) : this;
    }

    /** The inverse of {@link #parse}. */
    public String expression() {
        return exclusions.isEmpty() ? inclusion : inclusion + ",-" + String.join(",-", exclusions);
    }

    /** Returns a text such as {@code shop-* (except shop-tmp-*)}, which stays readable in a list with commas. */
    public String describe() {
        return exclusions.isEmpty() ? inclusion : inclusion + " (except " + String.join(", ", exclusions) + ")";
    }

    /** Returns whether this pattern selects the index, by its own name or by one of its aliases. */
    public boolean selects(String index, Collection<String> aliases) {
        return !excludes(index) && (includes(index) || aliases.stream().anyMatch(this::includes));
    }

    /**
     * Returns whether this pattern is sure to select every index that the other one selects. The other one must repeat
     * the exclusions, because it could otherwise select an excluded index through an alias.
     */
    public boolean contains(IndexPattern other) {
        return includes(other.inclusion) && exclusions.stream().allMatch(other::excludes);
    }

}
