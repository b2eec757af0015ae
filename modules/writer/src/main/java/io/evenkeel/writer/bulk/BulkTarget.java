package io.evenkeel.writer.bulk;

import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.writer.index.TargetIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends bulk requests to an index that has been inspected. Before each request, it verifies that the name still
 * resolves to that index.
 *
 * @param inspected the name of the concrete index
 * @param skipsPipeline true for documents that have already passed through the default pipeline in the other cluster
 */
public record BulkTarget(IndexClient index, String inspected, boolean skipsPipeline) {

    public static final int MAX_WRITES = 2_000;
    private static final int FULL_BYTES = 4 << 20;
    private static final String PATH = "/_bulk?timeout=10s&" + WriteAttempts.OWN_FILTER
            + ",error,items.*._index,items.*._id,items.*.status,items.*.result,items.*.error";

    public record Sent(Write write, WriteOutcome outcome) {}

    @FunctionalInterface
    public interface Filter {
        /** Returns the writes that must still be sent, in their original order. */
        List<Write> keep(List<Write> writes) throws ClusterException, InterruptedException;
    }

    /** Returns whether a request has reached its limit of writes or bytes. */
    public static boolean isFull(int writes, long bytes) {
        return writes >= MAX_WRITES || bytes >= FULL_BYTES;
    }

    /**
     * Sends one request, and returns an outcome for each write.
     *
     * @param fence runs immediately before the request, and throws if the writes must no longer be sent
     */
    public List<WriteOutcome> send(List<Write> writes, Runnable fence) throws ClusterException {
        if (writes.isEmpty()) {
            return List.of();
        }
        var request = new BulkRequest(writes, inspected, index.appends());
        byte[] body = request.body();
        new TargetIndex(index).requireResolvesTo(inspected);
        fence.run();
        return request.evaluate(
                index.cluster().postOnce(index.path() + PATH + (skipsPipeline ? "&pipeline=_none" : ""), body));
    }

    /**
     * Sends all writes, and immediately retries deferred writes in order, in smaller requests. Intended for commands.
     *
     * @param filter runs before each request
     * @throws ClusterException if the cluster defers a request that contains only one write
     */
    public List<Sent> sendAll(List<Write> writes, Filter filter) throws ClusterException, InterruptedException {
        var finished = new ArrayList<Sent>();
        var pending = new ArrayDeque<>(writes);
        for (int limit = writes.size(); !pending.isEmpty();) {
            pending = new ArrayDeque<>(filter.keep(List.copyOf(pending)));
            var part = pending.stream().limit(limit).toList();
            for (var outcome : send(part, () -> {})) {
                if (outcome instanceof WriteOutcome.Deferred deferred) {
                    if (part.size() == 1) {
                        throw deferred.exception();
                    }
                    limit = part.size() / 2;
                    break;
                }
                finished.add(new Sent(pending.remove(), outcome));
            }
        }
        return finished;
    }
}
