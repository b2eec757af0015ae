package io.evenkeel.lab.bench.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures {@code evenkeel replicate}: the first fill, the delay of writes and deletes, and the cost of idle indices.
 */
public final class ReplicationBench implements Bench {

    private static final String INDEX = "products";
    private static final List<String> HEAP = List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError");
    private static final int BULK = 2_000;
    private static final int TICKS_PER_SECOND = 5;
    /** With one delete. */
    private static final int WRITES_PER_TICK = 100;
    /** Of each tick. Reading all of them would be a load of its own. */
    private static final int WATCHED_WRITES = 5;
    private static final Duration LIMIT = Duration.ofMinutes(15);

    @Override
    public String name() {
        return "replication";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        try (var world = KafkaWorld.start(options)) {
            options.log("starting two clusters");
            var run = new Run(world, options, world.startElasticsearch("source", KafkaWorld.LARGE_HEAP_MB),
                    world.startElasticsearch("target", KafkaWorld.LARGE_HEAP_MB), options.quick() ? 20_000 : 1_000_000,
                    Duration.ofSeconds(options.quick() ? 10 : 60));
            return Stream.of(run.measureFill(), run.measureDelays(), run.measureIdleIndices(options.quick() ? 20 : 500))
                    .flatMap(List::stream)
                    .toList();
        }
    }

    /** @param price what the target must have at least; null for a delete */
    private record Change(int id, @Nullable Long price, long acknowledgedAt) {}

    private record Run(KafkaWorld world, BenchOptions options, URI source, URI target, int documents, Duration length) {

        List<Figure> measureFill() throws Exception {
            options.log("writing documents");
            load(source, INDEX);
            // The target is slow until it has compiled its code.
            load(target, "warm-up");
            double bare = load(target, "bare");
            options.log("the first fill");
            double own = rate(replicate(INDEX, "--once"), INDEX);
            var figures = new ArrayList<>(List.of(Figure.beside(
                    "the first fill, " + HEAP.getFirst() + ", beside a bare bulk loop", "documents/s", own, bare)));
            if (Stream.of(System.getenv("PATH").split(File.pathSeparator))
                    .anyMatch(folder -> Files.isExecutable(Path.of(folder, "elasticdump")))) {
                options.log("elasticdump");
                create(target, "dumped");
                double dumped = rate(world.program("elasticdump",
                        List.of("elasticdump", "--input=" + source + "/" + INDEX, "--output=" + target + "/dumped",
                                "--limit=" + BULK, "--throttleInterval=0", "--noRefresh", "--quiet")),
                        "dumped");
                figures.add(Figure.beside("the same, beside elasticdump", "documents/s", own, dumped,
                        new Goal(Goal.Bound.AT_LEAST, dumped)));
            }
            return figures;
        }

        private static void create(URI cluster, String index) {
            Indices.call(cluster, "PUT", "/" + index, """
                    {"settings": {"number_of_shards": 2, "number_of_replicas": 0},
                     "mappings": {"properties": {"price": {"type": "long"}, "text": {"type": "text"}}}}""");
        }

        /** Documents a second. */
        private double load(URI cluster, String index) {
            create(cluster, index);
            long began = System.nanoTime();
            IntStream.range(0, documents)
                    .mapToObj(id -> action(id, id))
                    .gather(Gatherers.windowFixed(BULK))
                    .forEach(bulk -> send(cluster, index, String.join("", bulk)));
            return documents / secondsSince(began);
        }

        private static String action(int id, long price) {
            return "{\"index\": {\"_id\": \"" + id + "\"}}\n{\"price\": " + price + ", \"text\": \""
                    + "anchor chain %d ".formatted(id % 1_000).repeat(10) + "\"}\n";
        }

        private static void send(URI cluster, String index, String actions) {
            if (Json.tree(Indices.call(cluster, "POST", "/" + index + "/_bulk?filter_path=errors", actions))
                    .path("errors")
                    .asBoolean()) {
                throw new IllegalStateException(cluster + " has refused documents");
            }
        }

        private ChildProcess replicate(String pattern, String... more) {
            return world.evenkeel(
                    "replicate-" + System.nanoTime(), HEAP, Stream
                            .concat(Stream.of("replicate", source.toString(), target.toString(), "--index", pattern),
                                    Stream.of(more))
                            .toList());
        }

        /** Documents a second, with the start of the process. */
        private double rate(ChildProcess copying, String index) throws IOException {
            long began = System.nanoTime();
            boolean isDone = copying.await(LIMIT) && copying.onExit().join() == 0;
            double rate = documents / secondsSince(began);
            Indices.call(target, "POST", "/" + index + "/_refresh", "");
            if (!isDone || get(target, "/" + index + "/_count").path("count").asInt() != documents) {
                throw new IllegalStateException(
                        copying.name() + " has not copied all documents: " + Files.readString(copying.log()));
            }
            return rate;
        }

        private static void awaitCaughtUp(ChildProcess replicator) throws IOException, InterruptedException {
            while (Files.readAllLines(replicator.log()).stream().noneMatch(Run::reportsCaughtUp)) {
                KafkaWorld.requireAlive(replicator);
                Thread.sleep(200);
            }
        }

