package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.index.BackingIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
        findStreams().forEach(stream -> streams().findExpired(stream).forEach(index -> names.remove(index.name())));
        for (var link : registry.links().entrySet()) {
            if (isSelected(link.getKey(), link.getValue())) {
                names.add(link.getKey());
            }
        }
        return names;
    }

    public StreamRules streams() {
        return new StreamRules(source, target, registry);
    }

    /** Returns the names of the selected data streams of the source. */
    public SortedSet<String> findStreams() {
        return source.indices()
                .values()
                .stream()
                .filter(index -> index.isBacking() && selection.findPattern(index).isPresent()
                        && selection.findRefusal(index).isEmpty())
                .map(IndexMetadata::label)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** See {@link IndexMetadata#label}. */
    public String label(String name) {
        var index = source.indices().get(name);
        return index == null ? BackingIndex.streamOrIndex(name) : index.label();
    }

    /** Returns the caveats of the selected data streams, by their names. */
    public SortedMap<String, Caveat> findStreamCaveats() {
        var caveats = new TreeMap<String, Caveat>();
        for (String stream : findStreams()) {
            var expired = streams().findExpired(stream);
            if (!expired.isEmpty()) {
                caveats.put(stream,
                        Caveat.untilResync("the target has already deleted its generations up to "
                                + expired.getLast().name()
                                + ", so searches find fewer old lines there until the source deletes them too"));
            }
        }
        return caveats;
    }

    /**
     * Returns whether a registry entry is inside the selection. Anyone who can write the registry can make an entry
     * name any index. So the index itself must be selected too, either in one of the clusters or at the previous poll.
     * If both clusters have deleted the index, a pattern must match its name.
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
        for (var catalog : List.of(source, target)) {
            var index = catalog.indices().get(name);
            var pattern = index == null ? Optional.<String>empty() : selection.findPattern(index);
            if (pattern.isPresent()) {
                return pattern;
            }
        }
        return Optional.empty();
    }

    /** Returns whether either cluster has a selected index with this name. */
    boolean hasSelected(String name) {
        return findPattern(name).isPresent();
    }

    /**
     * Returns the registry with the current aliases recorded for each index that has the same aliases in both clusters.
     * For any other index, it records which aliases the decisions are about to move. It also records the
     * {@linkplain FollowedIndex#soleAliases sole aliases}. Store the result before applying the decisions, so that a
     * rewind can detect unreplicated alias changes even after a crash.
     */
    public Registry rememberAliases(Registry stored, List<AliasRules.Decision> decisions) {
        var movable = new HashSet<String>();
        var sole = new HashMap<String, Set<String>>();
        for (var decision : decisions) {
            if (decision instanceof AliasRules.Point point) {
                movable.add(point.alias());
                point.findSoleIndex()
                        .ifPresent(index -> sole.computeIfAbsent(index, _ -> new TreeSet<>()).add(point.alias()));
            }
        }
        var next = stored;
        for (String name : names()) {
            var link = next.links().get(name);
            if (link == null || link.isTurned()) {
                continue;
            }
            var original = source.find(name, link.sourceUuid());
            var copy = target.find(name, link.targetUuid());
            if (original != null && copy != null) {
                var updated = recordAliases(link, original.aliases(), copy.aliases(), movable)
                        .plusSoleAliases(sole.getOrDefault(name, Set.of()));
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
        var aliases = new HashSet<>(inSource);
        aliases.addAll(inTarget);
        for (String alias : aliases) {
            if (movable.contains(alias) && inSource.contains(alias) != inTarget.contains(alias)) {
                moving.add(alias);
            }
        }
        return link.withAliases(link.aliases(), moving);
    }

    /**
     * Returns the names of the registry entries that claim to be in the selection, but whose index is not. Entries
     * whose index no longer exists are omitted.
     */
    public List<String> findIgnored() {
        var ignored = new ArrayList<String>();
        for (var each : registry.links().entrySet()) {
            String name = each.getKey();
            var link = each.getValue();
            boolean claimsSelection = selection.patterns().contains(link.selectedBy()) && selection.claims(name, link);
            if (claimsSelection && !isSelected(name, link)
                    && (target.indices().containsKey(name) || !Selection.isIndexName(name))) {
                ignored.add(name);
            }
        }
        return ignored;
    }

    /** Returns the names of the indices whose copies follow the source. */
    public List<String> findFollowed() {
        return names().stream().filter(name -> next(name, _ -> true) instanceof Step.Follow).toList();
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
        var refusal = original == null ? Optional.<String>empty() : selection.findRefusal(original);
        if (refusal.isPresent()) {
            return new Step.Refuse(FailureCode.UNSUPPORTED_INDEX.because(refusal.get()));
        }
        if ((original != null && original.hidesMetadata()) || (copy != null && copy.hidesMetadata())) {
            return new Step.Wait(
                    FailureCode.BLOCKED.because("it has the block index.blocks.metadata in one of the clusters"));
        }
        var retiring = copy == null ? Optional.<RetiredCopy>empty() : registry.findRetired(copy.uuid());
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
        for (var old : registry.retired()) {
            if (old.name().equals(original.name()) && old.deleted() != null && isRestored(original, old.deleted())) {
                return RESTORED;
            }
        }
        return create(original, occupant);
    }

    private static Step create(IndexMetadata original, @Nullable IndexMetadata occupant) {
        if (original.isOpen()) {
            return new Step.Create(original, occupant);
        }
        return new Step.Wait(FailureCode.INDEX_CLOSED.because(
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
        if (copy.blocksReads()) {
            return new Step.Wait(FailureCode.BLOCKED.because("its copy has the block index.blocks.read. Remove it"));
        }
        if (copy.isOpen()) {
            return new Step.Follow(original, copy);
        }
        return new Step.Wait(FailureCode.INDEX_CLOSED
                .because("it is closed in the target. Replication has not closed it, so open it yourself"));
    }

    private Step afterDeletion(String name, FollowedIndex link, @Nullable IndexMetadata recreated,
            @Nullable IndexMetadata copy, Predicate<String> isReady) {
        if (recreated != null && isRestored(recreated, link)) {
            return RESTORED;
        }
        if (recreated == null && copy != null && (isStillNeeded(copy, isReady) || streams().awaitsRollover(copy))) {
            return new Step.AwaitSuccessor();
        }
        return new Step.Retire(link, target.find(name, link.targetUuid()));
    }

    private boolean isStillNeeded(IndexMetadata copy, Predicate<String> isReady) {
        var aliases = source.aliases();
        // Keep the copy while a successor is catching up, or until its aliases have moved to that successor. If the
        // name of the copy has itself become an alias, that alias can be added only after the copy is retired.
        for (String used : copy.names().toList()) {
            for (String successor : aliases.getOrDefault(used, Set.of())) {
                boolean isSelected = selection.findPattern(requireNonNull(source.indices().get(successor))).isPresent();
                if (isSelected && (!isReady.test(successor) || !used.equals(copy.name()))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Detects an index that was deleted and then restored from a snapshot. Like a rebuilt index, it has a new UUID, but
     * it keeps its original creation time.
     */
    private static boolean isRestored(IndexMetadata index, FollowedIndex deleted) {
        return !index.uuid().equals(deleted.sourceUuid()) && !index.createdAt().isAfter(deleted.sourceCreatedAt());
    }
}
