package io.evenkeel.lab.bench.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Two clusters, and the means to run and to time the programs that copy between them. */
record ReplicationWorld(KafkaWorld world, URI source, URI target) {

    static final List<String> HEAP = List.of("-Xmn48m", "-Xmx256m", "-XX:+ExitOnOutOfMemoryError");
    static final Duration ROUND_TRIP = Duration.ofMillis(70);
    private static final Duration LIMIT = Duration.ofMinutes(30);

    /** The wall time of some work, and the CPU time of its three parties, in seconds. */
    record Cost(double seconds, double source, double target, double tool) {

        double cpu() {
            return source + target + tool;
        }
    }

    @FunctionalInterface
    interface Work {

        /** Returns the CPU seconds of the tool, or 0 if the clusters do all the work. */
        double run() throws IOException, InterruptedException;
    }

    static ReplicationWorld start(KafkaWorld world, BenchOptions options) {
        options.log("starting two clusters");
        var pair = new ReplicationWorld(world, world.startOptimizedElasticsearch("source"),
                world.startOptimizedElasticsearch("target"));
        Stream.of(pair.source(), pair.target())
                .forEach(cluster -> Indices.call(cluster, "PUT", "/_cluster/settings",
                        "{\"persistent\": {\"cluster.max_shards_per_node\": 3000}}"));
        return pair;
    }

    Cost measure(Work work) throws IOException, InterruptedException {
        double ofSource = readCpuSeconds(source);
        double ofTarget = readCpuSeconds(target);
        long began = System.nanoTime();
        double tool = work.run();
        double seconds = secondsSince(began);
        return new Cost(seconds, readCpuSeconds(source) - ofSource, readCpuSeconds(target) - ofTarget, tool);
    }

    /** The engines cache their own statistics of the process for a second, so this asks the operating system. */
    static double readCpuSeconds(URI node) {
        long pid = get(node, "/_nodes/_local/process").findPath("process").path("id").asLong();
        return readCpu(pid).orElseThrow().toMillis() / 1e3;
    }

    static Optional<Duration> readCpu(long pid) {
        return ProcessHandle.of(pid).flatMap(handle -> handle.info().totalCpuDuration());
    }

    /** Starts a command of Evenkeel that takes two URLs and a pattern. */
    ChildProcess evenkeel(String command, URI from, URI to, String pattern, String... more) {
        return world.evenkeel(command + "-" + System.nanoTime(), HEAP,
                Stream.concat(Stream.of(command, from.toString(), to.toString(), "--index", pattern), Stream.of(more))
                        .toList());
    }

    /** Waits until the process has succeeded, and returns its CPU seconds until shortly before its end. */
    static double awaitSuccess(ChildProcess process) throws IOException {
        var limit = Deadline.after(LIMIT);
        var cpu = Duration.ZERO;
        while (!process.await(Duration.ofMillis(50)) && !limit.hasPassed()) {
            cpu = readCpu(process.pid()).orElse(cpu);
        }
        if (process.isAlive() || process.onExit().join() != 0) {
            throw new IllegalStateException(process.name() + " has failed: " + Files.readString(process.log()));
        }
        return cpu.toMillis() / 1e3;
    }

    /** Waits until {@code replicate --output json} reports that each index follows its source. */
    static void awaitCaughtUp(ChildProcess replicator) throws IOException, InterruptedException {
        while (Files.readAllLines(replicator.log()).stream().noneMatch(ReplicationWorld::reportsCaughtUp)) {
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

    /** Deletes these indices and the state of replication. */
    static void delete(URI cluster, String pattern) {
        var names = get(cluster, "/" + pattern + "," + Registry.INDEX + "/_settings/index.uuid?ignore_unavailable=true")
                .propertyStream()
                .map(Map.Entry::getKey);
        names.gather(Gatherers.windowFixed(100))
                .forEach(some -> Indices.call(cluster, "DELETE", "/" + String.join(",", some), ""));
    }

    /** A client that keeps its connection, so that it adds nothing to what is measured. */
    static ClusterClient connect(URI cluster) {
        return new ClusterClient(new ClusterAccess(List.of(cluster), RequestCredentials.NONE, NodeCredentials::tls));
    }

    static JsonNode get(URI cluster, String path) {
        return Json.tree(Indices.call(cluster, "GET", path, ""));
    }

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
