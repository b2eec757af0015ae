package io.evenkeel.probe.cluster;

import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.ToLongFunction;

/**
 * Detects whether nodes are still completing other searches while test searches time out or are rejected.
 *
 * <p>
 * It reads the nodes' search counters, which advance even behind a long queue. It also sends a search with a long
 * timeout, because a node may be too slow to report its counters, or the delay may occur before requests reach the
 * node. Supports only one probe at a time.
 */
final class ProgressWatch {

    private static final String COUNTERS = "/_nodes/_local/stats/indices,thread_pool/search"
            + "?filter_path=nodes.*.indices.search.query_total,nodes.*.thread_pool.search";
    /**
     * The timeout of the extra, long-running search, as a multiple of the probe timeout. By default that is 30 s, the
     * same as in the official Java client.
     */
    private static final int PATIENCE = 10;
    private static final int MAX_NODES = 64;

    /**
     * The search counters of one node.
     *
     * @param completed shard-level queries. The thread pool's counter is not used, because it includes failed tasks
     */
    record Counters(String nodeId, long completed, long rejected, int activeThreads) {}

    private final ProbeHttp http;
    private final Executor threads;
    /**
     * The URLs of the nodes whose test searches time out or are rejected. Each probe reads their search counters until
     * the congestion ends.
     */
    private final Set<String> urls = new HashSet<>();
    private final Map<String, Counters> lastRead = new HashMap<>();
    /** Whether a search with a long timeout was served since the last probe. */
    private boolean servedLate;
    /** Whether a search with a long timeout has failed, and no search has been served since it started. */
    private boolean hasGivenUp;
    /** Incremented whenever a search is served, so that the failure of an older search is ignored. */
    private long served;
    private int turn;

    ProgressWatch(ProbeHttp http, Executor threads) {
        this.http = http;
        this.threads = threads;
    }

    /**
     * Starts reading the nodes' search counters at the start of a cluster probe. Sends nothing unless the test searches
     * of the previous probe timed out or were rejected.
     */
    synchronized List<CompletableFuture<Optional<Counters>>> startReading(ProbeDeadline deadline) {
        return urls.stream().map(url -> CompletableFuture.supplyAsync(() -> read(url, deadline), threads)).toList();
    }

    /**
     * Determines whether the nodes are still completing searches, from the test searches and the search counters of the
     * probe that has just ended.
     */
    synchronized SearchProgress judge(List<TestSearch> searches, List<Counters> counters, String index,
            Duration timeout) {
        boolean wasServedLate = servedLate && !urls.isEmpty();
        servedLate = false;
        var congested = searches.stream().filter(TestSearch::isCongested).map(TestSearch::url).toList();
        if (congested.isEmpty() || searches.stream().anyMatch(search -> search.proof() == Proof.SERVED)) {
            urls.clear();
            lastRead.clear();
            served++;
            hasGivenUp = false;
            return SearchProgress.UNKNOWN;
        }
        congested.stream().limit(MAX_NODES - urls.size()).forEach(urls::add);
        searchPatiently(congested.get(Math.floorMod(turn++, congested.size())), index, timeout.multipliedBy(PATIENCE));
        var progress = wasServedLate ? SearchProgress.COMPLETING : compare(counters);
        counters.forEach(node -> lastRead.put(node.nodeId(), node));
        boolean mayComplete = !hasGivenUp && searches.stream().anyMatch(TestSearch::isHeldByServer);
        return progress == SearchProgress.UNKNOWN && mayComplete ? SearchProgress.WAITING : progress;
    }

    private SearchProgress compare(List<Counters> nodes) {
        if (hasGrown(nodes, Counters::completed)) {
            return SearchProgress.COMPLETING;
        }
        if (nodes.stream().noneMatch(node -> node.activeThreads() > 0 && lastRead.containsKey(node.nodeId()))) {
            return SearchProgress.UNKNOWN;
        }
        return hasGrown(nodes, Counters::rejected) ? SearchProgress.REJECTING : SearchProgress.STALLED;
    }

    private boolean hasGrown(List<Counters> nodes, ToLongFunction<Counters> counter) {
        return nodes.stream()
                .anyMatch(node -> counter.applyAsLong(node) > counter
                        .applyAsLong(lastRead.getOrDefault(node.nodeId(), node)));
    }

    private void searchPatiently(String url, String index, Duration timeout) {
        long before = served;
        var _ = CompletableFuture.runAsync(
                () -> ended(TestSearch.send(http, url, TestSearch.path(index, timeout), ProbeDeadline.after(timeout)),
                        before),
                threads);
    }

    private synchronized void ended(TestSearch patient, long servedBefore) {
        if (patient.proof() == Proof.SERVED) {
            servedLate = true;
            served++;
            hasGivenUp = false;
        } else if (served == servedBefore) {
            hasGivenUp = true;
        }
    }

    private Optional<Counters> read(String url, ProbeDeadline deadline) {
        String body = deadline.get(http, url, COUNTERS) instanceof ProbeResponse.Response answer ? answer.body() : "";
        return Json.tree(body).path("nodes").propertyStream().findFirst().map(node -> {
            var pool = node.getValue().at("/thread_pool/search");
            return new Counters(node.getKey(), node.getValue().at("/indices/search/query_total").asLong(),
                    pool.path("rejected").asLong(), pool.path("active").asInt());
        });
    }
}
