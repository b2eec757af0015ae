package io.evenkeel.core.facts;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.facts.ReplicatedData.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The replicated indices that are furthest behind. The list is only for display, and no decision depends on it. Its
 * length is limited, so that the report does not grow with the number of indices.
 *
 * @param worst at most {@value #LISTED} indices, worst first
 * @param total the number of all selected indices
 * @param versioned at most {@value #LISTED} of the indices whose copies get their external versions
 * @param appendOnly at most {@value #LISTED} of the entries that have only logs, so that no switch blocks them
 */
public record CopiedIndices(List<Index> worst, int total, @Nullable List<String> versioned,
        @Nullable List<String> appendOnly) {

    public static final int LISTED = 20;

    private static final Comparator<Index> WORST_FIRST = Comparator.comparing((Index index) -> index.flaw() == null)
            .thenComparing(Index::completeAsOf, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparing(Index::uncopied, Comparator.reverseOrder())
            .thenComparing(Index::documents, Comparator.reverseOrder())
            .thenComparing(Index::name);

    /**
     * The copy of one index.
     *
     * @param documents the number of documents that replication has counted in the copy
     * @param uncopied how many writes were still to be copied when the source was last polled
     * @param completeAsOf the copy has all writes and deletes from before this time; null if no such time is known
     * @param flaw a defect that the lag does not explain; null if the copy has none
     */
    public record Index(String name, long documents, long uncopied, @Nullable Instant completeAsOf,
            @Nullable Cause flaw) {

        public Index {
            requireNonNull(name);
        }

        /** Adds another generation of the same data stream. */
        private Index plus(Index other) {
            var worst = Collections.min(List.of(this, other), WORST_FIRST);
            var oldest = completeAsOf == null || other.completeAsOf == null
                    ? null
                    : Collections.min(List.of(completeAsOf, other.completeAsOf));
            return new Index(name, documents + other.documents, uncopied + other.uncopied, oldest, worst.flaw);
        }
    }

    public CopiedIndices {
        worst = List.copyOf(worst);
        versioned = versioned == null ? List.of() : versioned.stream().limit(LISTED).toList();
        appendOnly = appendOnly == null ? List.of() : appendOnly.stream().limit(LISTED).toList();
    }

    public CopiedIndices(List<Index> worst, int total, @Nullable List<String> versioned) {
        this(worst, total, versioned, null);
    }

    @Override
    public List<String> appendOnly() {
        return requireNonNull(appendOnly);
    }

    public CopiedIndices withAppendOnly(List<String> entries) {
        return new CopiedIndices(worst, total, versioned, entries);
    }

    @Override
    public List<String> versioned() {
        return requireNonNull(versioned);
    }

    public CopiedIndices withVersioned(List<String> names) {
        return new CopiedIndices(worst, total, names, appendOnly);
    }

    /** Indices with the same name are the generations of one data stream. */
    public static CopiedIndices of(List<Index> indices) {
        var all = indices.stream().collect(Collectors.toMap(Index::name, index -> index, Index::plus)).values();
        return new CopiedIndices(all.stream().sorted(WORST_FIRST).limit(LISTED).toList(), all.size(), null);
    }

    CopiedIndices plus(Duration offset) {
        return new CopiedIndices(worst.stream()
                .map(index -> new Index(index.name(), index.documents(), index.uncopied(),
                        index.completeAsOf() == null ? null : index.completeAsOf().plus(offset), index.flaw()))
                .toList(), total, versioned, appendOnly);
    }
}
