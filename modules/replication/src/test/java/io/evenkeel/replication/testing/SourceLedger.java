package io.evenkeel.replication.testing;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What the source has acknowledged. A document is the text {@code ID=PRICE}. Not thread-safe. */
public final class SourceLedger {

    private final Map<String, Map<Integer, Integer>> prices = new TreeMap<>();
    private final Set<String> closed = new TreeSet<>();
    private final Map<String, Set<String>> aliases = new TreeMap<>();

    public void apply(Operation operation) {
        switch (operation) {
            case Operation.Create(var index) -> prices.put(index, new TreeMap<>());
            case Operation.Delete(var index) -> {
                prices.remove(index);
                closed.remove(index);
                aliases.values().forEach(indices -> indices.remove(index));
            }
            case Operation.SetOpen(var index, var isOpen) when isOpen -> closed.remove(index);
            case Operation.SetOpen(var index, _) -> closed.add(index);
            case Operation.Point(var alias, var indices) -> aliases.put(alias, new TreeSet<>(indices));
            case Operation.Write(var index, var first, var count, var price) -> {
                for (int id = first; id < first + count; id++) {
                    prices.get(index).put(id, price);
                }
            }
            case Operation.DeleteAll(var index) -> prices.get(index).clear();
            case Operation.Stall _,
                    Operation.FailReads _,
                    Operation.Repair _ -> {
            }
        }
    }

    public Set<String> indices() {
        return prices.keySet();
    }

    public Set<String> closed() {
        return closed;
    }

    public Set<String> indicesOf(String alias) {
        return aliases.getOrDefault(alias, Set.of());
    }

    public Set<Integer> ids(String index) {
        return prices.get(index).keySet();
    }

    Set<String> documents(String index) {
        return prices.get(index).entrySet().stream().map(Object::toString).collect(Collectors.toSet());
    }

    /** Returns the documents of each index and alias that a client can search. */
    Map<String, Set<String>> search() {
        var names = new TreeMap<String, Set<String>>();
        indices().stream()
                .filter(index -> !closed.contains(index))
                .forEach(index -> names.put(index, documents(index)));
        aliases.forEach((alias, indices) -> {
            if (!indices.isEmpty() && names.keySet().containsAll(indices)) {
                var documents = new HashSet<String>();
                indices.forEach(index -> documents.addAll(names.get(index)));
                names.put(alias, documents);
            }
        });
        return names;
    }
}
