package io.evenkeel.lab.bench.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the CPU of a small installation while nothing fails: six nodes, three agents, one {@code run}, Slack and a
 * dead-man's switch, with the default intervals. The reference is the broker before Evenkeel starts.
 */
public final class IdleBench implements Bench {

    private static final String UNIT = "% of a core";
    private static final double BASELINE_RUN = 6;
    private static final double BASELINE_AGENT = 2;

    private static final int NODES = 6;
    /** One probe interval. */
    private static final Duration ROUND = Duration.ofSeconds(30);
    private static final Duration START = Duration.ofMinutes(3);

    @Override
    public String name() {
        return "idle";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        var time = ROUND.multipliedBy(options.roundsOr(6, 1));
        try (var world = KafkaWorld.start(options); var hook = new AlertHook("cluster")) {
            var farm = NodeFarms.start(world, "farm", NODES, Optional.empty());
            options.log("measuring the broker alone");
            double alone = percentOfCore(ROUND, world.brokerPid())[0];
            options.log("starting a pipeline and three agents");
            String config = writeConfiguration(world, farm, hook);
            var run = world.evenkeel("run", List.of(), List.of("run", "--config", config));
            var agents = Stream.of("a", "b", "c").map(vantage -> world.agent(vantage, config)).toList();
            try (var transitions = new Transitions(world)) {
                Traffic.await(START, "a HEALTHY cluster", () -> {
                    KafkaWorld.requireAlive(run);
                    return transitions.first("farm", ClusterState.HEALTHY).isPresent();
                });
            }
            options.log("warming up for " + time.toSeconds() + " s, then measuring for as long");
            Thread.sleep(time);
            var used = percentOfCore(time, run.pid(), world.brokerPid(), agents.getFirst().pid());
            return List.of(Figure.of("CPU of evenkeel run", UNIT, used[0], Goal.keepLow(BASELINE_RUN)),
                    Figure.beside("CPU of the broker", UNIT, used[1], alone),
                    Figure.of("CPU of one agent", UNIT, used[2], Goal.keepLow(BASELINE_AGENT)),
                    Figure.of("resident memory of evenkeel run", "MiB", ProcessUse.residentMebibytes(run)));
        }
    }

    /** Waits for this time. Returns the mean use of each process, in the order of the arguments. */
    private static double[] percentOfCore(Duration time, long... pids) throws InterruptedException {
        var before = Arrays.stream(pids).mapToObj(ProcessUse::cpu).toList();
        Thread.sleep(time);
        return IntStream.range(0, pids.length)
                .mapToDouble(i -> 100.0 * ProcessUse.cpu(pids[i]).minus(before.get(i)).toNanos() / time.toNanos())
                .toArray();
    }

    private static String writeConfiguration(KafkaWorld world, NodeFarms farm, AlertHook hook) throws IOException {
        var url = Files.writeString(world.folder().resolve("hook.url"), hook.url(), UTF_8);
        return Files.writeString(world.folder().resolve("idle.yaml"), world.connections("run", "{}") + """
                vantages: [{name: a, zone: zone-1}, {name: b, zone: zone-2}, {name: c, zone: zone-3}]
                agent: {health: {enabled: false}, metrics: {port: 0}}
                metrics: {port: 0}
                clusters: [{id: farm, nodes: [%s]}]
                alerts:
                  channels:
                    chat: {type: slack, url: {file: %s}}
                    deadman: {type: heartbeat, url: {file: %s}}
                  route: {channels: [chat]}
                  heartbeat: {channels: [deadman]}
                """.formatted(String.join(", ", farm.items()), url, url), UTF_8).toString();
    }
}
