package io.evenkeel.replication.service;

import io.evenkeel.core.facts.ReplicatedData.Shortfall;
import io.evenkeel.replication.rules.NameCounts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the indices and aliases under which clients would find too few documents in the target. It looks only at the
 * result, so it needs to recognize no kind of rebuild. No I/O. Not thread-safe.
 *
 * <p>
 * The target can be ahead of the last poll of the source, for example by a delete. So a name must also have found too
 * little at a check before that poll, unless the polls have stopped.
 */
final class NameCheck {

    /**
     * What each name finds at one check.
     *
     * @param documents lacks the names that cannot be searched
     * @param uncounted the names that have a shard without statistics. Another flaw reports that
     */
    private record Found(Instant at, Map<String, Long> documents, Set<String> uncounted) {

        OptionalLong findExpected(String name, NameCounts counts) {
            return uncounted.contains(name) ? OptionalLong.empty() : counts.findExpected(documents.get(name));
        }
    }

    private final Duration nextPollWithin;
    /** The last check before the last poll, and all later ones. */
    private final List<Found> checks = new ArrayList<>();
    private Set<String> suspects = Set.of();

    NameCheck(Duration nextPollWithin) {
        this.nextPollWithin = nextPollWithin;
    }

    /** Returns the names that found too little at the last check. A refresh of their copies may change that. */
    Set<String> suspects() {
        return suspects;
    }

    /**
     * @param closedInBoth the closed copies whose source is closed too
     * @param polledAt the last poll of the source; null if this writer has not reached it
     */
    List<Shortfall> check(Map<String, NameCounts> expected, Map<String, TargetCheck.Copy> copies,
            Set<String> closedInBoth, @Nullable Instant polledAt, Instant now) {
        var found = count(copies, closedInBoth, now);
        checks.removeIf(
                check -> polledAt == null || check.at().equals(now) || now.isAfter(polledAt.plus(nextPollWithin)));
        checks.add(found);
        while (checks.size() > 1 && polledAt != null && checks.get(1).at().isBefore(polledAt)) {
            checks.removeFirst();
        }
        suspects = new HashSet<>();
        var shortfalls = new ArrayList<Shortfall>();
        expected.forEach((name, counts) -> found.findExpected(name, counts).ifPresent(documents -> {
            suspects.add(name);
            if (checks.getFirst().findExpected(name, counts).isPresent()) {
                var copy = copies.get(name);
                shortfalls.add(new Shortfall(name, found.documents().getOrDefault(name, 0L), documents,
                        counts.isAlias() || (copy != null && copy.hasAlias())));
            }
        }));
        return shortfalls;
    }

    private static Found count(Map<String, TargetCheck.Copy> copies, Set<String> closedInBoth, Instant now) {
        var documents = new HashMap<String, Long>();
        var uncounted = new HashSet<String>();
        var failing = new HashSet<String>();
        for (var copy : copies.values()) {
            var index = copy.index();
            var searchable = copy.searchable();
            if (index == null || closedInBoth.contains(index.name())) {
                continue;
            }
            if (!index.isOpen() || index.blocksReads()) {
                index.names().forEach(failing::add);
            } else if (searchable == null) {
                index.names().forEach(uncounted::add);
            } else {
                index.names().forEach(name -> documents.merge(name, searchable, Long::sum));
            }
        }
        documents.keySet().removeAll(failing);
        uncounted.removeAll(failing);
        return new Found(now, documents, uncounted);
    }
}
