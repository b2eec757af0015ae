package io.evenkeel.replication.testing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What clients have found under one name of the source, and since when. Not thread-safe. */
final class NameLedger {

    /**
     * A moment on three clocks.
     *
     * @param serving stands still while the source is down
     * @param readable also stands still while the source fails replication's reads
     */
    record Moment(Instant wall, Duration serving, Duration readable) {}

    private record Count(Duration at, int documents) {}

    private final Map<String, Moment> present = new HashMap<>();
    private final Map<String, Moment> removed = new HashMap<>();
    private final List<Count> counts = new ArrayList<>();

    void record(Set<String> documents, Moment now) {
        present.keySet().stream().filter(each -> !documents.contains(each)).forEach(each -> removed.put(each, now));
        present.keySet().retainAll(documents);
        removed.keySet().removeAll(documents);
        documents.forEach(each -> present.putIfAbsent(each, now));
        if (counts.isEmpty() || counts.getLast().documents() != documents.size()) {
            counts.add(new Count(now.serving(), documents.size()));
        }
    }

    int size() {
        return present.size();
    }

    /** Returns since when the name has had each document that a search of the standby has not found. */
    List<Moment> findMissing(Set<String> found) {
        return present.entrySet()
                .stream()
                .filter(each -> !found.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns when each document that the standby still finds was deleted or replaced. */
    List<Moment> findRemoved(Set<String> found) {
        return found.stream().filter(removed::containsKey).map(removed::get).toList();
    }

    /** Returns the lowest number of documents in this period. */
    int lowest(Duration from, Duration to) {
        int lowest = 0;
        for (var count : counts) {
            if (count.at().compareTo(from) <= 0) {
                lowest = count.documents();
            } else if (count.at().compareTo(to) <= 0) {
                lowest = Math.min(lowest, count.documents());
            }
        }
        return lowest;
    }

    /** Returns the highest number that the name has kept for this long, but no more than it has now. */
    int usual(Duration length, Duration now) {
        int kept = 0;
        for (var count : counts) {
            if (count.at().plus(length).compareTo(now) <= 0) {
                kept = Math.max(kept, lowest(count.at(), count.at().plus(length)));
            }
        }
        return Math.min(kept, size());
    }
}