        /** The log has one status per line as JSON, between the lines of progress. */
        private static boolean reportsCaughtUp(String line) {
            var indices = Json.tree(line).path("indices");
            return !indices.isEmpty()
                    && indices.valueStream().allMatch(index -> index.path("state").asText().equals("FOLLOWING"));
        }

        List<Figure> measureDelays() throws Exception {
            options.log("writes and deletes");
            var replicator = replicate(INDEX, "--output", "json");
            awaitCaughtUp(replicator);
            var pending = new ConcurrentLinkedQueue<Change>();
            var application = new FutureTask<>(() -> writeAndDelete(pending));
            Thread.ofPlatform().daemon().start(application);
            var writes = new ArrayList<Double>();
            var deletes = new ArrayList<Double>();
            while (!application.isDone() || !pending.isEmpty()) {
                KafkaWorld.requireAlive(replicator);
                Thread.sleep(100);
                for (var change : findArrived(List.copyOf(pending))) {
                    (change.price() == null ? deletes : writes).add(secondsSince(change.acknowledgedAt()));
                    pending.remove(change);
                }
            }
            double rate = application.get();
            replicator.stop(Duration.ofSeconds(15));
            return List.of(
                    Figure.of("the load: half updates and half new documents, and 1 % deletes", "writes/s", rate),
                    Figure.of("99 % of the writes arrive within", "s", percentile99(writes), Goal.atMost(2)),
                    Figure.of("99 % of the deletes arrive within", "s", percentile99(deletes), Goal.atMost(15)));
        }

        /** Updates odd ids, and deletes even ones. Returns the writes a second. */
        private double writeAndDelete(Queue<Change> pending) throws InterruptedException {
            var random = new Random(1);
            var deleted = random.ints(0, documents / 2).distinct().iterator();
            long ticks = length.toSeconds() * TICKS_PER_SECOND;
            long began = System.nanoTime();
            for (int tick = 0; tick < ticks; tick++) {
                Thread.sleep(Duration
                        .ofNanos(Math.max(0, began + tick * 1_000_000_000L / TICKS_PER_SECOND - System.nanoTime())));
                int firstNew = documents + tick * WRITES_PER_TICK;
                long price = firstNew;
                var ids = IntStream.range(0, WRITES_PER_TICK)
                        .mapToObj(i -> i % 2 == 0 ? firstNew + i : 2 * random.nextInt(documents / 2) + 1)
                        .toList();
                int gone = 2 * deleted.nextInt();
                send(source, INDEX, ids.stream().map(id -> action(id, price)).collect(Collectors.joining())
                        + "{\"delete\": {\"_id\": \"" + gone + "\"}}\n");
                long now = System.nanoTime();
                ids.stream().limit(WATCHED_WRITES).forEach(id -> pending.add(new Change(id, price, now)));
                pending.add(new Change(gone, null, now));
            }
            return ticks * WRITES_PER_TICK / secondsSince(began);
        }

        private List<Change> findArrived(List<Change> changes) {
            if (changes.isEmpty()) {
                return changes;
            }
            var found = Json.tree(Indices.call(target, "POST", "/" + INDEX + "/_mget",
                    "{\"ids\": " + changes.stream().map(Change::id).toList() + "}")).path("docs");
            return IntStream.range(0, changes.size()).filter(i -> {
                Long price = changes.get(i).price();
                return price == null
                        ? !found.path(i).path("found").asBoolean(true)
                        : found.path(i).at("/_source/price").asLong() >= price;
            }).mapToObj(changes::get).toList();
        }

        List<Figure> measureIdleIndices(int count) throws Exception {
            options.log("creating idle indices");
            Stream.of(source, target)
                    .forEach(cluster -> Indices.call(cluster, "PUT", "/_cluster/settings",
                            "{\"persistent\": {\"cluster.max_shards_per_node\": 3000}}"));
            IntStream.range(0, count).forEach(number -> send(source, "idle-" + number, action(1, 1)));
            var replicator = replicate("idle-*", "--output", "json");
            awaitCaughtUp(replicator);
            options.log("measuring them");
            // Otherwise each shard flushes by itself after five idle minutes, which counts as a refresh.
            Indices.call(source, "POST", "/idle-*/_flush", "");
            Thread.sleep(length);
            var process = ProcessHandle.of(replicator.pid()).orElseThrow();
            var ownBefore = process.info().totalCpuDuration().orElseThrow();
            long requestsBefore = countSearchesAndRefreshes();
            double busy = measureSourceCpu();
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
                            measureSourceCpu()));
        }

        private long countSearchesAndRefreshes() {
            var total = get(source, "/idle-*/_stats/search,refresh?level=cluster").at("/_all/total");
            return total.at("/search/query_total").asLong() + total.at("/refresh/external_total").asLong();
        }

        private double measureSourceCpu() throws InterruptedException {
            long before = get(source, "/_nodes/stats/process").findPath("total_in_millis").asLong();
            Thread.sleep(length);
            return 100.0 * (get(source, "/_nodes/stats/process").findPath("total_in_millis").asLong() - before)
                    / length.toMillis();
        }
    }

    private static JsonNode get(URI cluster, String path) {
        return Json.tree(Indices.call(cluster, "GET", path, ""));
    }

    private static double percentile99(List<Double> values) {
        return values.stream().sorted().toList().get(Math.ceilDiv(99 * values.size(), 100) - 1);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
