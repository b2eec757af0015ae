package io.evenkeel.probe.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.Colour;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.ClusterView.Members;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.LoginProblem;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.ClusterIdentity.Origin;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.OneLine;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Probes a cluster: asks several nodes in parallel for a test search, the colour, the master and the members. Sends
 * only requests that a node answers alone or that end with the deadline. A single probe can be wrong: for a second
 * after a master has died, nodes may still report green. HEALTH applies thresholds for that reason. For many threads.
 */
public final class ClusterProbe implements AutoCloseable {

    /**
     * Nodes that one probe asks. In larger clusters the next probe continues with the next nodes. Only if all are gone,
     * the same probe asks the others too.
     */
    public static final int MAX_NODES = 8;

    /** Configured URLs among these, in each probe. */
    private static final int MAX_CONFIGURED = 3;

    /** Connections to one node that a probe uses in parallel. */
    public static final int CONNECTIONS_PER_NODE = 2;

    private final ProbeHttp http;
    private final ClusterIdentity known;
    private final @Nullable String endpoint;
    private final AtomicInteger next = new AtomicInteger();
    private final Set<String> outdated = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("cluster-probe-", 0).factory());

    public ClusterProbe(ProbeHttp http) {
        this(http, ClusterIdentity.NEW);
    }

    /** @param known the cluster that should respond */
    public ClusterProbe(ProbeHttp http, ClusterIdentity known) {
        this(http, known, null);
    }

    /** @param endpoint URL of the load balancer that clients use; null if there is none */
    public ClusterProbe(ProbeHttp http, ClusterIdentity known, @Nullable String endpoint) {
        this.endpoint = endpoint;
        this.http = http;
        this.known = known;
    }

    /**
     * Probes once.
     *
     * @param urls of the cluster's nodes, at least one
     * @param canaryIndex index or alias to search
     * @param timeout for the whole probe
     */
    public ClusterView probe(List<String> urls, String canaryIndex, Duration timeout) {
        return probe(List.of(), urls, canaryIndex, timeout);
    }

    /**
     * Probes once.
     *
     * @param configured seeds, which may be load balancers. Some of them are always asked
     * @param members the nodes' own addresses. One of the two lists may be empty
     * @param canaryIndex index or alias to search
     * @param timeout for the whole probe
     */
    public ClusterView probe(List<String> configured, List<String> members, String canaryIndex, Duration timeout) {
        if (configured.isEmpty() && members.isEmpty()) {
            throw new IllegalArgumentException("a cluster probe needs at least one node");
        }
        long end = System.nanoTime() + timeout.toNanos();
        var query = canaryQuery(canaryIndex, timeout);
        if (endpoint == null) {
            return probeNodes(configured, members, query, end);
        }
        // A load balancer that takes no new connections may still serve old ones.
        var answers = ask(http.alwaysConnecting(), endpoint, query, end);
        var nodes = probeNodes(configured, members, query, end);
        return withEndpoint(nodes, answers.join());
    }

    /** Searches through one URL alone. Returns why this cluster did not serve the search, if it did not. */
    public Optional<String> searchThrough(String url, String canaryIndex, Duration timeout) {
        return ask(http, url, canaryQuery(canaryIndex, timeout), System.nanoTime() + timeout.toNanos()).join()
                .endpointProblem();
    }

    private static ClusterView withEndpoint(ClusterView nodes, NodeAnswers endpoint) {
        String detail = nodes.canary().isOutage()
                ? nodes.detail()
                : endpoint.endpointProblem()
                        .map(problem -> OneLine
                                .line("endpoint " + problem + (nodes.detail().isEmpty() ? "" : "; " + nodes.detail())))
                        .orElse(nodes.detail());
        return new ClusterView(nodes.nodesTried(), nodes.nodesAnswered(), nodes.canary(), nodes.colour(),
                nodes.master(), nodes.members(), nodes.login(), detail,
                new ClusterView.Endpoint(endpoint.url(), endpoint.endpointProof()));
    }

    private ClusterView probeNodes(List<String> configured, List<String> members, String query, long end) {
        var urls = Stream.concat(members.stream(), configured.stream()).distinct().toList();
        var first = chosen(configured, urls);
        var nodes = new ArrayList<>(ask(first, query, end));
        var view = view(configured, members, nodes);
        // One rack of a large cluster may be dead. A refused connection takes no time, so the others are asked at once.
        var others = urls.stream().filter(url -> !first.contains(url)).toList();
        for (int from = 0; from < others.size() && view.canary() == Proof.GONE; from += MAX_NODES) {
            nodes.addAll(ask(others.subList(from, Math.min(from + MAX_NODES, others.size())), query, end));
            view = view(configured, members, nodes);
        }
        return view;
    }

    private List<NodeAnswers> ask(Collection<String> urls, String canaryQuery, long end) {
        return urls.stream()
                .map(url -> ask(http, url, canaryQuery, end))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** In large clusters the next probe continues with the next ones. */
    private Set<String> chosen(List<String> configured, List<String> urls) {
        if (urls.size() <= MAX_NODES) {
            return new LinkedHashSet<>(urls);
        }
        int round = next.getAndIncrement();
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

    /** The server's timeout is shorter than ours, so that it can still report a slow search. */
    private static String canaryQuery(String index, Duration timeout) {
        return "/" + URLEncoder.encode(index, UTF_8) + "/_search?size=1&track_total_hits=false"
                + "&allow_partial_search_results=false&timeout=" + Math.max(1, timeout.toMillis() * 3 / 4)
                + "ms&filter_path=timed_out,_shards.failed,error.type";
    }

    private CompletableFuture<NodeAnswers> ask(ProbeHttp client, String url, String canaryQuery, long end) {
        // In parallel, so that a hanging search does not hide colour and master.
        var canary = later(() -> get(client, url, canaryQuery, end));
        var state = later(
                () -> List.of(get(client, url, Elasticsearch.HEALTH, end), get(client, url, Elasticsearch.STATE, end)));
        return canary.thenCombine(state,
                (search, two) -> new NodeAnswers(url, search, two.getFirst(), two.getLast(), known));
    }

    private <T> CompletableFuture<T> later(Supplier<T> request) {
        return CompletableFuture.supplyAsync(request, threads);
    }

    private static ProbeResponse get(ProbeHttp client, String url, String path, long end) {
        var left = Duration.ofNanos(end - System.nanoTime());
        if (left.isNegative()) {
            return new ProbeResponse.Failed(FailureReason.READ_TIMEOUT, "no time left for the request");
        }
        try {
            return client.get(url, path, left);
        } catch (IllegalArgumentException e) {
            return new ProbeResponse.Failed(FailureReason.OTHER, OneLine.of(e));
        }
    }

    /** Leaves out what other clusters answer: an address may have a new owner. */
    private ClusterView view(List<String> configured, List<String> members, List<NodeAnswers> nodes) {
        var unknown = nodes.stream()
                .filter(node -> node.origin() == Origin.UNKNOWN && configured.contains(node.url()))
                .findFirst();
        if (unknown.isPresent()) {
            String problem = unknown.get().url() + " leads to an unknown cluster now";
            return unjudged(nodes, known.id()
                    .map(id -> problem + ". If it is the right one: " + CommandLine.of(new Remedy.AcceptCluster(id)))
                    .orElse(problem));
        }
        // A node with a master has named all members, so a server that gets no login is not one of them.
        boolean hasMaster =
                nodes.stream().anyMatch(node -> node.origin() == Origin.OWN && node.masterSeen() == Master.SEEN);
        var own = nodes.stream()
                .filter(node -> node.origin() == Origin.OWN && !(hasMaster && node.needsLogin()))
                .map(node -> members.contains(node.url()) ? node.atOwnAddress() : node)
                .toList();
        if (own.isEmpty()) {
            return unjudged(nodes, "all addresses lead to other clusters");
        }
        noteOutdated(own);
        // A node always counts, since clients may still use it. Without nodes, any seed may be one.
        boolean hasNodes = own.stream().anyMatch(node -> members.contains(node.url()));
        return view(own.stream().filter(node -> !hasNodes || members.contains(node.url()) || counts(node)).toList());
    }

    /** A seed that is outdated, or whose name does not resolve, must not hide what the nodes prove. */
    private boolean counts(NodeAnswers seed) {
        return !seed.hasNoAddress() && !outdated.contains(seed.url());
    }

    /** An address is outdated while it proves nothing, if it did so while others served searches. */
    private void noteOutdated(List<NodeAnswers> nodes) {
        boolean served = canary(nodes) == Proof.SERVED;
        for (var node : nodes) {
            if (!node.canaryProof().isInconclusive()) {
                outdated.remove(node.url());
            } else if (served) {
                outdated.add(node.url());
            }
        }
    }

    private static ClusterView unjudged(List<NodeAnswers> nodes, String detail) {
        return new ClusterView(nodes.size(), (int) nodes.stream().filter(NodeAnswers::responded).count(), Proof.NOTHING,
                Colour.UNKNOWN, Master.UNKNOWN, OneLine.line(detail));
    }

    private static ClusterView view(List<NodeAnswers> nodes) {
        int responded = (int) nodes.stream().filter(NodeAnswers::responded).count();
        var canary = canary(nodes);
        return new ClusterView(nodes.size(), responded, canary, colour(nodes), master(nodes), members(nodes),
                canary == Proof.SERVED ? LoginProblem.NONE : login(nodes), detail(nodes, canary), null);
    }

    /** One node that serves searches is enough. */
    private static Proof canary(List<NodeAnswers> nodes) {
        return nodes.stream().map(NodeAnswers::canaryProof).max(Comparator.naturalOrder()).orElse(Proof.NOTHING);
    }

    private static LoginProblem login(List<NodeAnswers> nodes) {
        return nodes.stream()
                .map(node -> Elasticsearch.login(node.canary()))
                .max(Comparator.naturalOrder())
                .orElse(LoginProblem.NONE);
    }

    /** The worst colour that nodes with a master report. A node without a master always reports red. */
    private static Colour colour(List<NodeAnswers> nodes) {
        var withMaster = nodes.stream().filter(node -> node.masterSeen() == Master.SEEN).toList();
        return (withMaster.isEmpty() ? nodes : withMaster).stream()
                .map(NodeAnswers::colour)
                .filter(colour -> colour != Colour.UNKNOWN)
                .max(Comparator.naturalOrder())
                .orElse(Colour.UNKNOWN);
    }

    private static Master master(List<NodeAnswers> nodes) {
        var seen = nodes.stream().map(NodeAnswers::masterSeen).toList();
        if (seen.contains(Master.SEEN)) {
            return Master.SEEN;
        }
        return seen.contains(Master.ABSENT) ? Master.ABSENT : Master.UNKNOWN;
    }

    /** The newest list of a node with a master. A node that has lost its master still lists dead nodes. */
    private static Members members(List<NodeAnswers> nodes) {
        return nodes.stream()
                .filter(node -> node.masterSeen() == Master.SEEN && !node.members().isEmpty())
                .max(Comparator.comparingLong(NodeAnswers::stateVersion))
                .<Members>map(node -> new Members.Listed(node.members()))
                .orElseGet(Members.Unknown::new);
    }

    /** Names each problem once, with the nodes that have it. */
    private static String detail(List<NodeAnswers> nodes, Proof canary) {
        var problems = new TreeMap<String, List<String>>();
        for (var node : nodes) {
            if (canary != Proof.SERVED || node.canaryProof() == Proof.SERVED) {
                node.problem()
                        .ifPresent(
                                problem -> problems.computeIfAbsent(problem, _ -> new ArrayList<>()).add(node.url()));
            }
        }
        var lines = problems.entrySet()
                .stream()
                .map(entry -> entry.getKey() + " from " + entry.getValue().getFirst()
                        + (entry.getValue().size() > 1 ? " and " + (entry.getValue().size() - 1) + " more" : ""))
                .toList();
        return OneLine.line(String.join("; ", lines));
    }
}
