package io.evenkeel.probe.cluster;

import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.ClusterView.Members;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.ClusterIdentity.Origin;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.OneLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Combines the responses of several nodes into one {@link ClusterView}. Thread-safe. */
final class ClusterViews {

    private final ClusterIdentity known;
    private final Set<String> outdated = ConcurrentHashMap.newKeySet();

    ClusterViews(ClusterIdentity known) {
        this.known = known;
    }

    /**
     * Adds the result of probing the load balancer to a view.
     *
     * @param more additional searches through the endpoint
     */
    static ClusterView withEndpoint(ClusterView nodes, NodeResponses endpoint, List<TestSearch> more) {
        var through = Stream.concat(Stream.of(endpoint.first()), more.stream())
                .filter(_ -> endpoint.origin() == Origin.OWN)
                .flatMap(search -> search.sample().stream());
        String detail = nodes.canary().isOutage()
                ? nodes.detail()
                : endpoint.endpointProblem()
                        .map(problem -> OneLine
                                .line("endpoint " + problem + (nodes.detail().isEmpty() ? "" : "; " + nodes.detail())))
                        .orElse(nodes.detail());
        return new ClusterView(nodes.nodesTried(), nodes.nodesAnswered(), nodes.canary(), nodes.status(),
                nodes.master(), nodes.members(), nodes.authProblem(), detail,
                new ClusterView.Endpoint(endpoint.url(), endpoint.endpointProof()),
                Stream.concat(through, nodes.searches().stream()).toList(), SearchProgress.UNKNOWN);
    }

    /** Builds the view. Responses from other clusters are ignored, because an address may have been reassigned. */
    ClusterView of(List<String> configured, List<String> members, List<NodeResponses> nodes) {

        boolean allForeign = nodes.stream().noneMatch(node -> node.origin() == Origin.OWN);
        var unknown = nodes.stream()
                .filter(node -> node.origin() == Origin.UNKNOWN && (allForeign || configured.contains(node.url())))
                .findFirst();
        if (unknown.isPresent()) {
            String problem = unknown.get().url() + " leads to an unknown cluster now";
            boolean serves =
                    nodes.stream().anyMatch(node -> node.origin() == Origin.OWN && node.canaryProof() == Proof.SERVED);
            return unjudged(nodes, serves ? Proof.NOTHING : Proof.REPLACED, known.id()
                    .map(id -> problem + ". If it is the right one: " + CommandLine.of(new Remedy.AcceptCluster(id)))
                    .orElse(problem));
        }
        // Ignore servers that were sent no credentials. A node that sees a master has listed all members, and members
        // do receive credentials, so such a server is not a member.
        boolean hasMaster =
                nodes.stream().anyMatch(node -> node.origin() == Origin.OWN && node.masterSeen() == Master.SEEN);
        var own = nodes.stream()
                .filter(node -> node.origin() == Origin.OWN && !(hasMaster && node.needsCredentials()))
                .map(node -> members.contains(node.url()) ? node.atOwnAddress() : node)
                .toList();
        if (own.isEmpty()) {
            return unjudged(nodes, Proof.NOTHING, "all addresses lead to other clusters");
        }
        noteOutdated(own);
        // A known node's response always counts, because clients may still use that node. A seed (a configured URL) may
        // be ignored, except if no known node was queried, because any seed may then be a node.
        boolean hasNodes = own.stream().anyMatch(node -> members.contains(node.url()));
        return view(own.stream().filter(node -> !hasNodes || members.contains(node.url()) || counts(node)).toList());
    }

    /**
     * Returns whether the response of a seed (a configured URL) is included in the view. An outdated or unresolvable
     * seed is left out, so that it does not hide what the nodes' responses prove.
     */
    private boolean counts(NodeResponses seed) {
        return !seed.hasNoAddress() && !outdated.contains(seed.url());
    }

    /**
     * Marks an address as outdated if its result is inconclusive while other addresses serve searches. It stays
     * outdated until it returns a conclusive result.
     */
    private void noteOutdated(List<NodeResponses> nodes) {
        boolean served = canary(nodes) == Proof.SERVED;
        for (var node : nodes) {
            if (!node.canaryProof().isInconclusive()) {
                outdated.remove(node.url());
            } else if (served) {
                outdated.add(node.url());
            }
        }
    }

    private static ClusterView unjudged(List<NodeResponses> nodes, Proof proof, String detail) {
        return new ClusterView(nodes.size(), (int) nodes.stream().filter(NodeResponses::responded).count(), proof,
                HealthStatus.UNKNOWN, Master.UNKNOWN, OneLine.line(detail));
    }

    private static ClusterView view(List<NodeResponses> nodes) {
        int responded = (int) nodes.stream().filter(NodeResponses::responded).count();
        var canary = canary(nodes);
        // Leave out the searches of nodes that do not respond at all, unless no node responds. Clients skip such nodes
        // too.
        var searches = nodes.stream()
                .filter(node -> node.responded() || responded == 0)
                .flatMap(node -> node.first().sample().stream())
                .toList();
        return new ClusterView(nodes.size(), responded, canary, status(nodes), master(nodes), members(nodes),
                canary == Proof.SERVED ? AuthProblem.NONE : authProblem(nodes), detail(nodes, canary), null, searches,
                SearchProgress.UNKNOWN);
    }

    /**
     * Returns the best test search result of any node, because the cluster is not dead while one node serves searches.
     */
    private static Proof canary(List<NodeResponses> nodes) {
        return nodes.stream().map(NodeResponses::canaryProof).max(Comparator.naturalOrder()).orElse(Proof.NOTHING);
    }

    private static AuthProblem authProblem(List<NodeResponses> nodes) {
        return nodes.stream()
                .map(node -> Elasticsearch.authProblem(node.canary()))
                .max(Comparator.naturalOrder())
                .orElse(AuthProblem.NONE);
    }

    /** Returns the worst status among the nodes that see a master. A node without a master always reports red. */
    private static HealthStatus status(List<NodeResponses> nodes) {
        var withMaster = nodes.stream().filter(node -> node.masterSeen() == Master.SEEN).toList();
        return (withMaster.isEmpty() ? nodes : withMaster).stream()
                .map(NodeResponses::status)
                .filter(status -> status != HealthStatus.UNKNOWN)
                .max(Comparator.naturalOrder())
                .orElse(HealthStatus.UNKNOWN);
    }

    private static Master master(List<NodeResponses> nodes) {
        var seen = nodes.stream().map(NodeResponses::masterSeen).toList();
        if (seen.contains(Master.SEEN)) {
            return Master.SEEN;
        }
        return seen.contains(Master.ABSENT) ? Master.ABSENT : Master.UNKNOWN;
    }

    /** Returns the newest member list of a node that sees a master. Other nodes may still list dead members. */
    private static Members members(List<NodeResponses> nodes) {
        return nodes.stream()
                .filter(node -> node.masterSeen() == Master.SEEN && !node.members().isEmpty())
                .max(Comparator.comparingLong(NodeResponses::stateVersion))
                .<Members>map(node -> new Members.Listed(node.members()))
                .orElseGet(Members.Unknown::new);
    }

    /** Names each problem once, with the nodes that have it. */
    private static String detail(List<NodeResponses> nodes, Proof canary) {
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
