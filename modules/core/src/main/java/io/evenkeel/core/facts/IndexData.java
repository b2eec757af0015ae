package io.evenkeel.core.facts;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.time.Durations;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a direct index in one cluster.
 *
 * @param due the documents that are older than {@code maxLag}, which the other cluster should therefore have. For a
 *     replicated index, these are all documents, unless the index may have been empty within that time
 * @param newestUncopied among the most recent due documents, the time of the newest one that the other cluster lacks;
 *     null if it has them all
 */
public record IndexData(String name, boolean exists, Documents all, Documents due, @Nullable Instant newestUncopied) {

    /**
     * A set of documents.
     *
     * @param newest the greatest value of the time field; null if there is none
     */
    public record Documents(long count, @Nullable Instant newest) {
        public static final Documents NONE = new Documents(0, null);

        /**
         * Returns whether {@code others} has a document that is more than {@code tolerated} newer than all of these.
         */
        private boolean isOlderThan(Documents others, Duration tolerated) {
            return others.newest != null && (newest == null || newest.plus(tolerated).isBefore(others.newest));
        }
    }

    public static IndexData missing(String name) {
        return new IndexData(name, false, Documents.NONE, Documents.NONE, null);
    }

    public boolean hasLessThan(IndexData earlier) {
        return all.count() < earlier.all.count() || endsBefore(earlier);
    }

    /** Returns whether the other index has a newer document than this one. */
    public boolean endsBefore(IndexData other) {
        return all.isOlderThan(other.all, Duration.ZERO);
    }

    Optional<Duration> lagBehind(IndexData source) {
        var here = all.newest();
        var there = source.all.newest();
        return here == null || there == null
                ? Optional.empty()
                : Optional.of(here.isBefore(there) ? Duration.between(here, there) : Duration.ZERO);
    }

    /**
     * Returns whether this index is gone, or has less than a tenth of the documents of {@code whole}. The second case
     * detects a lost index that new writes have recreated.
     */
    public boolean isFractionOf(IndexData whole) {
        return whole.exists && (!exists || all.count() < whole.due.count() / 10.0);
    }

    /**
     * Returns whether this copy of the index is still being updated, although the source cluster cannot be read. The
     * copy must have writes from the last {@code maxLag}, or the source must have been idle.
     *
     * @param source the source index as it was last read
     * @param upTo until when the source accepted writes, by the clock of the agent
     */
    public boolean hasKeptUp(IndexData source, Instant upTo, Duration maxLag) {
        boolean wasIdle = source.all.equals(source.due);
        return !isFractionOf(source)
                && ((wasIdle && all.equals(source.all)) || !all.isOlderThan(new Documents(0, upTo), maxLag));
    }

    /** Reports if this copy is missing or was emptied. */
    public Optional<String> describeLoss(IndexData source) {
        if (!exists) {
            return Optional.of(name + " is missing");
        }
        return all.count() == 0 && source.all.count() > 0
                ? Optional.of(name + " has 0 of " + source.all.count() + " documents")
                : Optional.empty();
    }

    /**
     * Like {@link #describeLoss}, but reports nothing if all documents of the source are newer than {@code maxLag},
     * because they may still be in flight.
     */
    public Optional<String> describeLossOfDue(IndexData source) {
        return describeLoss(source).filter(_ -> source.due.count() > 0);
    }

    /**
     * If this copy lacks writes that are older than {@code maxLag}, returns the period in which the source accepted
     * them. A few missing documents among the older ones do not count.
     *
     * @param readAt when the source was read, by the clock of the agent. The result uses the same clock
     */
    public Optional<Gaps.Gap> findOverdue(IndexData source, Duration maxLag, Instant readAt) {
        var newest = all.newest();
        if (newest == null) {
            return Optional.empty();
        }
        if (all.isOlderThan(source.due, Duration.ZERO)) {
            // If exactly one write is missing, its time is known. Otherwise, the missing writes may be as old as the
            // newest document of this copy.
            boolean lacksOne = all.count() == source.due.count() - 1;
            return Optional.of(new Gaps.Gap(lacksOne ? requireNonNull(source.due.newest()) : newest, readAt));
        }
        return Optional.ofNullable(source.all.newest())
                .filter(_ -> lacksUpdates(source, maxLag))
                .map(there -> new Gaps.Gap(newest, there));
    }

    /**
     * Returns whether this copy lacks updates of existing documents. A document that is updated all the time never
     * becomes older than {@code maxLag}, so only the time between the newest documents of the two copies shows this.
     * That time is not used for inserts, because the first insert after a quiet hour also makes it an hour.
     */
    private boolean lacksUpdates(IndexData source, Duration maxLag) {
        return all.isOlderThan(source.all, maxLag) && all.count() > source.due.count();
    }

    /** Returns a description such as {@code orders has 5 of 9 documents, and its newest document is 3m older}. */
    public String describeAmount(IndexData source) {
        long seconds = lagBehind(source).orElse(Duration.ZERO).toSeconds();
        return name + " has " + all.count() + " of " + source.all.count() + " documents"
                + (seconds > 0
                        ? ", and its newest document is " + Durations.text(Duration.ofSeconds(seconds)) + " older"
                        : "");
    }
}
