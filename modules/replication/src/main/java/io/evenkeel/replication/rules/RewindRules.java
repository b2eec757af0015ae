package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.index.BackingIndex;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the {@link RewindStep}s that make the target a copy of the source again. "Source" and "target" refer to the
 * new direction. Replication needs to reverse if the registry of the source still has entries that name the target as
 * their source.
 *
 * <p>
 * The two registries cannot be changed atomically, so a reversal changes the entries of an index in this order:
 * <ol>
 * <li>Remove any old entry from the target.
 * <li>Mark the entry in the source as {@code isTurned}.
 * <li>Write the new entry to the target.
 * <li>Remove the entry from the source.
 * </ol>
 *
 * <p>
 * After a crash at any point, at most one entry is unmarked, and that entry is the newest.
 *
 * @param forward the rules for the new direction
 * @param back the registry of the source
 */
public record RewindRules(IndexRules forward, Registry back) {

    /** Returns whether a reversal is needed or unfinished, in which case nothing may be copied before a rewind. */
    public boolean isTurning() {
        if (back.links().keySet().stream().anyMatch(name -> findBack(name) != null)) {
            return true;
        }
        for (var own : forward.registry().links().entrySet()) {
            if (own.getValue().isTurned() && isSelected(own.getKey(), own.getValue())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the steps by index name. Indices that need no step are omitted. */
    public SortedMap<String, RewindStep> decide() {
        var selection = forward.selection();
        var names = new TreeSet<>(forward.names());
        names.addAll(selection.findNames(forward.target()));
        back.links().keySet().stream().filter(name -> findBack(name) != null).forEach(names::add);
        boolean isTurning = isTurning();
        var steps = new TreeMap<String, RewindStep>();
        names.forEach(name -> decide(name, isTurning).ifPresent(step -> steps.put(name, step)));
        return steps;
    }

    /** Returns the entry in the registry of the source if it names the target as its source; otherwise null. */
    public @Nullable FollowedIndex findBack(String name) {
        var link = back.links().get(name);
        return link != null && link.sourceCluster().equals(forward.target().clusterUuid()) && isSelected(name, link)
                ? link
                : null;
    }

    private boolean isSelected(String name, FollowedIndex link) {
        return forward.isSelected(name, link) || forward.hasSelected(name);
    }

    private Optional<RewindStep> decide(String name, boolean isTurning) {
        var source = forward.source().indices().get(name);
        var target = forward.target().indices().get(name);
        var own = forward.registry().links().get(name);
        var old = findBack(name);
        if (isRefused(source) || isRefused(target)) {
            return old == null ? Optional.empty() : Optional.of(new RewindStep.Forget());
        }
        if (old != null) {
            if (old.isTurned() && own != null && !own.isTurned()) {
                return Optional.of(new RewindStep.Forget());
            }
            return Optional.of(turn(name, old, target));
        }
        if (target != null && (own == null || own.targetUuid() == null) && isDrained(target, isTurning)) {
            return Optional.of(new RewindStep.Drain(target, isTurning));
        }
        if (own != null) {
            return resume(name, own, target);
        }
        if (target == null) {
            return Optional.empty();
        }
        if (source == null) {
            if (!isTurning) {
                return Optional.empty();
            }
            return Optional.of(new RewindStep.Resync(target, "only the old cluster has it", true));
        }
        return Optional
                .of(new RewindStep.Resync(target, "the two clusters have different data under this name", false));
    }

    /** Without a reversal, this applies only to a stream whose other generations are copies. */
    private boolean isDrained(IndexMetadata target, boolean isTurning) {
        if (isTurning) {
            return forward.selection().appends(target);
        }
        return target.isBacking()
                && forward.target().generations(target.label()).stream().anyMatch(forward.streams()::isCopy);
    }

    /** Returns whether the target lacks this generation and all older ones, as when its own policy has deleted them. */
    private boolean hasExpired(String name) {
        var backing = BackingIndex.parse(name);
        if (backing == null) {
            return false;
        }
        var kept = forward.target().generations(backing.stream());
        return !kept.isEmpty() && kept.getFirst().generation() > backing.generation();
    }

    private boolean isRefused(@Nullable IndexMetadata index) {
        return index != null && forward.selection().findRefusal(index).isPresent();
    }

    private RewindStep turn(String name, FollowedIndex old, @Nullable IndexMetadata target) {
        if (target == null) {
            return hasExpired(name)
                    ? new RewindStep.Forget()
                    : new RewindStep.Resync(null, "the old cluster has lost it", true);
        }
        if (old.targetUuid() == null && forward.selection().appends(target)) {
            return new RewindStep.Drain(target, true);
        }
        if (old.targetUuid() == null) {
            return new RewindStep.Resync(target, "it was never copied to the active cluster", false);
        }
        if (!target.uuid().equals(old.sourceUuid())) {
            return new RewindStep.Resync(target, "the old cluster has created it again, or was restored", false);
        }
        return new RewindStep.Turn(old, forward.source().find(name, old.targetUuid()), target);
    }

    /**
     * Chooses the step for an index that the target already follows. If a reversal had begun and the traffic then moved
     * back, the copy may have foreign writes.
     */
    private Optional<RewindStep> resume(String name, FollowedIndex own, @Nullable IndexMetadata target) {
        var unturned = new IndexRules(forward.selection(), forward.source(), forward.target(),
                forward.registry().replaceLink(name, own, own.turned(false)));
        var next = unturned.next(name, _ -> true);
        if (next instanceof Step.Follow(var original, var copy)) {
            return Optional.of(new RewindStep.Resume(own, original, copy));
        }
        if (next instanceof Step.Stop(var failure)) {
            return Optional.of(new RewindStep.Resync(target, failure.message(), target == null));
        }
        if (own.isTurned()) {
            return Optional.of(new RewindStep.Resync(target, Position.REVERSED.message(), false));
        }
        return Optional.empty();
    }
}
