package io.evenkeel.replication.rules;

import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.elasticsearch.index.Rollover;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which indices to replicate.
 *
 * @param expressions names or patterns of indices or aliases, each with its exclusions. See {@link IndexPattern}
 * @param queued the names of the indices that a queue fills, or their aliases
 */
public record Selection(List<String> expressions, Set<String> queued) {

    private static final String BACKING_INDEX = ".ds-";
    private static final Pattern INDEX_NAME = Pattern.compile("(?![-_+]|\\.+$)[^/\\\\*?\"<>|#,\\s]{1,255}");

    /** The names and patterns without their exclusions. */
    public List<String> patterns() {
        return parsed().map(IndexPattern::inclusion).toList();
    }

    private Stream<IndexPattern> parsed() {
        return expressions.stream().map(IndexPattern::parse);
    }

    /** The pattern that selects it. As in a search, a {@code *} leaves out hidden indices, but not data streams. */
    public Optional<String> findPattern(IndexMetadata index) {
        if (index.name().startsWith(BACKING_INDEX)) {
            String stream = label(index.name());
            return parsed().filter(pattern -> !ReservedNames.contains(stream) && pattern.selects(stream, Set.of()))
                    .map(IndexPattern::inclusion)
                    .findFirst();
        }
        boolean needsExactName = index.isHidden() || ReservedNames.contains(index.name());
        return parsed().filter(pattern -> pattern.selects(index.name(), index.aliases()))
                .map(IndexPattern::inclusion)
                .filter(pattern -> !(needsExactName && pattern.contains("*")))
                .findFirst();
    }

    /** The names of the selected indices of a cluster. */
    public SortedSet<String> findNames(Catalog cluster) {
        return cluster.indices()
                .values()
                .stream()
                .filter(index -> findPattern(index).isPresent())
                .map(IndexMetadata::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a stored link says that it belongs to this selection. Stored state alone proves nothing. */
    public boolean claims(String name, Link link) {
        return parsed().anyMatch(pattern -> pattern.inclusion().equals(link.selectedBy()) && !pattern.excludes(name));
    }

    /**
     * Whether the patterns match this name, or everything that this pattern of a template does. It ignores exclusions.
     */
    public boolean includes(String nameOrPattern) {
        return !ReservedNames.contains(nameOrPattern) && parsed().anyMatch(pattern -> pattern.includes(nameOrPattern));
    }

    /** Whether a pattern matches the name of this index, and does not exclude it. */
    public boolean selects(String index) {
        return parsed().anyMatch(pattern -> pattern.selects(index, Set.of()));
    }

    /** Its stored pattern can be trusted here, because that is a part of the name of its clone. */
    public boolean covers(RetiredCopy copy) {
        return includes(copy.name()) || (copy.deleted() != null && patterns().contains(copy.deleted().selectedBy()));
    }

    /** What to ask a cluster for, so that its catalog has these names. */
    public SortedSet<String> covering(Stream<String> names) {
        var asked = new TreeSet<>(patterns());
        names.filter(name -> !includes(name)).forEach(asked::add);
        return asked;
    }

    /** Whether a text from stored state can be the name of one index, so that it may become a part of a URL. */
    public static boolean isIndexName(String text) {
        return INDEX_NAME.matcher(text).matches();
    }

    /** The name that a user knows: that of the data stream for a backing index. */
    public static String label(String index) {
        return index.startsWith(BACKING_INDEX) ? Rollover.stem(index.substring(BACKING_INDEX.length())) : index;
    }

    /** Why its name alone rules it out, and what to use instead. */
    public Optional<String> findRefusal(IndexMetadata index) {
        if (index.name().startsWith(BACKING_INDEX)) {
            return Optional.of("it is a data stream. Write logs through the queue, with mode: append");
        }
        if (ReservedNames.contains(index.name())) {
            return Optional.of("it belongs to the cluster itself, or to Evenkeel. Each cluster has its own");
        }
        return index.names().anyMatch(queued::contains)
                ? Optional.of("the queue fills it. Fill its copy with evenkeel restore")
                : Optional.empty();
    }
}
