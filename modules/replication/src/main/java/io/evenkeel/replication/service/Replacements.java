package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.Tolerance;
import io.evenkeel.replication.rules.Catalog;
import io.evenkeel.replication.rules.FollowedIndex;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.ReplicationReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
        private boolean isCounted;
        private long counted;
        private long writesAtCount;
        private long writes;
        /** The number of documents that the previous writer has reported. It applies until this writer has a count. */
        private long reported;
        private @Nullable Instant completeSince;

        /** Applies a poll. Without any count, the copy shows how many documents the source had at its position. */
        void note(SourceView.Index index, TargetCheck.@Nullable Copy copy) {
            writes = Math.max(writes, index.writes());
            if (index.documents() != null) {
                isCounted = true;
                counted = index.documents();
                writesAtCount = writes;
            } else if (!isCounted && copy != null) {
                counted = copy.documents();
                writesAtCount = Math.min(writes, copy.copiedWrites());
            }
        }

        /** If the source cannot count its documents, each write since the last count may have added one. */
        long documents() {
            return Math.max(isCounted ? 0 : reported, counted + writes - writesAtCount);
        }
    }

    /** Both are keyed by the UUID of the source index. */
    private final Set<String> settled;
    private final Map<String, Filling> filling = new HashMap<>();
    /** See {@link ReplicationReport.Memory#sharedAliases}. */
    private final Map<String, Set<String>> sharedAliases;
    /** The indices to which each alias of the source pointed at the previous poll. */
    private Map<String, Set<String>> lastAliases = Map.of();

    /** The flaws in the last report of the previous writer. */
    private final List<Flaw> reported;

    /** @param earlier the last report of the previous writer */
    Replacements(ReplicationReport earlier) {
        settled = new HashSet<>(earlier.memory().settled());
        sharedAliases = new HashMap<>(earlier.memory().sharedAliases());
        reported = earlier.data() == null ? List.of() : earlier.data().flaws();
    }

    Set<String> settled() {
        return settled;
    }

    Map<String, Set<String>> sharedAliases() {
        return sharedAliases;
    }

    /**
     * Returns the test for whether the documents of an index must be counted at this poll. Its second argument is how
     * many sequence numbers the index has used.
     */
    BiPredicate<IndexMetadata, Long> needsCount(IndexRules rules) {
        var taken = findTakenNames(rules);
        return (index, writes) -> {
            var known = filling.get(index.uuid());
            return taken.containsKey(index.name()) && !settled.contains(index.uuid())
                    && (known == null || !known.isCounted || known.writesAtCount != writes);
        };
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
        var takenNames = findTakenNames(source.rules());
        for (var each : source.indices().entrySet()) {
            String name = each.getKey();
            var index = each.getValue();
            var metadata = index.metadata();
            var taken = takenNames.get(name);
            if (metadata == null || taken == null) {
                continue;
            }
            current.add(metadata.uuid());
            if (settled.contains(metadata.uuid())) {
                continue;
            }
            if (taken.stream().allMatch(alias -> isRolledOver(source.rules(), alias, metadata))) {
                settled.add(metadata.uuid());
            } else {
                check(index, source.at(), copies.get(name), taken, maxLag.apply(index.entry()))
                        .ifPresent(flaw -> flaws.put(name, flaw));
            }
        }
        settled.retainAll(current);
        sharedAliases.keySet().removeIf(uuid -> !current.contains(uuid) || settled.contains(uuid));
        filling.keySet().removeIf(uuid -> !current.contains(uuid) || settled.contains(uuid));
        return flaws;
    }

    private Optional<Flaw> check(SourceView.Index index, Instant at, TargetCheck.@Nullable Copy copy, Set<String> taken,
            Duration maxLag) {
        var metadata = requireNonNull(index.metadata());
        var known = filling.computeIfAbsent(metadata.uuid(), _ -> start(metadata.name()));
        known.note(index, copy != null && copy.link().sourceUuid().equals(metadata.uuid()) ? copy : null);
        long copied = copy == null ? 0 : copy.documents();
        long missing = index.content() == SourceView.Content.EMPTY ? 0 : known.documents() - copied;
        boolean isInUse = isInUse(metadata, copy, taken);
        boolean isComplete = Tolerance.accepts(missing, known.documents());
        // An empty index has not been filled yet, however long it has been copied.
        known.completeSince = isInUse && isComplete && known.documents() > 0
                ? Objects.requireNonNullElse(known.completeSince, at)
                : null;
        if (known.completeSince != null && !at.isBefore(known.completeSince.plus(maxLag))) {
            settled.add(metadata.uuid());
        }
        if (isInUse && !isComplete) {
            return Optional.of(new Flaw(Cause.REPLACEMENT, metadata.name(), missing, known.documents()));
        }
        return Optional.empty();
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
     * Returns the names and aliases that each index has taken over from another one, by index name.
     */
    private Map<String, Set<String>> findTakenNames(IndexRules rules) {
        var aliases = rules.source().aliases();
        noteSharedAliases(rules, aliases);
        var taken = new HashMap<String, Set<String>>();
        for (var index : rules.source().indices().values()) {
            var shared = sharedAliases.get(index.uuid());
            if (shared != null) {
                taken.put(index.name(), new HashSet<>(shared));
            }
        }
        for (var link : rules.registry().links().entrySet()) {
            addTakenNames(link.getKey(), link.getValue(), rules.source(), aliases, taken);
        }
        for (var copy : rules.registry().retired()) {
            if (copy.deleted() != null) {
                addTakenNames(copy.name(), copy.deleted(), rules.source(), aliases, taken);
            }
        }
        return taken;
    }

    /** Adds the name and the aliases of an old index that now lead to one other index of the source. */
    private static void addTakenNames(String oldName, FollowedIndex old, Catalog source,
            Map<String, Set<String>> aliases, Map<String, Set<String>> taken) {
        var names = new ArrayList<>(old.soleAliases());
        names.addFirst(oldName);
        for (String name : names) {
            var owners = aliases.getOrDefault(name, Set.of(name));
            var owner = owners.size() == 1 ? source.indices().get(owners.iterator().next()) : null;
            if (owner != null && !owner.uuid().equals(old.sourceUuid())) {
                taken.computeIfAbsent(owner.name(), _ -> new HashSet<>()).add(name);
            }
        }
    }

    /**
     * Returns whether a rollover has moved the alias away from its previous index. The new index is then meant to be
     * almost empty.
     */
    private static boolean isRolledOver(IndexRules rules, String alias, IndexMetadata next) {
        var links = new ArrayList<>(rules.registry().links().values());
        for (var copy : rules.registry().retired()) {
            if (copy.deleted() != null) {
                links.add(copy.deleted());
            }
        }
        String previous = links.stream()
                .filter(link -> link.soleAliases().contains(alias) && !link.sourceUuid().equals(next.uuid()))
                .max(Comparator.comparing(FollowedIndex::sourceCreatedAt))
                .map(FollowedIndex::sourceUuid)
                .orElse(null);
        return rules.source()
                .indices()
                .values()
                .stream()
                .anyMatch(old -> old.uuid().equals(previous) && old.rolledOver().contains(alias));
    }

    /**
     * Notes each alias that has left all of its indices, if it had or has several. The registry remembers only the
     * aliases that pointed to a single index.
     */
    private void noteSharedAliases(IndexRules rules, Map<String, Set<String>> aliases) {
        for (var earlier : List.of(lastAliases, rules.target().aliases())) {
            for (var each : aliases.entrySet()) {
                String alias = each.getKey();
                var now = each.getValue();
                var before = earlier.get(alias);
                if (before != null && Math.max(before.size(), now.size()) > 1 && Collections.disjoint(before, now)) {
                    for (String name : now) {
                        sharedAliases.putIfAbsent(requireNonNull(rules.source().indices().get(name)).uuid(),
                                Set.of(alias));
                    }
                }
            }
        }
        lastAliases = aliases;
    }

    private Filling start(String index) {
        var started = new Filling();
        for (var flaw : reported) {
            if (flaw.cause() == Cause.REPLACEMENT && index.equals(flaw.index())) {
                started.reported = flaw.documents();
            }
        }
        return started;
    }
}
