package io.evenkeel.bench.heap;

import io.evenkeel.bench.Bench;
import io.evenkeel.bench.BenchOptions;
import io.evenkeel.bench.Figure;
import io.evenkeel.bench.Fleet;
import io.evenkeel.bench.Goal;
import io.evenkeel.bench.Rounds;
import io.evenkeel.bench.SampleRecords;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * CPU time of a probe result (decoding and rules) in a large fleet, compared with a small one. Both get the same number
 * of results in random order, each target at its interval, and the ticks that are due.
 */
public final class GrowthBench implements Bench {

    private static final double GOAL = 1.5;

    private static final int NODES = 100;
    private static final Topics TOPICS = new Topics();

    @Override
    public String name() {
        return "growth";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        int results = options.quick() ? 20_000 : 300_000;
        int rounds = options.roundsOr(5, 2);
        var small = new Fleet(10, NODES);
        var large = options.quick() ? new Fleet(100, NODES) : new Fleet(10_000, NODES);
        try (var wire = new SampleRecords()) {
            return List.of(
                    compared(options, wire, small, large, rounds, results,
                            "a result, %,d instead of %,d targets in clusters of %d".formatted(large.targets(),
                                    small.targets(), NODES)),
                    compared(options, wire, new Fleet(1, NODES), large, rounds, results,
                            "a result, %,d instead of 1 clusters of %d".formatted(large.clusters(), NODES)),
                    compared(options, wire, small, new Fleet(1, options.quick() ? 1_000 : 10_000), rounds, results,
                            "a result, one cluster of %,d instead of ten of %d"
                                    .formatted(options.quick() ? 1_000 : 10_000, NODES)));
        }
    }

    private static Figure compared(BenchOptions options, SampleRecords wire, Fleet small, Fleet large, int rounds,
            int results, String what) {
        options.log(what);
        var a = new Stream(small, wire);
        var b = new Stream(large, wire);
        // Warm-up, so that both are compiled.
        a.nanosPerResult(results);
        b.nanosPerResult(results);
        var ofSmall = new ArrayList<Double>();
        var ofLarge = new ArrayList<Double>();
        for (int round = 1; round <= rounds; round++) {
            ofSmall.add(a.nanosPerResult(results));
            ofLarge.add(b.nanosPerResult(results));
            options.log("  round %d: %.0f and %.0f ns".formatted(round, ofSmall.getLast(), ofLarge.getLast()));
        }
        return Figure.beside(what, "ns", Rounds.median(ofLarge), Rounds.median(ofSmall), Goal.ratioAtMost(GOAL));
    }

    /** The results of one fleet, one round for each interval, each in another order. */
    private static final class Stream {
        private final Fleet fleet;
        private final SampleRecords wire;
        private final HealthWorld world;
        private final int[] order;
        private final SplittableRandom random = new SplittableRandom(1);
        private int position;
        private long counter = 10;

        private Stream(Fleet fleet, SampleRecords wire) {
            this.fleet = fleet;
            this.wire = wire;
            world = HealthWorld.healthy(fleet, wire);
            order = new int[fleet.targets() * Fleet.vantages()];
            for (int i = 0; i < order.length; i++) {
                order[i] = i;
            }
            shuffle();
        }

        private void shuffle() {
            for (int i = order.length - 1; i > 0; i--) {
                int other = random.nextInt(i + 1);
                int kept = order[i];
                order[i] = order[other];
                order[other] = kept;
            }
        }

        private double nanosPerResult(int results) {
            var bytes = new ArrayList<byte[]>(results);
            for (int i = 0; i < results; i++) {
                bytes.add(wire.result(next()));
            }
            double millisPerResult = (double) Fleet.INTERVAL.toMillis() / order.length;
            double elapsed = 0;
            System.gc();
            long begin = System.nanoTime();
            for (var one : bytes) {
                elapsed += millisPerResult;
                if (elapsed >= 1_000) {
                    world.advance(1_000);
                    elapsed -= 1_000;
                }
                world.probed((ProbeResult) wire.event(TOPICS.probeResults(), one));
            }
            return (double) (System.nanoTime() - begin) / results;
        }

        private ProbeResult next() {
            if (position == order.length) {
                position = 0;
                counter++;
                shuffle();
            }
            int one = order[position++];
            int target = one / Fleet.vantages();
            return Fleet.healthy(target / fleet.nodes(), target % fleet.nodes(), one % Fleet.vantages(), counter);
        }
    }
}
