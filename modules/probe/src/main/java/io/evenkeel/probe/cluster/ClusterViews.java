package io.evenkeel.probe.cluster;

import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ClusterView.HealthStatus;
import io.evenkeel.core.probe.ClusterView.Master;
import io.evenkeel.core.probe.ClusterView.Members;
import io.evenkeel.core.probe.LoginProblem;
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

/** Makes one {@link ClusterView} of the answers of several nodes. For many threads. */
final class ClusterViews {

    private final ClusterIdentity known;
    private final Set<String> outdated = ConcurrentHashMap.newKeySet();

    ClusterViews(ClusterIdentity known) {
        this.known = known;
    }

    /** @param more other searches through the endpoint */
    static ClusterView withEndpoint(ClusterView nodes, NodeAnswers endpoint, List<TestSearch> more) {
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
                nodes.master(), nodes.members(), nodes.login(), detail,
                new ClusterView.Endpoint(endpoint.url(), endpoint.endpointProof()),
                Stream.concat(through, nodes.searches().stream()).toList(), SearchProgress.UNKNOWN);
    }

    /** Leaves out what other clusters answer: an address may have a new owner. */
    ClusterView of(List<String> configured, List<String> members, List<NodeAnswers> nodes) {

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
        // A node with a master has named all members, so a server that gets no login is not one of them.
        boolean hasMaster =
                nodes.stream().anyMatch(node -> node.origin() == Origin.OWN && node.masterSeen() == Master.SEEN);
        var own = nodes.stream()
                .filter(node -> node.origin() == Origin.OWN && !(hasMaster && node.needsLogin()))
                .map(node -> members.contains(node.url()) ? node.atOwnAddress() : node)
                .toList();
        if (own.isEmpty()) {
            return unjudged(nodes, Proof.NOTHING, "all addresses lead to other clusters");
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

    private static ClusterView unjudged(List<NodeAnswers> nodes, Proof proof, String detail) {
        return new ClusterView(nodes.size(), (int) nodes.stream().filter(NodeAnswers::responded).count(), proof,
                HealthStatus.UNKNOWN, Master.UNKNOWN, OneLine.line(detail));
    }

    private static ClusterView view(List<NodeAnswers> nodes) {
        int responded = (int) nodes.stream().filter(NodeAnswers::responded).count();
        var canary = canary(nodes);
        // Clients leave out a node that does not answer at all, as long as another one does.
        var searches = nodes.stream()
                .filter(node -> node.responded() || responded == 0)
                .flatMap(node -> node.first().sample().stream())
                .toList();
        return new ClusterView(nodes.size(), responded, canary, status(nodes), master(nodes), members(nodes),
                canary == Proof.SERVED ? LoginProblem.NONE : login(nodes), detail(nodes, canary), null, searches,
                SearchProgress.UNKNOWN);
    }

    /** The cluster is not dead while one node serves searches. */
    private static Proof canary(List<NodeAnswers> nodes) {
        return nodes.stream().map(NodeAnswers::canaryProof).max(Comparator.naturalOrder()).orElse(Proof.NOTHING);
    }

    private static LoginProblem login(List<NodeAnswers> nodes) {
        return nodes.stream()
                .map(node -> Elasticsearch.login(node.canary()))
                .max(Comparator.naturalOrder())
                .orElse(LoginProblem.NONE);
    }

    /** The worst status that nodes with a master report. A node without a master always reports red. */
    private static HealthStatus status(List<NodeAnswers> nodes) {
        var withMaster = nodes.stream().filter(node -> node.masterSeen() == Master.SEEN).toList();
        return (withMaster.isEmpty() ? nodes : withMaster).stream()
                .map(NodeAnswers::status)
                .filter(status -> status != HealthStatus.UNKNOWN)
                .max(Comparator.naturalOrder())
                .orElse(HealthStatus.UNKNOWN);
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
