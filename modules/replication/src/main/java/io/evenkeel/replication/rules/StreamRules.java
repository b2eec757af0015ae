package io.evenkeel.replication.rules;

import java.util.List;
import java.util.Optional;

/**
 * The rules for the generations of a data stream. Each generation is an ordinary index with an ordinary copy, but only
 * a rollover can create that copy. So copies are created in order, and one that is gone can never return.
 */
public record StreamRules(Catalog source, Catalog target, Registry registry) {

    /** Returns whether this index of the target is a copy, even if its source has been deleted. */
    public boolean isCopy(IndexMetadata inTarget) {
        var link = registry.links().get(inTarget.name());
        return link != null && inTarget.uuid().equals(link.targetUuid());
    }

    /** Returns whether this index of the source has a copy, or has had one that is now lost. */
    public boolean hasCopy(IndexMetadata inSource) {
        var link = registry.links().get(inSource.name());
        return link != null && link.targetUuid() != null && link.sourceUuid().equals(inSource.uuid());
    }

    /**
     * Returns the oldest generations of the source that the target has expired while it was the active cluster.
     * Replication leaves them out, because only a resync of the whole stream could create them again.
     */
    public List<IndexMetadata> findExpired(String stream) {
        var inSource = source.generations(stream);
        var inTarget = target.generations(stream);
        if (inTarget.isEmpty() || inSource.stream().noneMatch(this::hasCopy)) {
            return List.of();
        }
        return inSource.stream()
                .takeWhile(index -> index.generation() < inTarget.getFirst().generation()
                        && !registry.links().containsKey(index.name()))
                .toList();
    }

    /** Returns the oldest generation of the source that still needs its copy. */
    public Optional<IndexMetadata> findNext(String stream) {
        var expired = findExpired(stream);
        return source.generations(stream)
                .stream()
                .filter(index -> !hasCopy(index) && !expired.contains(index))
                .findFirst();
    }

    /**
     * Returns whether this copy is the write index of the target, and the source has a newer generation that will end
     * that. A write index can be neither cloned nor deleted.
     */
    public boolean awaitsRollover(IndexMetadata copy) {
        if (!copy.isBacking() || !target.generations(copy.label()).getLast().equals(copy)) {
            return false;
        }
        var next = findNext(copy.label());
        return next.isPresent() && next.get().generation() > copy.generation();
    }

    /**
     * Returns the generations that the target has, but the source has not reached. They are empty, unless another
     * program writes to the target.
     */
    public List<IndexMetadata> findAhead(String stream) {
        var inSource = source.generations(stream);
        if (inSource.isEmpty()) {
            return List.of();
        }
        return target.generations(stream)
                .stream()
                .filter(index -> index.generation() > inSource.getLast().generation() && !isCopy(index))
                .toList();
    }
}
