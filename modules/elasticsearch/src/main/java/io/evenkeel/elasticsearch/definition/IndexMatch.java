package io.evenkeel.elasticsearch.definition;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index of the primary cluster, paired with its counterpart in the standby.
 *
 * @param asked the name or pattern that matched the index
 * @param primary null if only the standby has the index
 * @param standby null if only the primary has the index
 */
public record IndexMatch(String asked, String name, @Nullable IndexGroup primary, @Nullable IndexGroup standby) {

    /**
     * Pairs the indices by name. If each cluster has rebuilt an index separately, the names differ. Such indices are
     * paired by an alias that points to exactly one index in each cluster.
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

    /**
     * Returns whether this is a data stream or a rollover alias in either cluster. A comparison then treats the name as
     * a series of append-only indices in both clusters, even if one cluster has only a plain index.
     */
    public boolean rollsOver() {
        return sides().anyMatch(side -> side.index().appends());
    }
}
