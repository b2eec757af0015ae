package io.evenkeel.lab.bench.kafka;

import static io.evenkeel.lab.bench.kafka.ReplicationWorld.awaitSuccess;
import static io.evenkeel.lab.bench.kafka.ReplicationWorld.get;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.lab.bench.Rounds;
import io.evenkeel.lab.bench.kafka.ReplicationWorld.Cost;
import io.evenkeel.replication.rules.Registry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures how the costs of replication and of a comparison grow with ten times the indices, aliases and shards. */
public final class GrowthBench implements Bench {

    private static final int DOCUMENTS = 100;
    private static final int WRITES = 500;
    private static final int ROUNDS = 9;

    /**
     * The costs of some small indices.
     *
     * @param stateBytes how much replication has written to its state index
     */
    private record Small(Cost byHand, Cost copy, double stateBytes, Cost sample, Cost full) {}

    @Override
    public String name() {
        return "growth";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        try (var world = KafkaWorld.start(options)) {
            var pair = ReplicationWorld.start(world, options);
            int indices = options.quick() ? 20 : 300;
            int shards = options.quick() ? 20 : 100;
            options.log("warming up");
            var _ = measureSmall(pair, indices / 10);
            options.log("small indices");
            var few = measureSmall(pair, indices / 10);
            var many = measureSmall(pair, indices);
            String beside = ", beside " + indices / 10;
            options.log("busy shards");
            return List.of(
                    Figure.beside("first copy of " + indices + " indices, beside creating and filling them by hand",
                            "s", many.copy().seconds(), many.byHand().seconds(),
                            Goal.atMost(2 * many.byHand().seconds())),
                    tenfold("its CPU" + beside, "s", many.copy().cpu(), few.copy().cpu()),
                    Figure.of("  of the target", "s", many.copy().target()),
                    Figure.of("  of the tool", "s", many.copy().tool()),
                    tenfold("the state that it writes" + beside, "MB", many.stateBytes() / 1e6, few.stateBytes() / 1e6),
                    tenfold("compare, 70 ms from the source" + beside, "s", many.sample().seconds(),
                            few.sample().seconds()),
                    tenfold("compare --full" + beside, "s", many.full().seconds(), few.full().seconds()),
                    Figure.beside(
                            WRITES + " writes to " + shards + " shards arrive from 70 ms away, beside " + shards / 10
                                    + " shards",
                            "s", measureLag(pair, shards), measureLag(pair, shards / 10), Goal.atMost(3)));
        }
    }

    private static Figure tenfold(String what, String unit, double value, double ofTenth) {
        return Figure.beside(what, unit, value, ofTenth, Goal.keepLow(10 * ofTenth));
    }

    private static Small measureSmall(ReplicationWorld pair, int count) throws IOException, InterruptedException {
        createSmall(pair.source(), count);
        var byHand = pair.measure(() -> {
            createSmall(pair.target(), count);
            return 0;
        });
        ReplicationWorld.delete(pair.target(), "small-*");
        var copy = pair.measure(
                () -> awaitSuccess(pair.evenkeel("replicate", pair.source(), pair.target(), "small-*", "--once")));
        // The translog has each version of each document, until the first flush after five idle minutes.
        double stateBytes = get(pair.target(), "/" + Registry.INDEX + "/_stats/translog")
                .at("/_all/primaries/translog/size_in_bytes")
                .asLong();
        try (var relay = new DelayRelay(pair.source(), ReplicationWorld.ROUND_TRIP)) {
            return new Small(byHand, copy, stateBytes,
                    pair.measure(() -> awaitSuccess(pair.evenkeel("compare", relay.url(), pair.target(), "small-*"))),
                    pair.measure(() -> awaitSuccess(
                            pair.evenkeel("compare", pair.source(), pair.target(), "small-*", "--full"))));
        } finally {
            Stream.of(pair.source(), pair.target()).forEach(cluster -> ReplicationWorld.delete(cluster, "small-*"));
        }
    }

    /** Each index takes three requests: to create it, to fill it, and to add two aliases. */
    private static void createSmall(URI cluster, int count) {
        try (var client = ReplicationWorld.connect(cluster)) {
            for (int number = 0; number < count; number++) {
                var index = new BenchIndex("small-" + number, 1, DOCUMENTS, 10);
                String path = "/" + index.name();
                client.send("PUT", path, index.definition()).orThrow();
                client.send("POST", path + "/_bulk?filter_path=errors",
                        IntStream.range(0, DOCUMENTS)
                                .mapToObj(id -> index.action(id, id))
                                .collect(Collectors.joining()))
                        .orThrow();
                client.send("POST", "/_aliases", """
                        {"actions": [{"add": {"index": "%1$s", "aliases": ["%1$s-read", "%1$s-write"]}}]}"""
                        .formatted(index.name())).orThrow();
            }
            client.send("POST", "/small-*/_refresh", "").orThrow();
        } catch (ClusterException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /** Returns the median time from the acknowledgment of a bulk request until the target has all of its writes. */
    private static double measureLag(ReplicationWorld pair, int shards)
            throws IOException, InterruptedException, ClusterException {
        var index = new BenchIndex("busy", shards, DOCUMENTS * shards, 10);
        index.load(pair.source());
        try (var relay = new DelayRelay(pair.source(), ReplicationWorld.ROUND_TRIP);
                var target = ReplicationWorld.connect(pair.target())) {
            var replicator = pair.evenkeel("replicate", relay.url(), pair.target(), index.name(), "--output", "json");
            ReplicationWorld.awaitCaughtUp(replicator);
            var seconds = new ArrayList<Double>();
            for (int round = 0; round < ROUNDS; round++) {
                int first = index.documents() + round * WRITES;
                index.send(pair.source(),
                        IntStream.range(first, first + WRITES).mapToObj(id -> index.action(id, id)).toList());
                long began = System.nanoTime();
                while (countWrites(target, index) < first + WRITES) {
                    KafkaWorld.requireAlive(replicator);
                    Thread.sleep(100);
                }
                seconds.add(ReplicationWorld.secondsSince(began));
                // The pauses differ, so that the writes meet each phase of the polls.
                Thread.sleep(Duration.ofSeconds(1).plusMillis(1_000L * round / ROUNDS));
            }
            replicator.stop(Duration.ofSeconds(15));
            return Rounds.median(seconds);
        } finally {
            Stream.of(pair.source(), pair.target()).forEach(cluster -> ReplicationWorld.delete(cluster, index.name()));
        }
    }

    private static long countWrites(ClusterClient cluster, BenchIndex index) throws ClusterException {
        return cluster.get("/" + index.name() + "/_stats/indexing?level=cluster")
                .orThrow()
                .at("/_all/primaries/indexing/index_total")
                .asLong();
    }
}
