package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next {@link Step} for each index, from one snapshot of both clusters and the registry. When in doubt, it
 * chooses the step in which the target keeps its data.
 *
 * <p>
 * Indices are identified by their UUIDs and by the UUID of their cluster, never by name alone. That is how the rules
 * detect a replaced source, a restored index, or a copy that another program has replaced.
 *
 * @param registry must be read after the catalog of the target, so that it has an entry for each copy in that catalog
 * @param earlier the {@link #names} from the previous poll of this process
 */
public record IndexRules(Selection selection, Catalog source, Catalog target, Registry registry, Set<String> earlier) {

    private static final Step.Stop RESTORED = new Step.Stop(FailureCode.SOURCE_LOST_WRITES
            .because("the source was restored from a snapshot, so the target may have newer documents"));
    private static final Step.Stop OTHER_CLUSTER = new Step.Stop(
            FailureCode.SOURCE_REPLACED.because("the source is not the cluster from which the target was synced"));

    /** Creates the rules for the first poll of a process. */
    public IndexRules(Selection selection, Catalog source, Catalog target, Registry registry) {
        this(selection, source, target, registry, Set.of());
    }

    /**
     * Returns the index names that replication may work on: the selected indices of the source, and the copies of
     * indices that were selected earlier.
     */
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
     * Returns whether a registry entry is inside the selection. Anyone who can write the registry can make an entry
     * name any index (decision 0109). So the index itself must be selected too, either in one of the clusters or at the
     * previous poll. If both clusters have deleted the index, a pattern must match its name.
     */
    boolean isSelected(String name, FollowedIndex link) {
        boolean isGone = !source.indices().containsKey(name) && !target.indices().containsKey(name);
        // A copy that another pattern has selected may belong to a replication from another cluster.
        boolean isOwn =
                selection.patterns().contains(link.selectedBy()) || link.sourceCluster().equals(source.clusterUuid());
        return isOwn && selection.claims(name, link)
                && (hasSelected(name) || earlier.contains(name) || (isGone && selection.includes(name)));
    }

    /**
     * Returns the registry in which each selected entry names the pattern that selects its index now. An operator may
     * have edited the patterns since the copy was made.
     */
    public Registry adopt(Registry stored) {
        var next = stored;
        for (var each : stored.links().entrySet()) {
            var link = each.getValue();
            var pattern = findPattern(each.getKey());
            if (pattern.isPresent() && link.sourceCluster().equals(source.clusterUuid())) {
                next = next.replaceLink(each.getKey(), link, link.withSelectedBy(pattern.get()));
            }
        }
        return next;
    }

    /** Returns the pattern that selects the index with this name in the source, or else in the target. */
    public Optional<String> findPattern(String name) {
        return Stream.of(source, target)
                .flatMap(catalog -> Stream.ofNullable(catalog.indices().get(name)))
                .flatMap(index -> selection.findPattern(index).stream())
                .findFirst();
    }

    /** Returns whether either cluster has a selected index with this name. */
    boolean hasSelected(String name) {
        return findPattern(name).isPresent();
    }

    /**
     * Returns the registry with the current aliases recorded for each index that has the same aliases in both clusters.
     * For any other index, it records which aliases the decisions are about to move. Store the result before applying
     * the decisions, so that a rewind can detect unreplicated alias changes even after a crash.
     */
    public Registry rememberAliases(Registry stored, List<AliasRules.Decision> decisions) {
        var movable = decisions.stream()
                .flatMap(each -> each instanceof AliasRules.Point point ? Stream.of(point.alias()) : Stream.empty())
                .collect(Collectors.toSet());
        var next = stored;
        for (String name : names()) {
            var link = next.links().get(name);
            var original = link == null ? null : source.find(name, link.sourceUuid());
            var copy = link == null ? null : target.find(name, link.targetUuid());
            if (link != null && original != null && copy != null && !link.isTurned()) {
                var updated = recordAliases(link, original.aliases(), copy.aliases(), movable);
                next = updated.equals(link) ? next : next.replaceLink(name, link, updated);
            }
        }
        return next;
    }

    private static FollowedIndex recordAliases(FollowedIndex link, Set<String> inSource, Set<String> inTarget,
            Set<String> movable) {
        if (inSource.equals(inTarget)) {
            return link.withAliases(inTarget, Set.of());
        }
        var moving = new TreeSet<>(link.movingAliases());
        Stream.concat(inSource.stream(), inTarget.stream())
                .filter(alias -> movable.contains(alias) && inSource.contains(alias) != inTarget.contains(alias))
                .forEach(moving::add);
        return link.withAliases(link.aliases(), moving);
    }

    /**
     * Returns the names of the registry entries that claim to be in the selection, but whose index is not. Entries
     * whose index no longer exists are omitted.
     */
    public List<String> findIgnored() {
        return registry.links()
                .entrySet()
                .stream()
                .filter(link -> selection.patterns().contains(link.getValue().selectedBy())
                        && selection.claims(link.getKey(), link.getValue())
                        && !isSelected(link.getKey(), link.getValue()))
                .map(Map.Entry::getKey)
                .filter(name -> target.indices().containsKey(name) || !Selection.isIndexName(name))
                .toList();
    }

    /**
     * Returns the next step for an index.
     *
     * @param name one of {@link #names}
     * @param isReady whether the copy of an index may receive its aliases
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

    private Step afterDeletion(String name, FollowedIndex link, @Nullable IndexMetadata recreated,
            @Nullable IndexMetadata copy, Predicate<String> isReady) {
        if (recreated != null && isRestored(recreated, link)) {
            return RESTORED;
        }
        if (recreated == null && copy != null) {
            var aliases = source.aliases();
            // Keep the copy while a successor is catching up, or until its aliases have moved to that successor. If the
            // name of the copy has itself become an alias, that alias can be added only after the copy is retired.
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

    /**
     * Detects an index that was deleted and then restored from a snapshot. Like a rebuilt index, it has a new UUID, but
     * it keeps its original creation time.
     */
    private static boolean isRestored(IndexMetadata index, FollowedIndex deleted) {
        return !index.uuid().equals(deleted.sourceUuid()) && !index.createdAt().isAfter(deleted.sourceCreatedAt());
    }
}
