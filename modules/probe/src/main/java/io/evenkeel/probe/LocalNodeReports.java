package io.evenkeel.probe;

import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.probe.discovery.TargetCache;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.node.NodeProbe;
import io.evenkeel.probe.node.NodeProbe.Identity;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports the health of the Elasticsearch node on the agent's own host, if that node belongs to this cluster. The
 * cluster name and node name in its response determine which node is reported. If it stops responding, the node that
 * last responded is reported as failing. The HEALTH application does not count these reports as votes on the node's
 * state.
 */
final class LocalNodeReports implements AutoCloseable {

    private final ClusterSettings cluster;
    private final String url;
    private final TargetCache book;
    private final ResultReporter reporter;
    private final ProbeHttp http;
    private final NodeProbe probe;
    private volatile @Nullable NodeId lastKnown;

    LocalNodeReports(ClusterSettings cluster, HealthEndpointSettings local, TargetCache book, ResultReporter reporter) {
        this.cluster = cluster;
        this.url = local.nodeUrl();
        this.book = book;
        this.reporter = reporter;
        this.http = new ProbeHttp(local.credentials(), 1);
        this.probe = new NodeProbe(http);
    }

    /**
     * Probes the local node and reports the result.
     *
     * @param late how long after its scheduled time this probe starts
     */
    void report(Duration late) {
        long began = System.nanoTime();
        var identity = probe.identify(url, cluster.pace().timeout());
        long verdict = System.nanoTime();
        target(identity).ifPresent(target -> reporter.reportLocalNode(target, outcome(identity),
                cluster.pace().interval(), new ResultReporter.Span(began, verdict, late)));
    }

    @Override
    public void close() {
        http.close();
    }

    private Optional<NodeTarget> target(Identity identity) {
        if (identity instanceof Identity.Node(var clusterName, var id, var nodeName)) {
            boolean sameCluster = cluster.clusterName() == null || clusterName.equals(cluster.clusterName());
            String name = book.known(cluster.cluster()).nodeName(id, nodeName);
            var target = book.nodes(cluster.cluster())
                    .stream()
                    .filter(node -> sameCluster && node.node().name().equals(name))
                    .findFirst();
            lastKnown = target.map(NodeTarget::node).orElse(null);
        }
        var node = lastKnown;
        return book.nodes(cluster.cluster())
                .stream()
                .filter(target -> target.node().equals(node) && target.phase() != Phase.RETIRED)
                .findFirst();
    }

    private static Outcome outcome(Identity identity) {
        return switch (identity) {
            case Identity.Node _,
                    Identity.Refused _ -> new Outcome.Success();
            case Identity.Unknown(var failure) -> failure;
        };
    }
}
