package io.evenkeel.lab.bench.kafka;

import static io.evenkeel.lab.bench.kafka.ReplicationWorld.secondsSince;

import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures replication, each figure beside its reference from the same run: the cost and the lag of following a large
 * shard, a rewind, and the cost of idle indices.
 */
public final class FollowingBench implements Bench {

    @Override
    public String name() {
        return "following";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        try (var world = KafkaWorld.start(options)) {
            var run = new Run(ReplicationWorld.start(world, options), options,
                    Duration.ofSeconds(options.quick() ? 10 : 60));
            var figures = new ArrayList<>(
                    run.measureLargeShard(new BenchIndex("products", 1, options.quick() ? 20_000 : 8_000_000, 2)));
            figures.addAll(run.measureIdleIndices(options.quick() ? 20 : 500));
            return figures;
        }
    }

    private record Run(ReplicationWorld pair, BenchOptions options, Duration length) {

        private URI source() {
            return pair.source();
        }

        private URI target() {
            return pair.target();
        }

        /** Returns the seconds until the process has succeeded. */
        private static double time(ChildProcess process) throws IOException {
            long began = System.nanoTime();
            var _ = ReplicationWorld.awaitSuccess(process);
            return secondsSince(began);
        }

        List<Figure> measureLargeShard(BenchIndex index) throws Exception {
            options.log("writing " + Counts.exact(index.documents(), "document") + " into one shard");
            index.load(source());
            var load = new SteadyLoad(index, source());
            options.log("the load without replication");
            index.setRefreshInterval(source(), "1s");
            load.run(length, _ -> {});
            double reference = measureSourceCpu(() -> load.run(length, _ -> {}));
            index.setRefreshInterval(source(), "30s");
            options.log("their initial sync");
            double sync = time(pair.evenkeel("replicate", source(), target(), index.name(), "--once"));
            var figures = new ArrayList<>(List.of(Figure.of("initial sync of one shard of small documents",
                    "documents/s", index.documents() / sync)));
            figures.addAll(measureFollowing(index, load, reference));
            figures.add(Figure.beside("a rewind after 900 updates and 100 deletes, beside that sync", "s",
                    measureRewind(index, load), sync, Goal.atMost(sync / 4)));
            Stream.of(source(), target()).forEach(index::delete);
            return figures;
        }

        private double measureRewind(BenchIndex index, SteadyLoad load) throws IOException {
            options.log("a rewind");
            var _ = time(pair.evenkeel("replicate", source(), target(), index.name(), "--once"));
            long documents = index.count(target());
            load.write(900, 100, _ -> {});
            var command = Stream.of(List.of(options.evenkeel().getFirst()), ReplicationWorld.HEAP,
                    List.of("-cp", System.getProperty("java.class.path"), RewindMain.class.getName(),
                            target().toString(), source().toString(), index.name()));
            double seconds = time(pair.world().program("rewind", command.flatMap(List::stream).toList()))
                    + time(pair.evenkeel("replicate", target(), source(), index.name(), "--once"));
            if (index.count(source()) != documents) {
                throw new IllegalStateException("the rewind has not undone the deletes");
            }
            return seconds;
        }

        private List<Figure> measureFollowing(BenchIndex index, SteadyLoad load, double reference) throws Exception {
            options.log("the load with replication");
            var replicator = pair.evenkeel("replicate", source(), target(), index.name(), "--output", "json");
            ReplicationWorld.awaitCaughtUp(replicator);
            load.run(length, _ -> {});
            var pending = new ConcurrentLinkedQueue<SteadyLoad.Change>();
            var application = new FutureTask<>(() -> measureSourceCpu(() -> load.run(length, pending::add)));
            Thread.ofPlatform().daemon().start(application);
            var writes = new ArrayList<Double>();
            var deletes = new ArrayList<Double>();
            while (!application.isDone() || !pending.isEmpty()) {
                KafkaWorld.requireAlive(replicator);
                Thread.sleep(100);
                for (var change : load.findArrived(target(), List.copyOf(pending))) {
                    (change.price() == null ? deletes : writes).add(secondsSince(change.acknowledgedAt()));
                    pending.remove(change);
                }
            }
            double cpu = application.get();
            replicator.stop(Duration.ofSeconds(15));
            return List.of(
                    Figure.beside("CPU of the source at 200 updates and 2 deletes/s, beside refresh_interval 1s alone",
                            "% of a core", cpu, reference, Goal.atMost(2 * reference)),
                    Figure.of("99 % of those writes arrive within", "s", percentile99(writes), Goal.atMost(2)),
                    Figure.of("99 % of those deletes arrive within", "s", percentile99(deletes), Goal.atMost(5)));
        }

        List<Figure> measureIdleIndices(int count) throws Exception {
            options.log("creating idle indices");
            IntStream.range(0, count)
                    .forEach(number -> Indices.call(source(), "PUT", "/idle-" + number + "/_doc/1", "{\"price\": 1}"));
            var replicator = pair.evenkeel("replicate", source(), target(), "idle-*", "--output", "json");
            ReplicationWorld.awaitCaughtUp(replicator);
            options.log("measuring them");
            // Otherwise each shard flushes by itself after five idle minutes, which counts as a refresh.
            Indices.call(source(), "POST", "/idle-*/_flush", "");
            Thread.sleep(length);
            var process = ProcessHandle.of(replicator.pid()).orElseThrow();
            var ownBefore = process.info().totalCpuDuration().orElseThrow();
            long requestsBefore = countSearchesAndRefreshes();
            double busy = measureSourceCpu(() -> Thread.sleep(length));
            long requests = countSearchesAndRefreshes() - requestsBefore;
            double own = 100.0 * process.info().totalCpuDuration().orElseThrow().minus(ownBefore).toMillis()
                    / length.toMillis();
            replicator.stop(Duration.ofSeconds(15));
            String what = count + " idle indices: ";
            return List.of(
                    Figure.of(what + "searches and refreshes in the source", "requests", (double) requests,
                            Goal.atMost(0)),
                    Figure.of(what + "CPU of replicate", "% of a core", own),
                    Figure.beside(what + "CPU of the source, beside that without it", "% of a core", busy,
                            measureSourceCpu(() -> Thread.sleep(length))));
        }

        private long countSearchesAndRefreshes() {
            var total = ReplicationWorld.get(source(), "/idle-*/_stats/search,refresh?level=cluster").at("/_all/total");
            return total.at("/search/query_total").asLong() + total.at("/refresh/external_total").asLong();
        }

        /** In percent of a core, while this work runs. */
        private double measureSourceCpu(ConcurrencyLimits.Work work) throws ClusterException, InterruptedException {
            long began = System.nanoTime();
            double before = ReplicationWorld.readCpuSeconds(source());
            work.run();
            return 100 * (ReplicationWorld.readCpuSeconds(source()) - before) / secondsSince(began);
        }
    }

    private static double percentile99(List<Double> values) {
        return values.stream().sorted().toList().get(Math.ceilDiv(99 * values.size(), 100) - 1);
    }
}
