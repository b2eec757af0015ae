package io.evenkeel.actions.elasticsearch;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the target cluster of a switch has caught up, after the source cluster has stopped accepting writes. The
 * check passes only if each index has the same document count and the same newest timestamp in both clusters.
 * Replicated logs are left out, because they still receive writes.
 */
record CatchUpCheck(ClusterSession from, ClusterSession to, ServiceId service, DirectIndices direct) {

    /**
     * The contents of an index.
     *
     * @param newest the newest timestamp, in milliseconds since the epoch; 0 if there are no documents
     */
    private record Contents(long documents, long newest) {

        @Override
        public String toString() {
            return documents + " documents" + (newest == 0 ? "" : " up to " + Instant.ofEpochMilli(newest));
        }
    }

    CallResult read() throws CallFailedException {
        var logs = new WriteBlocks(from, service).findLogs(direct.entries());
        logs.addAll(new WriteBlocks(to, service).findLogs(direct.entries()));
        for (var index : direct.entries()) {
            var wanted = contents(from, index, logs);
            var found = contents(to, index, logs);
            if (!found.equals(wanted)) {
                return new CallResult.Pending(index.name() + " has " + wanted + " on " + from.cluster() + ", and "
                        + found + " on " + to.cluster());
            }
        }
        var writable = new WriteBlocks(from, service).writable(direct.entries());
        return writable.isEmpty()
                ? new CallResult.Done(
                        to.cluster() + " has all writes" + (logs.isEmpty() ? "" : ", apart from the newest log lines"))
                : new CallResult.Blocked(from.cluster() + " accepts writes to " + String.join(", ", writable)
                        + ": the index is new, or somebody has removed the block");
    }

    private Contents contents(ClusterSession session, DirectIndex index, Set<String> logs) throws CallFailedException {
        String path = ClusterSession.path(List.of(index.name()));
        var refreshed = session.send("POST", path + "/_refresh?ignore_unavailable=true", null);
        String timeField = index.timeField();
        var query = Map.of("size", 0, "track_total_hits", true, "query",
                Map.of("bool", Map.of("must_not", Map.of("terms", Map.of("_index", logs)))), "aggs",
                timeField == null ? Map.of() : Map.of("newest", Map.of("max", Map.of("field", timeField))));
        var found = session.search(path + "/_search?ignore_unavailable=true&allow_partial_search_results=false", query);
        var total = found.at("/hits/total/value");
        if (refreshed.at("/_shards/failed").asInt() > 0 || !total.isNumber()) {
            throw new CallFailedException(
                    new CallResult.TryLater(session.cluster() + " cannot count all shards of " + index.name()));
        }
        var newest = found.at("/aggregations/newest/value");
        if (timeField != null && total.asLong() > 0 && !newest.isNumber()) {
            throw new CallFailedException(new CallResult.Blocked("no document of " + index.name() + " on "
                    + session.cluster() + " has the time field " + timeField));
        }
        return new Contents(total.asLong(), newest.asLong());
    }
}
