package io.evenkeel.probe.cases;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.probe.testing.Certificate;
import io.evenkeel.probe.testing.FakeElasticsearch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Three data nodes, n1 to n3, which listen on real sockets. A test may change what they answer at any time. */
final class FakeCluster implements AutoCloseable {

    static final String CANARY = "canary";

    final ClusterId id;
    final List<FakeElasticsearch> nodes;
    /** What the cluster probe asks: the nodes, unless a test puts a load balancer here. */
    final List<String> urls = new ArrayList<>();
    /** Those of them that are configured, and may lead elsewhere one day. */
    final List<String> seeds = new ArrayList<>();

    private final List<Socket> keptPorts = new ArrayList<>();

    FakeCluster(String id, Optional<Certificate> certificate) {
        this.id = new ClusterId(id);
        this.nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(
                        number -> new FakeElasticsearch(certificate)
                                .local(200,
                                        "{\"cluster_name\":\"search\",\"nodes\":{\"x\":{\"name\":\"n" + number
                                                + "\"}}}")
                                .state(200, state(id)))
                .toList();
        nodes.forEach(node -> urls.add(node.url()));
    }

    /** The cluster state of a cluster with this UUID. */
    static String state(String uuid) {
        return "{\"cluster_uuid\":\"" + uuid + "\",\"version\":7,\"master_node\":\"x\",\"nodes\":{"
                + "\"x\":{\"name\":\"n1\"},\"y\":{\"name\":\"n2\"},\"z\":{\"name\":\"n3\"}}}";
    }

    void seed(String url) {
        seeds.add(url);
    }

    void each(Consumer<FakeElasticsearch> change) {
        nodes.forEach(change);
    }

    /** Every search is answered like this, in Elasticsearch's own format. */
    void refuseSearches(int status, String type, String reason) {
        each(node -> node.canary(status, error(status, type, reason)));
    }

    static String error(int status, String type, String reason) {
        String cause = "\"type\":\"" + type + "\",\"reason\":\"" + reason + "\"";
        return "{\"error\":{\"root_cause\":[{" + cause + "}]," + cause + "},\"status\":" + status + "}";
    }

    /** Connections to all nodes are refused from now on. */
    void kill() {
        each(FakeElasticsearch::close);
        each(this::keepPort);
    }

    /** Otherwise a test in another JVM could get the port, and answer for the dead node. */
    private void keepPort(FakeElasticsearch dead) {
        var url = URI.create(dead.url());
        var socket = new Socket();
        keptPorts.add(socket);
        try {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(url.getHost(), url.getPort()));
        } catch (IOException _) {
            // The kernel has not released it yet.
        }
    }

    List<NodeTarget> targets() {
        return IntStream.range(0, nodes.size())
                .mapToObj(number -> new NodeTarget(new NodeId(id, "n" + (number + 1)), "i-" + number,
                        nodes.get(number).url(), CaseWorld.VANTAGES.get(number).zone(), List.of("data", "ingest"),
                        "group", CaseWorld.VANTAGES, NodeTarget.Phase.EXPECTED))
                .toList();
    }

    @Override
    public void close() {
        each(FakeElasticsearch::close);
        for (var socket : keptPorts) {
            try {
                socket.close();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
