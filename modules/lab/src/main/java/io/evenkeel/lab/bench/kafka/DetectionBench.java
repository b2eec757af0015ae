package io.evenkeel.lab.bench.kafka;

import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.lab.bench.Rounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Measures the time from kill -9 of a process to DOWN on the public topic, with probes every 30 s, and the same for a
 * whole cluster to FAILED. The reference is probes every second without confirmation. Then checks that a pause of 400
 * ms and a reset of idle connections do not make a node DOWN.
 */
public final class DetectionBench implements Bench {

    private static final double BASELINE_NODE_MILLIS = 500;
    private static final double BASELINE_CLUSTER_MILLIS = 2_200;

    private static final Duration LIMIT = Duration.ofSeconds(100);
    private static final Duration HANGS = Duration.ofMillis(400);
    private static final Duration QUIET = Duration.ofSeconds(5);
    /** Nodes of each cluster that stay alive, so that the agents do not suspect their own network. */
    private static final int SURVIVORS = 2;

    private final List<Double> confirmed = new ArrayList<>();
    private final List<Double> whole = new ArrayList<>();
    private final List<Double> plain = new ArrayList<>();

    @Override
    public String name() {
        return "detection";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        int kills = options.roundsOr(30, 5);
        int plainKills = Math.max(2, kills / 3);
        try (var kafka = KafkaWorld.start(options);
                var world = new DetectionWorld(options, kafka, kills + SURVIVORS, plainKills + SURVIVORS, plainKills)) {
            options.log("waiting until both vantages watch each node, 30 s at most");
            world.awaitWatched();
            for (int kill = 0; kill < kills; kill++) {
                kill(options, world, kill);
                if (kill < plainKills) {
                    killPlain(options, world, kill);
                }
            }
            world.awaitHealthy();
            for (int cluster = 0; cluster < plainKills; cluster++) {
                killWhole(options, world, cluster);
            }
            int afterPause = changes(world, world.pause(HANGS));
            int afterReset = changes(world, world.reset());
            return figures(afterPause, afterReset);
        }
    }

    private void kill(BenchOptions options, DetectionWorld world, int kill) throws Exception {
        var node = world.slow().get(kill);
        if (world.transitions().of(node.name()).getLast().to() != NodeState.UP) {
            throw new IllegalStateException(node.name() + " was not UP before it was killed");
        }
        long before = System.nanoTime();
        node.process().kill9();
        var down = await(world, node, now -> now.to() == NodeState.DOWN && now.cause().confirmed());
        confirmed.add((down.nanos() - before) / 1e6);
        options.log("  kill %d: DOWN, confirmed, after %.0f ms".formatted(kill + 1, confirmed.getLast()));
    }

    private void killWhole(BenchOptions options, DetectionWorld world, int cluster) throws Exception {
        String id = DetectionWorld.whole(cluster);
        long before = System.nanoTime();
        world.whole().get(cluster).kill9();
        Traffic.await(LIMIT, "FAILED of " + id, () -> world.transitions().first(id, ClusterState.FAILED).isPresent());
        whole.add((world.transitions().first(id, ClusterState.FAILED).orElseThrow() - before) / 1e6);
        options.log("  whole cluster, kill %d: FAILED after %.0f ms".formatted(cluster + 1, whole.getLast()));
    }

    private void killPlain(BenchOptions options, DetectionWorld world, int kill) throws Exception {
        var node = world.plain().get(kill);
        long before = System.nanoTime();
        node.process().kill9();
        plain.add((await(world, node, now -> now.to() == NodeState.DOWN).nanos() - before) / 1e6);
        options.log("  without confirmation, interval 1 s, kill %d: DOWN after %.0f ms".formatted(kill + 1,
                plain.getLast()));
    }

    private static Transitions.Seen await(DetectionWorld world, WatchedNode node, Predicate<NodeTransition> wanted)
            throws Exception {
        Traffic.await(LIMIT, "DOWN of " + node.name(),
                () -> world.transitions().first(node.name(), wanted).isPresent());
        return world.transitions().first(node.name(), wanted).orElseThrow();
    }

    /** Transitions of a node that should have stayed UP. */
    private static int changes(DetectionWorld world, String node) throws InterruptedException {
        Thread.sleep(QUIET);
        return (int) world.transitions().of(node).stream().filter(now -> now.to() != NodeState.UP).count();
    }

    private List<Figure> figures(int afterPause, int afterReset) {
        String n = ", n = " + confirmed.size();
        double slowArithmetic = arithmetic(DetectionWorld.SLOW_INTERVAL);
        var figures = new ArrayList<Figure>();
        figures.add(Figure.beside("kill -9 to DOWN confirmed, 30 s, p50" + n, "ms", Rounds.median(confirmed),
                slowArithmetic));
        figures.add(Figure.of("kill -9 to DOWN confirmed, 30 s, p99" + n, "ms", Rounds.quantile(confirmed, 0.99),
                Goal.keepLow(BASELINE_NODE_MILLIS)));
        figures.add(Figure.of("kill -9 to DOWN confirmed, 30 s, max" + n, "ms", Rounds.quantile(confirmed, 1)));
        figures.add(Figure.of("kill -9 of all nodes to FAILED, 30 s, p50, n = " + whole.size(), "ms",
                Rounds.median(whole)));
        figures.add(Figure.of("kill -9 of all nodes to FAILED, 30 s, max", "ms", Rounds.quantile(whole, 1),
                Goal.keepLow(BASELINE_CLUSTER_MILLIS)));
        figures.add(
                Figure.of("  its reference: (3 - 1) to 3 intervals = 60 to 90 s; the middle", "ms", slowArithmetic));
        double most = DetectionWorld.PLAIN_INTERVAL.multipliedBy(DetectionWorld.THRESHOLD).toMillis();
        figures.add(Figure.beside("  the same measured at 1 s, no confirmation, p50, n = " + plain.size(), "ms",
                Rounds.median(plain), arithmetic(DetectionWorld.PLAIN_INTERVAL)));
        figures.add(Figure.beside("  the same measured at 1 s, no confirmation, max", "ms", Rounds.quantile(plain, 1),
                most));
        figures.add(Figure.of("not UP after a pause of 400 ms", "events", afterPause, Goal.atMost(0)));
        figures.add(Figure.of("not UP after the reset of its idle connections", "events", afterReset, Goal.atMost(0)));
        return figures;
    }

    /** In ms. A process dies between two probes, so its third failure comes 2 to 3 intervals later. */
    private static double arithmetic(Duration interval) {
        return interval.toMillis() * (DetectionWorld.THRESHOLD - 0.5);
    }
}
