package io.evenkeel.lab.bench.kafka;

import io.evenkeel.lab.bench.node.FarmTls;
import io.evenkeel.lab.bench.node.NodeFarm;
import io.evenkeel.testkit.process.FreePorts;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Simulated healthy nodes, some thousand in a process, because of the limit on open files.
 *
 * @param port the same for each node
 * @param tls with which they answer https alone
 * @param http client for their counters
 */
record NodeFarms(int port, int nodes, Optional<FarmTls> tls, HttpClient http) {

    private static final int OF_A_PROCESS = 6_000;
    private static final Duration START = Duration.ofMinutes(3);

    /** Starts the nodes and waits until they respond. */
    static NodeFarms start(KafkaWorld world, String name, int nodes, Optional<FarmTls> tls) throws Exception {
        var http = HttpClient.newBuilder();
        if (tls.isPresent()) {
            http.sslContext(tls.get().trusting());
        }
        var farm = new NodeFarms(FreePorts.find(), nodes, tls, http.build());
        for (int first = 0; first < nodes; first += OF_A_PROCESS) {
            int count = Math.min(OF_A_PROCESS, nodes - first);
            world.program(name + "-" + first, NodeFarm.command("farm", farm.port, first, count, tls));
            String last = farm.url(first + count - 1);
            Traffic.await(START, "the start of the farm",
                    () -> WatchedNode.headerOf(farm.http, last, NodeFarm.REQUESTS) >= 0);
        }
        return farm;
    }

    private String url(int node) {
        return (tls.isPresent() ? "https://" : "http://") + NodeFarm.address(node) + ":" + port;
    }

    List<String> urls() {
        return IntStream.range(0, nodes).mapToObj(this::url).toList();
    }

    /** Items of the configuration's {@code clusters[].nodes}. */
    List<String> items() {
        return IntStream.range(0, nodes).mapToObj(node -> WatchedNode.item(NodeFarm.address(node), url(node))).toList();
    }

    /** Requests to the first process so far. */
    long asked() {
        return WatchedNode.headerOf(http, url(0), NodeFarm.REQUESTS);
    }
}
