package io.evenkeel.lab.bench.kafka;

import io.evenkeel.events.Topics;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Fleet;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.lab.bench.Rounds;
import io.evenkeel.testkit.process.ChildProcess;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupState;

/**
 * Kills one of two {@code evenkeel run} under load. Measures the time until each partition has a readable transition
 * again, and counts lost and repeated transitions. The slowest partition of each kill counts, so partitions that the
 * survivor already had do not improve the result.
 */
public final class TakeoverBench implements Bench {

    private static final double BASELINE_SECONDS = 10;

    /** Results a second: three times what the largest fleet known to us needs. */
    private static final int LOAD = 2_000;
    /** A health policy in which each single result causes a transition. */
    private static final String EACH_RESULT =
            "{failureThreshold: 1, recoveryThreshold: 1, minimumHealthy: 0s, " + "flapping: {high: 1000, low: 999}}";
    /** Kafka's default timeouts, for comparison. */
    private static final String KAFKAS_OWN = "{consumer.session.timeout.ms: \"45000\", "
            + "consumer.heartbeat.interval.ms: \"3000\", producer.transaction.timeout.ms: \"10000\"}";
    /** Few, since each takes almost a minute. */
    private static final int REFERENCE_KILLS = 2;
    private static final Duration START = Duration.ofMinutes(3);
    /** Warm-up of the survivor, since production processes are warm too. */
    private static final Duration WARM = Duration.ofSeconds(60);
    private static final Fleet FLEET = new Fleet(100, 100);
    private static final Fleet SMALL = new Fleet(10, 100);

    @Override
    public String name() {
        return "takeover";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        int rounds = options.roundsOr(20, 3);
        var fleet = options.quick() ? SMALL : FLEET;
        var gaps = new ArrayList<Double>();
        var byDefault = new ArrayList<Double>();
        try (var world = KafkaWorld.start(options); var traffic = world.traffic()) {
            var running = two(world, "run", "{}");
            Load.expect(fleet, traffic);
            try (var _ = new Load(fleet, traffic, LOAD); var _ = new Flips(traffic)) {
                awaitAll(traffic, System.currentTimeMillis());
                if (!options.quick()) {
                    options.log("  warming up for " + WARM.toSeconds() + " s");
                    Thread.sleep(WARM);
                    // In production, the survivor restored state when it started. Here, the topics were still empty.
                    options.log("  first kill, not counted: %.1f s".formatted(kill(running, traffic)));
                    running.add(start(world, "run-2", 2, "{}"));
                    awaitAll(traffic, System.currentTimeMillis());
                }
                for (int round = 1; round <= rounds; round++) {
                    gaps.add(kill(running, traffic));
                    options.log("  kill %d: %.1f s".formatted(round, gaps.getLast()));
                    running.add(start(world, "run-" + (round + 2), 2, "{}"));
                    awaitAll(traffic, System.currentTimeMillis());
                }
                running.forEach(process -> process.stop(Duration.ofSeconds(20)));
                options.log("  the same with Kafka's own timeouts");
                running = two(world, "default", KAFKAS_OWN);
                for (int round = 1; round <= REFERENCE_KILLS; round++) {
                    awaitAll(traffic, System.currentTimeMillis());
                    byDefault.add(kill(running, traffic));
                    options.log("  kill %d: %.1f s".formatted(round, byDefault.getLast()));
                    running.add(start(world, "default-" + (round + 1), 2, KAFKAS_OWN));
                }
            }
            String under = "kill -9 to the next transition of every partition, %,d results/s".formatted(LOAD);
            return List.of(Figure.beside(under + ", median", "s", Rounds.median(gaps), Rounds.median(byDefault)),
                    Figure.of("%s, p99 of %d".formatted(under, rounds), "s", Rounds.quantile(gaps, 0.99),
                            Goal.keepLow(BASELINE_SECONDS)),
                    Figure.of("transitions lost or repeated", "", (double) traffic.brokenChains(), Goal.atMost(0)));
        }
    }

    private static Deque<ChildProcess> two(KafkaWorld world, String name, String properties) throws Exception {
        var running = new ArrayDeque<ChildProcess>();
        running.add(start(world, name + "-0", 1, properties));
        running.add(start(world, name + "-1", 2, properties));
        return running;
    }

    /** Waits until all members have partitions. */
    private static ChildProcess start(KafkaWorld world, String name, int members, String properties) throws Exception {
        var process = world.run(name, List.of("-Xmx384m"), properties,
                KafkaWorld.clusters(SoloNode.clustersByPartition(), EACH_RESULT));
        Traffic.await(START, members + " members of the group", () -> {
            KafkaWorld.requireAlive(process);
            return isShared(world, members);
        });
        return process;
    }

    private static boolean isShared(KafkaWorld world, int members) {
        try (var admin = Admin.create(world.kafka().admin("bench"))) {
            var group = admin.describeConsumerGroups(List.of(KafkaWorld.TOPICS.prefix() + "health"))
                    .all()
                    .get()
                    .values()
                    .iterator()
                    .next();
            return group.groupState() == GroupState.STABLE && group.members().size() == members
                    && group.members().stream().noneMatch(member -> member.assignment().topicPartitions().isEmpty());
        } catch (ExecutionException notYet) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Kills the younger process. Returns seconds. */
    private static double kill(Deque<ChildProcess> running, Traffic traffic) throws Exception {
        long millis = System.currentTimeMillis();
        long nanos = System.nanoTime();
        running.removeLast().kill9();
        return (awaitAll(traffic, millis) - nanos) / 1e9;
    }

    /** The time at which the last partition had a newer transition. */
    private static long awaitAll(Traffic traffic, long millis) throws Exception {
        var first = new long[Topics.SPREAD];
        Traffic.await(START, "a transition of each partition", () -> {
            traffic.newest().forEach((partition, seen) -> {
                if (first[partition] == 0 && seen.appendedMillis() > millis) {
                    first[partition] = seen.nanos();
                }
            });
            return Arrays.stream(first).allMatch(nanos -> nanos != 0);
        });
        return Arrays.stream(first).max().orElseThrow();
    }
}
