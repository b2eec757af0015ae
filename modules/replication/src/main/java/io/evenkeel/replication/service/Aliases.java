package io.evenkeel.replication.service;

import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.replication.rules.Catalog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the aliases of both clusters at one poll, to find out what clients would reach in the target. No I/O. */
final class Aliases {

    /**
     * An alias that points to other indices in the target than in the source.
     *
     * @param entry the pattern that selects one of those indices
     */
    record Stale(String alias, String entry, Set<String> inSource, Set<String> inTarget) {

        String describe() {
            return "the alias points to " + list(inSource) + " in the source, but to " + list(inTarget)
                    + " in the target";
        }

        private static String list(Set<String> indices) {
            if (indices.isEmpty()) {
                return "nothing";
            }
            return indices.size() > 3 ? indices.size() + " indices" : String.join(", ", indices);
        }
    }

    private final SourceView view;
    private final Catalog source;
    private final Catalog target;
    private final Map<String, Set<String>> inTarget;

    /** @param copies a later check of the target, which shows an alias that has moved since the poll */
    Aliases(SourceView view, Map<String, TargetCheck.Copy> copies) {
        this.view = view;
        source = view.rules().source();
        var polled = view.rules().target();
        var indices = new HashMap<>(polled.indices());
        for (var copy : copies.values()) {
            if (copy.index() != null) {
                indices.put(copy.index().name(), copy.index());
            }
        }
        target = new Catalog(polled.clusterUuid(), polled.stateUuid(), polled.version(), indices);
        inTarget = target.aliases();
    }

    /**
     * Returns whether clients that use only aliases depend on the copy of this index. They do not while its alias still
     * points to another index in the target, because {@link #findStale} covers that.
     */
    boolean leadTo(String name) {
        var original = source.indices().get(name);
        var own = target.indices().get(name);
        return BackingIndex.isName(name) || (own != null && !own.aliases().isEmpty()) || (original != null
                && original.aliases().stream().anyMatch(alias -> resolveInTarget(alias).isEmpty()));
    }

    /**
     * Returns the stale aliases. An alias that the target merely lacks is not stale, because its indices are copied.
     * The exception is one that has moved from a copied index, since deleted, to indices that are not selected.
     */
    List<Stale> findStale() {
        var rules = view.rules();
        Set<String> selected = rules.names();
        var retired = findRetiredAliases();
        var stale = new ArrayList<Stale>();
        for (var each : source.aliases().entrySet()) {
            String alias = each.getKey();
            var wanted = each.getValue();
            var present = resolveInTarget(alias);
            var own = Stream.concat(wanted.stream(), present.stream()).filter(selected::contains).findFirst();
            String entry = null;
            if (own.isPresent() && !present.isEmpty()) {
                entry = rules.findPattern(own.get()).orElse(own.get());
            } else if (own.isEmpty() && present.isEmpty()) {
                entry = retired.get(alias);
            }
            if (entry != null && !ReservedNames.contains(alias)
                    && !withDocuments(wanted).equals(withDocuments(present))) {
                stale.add(new Stale(alias, entry, wanted, present));
            }
        }
        return stale;
    }

    /** Returns the aliases that only the target has. Replication keeps a removed one for a while. */
    List<String> findRemoved() {
        var inSource = source.aliases();
        return inTarget.keySet().stream().filter(alias -> !inSource.containsKey(alias)).toList();
    }

    /** Returns the aliases that the retired copies of this selection had, each with the pattern of its copy. */
    private Map<String, String> findRetiredAliases() {
        var entries = new HashMap<String, String>();
        for (var copy : view.rules().registry().retired()) {
            var entry = view.rules().selection().findPattern(copy);
            if (entry.isPresent()) {
                copy.aliases().forEach(alias -> entries.put(alias, entry.get()));
            }
        }
        return entries;
    }

    /** In the target, the name may still belong to the index that the alias has replaced. */
    private Set<String> resolveInTarget(String alias) {
        return target.indices().containsKey(alias) ? Set.of(alias) : inTarget.getOrDefault(alias, Set.of());
    }

    /** Leaves out the indices in which a search of the source finds nothing: closed ones, and empty refused ones. */
    private Set<String> withDocuments(Set<String> indices) {
        var kept = new HashSet<String>();
        for (String name : indices) {
            var original = source.indices().get(name);
            var polled = view.indices().get(name);
            boolean isClosed = original != null && !original.isOpen();
            boolean isEmpty = polled != null && polled.content() == SourceView.Content.EMPTY;
            if (!isClosed && !isEmpty) {
                kept.add(name);
            }
        }
        return kept;
    }
}
