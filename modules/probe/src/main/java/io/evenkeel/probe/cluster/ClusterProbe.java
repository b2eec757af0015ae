package io.evenkeel.probe.cluster;

import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.ClusterIdentity.Origin;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.ProbeHttp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Probes a whole cluster by querying several nodes in parallel for a test search, the health status, the master and the
 * members.
 *
 * <p>
 * It sends only requests that a node can serve alone or that stop at the deadline. A single probe can be wrong: for a
 * second after a master has died, nodes may still report green. That is why the HEALTH application applies thresholds.
 * Thread-safe.
 */
public final class ClusterProbe implements AutoCloseable {

    /**
     * Maximum number of nodes that a probe normally queries. In larger clusters, consecutive probes rotate through the
     * nodes. A probe queries further nodes only if all the chosen nodes are gone.
     */
    public static final int MAX_NODES = 8;

    /** Maximum number of the {@link #MAX_NODES} slots that are reserved for configured URLs in each probe. */
    private static final int MAX_CONFIGURED = 3;

    /** The number of parallel connections that a probe uses per node. */
    public static final int CONNECTIONS_PER_NODE = 2;

    /**
     * Maximum number of test searches in one probe, including retries, divided among the queried nodes. Failed searches
     * are retried so that a cluster that still serves one search in ten is not reported as dead.
     */
    private static final int MAX_TRIES = 16;

    /**
     * Every nth test search on a node opens a new connection. Otherwise the probe would miss a full connection table,
     * which affects only new connections.
     */
    private static final int CONNECTS_EVERY = 4;

