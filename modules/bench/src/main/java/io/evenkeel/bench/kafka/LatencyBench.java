package io.evenkeel.bench.kafka;

import io.evenkeel.bench.Bench;
import io.evenkeel.bench.BenchOptions;
import io.evenkeel.bench.Figure;
import io.evenkeel.bench.Fleet;
import io.evenkeel.bench.Goal;
import io.evenkeel.bench.Rounds;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.lab.process.ChildProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Measures the time from the third failed result to the transition on the public topic, through {@code evenkeel run}.
 * The reference is the time to send and read one record on the same broker, at the same rate and load. An
 * {@linkplain CommitFloor empty commit} shows the cost of exactly-once processing.
 */
public final class LatencyBench implements Bench {

    /** For the 99th percentile. A node is DOWN within a second of its death, and most of that is probing again. */
    private static final double GOAL_MILLIS = 400;

    private static final int LOAD = 50_000;
    /** Failing nodes a second. With 50, two cores are busy with commits alone. */
    private static final Duration PACE = Duration.ofMillis(50);
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final Duration START = Duration.ofMinutes(2);
    /** Warm-up: the first thousand samples take up to twice as long. */
    private static final int WARM = 1_500;
    /** Long enough that a node does not become UNKNOWN before its sample. */
    private static final String PATIENT = "{staleAfter: 1h}";
    private static final Fleet FLEET = new Fleet(100, 100);
    private static final Fleet SMALL = new Fleet(10, 100);

    @Override
    public String name() {
        return "latency";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        int rounds = options.roundsOr(5, 1);
        int samples = options.quick() ? 25 : 400;
        int warm = options.quick() ? 10 : WARM;
        try (var world = KafkaWorld.start(options);
                var traffic = world.traffic();
                var _ = new OwnStreams(world, "floor", CommitFloor.topology(), 1)) {
            var run =
                    world.run("run", List.of("-Xmx512m"), KafkaWorld.clusters(SoloNode.clustersByPartition(), PATIENT));
            makeUp(options, traffic, run, warm + samples + 2 * rounds * samples);
            var figures = new ArrayList<Figure>();
            options.log("warming up");
            failing(traffic, 0, warm);
            traffic.roundTrips(KafkaWorld.FLOOR, "warm floor", warm, PACE, SOON);
            traffic.roundTrips(KafkaWorld.REFERENCE, "warm", warm, PACE, SOON);
            int next = warm;
            figures.addAll(compared(options, traffic, "idle", rounds, samples, next));
            next += rounds * samples;
            var fleet = options.quick() ? SMALL : FLEET;
            int load = options.quick() ? LOAD / 10 : LOAD;
            Load.expect(fleet, traffic);
            try (var _ = new Load(fleet, traffic, load)) {
                options.log("warming up at %,d results/s".formatted(load));
                failing(traffic, next, samples);
                traffic.roundTrips(KafkaWorld.REFERENCE, "warm under load", samples, PACE, SOON);
                next += samples;
                figures.addAll(compared(options, traffic, "%,d results/s".formatted(load), rounds, samples, next));
            }
            return figures;
        }
    }

    /** Brings this number of nodes UP. */
    private static void makeUp(BenchOptions options, Traffic traffic, ChildProcess run, int nodes) throws Exception {
        options.log("%,d nodes come up".formatted(nodes));
        var all = IntStream.range(0, nodes).mapToObj(SoloNode::new).toList();
        all.forEach(node -> traffic.sendInBulk(KafkaWorld.TOPICS.targets(), node.target()));
        // Send the targets first. HEALTH ignores results of unknown nodes.
        Traffic.await(START, "the pipeline's start", () -> {
            KafkaWorld.requireAlive(run);
            traffic.flush();
            for (long counter = 1; counter <= 2; counter++) {
                long now = System.nanoTime() / 1_000_000 + counter;
                all.stream()
                        .filter(node -> !traffic.has(node, NodeState.UP))
                        .forEach(node -> traffic.sendInBulk(KafkaWorld.TOPICS.probeResults(), node.healthy(now)));
            }
            traffic.flush();
            LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
            return all.stream().allMatch(node -> traffic.has(node, NodeState.UP));
        });
    }

    private static List<Figure> compared(BenchOptions options, Traffic traffic, String when, int rounds, int samples,
            int first) throws Exception {
        var measured = new ArrayList<List<Double>>();
        var reference = new ArrayList<List<Double>>();
        var floor = new ArrayList<List<Double>>();
        for (int round = 0; round < rounds; round++) {
            reference.add(traffic.roundTrips(KafkaWorld.REFERENCE, when + " " + round, samples, PACE, SOON));
            floor.add(traffic.roundTrips(KafkaWorld.FLOOR, "floor " + when + " " + round, samples, PACE, SOON));
            measured.add(failing(traffic, first + round * samples, samples));
            options.log("  %s, round %d: %s; reference %s; an empty commit %s".formatted(when, round + 1,
                    EvenPace.quantiles(measured.getLast()), EvenPace.quantiles(reference.getLast()),
                    EvenPace.quantiles(floor.getLast())));
        }
        int results = rounds * samples;
        return List.of(figure("third failure to transition", 0.5, when, results, measured, reference),
                figure("third failure to transition", 0.99, when, results, measured, reference,
                        Goal.atMost(GOAL_MILLIS)),
                figure("an empty commit, no rules", 0.5, when, results, floor, reference),
                figure("an empty commit, no rules", 0.99, when, results, floor, reference));
    }

    private static Figure figure(String what, double share, String when, int results, List<List<Double>> measured,
            List<List<Double>> reference, Goal... goals) {
        return Figure.beside("%s, %s, p%.0f, n = %,d".formatted(what, when, 100 * share, results), "ms",
                Rounds.median(measured, share), Rounds.median(reference, share), goals);
    }

    private static List<Double> failing(Traffic traffic, int first, int samples) throws Exception {
        var nodes = IntStream.range(first, first + samples).mapToObj(SoloNode::new).toList();
        long counter = System.nanoTime() / 1_000_000 + 10_000;
        for (long failure = 0; failure < 2; failure++) {
            long now = counter + failure;
            nodes.forEach(node -> traffic.sendInBulk(KafkaWorld.TOPICS.probeResults(), node.failing(now)));
        }
        traffic.flush();
        Traffic.await(SOON, "SUSPECT of each node",
                () -> nodes.stream().allMatch(node -> traffic.has(node, NodeState.SUSPECT)));
        long[] sent = EvenPace.sent(samples, PACE,
                i -> traffic.send(KafkaWorld.TOPICS.probeResults(), nodes.get(i).failing(counter + 2)));
        Traffic.await(SOON, "DOWN of each node",
                () -> nodes.stream().allMatch(node -> traffic.has(node, NodeState.DOWN)));
        retire(traffic, nodes);
        return IntStream.range(0, samples)
                .mapToObj(i -> millis(traffic.readAt(nodes.get(i), NodeState.DOWN) - sent[i]))
                .toList();
    }

    /** Otherwise, thousands of nodes would be DOWN at the end, and DECISION evaluates each at each tick. */
    private static void retire(Traffic traffic, List<SoloNode> nodes) throws Exception {
        nodes.forEach(node -> traffic.sendInBulk(KafkaWorld.TOPICS.targets(), node.retired()));
        traffic.flush();
        Traffic.await(SOON, "RETIRED of each node",
                () -> nodes.stream().allMatch(node -> traffic.has(node, NodeState.RETIRED)));
    }

    private static double millis(long nanos) {
        return nanos / 1e6;
    }
}
