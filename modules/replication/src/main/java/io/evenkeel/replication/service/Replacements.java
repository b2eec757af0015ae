package io.evenkeel.replication.service;

import java.util.function.BiConsumer;
import io.evenkeel.replication.rules.Catalog;
import java.util.Collections;
import java.time.Duration;
import io.evenkeel.replication.rules.FollowedIndex;
import java.util.function.Function;
import java.util.HashMap;
import java.util.HashSet;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import io.evenkeel.core.facts.Tolerance;
import static java.util.Objects.requireNonNull;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;

/**
 * Watches the indices that have replaced another one, under the same name or by taking over its alias. The last minute
 * of writes to such an index can be most of the documents that clients expect, so a lag within {@code maxLag} is not
 * enough. Its copy needs nearly all documents, until it has had them for {@code maxLag}. It is then <em>settled</em>.
 *
 * <p>
 * No I/O. Not thread-safe.
 */
final class Replacements {

    /** An index that is not settled yet. */
    private static final class Filling {
        private long counted;
        private long writesAtCount;
        private long writes;
        private @Nullable Instant completeSince;

        /** If the source cannot count its documents, each write since the last count may have added one. */
        long documents() {
            return counted + writes - writesAtCount;
        }
    }

    /** Both are keyed by the UUID of the source index. */
    private final Set<String> settled;
    private final Map<String, Filling> filling = new HashMap<>();

    Replacements(Set<String> settled) {
        this.settled = new HashSet<>(settled);
    }

    Set<String> settled() {
        return settled;
    }

    /** @param writes how many sequence numbers the index has used */
    boolean needsCount(IndexRules rules, IndexMetadata index, long writes) {
        var known = filling.get(index.uuid());
        return !settled.contains(index.uuid()) && (known == null || known.writesAtCount != writes)
                && !findTakenNames(rules, index).isEmpty();
    }

    /**
     * Returns a flaw for each replacement whose copy lacks too many documents, by index name.
     *
     * @param maxLag returns the limit of an entry
     */
    Map<String, Flaw> update(SourceView source, Map<String, TargetCheck.Copy> copies,
            Function<String, Duration> maxLag) {
        var flaws = new HashMap<String, Flaw>();
        var current = new HashSet<String>();
        source.indices().forEach((name, index) -> {
            var metadata = index.metadata();
            var taken = metadata == null ? Set.<String>of() : findTakenNames(source.rules(), metadata);
            if (metadata != null && !taken.isEmpty()) {
                current.add(metadata.uuid());
                if (taken.stream().allMatch(alias -> isRolledOver(source.rules().source(), alias, metadata))) {
                    settled.add(metadata.uuid());
                }
                if (!settled.contains(metadata.uuid())) {
                    check(index, source.at(), copies.get(name), taken, maxLag.apply(index.entry()))
                            .ifPresent(flaw -> flaws.put(name, flaw));
                }
            }
        });
        settled.retainAll(current);
        filling.keySet().removeIf(uuid -> !current.contains(uuid) || settled.contains(uuid));
        return flaws;
    }

    private Optional<Flaw> check(SourceView.Index index, Instant at, TargetCheck.@Nullable Copy copy, Set<String> taken,
            Duration maxLag) {
        var metadata = requireNonNull(index.metadata());
        var known = filling.computeIfAbsent(metadata.uuid(), _ -> new Filling());
        known.writes = Math.max(known.writes, index.writes());
        if (index.documents() != null) {
            known.counted = index.documents();
            known.writesAtCount = known.writes;
        }
        long missing = index.content() == SourceView.Content.EMPTY
                ? 0
                : known.documents() - (copy == null ? 0 : copy.documents());
        boolean isInUse = isInUse(metadata, copy, taken);
        boolean isComplete = Tolerance.accepts(missing, known.documents());
        // An empty index has not been filled yet, however long it has been copied.
        known.completeSince = isInUse && isComplete && known.documents() > 0
                ? Objects.requireNonNullElse(known.completeSince, at)
                : null;
        if (known.completeSince != null && !at.isBefore(known.completeSince.plus(maxLag))) {
            settled.add(metadata.uuid());
        }
        return isInUse && !isComplete
                ? Optional.of(new Flaw(Cause.REPLACEMENT, metadata.name(), missing, known.documents()))
                : Optional.empty();
    }

    /**
     * Returns whether one of the names that the index has taken over no longer leads to the old index in the target.
     */
    private static boolean isInUse(IndexMetadata index, TargetCheck.@Nullable Copy copy, Set<String> taken) {
        if (copy != null && !copy.link().sourceUuid().equals(index.uuid())) {
            return false;
        }
        return taken.contains(index.name())
                || (copy != null && copy.index() != null && !Collections.disjoint(copy.index().aliases(), taken));
    }

    /**
     * Returns the name and the aliases that belonged to another copied index alone, and now belong to this one alone.
     */
    private static Set<String> findTakenNames(IndexRules rules, IndexMetadata index) {
        var taken = new HashSet<String>();
        BiConsumer<String, FollowedIndex> earlier = (name, link) -> {
            if (!link.sourceUuid().equals(index.uuid())) {
                index.names().filter(own -> own.equals(name) || link.soleAliases().contains(own)).forEach(taken::add);
            }
        };
        rules.registry().links().forEach(earlier);
        rules.registry()
                .retired()
                .stream()
                .filter(copy -> copy.deleted() != null)
                .forEach(copy -> earlier.accept(copy.name(), requireNonNull(copy.deleted())));
        taken.removeIf(name -> rules.source()
                .indices()
                .values()
                .stream()
                .anyMatch(other -> !other.equals(index) && other.aliases().contains(name)));
        return taken;
    }

    /** A rollover also moves an alias to a new index, but that index is meant to be almost empty. */
    private static boolean isRolledOver(Catalog source, String alias, IndexMetadata next) {
        return source.indices()
                .values()
                .stream()
                .anyMatch(old -> old.rolledOver().contains(alias) && !old.equals(next));
    }
}