    private final ProbeHttp http;
    private final ClusterIdentity known;
    private final @Nullable String endpoint;
    private final AtomicInteger next = new AtomicInteger();
    private final ClusterViews views;
    private final ProgressWatch progress;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("cluster-probe-", 0).factory());

    public ClusterProbe(ProbeHttp http) {
        this(http, ClusterIdentity.NEW);
    }

    /**
     * Creates a probe for a cluster without a load balancer.
     *
     * @param known the identity of the cluster that is expected to respond
     */
    public ClusterProbe(ProbeHttp http, ClusterIdentity known) {
        this(http, known, null);
    }

    /**
     * Creates a probe that also searches through the cluster's load balancer.
     *
     * @param endpoint the URL of the load balancer that clients use, or null if there is none
     */
    public ClusterProbe(ProbeHttp http, ClusterIdentity known, @Nullable String endpoint) {
        this.endpoint = endpoint;
        this.http = http;
        this.known = known;
        this.views = new ClusterViews(known);
        this.progress = new ProgressWatch(http, threads);
    }

    /**
     * Probes the cluster once.
     *
     * @param urls the URLs of the cluster's nodes, at least one
     * @param canaryIndex the index or alias to search
     * @param timeout the timeout of the whole probe
     */
    public ClusterView probe(List<String> urls, String canaryIndex, Duration timeout) {
        return probe(List.of(), urls, canaryIndex, timeout);
    }

    /**
     * Probes the cluster once. At least one of the two lists must contain a URL.
     *
     * @param configured the seeds, which may be load balancers. Every probe queries some of them
     * @param members the addresses of the nodes themselves
     * @param canaryIndex the index or alias to search
     * @param timeout the timeout of the whole probe
     */
    public ClusterView probe(List<String> configured, List<String> members, String canaryIndex, Duration timeout) {
        return new Round(canaryIndex, timeout).probe(configured, members);
    }

    /**
     * Like {@link #probe}, but also determines the {@link SearchProgress} since the previous call. Use it for scheduled
     * probes, one at a time.
     */
    public ClusterView probeNext(List<String> configured, List<String> members, String canaryIndex, Duration timeout) {
        var round = new Round(canaryIndex, timeout);
        var reads = progress.startReading(round.deadline);
        var view = round.probe(configured, members);
        var searches =
                round.nodes.stream().filter(node -> node.origin() == Origin.OWN).map(NodeResponses::best).toList();
        var counters = reads.stream().flatMap(read -> read.join().stream()).toList();
        var judged = progress.judge(searches, counters, canaryIndex, timeout);
        return view.with(round.endpointIsCongested && areSlow(searches, timeout) ? SearchProgress.COMPLETING : judged);
    }

    /**
     * Returns whether most of the searches that nodes served took over a third of the timeout. If so, slow nodes
     * explain why searches through the load balancer time out. Otherwise they do not.
     */
    private static boolean areSlow(List<TestSearch> searches, Duration timeout) {
        var served = searches.stream().filter(search -> search.proof() == Proof.SERVED).toList();
        return 2 * served.stream()
                .filter(search -> search.latency().compareTo(timeout.dividedBy(3)) > 0)
                .count() > served.size();
    }

    /** Searches through a single URL. Returns the reason if this cluster did not serve the search. */
    public Optional<String> searchThrough(String url, String canaryIndex, Duration timeout) {
        return new Round(canaryIndex, timeout).ask(http, http, url, MAX_TRIES).join().endpointProblem();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** Chooses the URLs for a probe. In large clusters, the choice rotates with each round. */
    private static Set<String> chosen(List<String> configured, List<String> urls, int round) {
        if (urls.size() <= MAX_NODES) {
            return new LinkedHashSet<>(urls);
        }
        var chosen = new LinkedHashSet<String>();
        int always = Math.min(MAX_CONFIGURED, configured.size());
        for (int i = 0; i < always; i++) {
            chosen.add(configured.get(Math.floorMod(round * always + i, configured.size())));
        }
        int others = MAX_NODES - always;
        for (int i = 0; i < others; i++) {
            chosen.add(urls.get(Math.floorMod(round * others + i, urls.size())));
        }
        return chosen;
    }

    private <T> CompletableFuture<T> later(Supplier<T> request) {
        return CompletableFuture.supplyAsync(request, threads);
    }

    /** The requests and responses of one cluster probe, which share one deadline. */
    private final class Round {

        private final int number = next.getAndIncrement();
        private final List<NodeResponses> nodes = new ArrayList<>();
        private boolean endpointIsCongested;
        private final String query;
        private final ProbeDeadline deadline;

        Round(String canaryIndex, Duration timeout) {
            query = TestSearch.path(canaryIndex, timeout);
            deadline = ProbeDeadline.after(timeout);
        }

        ClusterView probe(List<String> configured, List<String> members) {
            if (configured.isEmpty() && members.isEmpty()) {
                throw new IllegalArgumentException("a cluster probe needs at least one node");
            }
            String url = endpoint;
            if (url == null) {
                return probeNodes(configured, members);
            }
            // A load balancer that accepts no new connections may still serve existing ones, so only a new connection
            // proves that it works.
            var connecting = http.alwaysConnecting();
            var responses = ask(connecting, connecting, url, MAX_TRIES);
            var more = Stream.of(connecting, http, http).map(client -> later(() -> search(client, url))).toList();
            var view = probeNodes(configured, members);
            var searches = more.stream().map(CompletableFuture::join).toList();
            endpointIsCongested = searches.stream().allMatch(TestSearch::isHeldByServer);
            return ClusterViews.withEndpoint(view, responses.join().withBest(searches.getFirst()), searches);
        }

        private ClusterView probeNodes(List<String> configured, List<String> members) {
            var urls = Stream.concat(members.stream(), configured.stream()).distinct().toList();
            var first = chosen(configured, urls, number);
            ask(first);
            var view = views.of(configured, members, nodes);
            // If all chosen nodes are gone, query the remaining nodes too, because only one rack of a large cluster may
            // be dead. There is time for that, because refused connections fail fast.
            var others = urls.stream().filter(url -> !first.contains(url)).toList();
            for (int from = 0; from < others.size() && view.canary() == Proof.GONE; from += MAX_NODES) {
                ask(others.subList(from, Math.min(from + MAX_NODES, others.size())));
                view = views.of(configured, members, nodes);
            }
            return view;
        }

        private void ask(Collection<String> urls) {
            var asked = new ArrayList<CompletableFuture<NodeResponses>>();
            for (String url : urls) {
                boolean connects = (number + asked.size()) % CONNECTS_EVERY == 0;
                asked.add(ask(connects ? http.alwaysConnecting() : http, http, url, MAX_TRIES / urls.size()));
            }
            asked.forEach(responses -> nodes.add(responses.join()));
        }

        /** Queries one URL. The search runs in parallel, so that a hanging search does not hide status and master. */
        CompletableFuture<NodeResponses> ask(ProbeHttp forSearch, ProbeHttp forState, String url, int tries) {
            var state = later(() -> List.of(deadline.get(forState, url, Elasticsearch.HEALTH),
                    deadline.get(forState, url, Elasticsearch.STATE)));
            return later(() -> {
                var first = search(forSearch, url);
                var last = first;
                for (int tried = 1; tried < tries && last.isWorthRetrying(); tried++) {
                    last = search(forSearch, url);
                }
                return new NodeResponses(first, first, state.join().getFirst(), state.join().getLast(), known)
                        .withBest(last);
            });
        }

        private TestSearch search(ProbeHttp client, String url) {
            return TestSearch.send(client, url, query, deadline);
        }
    }
}
