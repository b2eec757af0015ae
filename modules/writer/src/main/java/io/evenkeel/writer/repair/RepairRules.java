package io.evenkeel.writer.repair;

import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.StoredDocument;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.repair.Repair.Source;
import io.evenkeel.writer.verify.ExplainedDifference;
import io.evenkeel.writer.verify.InspectedCopy;
import io.evenkeel.writer.verify.LastRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a repair does with one document in one copy. It does no I/O.
 *
 * <p>
 * The document's last record in the topic is authoritative. If the topic has no record, the source cluster is. A
 * document is left unchanged if the copy may have better data: a repair never writes to a source that an operator has
 * named, and never overwrites a write that may be newer.
 *
 * @param source the authoritative cluster, or null if the active cluster is unknown and none was named
 * @param topicStarts the oldest offsets that the topic still retains
 */
record RepairRules(QueuedIndex index, @Nullable Source source, boolean deletes, List<Long> topicStarts) {

    /** A repair step. Its format string takes the number of documents, the target cluster and the other cluster. */
    enum Step {
        WRITE_RECORD("write %s from the topic to %s"),
        DELETE_AS_RECORDED("delete %s in %s that the topic has deleted"),
        COPY("write %1$s from %3$s to %2$s"),
        DELETE_AS_IN_SOURCE("delete %s in %s that %s lacks"),
        KEEP("keep %s in %s that %s lacks. To delete, add --delete"),
        KEEP_APPENDED("keep %s in %s that %s lacks. A repair never deletes appended documents"),
        LEAVE_IN_SOURCE(
                "leave %1$s that the topic contradicts in %2$s, because --from names that cluster. If %2$s is right,"
                        + " publish its state, or a delete. Otherwise repair without --from"),
        LEAVE_NEWER("leave %1$s in %2$s: %3$s may have missed an acknowledged write that the topic no longer has."
                + " If %2$s is right, repair with --from %2$s. Otherwise publish the right state, or a delete"),
        LEAVE_CHANGED(
                "leave %1$s that a direct write or a reindex has changed in %2$s. Name the right cluster with --from"),
        LEAVE_WITHOUT_SOURCE(
                "leave %s that the topic has no record of. The active cluster is unknown: name the source with --from"),
        LEAVE_INEXACT(
                "leave %1$s of %2$s: a filtered _source or a final pipeline prevents an exact copy from %3$s. Restore the index instead"),
        LEAVE_APPENDED("leave %s with different content. Delete the wrong one of each by hand, and repair again"),
        LEAVE_UNQUEUED("leave %1$s that did not come through the queue: %2$s may have them under other IDs."
                + " If it lacks them, repair with --from %3$s"),
        LEAVE_ROUTED("leave %s with custom routing in %s. Delete them by hand");

        private final String text;

        Step(String text) {
            this.text = text;
        }

        String describe(String documents, QueuedCopy target) {
            return text.formatted(documents, target.cluster(), target.peer().cluster());
        }

        boolean writes() {
            return this == WRITE_RECORD || this == DELETE_AS_RECORDED || this == COPY || this == DELETE_AS_IN_SOURCE;
        }
    }

    /** Returns the step for the target copy, or empty if there is nothing to do or to report. */
    Optional<Step> decide(ExplainedDifference finding, InspectedCopy target, InspectedCopy other) {
        var own = target.sideOf(finding.difference());
        if (finding.difference().id().routing() != null) {
            return Optional.of(Step.LEAVE_ROUTED).filter(_ -> own != null);
        }
        if (index.appends() && finding.difference().surplusLeft() == 0) {
            return Optional.of(Step.LEAVE_APPENDED).filter(_ -> target.copy().isPrimary());
        }
        var truth = finding.truth();
        return truth == null ? beyondTopic(finding, target, other) : byTopic(finding, truth, target, other);
    }

