package io.evenkeel.lab.bench.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.node.NodeFarm;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The environment of the detection benchmark: {@code evenkeel run}, an agent in each of two zones, and the nodes that
 * they probe.
 *
 * <p>
 * Failures in the cluster {@code slow} are detected through confirmations. The cluster {@code plain} is probed every
 * second, and uses only the failure threshold. Each of the clusters {@code whole-0}, {@code whole-1} and so on is a
 * single process, so that all its nodes die at once.
 */
final class DetectionWorld implements AutoCloseable {

    static final String SLOW = "slow";
    static final String PLAIN = "plain";
    static final Duration SLOW_INTERVAL = Duration.ofSeconds(30);
    static final Duration PLAIN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PLAIN_TIMEOUT = Duration.ofMillis(900);
    static final int THRESHOLD = 3;
    private static final int NODES_OF_WHOLE = 3;

    private static final List<String> VANTAGES = List.of("vantage-a", "vantage-b");
    private static final Duration START = Duration.ofMinutes(3);

    private final KafkaWorld world;
    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = FreePorts.find();
    private final List<WatchedNode> slow = new ArrayList<>();
    private final List<WatchedNode> plain = new ArrayList<>();
    private final List<ChildProcess> whole = new ArrayList<>();
    private final int firstOfWhole;
    private final WatchedNode paused;
    private final NodeFarm reset;
    private final String resetName;
    private final Transitions transitions;

    DetectionWorld(BenchOptions options, KafkaWorld world, int slowNodes, int plainNodes, int wholeClusters)
            throws Exception {
        this.world = world;
        options.log("starting %d nodes, a pipeline and two agents".formatted(slowNodes + plainNodes + 2));
        for (int i = 0; i < slowNodes + plainNodes; i++) {
            var nodes = i < slowNodes ? slow : plain;
            nodes.add(WatchedNode.start(world, i < slowNodes ? SLOW : PLAIN, i, port));
        }
        paused = WatchedNode.start(world, SLOW, slowNodes + plainNodes, port);
        int number = slowNodes + plainNodes + 1;
        resetName = NodeFarm.address(number);
        reset = new NodeFarm(SLOW, port, number, 1);
        firstOfWhole = number + 1;
        for (int i = 0; i < wholeClusters; i++) {
            whole.add(world.program(whole(i),
                    NodeFarm.command(whole(i), port, firstOfWhole + i * NODES_OF_WHOLE, NODES_OF_WHOLE)));
        }
        for (String url : urls().toList()) {
            Traffic.await(START, "the start of " + url, () -> headerOf(url) >= 0);
        }
        var config = Files.writeString(world.directory().resolve("detection.yaml"), configuration(), UTF_8).toString();
        world.evenkeel("run", List.of("-Xmx512m"), List.of("run", "--config", config));
        for (String vantage : VANTAGES) {
            world.agent(vantage, config);
        }
        transitions = new Transitions(world);
    }

    static String whole(int number) {
        return "whole-" + number;
    }

    private Stream<String> namesOfWhole(int cluster) {
        return IntStream.range(0, NODES_OF_WHOLE)
                .mapToObj(node -> NodeFarm.address(firstOfWhole + cluster * NODES_OF_WHOLE + node));
    }

    private Stream<WatchedNode> all() {
        return Stream.of(slow, plain, List.of(paused)).flatMap(List::stream);
    }

    private Stream<String> urls() {
        return Stream.concat(all().map(WatchedNode::url), Stream.of(WatchedNode.url(resetName, port)));
    }

    /** Waits until every node is UP and each agent has an open connection to it. */
    void awaitWatched() throws Exception {
        Traffic.await(START, "UP of each node", () -> Stream.concat(all().map(WatchedNode::name), Stream.of(resetName))
                .allMatch(name -> transitions.first(name, now -> now.to() == NodeState.UP).isPresent()));
        for (String url : urls().toList()) {
            Traffic.await(START, "a kept-open connection of each vantage to " + url,
                    () -> headerOf(url) >= VANTAGES.size());
        }
    }

    /** Waits until every cluster that dies as a whole is HEALTHY. */
    void awaitHealthy() throws Exception {
        Traffic.await(START, "HEALTHY of each cluster", () -> IntStream.range(0, whole.size())
                .allMatch(cluster -> transitions.first(whole(cluster), ClusterState.HEALTHY).isPresent()));
    }

    List<ChildProcess> whole() {
        return whole;
    }

    private long headerOf(String url) {
        return WatchedNode.headerOf(http, url, NodeFarm.WAITING);
    }

    Transitions transitions() {
        return transitions;
    }

    List<WatchedNode> slow() {
        return slow;
    }

    List<WatchedNode> plain() {
        return plain;
    }

    /** Pauses a process for this time and returns the name of its node. */
    String pause(Duration time) throws InterruptedException {
        paused.process().pause();
        Thread.sleep(time);
        paused.process().resume();
        return paused.name();
    }

    /** Resets the idle connections of all vantages to a node and returns its name. */
    String reset() throws IOException {
        int connections = reset.resetWaiting();
        if (connections < VANTAGES.size()) {
            throw new IllegalStateException("only " + connections + " connections were open to " + resetName);
        }
        return resetName;
    }

    private String configuration() {
        return world.connections("run") + """
                vantages: [{name: %s, zone: zone-1}, {name: %s, zone: zone-2}]
                agent: {health: {enabled: false}, metrics: {enabled: false}}
                decision: {armed: false}
                metrics: {enabled: false}
                clusters:
                """.formatted(VANTAGES.getFirst(), VANTAGES.getLast())
                + cluster(SLOW, SLOW_INTERVAL, Duration.ofSeconds(3), 3,
                        Stream.concat(Stream.concat(slow.stream().map(WatchedNode::name), Stream.of(paused.name())),
                                Stream.of(resetName)))
                + cluster(PLAIN, PLAIN_INTERVAL, PLAIN_TIMEOUT, 0, plain.stream().map(WatchedNode::name))
                + IntStream.range(0, whole.size())
                        .mapToObj(cluster -> cluster(whole(cluster), SLOW_INTERVAL, Duration.ofSeconds(3), 3,
                                namesOfWhole(cluster)))
                        .collect(Collectors.joining());
    }

    private String cluster(String id, Duration interval, Duration timeout, int confirmations, Stream<String> nodes) {
        return """
                  - id: %s
                    nodes: [%s]
                    probe: {interval: %dms, timeout: %dms}
                    health: {failureThreshold: %d, successThreshold: 1, minimumHealthy: 0s, confirmations: %d}
                """
                .formatted(id,
                        nodes.map(name -> WatchedNode.item(name, WatchedNode.url(name, port)))
                                .collect(Collectors.joining(", ")),
                        interval.toMillis(), timeout.toMillis(), THRESHOLD, confirmations)
                .indent(2);
    }

    @Override
    public void close() throws IOException {
        transitions.close();
        reset.close();
        http.close();
    }
}
