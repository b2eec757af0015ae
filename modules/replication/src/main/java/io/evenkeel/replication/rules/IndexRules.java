package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next step for each index. In doubt, the target keeps what it has.
 *
 * @param registry read after the catalog of the target. So it has the link of each copy in that catalog
 * @param earlier the {@link #names} of the previous poll of this process
 */
public record IndexRules(Selection selection, Catalog source, Catalog target, Registry registry, Set<String> earlier) {

    private static final Step.Stop RESTORED = new Step.Stop(FailureCode.SOURCE_LOST_WRITES
            .because("the source was restored from a snapshot, so the target may have newer documents"));
    private static final Step.Stop OTHER_CLUSTER = new Step.Stop(FailureCode.SOURCE_REPLACED
            .because("the source is another cluster than the one that has filled the target"));

    /** For the first poll of a process. */
    public IndexRules(Selection selection, Catalog source, Catalog target, Registry registry) {
        this(selection, source, target, registry, Set.of());
    }

    /** The names that replication may work on: the selected indices of the source, and the copies of earlier ones. */
    public SortedSet<String> names() {
        var names = selection.findNames(source);
        registry.links().forEach((name, link) -> {
            if (isSelected(name, link)) {
                names.add(name);
            }
        });
        return names;
    }

    /**
     * Whether a stored link is inside the selection. Whoever can write the registry can make a link name any index, so
     * its index must be selected too: in either cluster, or at the previous poll. If both have deleted it, a pattern
     * must match.
     */
    boolean isSelected(String name, Link link) {
        boolean isGone = !source.indices().containsKey(name) && !target.indices().containsKey(name);
        return selection.claims(name, link)
                && (hasSelected(name) || earlier.contains(name) || (isGone && selection.includes(name)));
    }

    /** Whether either cluster has a selected index of this name. */
    boolean hasSelected(String name) {
        return Stream.of(source, target)
                .flatMap(catalog -> Stream.ofNullable(catalog.indices().get(name)))
                .anyMatch(index -> selection.findPattern(index).isPresent());
    }

    /** Returns the registry in which each link knows the aliases on which its two indices agree now. */
    public Registry rememberAliases(Registry stored) {
        var next = stored;
        for (String name : names()) {
            var link = next.links().get(name);
            var original = link == null ? null : source.find(name, link.sourceUuid());
            var copy = link == null ? null : target.find(name, link.targetUuid());
            if (link != null && original != null && copy != null && !link.isTurned()
                    && original.aliases().equals(copy.aliases()) && !copy.aliases().equals(link.aliases())) {
                next = next.replaceLink(name, link, link.withAliases(copy.aliases()));
            }
        }
        return next;
    }

    /** The stored links that claim an index outside the selection. Those whose index is gone are left out. */
    public List<String> findIgnored() {
        return registry.links()
                .entrySet()
                .stream()
                .filter(link -> selection.claims(link.getKey(), link.getValue())
                        && !isSelected(link.getKey(), link.getValue()))
                .map(Map.Entry::getKey)
                .filter(name -> target.indices().containsKey(name) || !Selection.isIndexName(name))
                .toList();
    }

    /**
     * @param name one of {@link #names}
     * @param isReady whether the copy of an index may get its aliases
     */
    public Step next(String name, Predicate<String> isReady) {
        var original = source.indices().get(name);
        var copy = target.indices().get(name);
        var link = registry.links().get(name);
        var refusal = Optional.ofNullable(original).flatMap(selection::findRefusal);
        if (refusal.isPresent()) {
            return new Step.Refuse(FailureCode.UNSUPPORTED_INDEX.because(refusal.get()));
        }
        if (Stream.of(original, copy).anyMatch(index -> index != null && index.hidesMetadata())) {
            return new Step.Wait(
                    FailureCode.BLOCKED.because("it has the block index.blocks.metadata in one of the clusters"));
        }
        var retiring = Optional.ofNullable(copy).flatMap(found -> registry.findRetired(found.uuid()));
        if (retiring.isPresent()) {
            return new Step.FinishRetiring(retiring.get());
        }
        if (link == null) {
            return start(requireNonNull(original), copy);
        }
        if (!link.sourceCluster().equals(source.clusterUuid())) {
            return OTHER_CLUSTER;
        }
        if (link.isTurned()) {
            return new Step.Stop(Position.REVERSED);
        }
        if (copy != null && link.targetUuid() != null && !copy.uuid().equals(link.targetUuid())) {
            return new Step.Stop(
                    FailureCode.FOREIGN_WRITE.because("another program has replaced the copy in the target"));
        }
        if (original == null || !original.uuid().equals(link.sourceUuid())) {
            return afterDeletion(name, link, original, copy, isReady);
        }
        return link.targetUuid() == null ? create(original, copy) : follow(original, copy);
    }

    private Step start(IndexMetadata original, @Nullable IndexMetadata occupant) {
        boolean isRestored = registry.retired()
                .stream()
                .anyMatch(old -> old.name().equals(original.name()) && old.deleted() != null
                        && isRestored(original, old.deleted()));
        return isRestored ? RESTORED : create(original, occupant);
    }

    private static Step create(IndexMetadata original, @Nullable IndexMetadata occupant) {
        return original.isOpen()
                ? new Step.Create(original, occupant)
                : new Step.Wait(FailureCode.INDEX_CLOSED.because(
                        "it is closed in the source, and has never been copied, which blocks a failover. Open it until it is copied, or exclude it"));
    }

    private Step follow(IndexMetadata original, @Nullable IndexMetadata copy) {
        if (copy == null) {
            return new Step.Stop(
                    FailureCode.FOREIGN_WRITE.because("another program has deleted the copy in the target"));
        }
        var closure = registry.findClosure(copy).orElse(null);
        if (closure != null && closure.isTemporary() && !(original.isOpen() && copy.isOpen())) {
            return new Step.Wait(FailureCode.TRANSIENT.because("the copy is closed to change a static setting"));
        }
        if (!original.isOpen()) {
            return new Step.Close(original, copy);
        }
        if (closure != null && !closure.isTemporary()) {
            return new Step.Open(copy, closure);
        }
        return copy.isOpen()
                ? new Step.Follow(original, copy)
                : new Step.Wait(FailureCode.INDEX_CLOSED
                        .because("it is closed in the target. Replication has not closed it, so open it yourself"));
    }

    private Step afterDeletion(String name, Link link, @Nullable IndexMetadata recreated, @Nullable IndexMetadata copy,
            Predicate<String> isReady) {
        if (recreated != null && isRestored(recreated, link)) {
            return RESTORED;
        }
        if (recreated == null && copy != null) {
            var aliases = source.aliases();
            // Its aliases leave it first. Its own name can become an alias only afterwards.
            boolean isNeeded = copy.names()
                    .anyMatch(used -> aliases.getOrDefault(used, Set.of())
                            .stream()
                            .filter(successor -> selection.findPattern(requireNonNull(source.indices().get(successor)))
                                    .isPresent())
                            .anyMatch(successor -> !isReady.test(successor) || !used.equals(name)));
            if (isNeeded) {
                return new Step.AwaitSuccessor();
            }
        }
        return new Step.Retire(link, target.find(name, link.targetUuid()));
    }

    /** A restore after a deletion gives the index a new UUID, as a rebuild does. But it keeps the time of creation. */
    private static boolean isRestored(IndexMetadata index, Link deleted) {
        return !index.uuid().equals(deleted.sourceUuid()) && !index.createdAt().isAfter(deleted.sourceCreatedAt());
    }
}
