package io.evenkeel.lab.bench.kafka;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Rounds;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Measures the lag of a busy data stream, and what the idle generations of one cost. */
public final class LogsBench implements Bench {

    private static final String STREAM = "logs";
    private static final int REQUESTS_PER_SECOND = 5;

    @Override
    public String name() {
        return "logs";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        try (var world = KafkaWorld.start(options)) {
            world.useOpenSearch();
            var pair = ReplicationWorld.start(world, options);
            int rate = options.quick() ? 500 : 5_000;
            int generations = options.quick() ? 5 : 100;
            var length = Duration.ofSeconds(options.quick() ? 5 : 40);
            try (var source = ReplicationWorld.connect(pair.source());
                    var target = ReplicationWorld.connect(pair.target())) {
                source.send("PUT", "/_index_template/" + STREAM,
                        "{\"index_patterns\": [\"" + STREAM + "\"], \"data_stream\": {}}").orThrow();
                ship(source, 1);
                var replicator = pair.evenkeel("replicate", pair.source(), pair.target(), STREAM, "--output", "json");
                ReplicationWorld.awaitCaughtUp(replicator);
                options.log("warming up");
                var _ = measureLags(source, target, rate / 2, length);
                options.log(rate + " lines per second");
                var lags = measureLags(source, target, rate, length);
                var one = measureIdle(pair, replicator, length);
                options.log(generations + " generations");
                var creation = pair.measure(() -> addGenerations(source, target, generations - 1));
                var many = measureIdle(pair, replicator, length);
                return List.of(Figure.of(rate + " lines per second arrive, in the median", "s", Rounds.median(lags)),
                        Figure.of("  at the latest", "s", Collections.max(lags)),
                        Figure.of("creating " + (generations - 1) + " more generations in both clusters", "s",
                                creation.seconds()),
                        Figure.beside("idle CPU of Evenkeel with " + generations + " generations, beside one", "cores",
                                many.tool() / many.seconds(), one.tool() / one.seconds()),
                        Figure.beside("  of the source", "cores", many.source() / many.seconds(),
                                one.source() / one.seconds()),
                        Figure.beside("  of the target", "cores", many.target() / many.seconds(),
                                one.target() / one.seconds()));
            }
        }
    }

    /** Returns for each request the seconds from when it was due until the target has its lines. */
    private static List<Double> measureLags(ClusterClient source, ClusterClient target, int rate, Duration length)
            throws ClusterException, InterruptedException {
        long before = countLines(source);
        int lines = rate / REQUESTS_PER_SECOND;
        long requests = length.toSeconds() * REQUESTS_PER_SECOND;
        var lags = new ArrayList<Double>();
        long began = System.nanoTime();
        for (long sent = 0; lags.size() < requests;) {
            if (sent < requests && ReplicationWorld.secondsSince(began) * REQUESTS_PER_SECOND >= (double) sent) {
                ship(source, lines);
                sent++;
            } else {
                Thread.sleep(50);
            }
            long arrived = (countLines(target) - before) / lines;
            while (lags.size() < arrived) {
                lags.add(ReplicationWorld.secondsSince(began) - (double) lags.size() / REQUESTS_PER_SECOND);
            }
        }
        return lags;
    }

    private static void ship(ClusterClient source, int lines) throws ClusterException {
        long now = System.currentTimeMillis();
        String body = IntStream.range(0, lines)
                .mapToObj(
                        line -> """
                                {"create": {}}
                                {"@timestamp": %d, "host": "web-%d", "status": 200, "bytes": %d, "message": "GET /products/%d?page=2 HTTP/1.1"}
                                """
                                .formatted(now, line % 20, line, now % 10_000 + line))
                .collect(Collectors.joining());
        if (source.send("POST", "/" + STREAM + "/_bulk?filter_path=errors", body)
                .orThrow()
                .path("errors")
                .asBoolean()) {
            throw new IllegalStateException("the source has rejected a line");
        }
    }

    private static long countLines(ClusterClient cluster) throws ClusterException {
        return cluster.get("/" + STREAM + "/_stats/indexing?level=cluster")
                .orThrow()
                .at("/_all/primaries/indexing/index_total")
                .asLong();
    }

    private static double addGenerations(ClusterClient source, ClusterClient target, int count)
            throws InterruptedException {
        try {
            for (int added = 0; added < count; added++) {
                source.send("POST", "/" + STREAM + "/_rollover", "").orThrow();
                ship(source, 100);
            }
            while (countLines(target) < countLines(source)) {
                Thread.sleep(1_000);
            }
            return 0;
        } catch (ClusterException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static ReplicationWorld.Cost measureIdle(ReplicationWorld pair, ChildProcess replicator, Duration length)
            throws IOException, InterruptedException {
        Thread.sleep(length.dividedBy(2));
        return pair.measure(() -> {
            var before = ReplicationWorld.readCpu(replicator.pid()).orElseThrow();
            Thread.sleep(length);
            return ReplicationWorld.readCpu(replicator.pid()).orElseThrow().minus(before).toMillis() / 1e3;
        });
    }
}
