package io.evenkeel.replication.rules;

import io.evenkeel.core.decision.event.Mark;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.elasticsearch.index.Rollover;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Which indices to replicate.
 *
 * @param patterns names of indices or aliases, which may have a {@code *}
 * @param queued the names of the indices that a queue fills, or their aliases
 */
public record Selection(List<String> patterns, Set<String> queued) {

    private static final String BACKING_INDEX = ".ds-";

    /** The pattern that selects it. As in a search, a {@code *} leaves out hidden indices, but not data streams. */
    public Optional<String> findPattern(IndexMetadata index) {
        if (index.name().startsWith(BACKING_INDEX)) {
            String stream = label(index.name());
            return patterns.stream()
                    .filter(pattern -> !stream.startsWith(".") && DirectIndex.matches(pattern, stream))
                    .findFirst();
        }
        boolean needsExactName = index.isHidden() || isInternal(index.name());
        return patterns.stream()
                .filter(pattern -> !(needsExactName && pattern.contains("*")))
                .filter(pattern -> index.names().anyMatch(name -> DirectIndex.matches(pattern, name)))
                .findFirst();
    }

    /** The selected indices of the source, and those that were selected before. */
    public SortedSet<String> findNames(Catalog source, Registry registry) {
        var names = new TreeSet<String>();
        source.indices()
                .values()
                .stream()
                .filter(index -> findPattern(index).isPresent())
                .forEach(index -> names.add(index.name()));
        registry.links().forEach((name, link) -> {
            if (patterns.contains(link.selectedBy())) {
                names.add(name);
            }
        });
        return names;
    }

    public boolean covers(RetiredCopy copy) {
        return patterns.stream()
                .anyMatch(pattern -> DirectIndex.matches(pattern, copy.name())
                        || (copy.deleted() != null && copy.deleted().selectedBy().equals(pattern)));
    }

    /** What to ask a cluster for, so that its catalog has these names. */
    public SortedSet<String> covering(Stream<String> names) {
        var asked = new TreeSet<>(patterns);
        names.filter(name -> patterns.stream().noneMatch(pattern -> DirectIndex.matches(pattern, name)))
                .forEach(asked::add);
        return asked;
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
        if (isInternal(index.name())) {
            return Optional.of("it belongs to the cluster itself, or to Evenkeel. Each cluster has its own");
        }
        return index.names().anyMatch(queued::contains)
                ? Optional.of("the queue fills it. Fill its copy with evenkeel restore")
                : Optional.empty();
    }

    private static boolean isInternal(String name) {
        return name.startsWith(".") || name.startsWith(RetiredCopy.PREFIX) || name.equals(Mark.CANARY_INDEX)
                || name.equals(Registry.INDEX) || name.equals(Registry.UNREPLICATED);
    }
}
