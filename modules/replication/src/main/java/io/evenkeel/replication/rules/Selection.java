package io.evenkeel.replication.rules;

import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.elasticsearch.index.BackingIndex;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The set of indices to replicate. It is also a security boundary: replication changes nothing outside the selection,
 * whatever the stored state says.
 *
 * @param expressions names or patterns of indices or aliases, each with its exclusions. See {@link IndexPattern}
 * @param queued the names or aliases of the indices that are written through the queue
 * @param appended the {@link #patterns} with {@code mode: append}
 */
public record Selection(List<String> expressions, Set<String> queued, Set<String> appended) {

    private static final Pattern INDEX_NAME = Pattern.compile("(?![-_+]|\\.+$)[^/\\\\*?\"<>|#, ]{1,255}");

    public Selection(List<String> expressions, Set<String> queued) {
        this(expressions, queued, Set.of());
    }

    /** Returns the names and patterns without their exclusions. */
    public List<String> patterns() {
        return parsed().map(IndexPattern::inclusion).toList();
    }

    private Stream<IndexPattern> parsed() {
        return expressions.stream().map(IndexPattern::parse);
    }

    /**
     * Returns the pattern that selects this index. As in a search, {@code *} skips hidden indices, but not data
     * streams.
     */
    public Optional<String> findPattern(IndexMetadata index) {
        if (index.isBacking()) {
            String stream = index.label();
            return parsed().filter(pattern -> !ReservedNames.contains(stream) && pattern.selects(stream, Set.of()))
                    .map(IndexPattern::inclusion)
                    .findFirst();
        }
        boolean needsExactName = index.isHidden() || ReservedNames.contains(index.name());
        return parsed().filter(pattern -> pattern.selects(index.name(), index.aliases()))
                .map(IndexPattern::inclusion)
                .filter(pattern -> !(needsExactName && pattern.contains("*")))
                .findFirst();
    }

    /** Returns the names of the selected indices of a cluster. */
    public SortedSet<String> findNames(Catalog cluster) {
        return cluster.indices()
                .values()
                .stream()
                .filter(index -> findPattern(index).isPresent())
                .map(IndexMetadata::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns whether a registry entry claims to belong to this selection: a pattern has selected its index, or matches
     * its name or one of its aliases. That alone proves nothing, because stored state can be forged.
     */
    public boolean claims(String index, FollowedIndex link) {
        String name = BackingIndex.streamOrIndex(index);
        return parsed().anyMatch(pattern -> (pattern.inclusion().equals(link.selectedBy()) && !pattern.excludes(name))
                || pattern.selects(name, link.aliases()));
    }

    /** Returns the patterns that may select an index which the other selection does not. */
    public List<String> findBeyond(Selection other) {
        return parsed().filter(pattern -> other.parsed().noneMatch(wider -> wider.contains(pattern)))
                .map(IndexPattern::inclusion)
                .toList();
    }

    /**
     * Returns the pattern whose retention applies to the retired copy of a deleted index. If the pattern that selected
     * it has since been edited, that is the first pattern that matches its name.
     */
    public Optional<String> findPattern(RetiredCopy copy) {
        if (copy.deleted() == null) {
            return Optional.empty();
        }
        if (isStillSelected(copy)) {
            return Optional.of(copy.deleted().selectedBy());
        }
        return parsed().filter(pattern -> pattern.selects(copy.label(), Set.of()))
                .map(IndexPattern::inclusion)
                .findFirst();
    }

    /**
     * Returns whether the patterns match this name, or cover everything that this template pattern matches. Exclusions
     * are ignored.
     */
    public boolean includes(String nameOrPattern) {
        String name = BackingIndex.streamOrIndex(nameOrPattern);
        return !ReservedNames.contains(name) && parsed().anyMatch(pattern -> pattern.includes(name));
    }

    /**
     * Returns whether a template with this index pattern belongs to the selection. An exclusion counts only if it
     * covers the whole pattern: {@code shop-*,-shop-tmp-*} has the template for {@code shop-*}, but not that for
     * {@code shop-tmp-*}.
     */
    public boolean coversTemplate(String pattern) {
        return !ReservedNames.contains(pattern) && selects(pattern);
    }

    /** Returns whether a pattern matches this index name and does not exclude it. */
    public boolean selects(String index) {
        return parsed().anyMatch(pattern -> pattern.selects(BackingIndex.streamOrIndex(index), Set.of()));
    }

    /**
     * Returns whether a retired copy belongs to this selection. Its stored pattern can be trusted here, because the
     * name of the clone includes a hash of that pattern.
     */
    public boolean covers(RetiredCopy copy) {
        return (!ReservedNames.contains(copy.label()) && selects(copy.name())) || isStillSelected(copy);
    }

    /** Returns whether the pattern that selected a deleted index still exists, and does not exclude that index. */
    private boolean isStillSelected(RetiredCopy copy) {
        var deleted = copy.deleted();
        return deleted != null && parsed().anyMatch(
                pattern -> pattern.inclusion().equals(deleted.selectedBy()) && !pattern.excludes(copy.label()));
    }

    /**
     * Returns the index expressions to request from a cluster: the selected patterns, and any of these names that the
     * patterns do not match.
     */
    public SortedSet<String> covering(Stream<String> names) {
        var asked = new TreeSet<>(patterns());
        names.filter(name -> !includes(name)).forEach(asked::add);
        return asked;
    }

    /**
     * Returns whether a string from stored state is a valid name for a single index, and so is safe to use in a URL.
     */
    public static boolean isIndexName(String text) {
        return INDEX_NAME.matcher(text).matches();
    }

    /**
     * Returns whether an index has log lines, which shippers only ever create. No write block protects such an index,
     * and a rewind carries its lines over.
     */
    public boolean appends(IndexMetadata index) {
        var pattern = findPattern(index);
        return pattern.isPresent() && (index.isBacking() || appended.contains(pattern.get()));
    }

    /**
     * Returns why this index cannot be replicated, judging only by its name and aliases, and what to use instead. An
     * example is a system index.
     */
    public Optional<String> findRefusal(IndexMetadata index) {
        if (index.isBacking() && !index.isOfOpenSearch()) {
            return Optional
                    .of("it is a data stream of Elasticsearch. Write its logs through the queue, with mode: append");
        }
        if (ReservedNames.contains(index.label())) {
            return Optional.of("it belongs to the cluster itself, or to Evenkeel. Each cluster has its own");
        }
        if (index.names().anyMatch(queued::contains)) {
            return Optional.of("it is written through the queue. Sync its copy with evenkeel queue restore");
        }
        return Optional.empty();
    }
}
