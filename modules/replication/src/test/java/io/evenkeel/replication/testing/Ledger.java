package io.evenkeel.replication.testing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records what an application has written to one index, and checks a copy against a reported time. It shares no code
 * with replication. Each write stores a higher price than all earlier ones. Not thread-safe.
 */
final class Ledger {

    /** @param price for a delete, the price that a write at that moment would have had */
    private record Change(int price, boolean isDelete, Instant acknowledgedAt) {}

    private final Map<String, List<Change>> changes = new TreeMap<>();

    void add(String id, int price, boolean isDelete) {
        changes.computeIfAbsent(id, _ -> new ArrayList<>()).add(new Change(price, isDelete, Instant.now()));
    }

    List<String> ids() {
        return List.copyOf(changes.keySet());
    }

    /**
     * Returns the documents that are older in the copy than they were in the source at this time.
     *
     * @param copy the price of each document that the copy has
     * @param deletes whether to check the documents that were deleted at that time, instead of those that existed
     */
    List<String> findOutdated(Map<String, Integer> copy, Instant time, boolean deletes) {
        var outdated = new ArrayList<String>();
        changes.forEach((id, all) -> {
            var before = all.stream().filter(change -> change.acknowledgedAt().isBefore(time)).toList();
            boolean isDeletedSince = all.stream().skip(before.size()).anyMatch(Change::isDelete);
            if (!before.isEmpty() && !isDeletedSince && before.getLast().isDelete() == deletes) {
                var price = copy.get(id);
                if (price == null ? !deletes : price < before.getLast().price()) {
                    outdated.add("document " + id + " has " + price + " instead of " + before.getLast());
                }
            }
        });
        return outdated;
    }
}