    private Optional<Step> beyondTopic(ExplainedDifference finding, InspectedCopy target, InspectedCopy other) {
        if (source == null) {
            return Optional.of(Step.LEAVE_WITHOUT_SOURCE).filter(_ -> target.copy().isPrimary());
        }
        if (isSource(target)) {
            return Optional.empty();
        }
        var own = target.sideOf(finding.difference());
        var theirs = other.sideOf(finding.difference());
        if (own == null && finding.isUnqueuedLine(target) && !source.isNamed()) {
            return Optional.of(Step.LEAVE_UNQUEUED);
        }
        boolean isAhead = own != null && (theirs == null || theirs.version() < own.version());
        boolean wasRejected = finding.rejectedBy().contains(other.cluster())
                && (isAhead || !finding.rejectedBy().contains(target.cluster()));
        if (own != null && !index.appends()
                && (wasRejected || (isAhead && mayHaveExpired(finding.difference().id(), own)))) {
            return Optional.of(Step.LEAVE_NEWER);
        }
        return Optional.of(theirs == null ? delete(Step.DELETE_AS_IN_SOURCE) : copyFrom(other));
    }

    /** Returns whether the stored version belongs to a record that has expired, or to an earlier topic. */
    private boolean mayHaveExpired(DocumentId id, StoredDocument stored) {
        long start = topicStarts.get(new RecordFormat(index).partitionOf(id.id()));
        return (index.epoch() == 0 || QueuedIndex.epochOf(stored.version()) > 0)
                && stored.version() < index.version(start);
    }

    private Optional<Step> byTopic(ExplainedDifference finding, LastRecord truth, InspectedCopy target,
            InspectedCopy other) {
        if (isNamed(target)) {
            return Optional.of(Step.LEAVE_IN_SOURCE)
                    .filter(_ -> finding.countsAgainst(target) && !isChanged(finding, truth, target));
        }
        if (isNamed(other) && isChanged(finding, truth, other)) {
            return Optional.of(copyFrom(other));
        }
        if (!finding.countsAgainst(target)) {
            // The target is right, but an ingest pipeline may add a timestamp. Only equal versions then show that the
            // copies are equal, so write the record to both.
            boolean needsSameVersion =
                    !index.appends() && (target.storage().changesDocuments() || other.storage().changesDocuments());
            return needsSameVersion && finding.countsAgainst(other)
                    ? byTopic(finding, truth, other, target).filter(Step.WRITE_RECORD::equals)
                    : Optional.empty();
        }
        if (isChanged(finding, truth, target) && (source == null || isSource(target))) {
            return Optional.of(Step.LEAVE_CHANGED);
        }
        if (truth.deletes()) {
            return Optional.of(delete(Step.DELETE_AS_RECORDED));
        }
        boolean copiesBetter = isNamed(other) && !finding.countsAgainst(other) && other.storage().hasPipeline()
                && !other.storage().changesCopies();
        return Optional.of(copiesBetter ? Step.COPY : Step.WRITE_RECORD);
    }

    /** Returns whether the copy applied the record, but something else has changed the document since. */
    private boolean isChanged(ExplainedDifference finding, LastRecord truth, InspectedCopy copy) {
        var stored = copy.sideOf(finding.difference());
        return stored != null && finding.countsAgainst(copy) && !finding.rejectedBy().contains(copy.cluster())
                && (index.appends() || stored.version() >= index.version(truth.position().offset()));
    }

    private Step delete(Step step) {
        return index.appends() ? Step.KEEP_APPENDED : deletes ? step : Step.KEEP;
    }

    private static Step copyFrom(InspectedCopy origin) {
        return origin.storage().changesCopies() ? Step.LEAVE_INEXACT : Step.COPY;
    }

    private boolean isSource(InspectedCopy copy) {
        return source != null && source.cluster().equals(copy.cluster());
    }

    private boolean isNamed(InspectedCopy copy) {
        return source != null && source.isNamed() && isSource(copy);
    }
}
