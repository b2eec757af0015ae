package io.evenkeel.lab.bench.kafka;

import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Fleet;
import io.evenkeel.lab.bench.Goal;
import java.time.Duration;
import java.util.List;

/** Measures the resident memory of {@code evenkeel run} with a fleet. Reads /proc, so it needs Linux. */
public final class MemoryBench implements Bench {

    private static final double BASELINE_MIB = 400;

    /** Without a limit, the JVM lets garbage fill a quarter of the machine's memory. */
    private static final String HEAP = "-Xmx192m";
    private static final int NODES = 100;
    private static final Duration CAUGHT_UP = Duration.ofMinutes(15);
    private static final Duration WATCHED = Duration.ofSeconds(35);

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        var fleet = new Fleet(options.quick() ? 10 : 200, NODES);
        try (var world = KafkaWorld.start(options); var traffic = world.traffic()) {
            var run = world.run("run", List.of(HEAP), "");
            options.log("%,d targets come up".formatted(fleet.targets()));
            Load.expect(fleet, traffic);
            for (long counter = 1; counter <= 3; counter++) {
                Load.report(fleet, traffic, counter);
            }
            var last = new SoloNode(0);
            traffic.sendInBulk(KafkaWorld.TOPICS.targets(), last.target());
            traffic.flush();
            var counter = new long[1];
            Traffic.await(CAUGHT_UP, "the pipeline to catch up", () -> {
                KafkaWorld.requireAlive(run);
                traffic.send(KafkaWorld.TOPICS.probeResults(), last.healthy(++counter[0]));
                return traffic.has(last, NodeState.UP);
            });
            int perSecond = Math.toIntExact((long) fleet.targets() * Fleet.vantages() / Fleet.INTERVAL.toSeconds());
            try (var _ = new Load(fleet, traffic, perSecond)) {
                options.log("watching at %,d results/s".formatted(perSecond));
                Thread.sleep(WATCHED);
                return List.of(
                        Figure.of("resident memory of evenkeel run, %,d targets, %s".formatted(fleet.targets(), HEAP),
                                "MiB", ProcessUse.residentMebibytes(run), Goal.keepLow(BASELINE_MIB)));
            }
        }
    }
}
