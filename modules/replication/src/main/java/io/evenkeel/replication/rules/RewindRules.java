package io.evenkeel.replication.rules;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the steps that make the target a copy of the source again. The direction has turned if the source still has
 * links that name the target as their source.
 *
 * <p>
 * A turn changes the links in this order: it removes the old one of the target, marks that of the source as turned,
 * writes the new one of the target, and removes that of the source. So after any crash, at most one link is not turned,
 * and that one is the newest.
 *
 * @param forward the rules for the wanted direction
 * @param back the registry of the source
 */
public record RewindRules(IndexRules forward, Registry back) {

    /** Whether nothing may be copied before a rewind. */
    public boolean isTurning() {
        return back.links().keySet().stream().anyMatch(name -> findBack(name) != null) || forward.registry()
                .links()
                .entrySet()
                .stream()
                .anyMatch(own -> own.getValue().isTurned() && isSelected(own.getKey(), own.getValue()));
    }

    /** By name. Those that need nothing are left out. */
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

    /** The link of the source, if it names the target as its source. */
    public @Nullable Link findBack(String name) {
        var link = back.links().get(name);
        return link != null && link.sourceCluster().equals(forward.target().clusterUuid()) && isSelected(name, link)
                ? link
                : null;
    }

    private boolean isSelected(String name, Link link) {
        return forward.isSelected(name, link) || forward.hasSelected(name);
    }

    private Optional<RewindStep> decide(String name, boolean isTurning) {
        var source = forward.source().indices().get(name);
        var target = forward.target().indices().get(name);
        var own = forward.registry().links().get(name);
        var old = findBack(name);
        if (Stream.of(source, target)
                .anyMatch(index -> index != null && forward.selection().findRefusal(index).isPresent())) {
            return Optional.ofNullable(old).map(_ -> new RewindStep.Forget());
        }
        if (old != null) {
            return Optional.of(old.isTurned() && own != null && !own.isTurned()
                    ? new RewindStep.Forget()
                    : turn(name, old, target));
        }
        if (own != null) {
            return resume(name, own, target);
        }
        if (target == null) {
            return Optional.empty();
        }
        if (source == null) {
            return isTurning
                    ? Optional.of(new RewindStep.Refill(target, "only the old side has it", true))
                    : Optional.empty();
        }
        return Optional.of(new RewindStep.Refill(target, "both sides have other data under this name", false));
    }

    private RewindStep turn(String name, Link old, @Nullable IndexMetadata target) {
        if (target == null) {
            return new RewindStep.Refill(null, "the old side has lost it", true);
        }
        if (old.targetUuid() == null) {
            return new RewindStep.Refill(target, "it was never copied to the active side", false);
        }
        return target.uuid().equals(old.sourceUuid())
                ? new RewindStep.Turn(old, forward.source().find(name, old.targetUuid()), target)
                : new RewindStep.Refill(target, "the old side has created it again, or was restored", false);
    }

    /** A turn that was begun, and then turned back, leaves a copy that may have foreign writes. */
    private Optional<RewindStep> resume(String name, Link own, @Nullable IndexMetadata target) {
        var unturned = new IndexRules(forward.selection(), forward.source(), forward.target(),
                forward.registry().replaceLink(name, own, own.turned(false)));
        var next = unturned.next(name, _ -> true);
        if (next instanceof Step.Follow(var original, var copy)) {
            return Optional.of(new RewindStep.Resume(own, original, copy));
        }
        if (next instanceof Step.Stop(var failure)) {
            return Optional.of(new RewindStep.Refill(target, failure.message(), target == null));
        }
        return own.isTurned()
                ? Optional.of(new RewindStep.Refill(target, Position.REVERSED.message(), false))
                : Optional.empty();
    }
}
