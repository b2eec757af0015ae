package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Upserts;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An index of the active cluster, which receives writes that only the other cluster had. */
record ActiveIndex(ReplicatedCluster cluster, IndexMetadata index) {

    /**
     * Sends the writes once, and returns their outcomes. A write without a version whose condition does not hold has
     * the outcome {@link BulkRequest#CHANGED}.
     */
    List<WriteOutcome> write(List<Write> writes) throws ClusterException {
        var sent = index.isBacking() ? asUpserts(writes) : writes;
        var request = new BulkRequest(sent, index.name(), false);
        var response = cluster.bulk(index, request.body());
        var outcomes = request.evaluate(response);
        var inexact = new ArrayList<Write>();
        for (int i = 0; i < writes.size(); i++) {
            var write = writes.get(i);
            byte[] source = write.source();
            if (outcomes.get(i) instanceof WriteOutcome.Applied && !Arrays.equals(source, sent.get(i).source())) {
                var item = response.body().path("items").path(i).path("update");
                inexact.add(new Write(write.id(), write.routing(), source,
                        new Write.Unchanged(item.path("_seq_no").asLong(), item.path("_primary_term").asLong())));
            }
        }
        if (!inexact.isEmpty()) {
            cluster.bulk(index, new BulkRequest(inexact, index.name(), false).body()).orThrow();
        }
        return outcomes;
    }

    private List<Write> asUpserts(List<Write> writes) throws ClusterException {
        var upserts = Upserts.of(cluster.state().readDefinition(index).mapping());
        return writes.stream().map(write -> {
            byte[] source = write.source();
            return source != null && write.condition() instanceof Write.Absent
                    ? new Write(write.id(), write.routing(), upserts.asStored(source), write.condition())
                    : write;
        }).toList();
    }

    /**
     * Creates log lines, and overwrites nothing.
     *
     * @return the lines that the index has rejected, or whose ids it already has, with their keys
     */
    Map<String, UnreplicatedWrite> carryOver(Map<String, UnreplicatedWrite> lines) throws ClusterException {
        var left = new LinkedHashMap<String, UnreplicatedWrite>();
        if (lines.isEmpty()) {
            return left;
        }
        for (var part : BulkRequest.split(List.copyOf(lines.entrySet()),
                line -> requireNonNull(line.getValue().source()).length)) {
            var outcomes = write(part.stream()
                    .map(Map.Entry::getValue)
                    .map(line -> new Write(line.id(), line.routing(), line.source(), new Write.Absent()))
                    .toList());
            for (int i = 0; i < part.size(); i++) {
                var outcome = outcomes.get(i);
                // A policy may have made the index read-only. That must not hold up the rewind.
                if (outcome instanceof WriteOutcome.Deferred deferred && !outcome.equals(BulkRequest.CHANGED)
                        && (deferred.kind() != ClusterException.Kind.REFUSED
                                || !cluster.state().readDefinition(index).isReadOnly())) {
                    throw deferred.exception();
                }
                if (!(outcome instanceof WriteOutcome.Applied)) {
                    left.put(part.get(i).getKey(), part.get(i).getValue());
                }
            }
        }
        return left;
    }
}
