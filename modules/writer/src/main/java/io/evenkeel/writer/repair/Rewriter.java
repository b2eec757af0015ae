package io.evenkeel.writer.repair;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.bulk.BulkTarget;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.CheckpointRules;
import io.evenkeel.writer.checkpoint.RecordPosition;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.verify.InspectedCopy;
import io.evenkeel.writer.verify.Verifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes documents safely while the writer is running. Not reusable: create an instance for each set of documents.
 *
 * <p>
 * Immediately before each request, it reads the topic to its end and skips the documents that have a new record. The
 * other documents get the version of the last offset in their partition. Every later record therefore overwrites the
 * repaired document, and no earlier record does during a replay.
 */
final class Rewriter {

    private final Verifier verifier;
    private final QueuedIndex index;
    private final Map<String, List<InspectedCopy>> targets;
    private final List<Write> buffer = new ArrayList<>();
    /**
     * The IDs of the documents whose record is in the wrong partition. They need a version above that of the last
     * offset in the correct partition, because that offset may hold an earlier record of the same document.
     */
    private final Set<String> misplaced = new HashSet<>();
    private List<Long> ends;
    private boolean skipsPipeline;
    private long bytes;
    private RepairCounts tally = RepairCounts.NONE;

    /**
     * Creates a rewriter for a set of documents.
     *
     * @param targets the copies to write each document to, by document ID
     * @param ends the offsets below which the caller has seen all records
     */
    Rewriter(Verifier verifier, Map<String, List<InspectedCopy>> targets, List<Long> ends) {
        this.verifier = verifier;
        this.targets = new HashMap<>(targets);
        this.ends = ends;
        index = verifier.topic().index();
    }

    /**
     * Throws unless a repair is safe: the document versions that this process would assign must match the topic and the
     * epoch of the running writer.
     */
    static void requireWritable(WriterClients clients, QueuedIndex index)
            throws ClusterException, InterruptedException {
        for (var copy : index.copies()) {
            var last = clients.checkpoints().last(copy).orElse(null);
            CheckpointRules.requireOrdered(index, last, clients.readTopic(copy));
            if (last == null || last.epoch() != index.epoch()) {
                throw WriteFailure.Kind.UNSAFE.exception("no writer has started on " + copy.id() + " with epoch "
                        + index.epoch() + ". Start it with this configuration");
            }
        }
    }

    /** Applies these records again. */
    RepairCounts fromTopic(Set<RecordPosition> records) throws ClusterException, InterruptedException {

        var from = new ArrayList<>(ends);
        records.forEach(
                record -> from.set(record.partition(), Math.min(from.get(record.partition()), record.offset())));
        verifier.topic().readFrom(from, (id, record) -> {
            if (records.contains(RecordPosition.of(record))) {
                if (new RecordFormat(index).isMisplaced(id, record.partition())) {
                    misplaced.add(id);
                }
                add(id, record.value());
            }
        });
        return flush();
    }

    /**
     * Copies the current content of the documents from the source.
     *
     * @param surplus the documents to delete if the source still lacks them
     */
    RepairCounts fromCopy(InspectedCopy source, Set<String> surplus) throws ClusterException, InterruptedException {
        skipsPipeline = true;
        var lacking = new HashSet<>(surplus);
        verifier.reader(source).getSources(targets.keySet().stream().map(DocumentId::of).toList(), (id, document) -> {
            lacking.remove(id.id());
            add(id.id(), document);
        });
        // Verify the copies again before deleting, because an index that was lost would lack every document.
        verifier.readApplied();
        for (String id : lacking) {
            add(id, null);
        }
        return flush();
    }

    private void add(String id, byte @Nullable [] source) throws ClusterException, InterruptedException {
        buffer.add(new Write(id, source, 0));
        bytes += buffer.getLast().bytes();
        if (BulkTarget.isFull(buffer.size(), bytes)) {
            flush();
        }
    }

    private RepairCounts flush() throws ClusterException, InterruptedException {
        // A write that bypassed the queue may have raised a document's version by 1. So retry outdated writes with the
        // version of the next offset, which the next record can still overwrite.
        send(send(buffer, false), true);
        buffer.clear();
        bytes = 0;
        return tally;
    }

    /**
     * Sends the writes, and returns those that a copy rejected because it has a higher version. With {@code isHighest},
     * they use the version of the next offset, and such a rejection counts as a failure instead.
     */
    private List<Write> send(List<Write> writes, boolean isHighest) throws ClusterException, InterruptedException {
        if (writes.isEmpty()) {
            return List.of();
        }
        var versioned = withoutSuperseded(writes).stream().map(write -> versioned(write, isHighest)).toList();
        var results = new HashMap<String, RepairCounts>();
        var tooLow = new HashSet<String>();
        for (var copy : verifier.copies()) {
            var own = versioned.stream()
                    .filter(write -> targets.getOrDefault(write.id(), List.of()).contains(copy))
                    .toList();
            var target = new BulkTarget(copy.index(), copy.inspection().index().name(), skipsPipeline);
            for (var sent : target.sendAll(own, this::withoutSuperseded)) {
                var write = sent.write();
                String what = copy.cluster() + " refuses " + write.id() + ": ";
                switch (sent.outcome()) {
                    case WriteOutcome.Applied _ -> results.putIfAbsent(write.id(), RepairCounts.ONE_WRITTEN);
                    case WriteOutcome.Outdated _ when !isHighest -> tooLow.add(write.id());
                    case WriteOutcome.Outdated(long stored) -> results.put(write.id(),
                            RepairCounts.failure(what + "it has " + CheckpointRules.describeForeign(stored)));
                    case WriteOutcome.Refused(var reason) ->
                        results.put(write.id(), RepairCounts.failure(what + reason));
                    case WriteOutcome.Deferred deferred -> throw deferred.exception();
                }
            }
        }
        results.keySet().removeAll(tooLow);
        tally = results.values().stream().reduce(tally, RepairCounts::plus);
        return writes.stream().filter(write -> tooLow.contains(write.id())).toList();
    }

    private List<Write> withoutSuperseded(List<Write> writes) throws ClusterException, InterruptedException {
        ends = verifier.topic().readFrom(ends, (id, _) -> targets.remove(id));
        return writes.stream().filter(write -> targets.containsKey(write.id())).toList();
    }

    private Write versioned(Write write, boolean isHighest) {
        if (index.appends()) {
            return write;
        }
        long next = index.version(ends.get(new RecordFormat(index).partitionOf(write.id())));
        return new Write(write.id(), write.source(),
                isHighest || misplaced.contains(write.id()) ? next : Math.max(0, next - 1));
    }
}
