package io.evenkeel.elasticsearch.definition;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One index in both clusters.
 *
 * @param asked the name or pattern that has found it
 * @param primary null if only the standby has it; likewise {@code standby}
 */
public record IndexMatch(String asked, String name, @Nullable IndexGroup primary, @Nullable IndexGroup standby) {

    /**
     * Pairs the indices by their names. Where each cluster was rebuilt by itself, the names differ: then an alias that
     * stands for exactly one index on each side pairs them.
     */
    static List<IndexMatch> of(String asked, SortedMap<String, IndexGroup> primary,
            SortedMap<String, IndexGroup> standby) {
        var matches = new ArrayList<IndexMatch>();
        var unpaired = new TreeMap<>(standby);
        unpaired.keySet().removeAll(primary.keySet());
        primary.forEach((name, own) -> {
            var shared = own.names()
                    .filter(alias -> !standby.containsKey(name) && named(primary, alias).size() == 1
                            && named(standby, alias).size() == 1 && named(unpaired, alias).size() == 1)
                    .findFirst();
            matches.add(shared
                    .map(alias -> new IndexMatch(asked, alias, own, unpaired.remove(named(unpaired, alias).getFirst())))
                    .orElseGet(() -> new IndexMatch(asked, name, own, standby.get(name))));
        });
        unpaired.forEach((name, own) -> matches.add(new IndexMatch(asked, name, null, own)));
        return matches;
    }

    private static List<String> named(Map<String, IndexGroup> groups, String alias) {
        return groups.entrySet()
                .stream()
                .filter(group -> group.getValue().names().anyMatch(alias::equals))
                .map(Map.Entry::getKey)
                .toList();
    }

    Stream<IndexGroup> sides() {
        return Stream.concat(Stream.ofNullable(primary), Stream.ofNullable(standby));
    }

    /** Whether either side has several indices, so that both must be read in the same way. */
    public boolean rollsOver() {
        return sides().anyMatch(side -> side.index().appends());
    }
}
