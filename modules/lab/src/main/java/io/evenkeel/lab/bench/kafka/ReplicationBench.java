package io.evenkeel.lab.bench.kafka;

import static io.evenkeel.lab.bench.kafka.ReplicationWorld.awaitSuccess;
import static io.evenkeel.lab.bench.kafka.ReplicationWorld.get;
import static java.util.Objects.requireNonNull;

import io.evenkeel.events.json.Json;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.lab.bench.kafka.ReplicationWorld.Cost;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures the first copy of an index with each tool, in one run. Each time includes the start of the tool, and ends
 * when the copy is searchable. It leaves out {@code _reindex} and elasticdump if they are not installed.
 */
public final class ReplicationBench implements Bench {

    private static final String REPOSITORY = "/_snapshot/seeds";
    private static final Duration POLL = Duration.ofMillis(100);

    /** A way to copy an index. */
    private enum Tool {
        BY_DOCUMENTS("Evenkeel by documents"),
        FROM_AFAR("Evenkeel by documents, 70 ms from the source"),
        REINDEX("_reindex from remote"),
        ELASTICDUMP("elasticdump"),
        SEEDED("Evenkeel through a repository, limits raised"),
        BARE("a bare snapshot and restore, limits raised"),
        SEEDED_LIMITED("Evenkeel through a repository, default limits"),
        BARE_LIMITED("a bare snapshot and restore, default limits");

        private final String label;

        Tool(String label) {
            this.label = label;
        }
    }

    @Override
    public String name() {
        return "replication";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        try (var world = KafkaWorld.start(options)) {
            var pair = ReplicationWorld.start(world, options);
            var warmUp = new Run(pair, new BenchIndex("warm-up", 8, options.quick() ? 10_000 : 110_000, 140));
            options.log("warming up with each tool");
            warmUp.index().load(pair.source());
            var tools = Stream.of(Tool.values()).filter(warmUp::isAvailable).toList();
            for (var tool : tools) {
                if (!EnumSet.of(Tool.FROM_AFAR, Tool.SEEDED_LIMITED, Tool.BARE_LIMITED).contains(tool)) {
                    var _ = warmUp.measure(tool);
                }
            }
            var run = options.quick() ? warmUp : new Run(pair, new BenchIndex("articles", 8, 1_050_000, 140));
            if (!options.quick()) {
                options.log("writing documents of 1 KB");
                warmUp.index().delete(pair.source());
                run.index().load(pair.source());
            }
            run.awaitMerges();
            var costs = new EnumMap<Tool, Cost>(Tool.class);
            for (var tool : tools) {
                options.log(tool.label);
                costs.put(tool, run.measure(tool));
            }
            return report(run, costs);
        }
    }

    private static List<Figure> report(Run run, Map<Tool, Cost> costs) {
        var figures =
                new ArrayList<>(List.of(Figure.of("the index on disk", "MiB", run.readBytes() / (1024.0 * 1024))));
        costs.forEach((tool,
                cost) -> figures.addAll(List.of(Figure.of(tool.label, "s", cost.seconds()),
                        Figure.of("  CPU of the source", "s", cost.source()),
                        Figure.of("  CPU of the target", "s", cost.target()),
                        Figure.of("  CPU of the tool", "s", cost.tool()))));
        var seeded = requireNonNull(costs.get(Tool.SEEDED));
        var reindex = costs.get(Tool.REINDEX);
        if (reindex != null) {
            figures.add(atMost("through a repository, beside _reindex", seeded.seconds(), reindex.seconds(), 0.2));
            figures.add(atMost("its CPU, beside that of _reindex", seeded.cpu(), reindex.cpu(), 0.1));
            figures.add(atMost("by documents, beside _reindex", requireNonNull(costs.get(Tool.BY_DOCUMENTS)).seconds(),
                    reindex.seconds(), 1.25));
        }
        figures.add(atMost("with the default limits, beside a bare snapshot and restore",
                requireNonNull(costs.get(Tool.SEEDED_LIMITED)).seconds(),
                requireNonNull(costs.get(Tool.BARE_LIMITED)).seconds(), 1.25));
        return figures;
    }

    private static Figure atMost(String what, double seconds, double reference, double factor) {
        return Figure.beside(what, "s", seconds, reference, Goal.atMost(factor * reference));
    }

    private record Run(ReplicationWorld pair, BenchIndex index) {

        boolean isAvailable(Tool tool) {
            if (tool == Tool.REINDEX) {
                return KafkaWorld.hasAllModules();
            }
            return tool != Tool.ELASTICDUMP || Stream.of(System.getenv("PATH").split(File.pathSeparator))
                    .anyMatch(directory -> Files.isExecutable(Path.of(directory, "elasticdump")));
        }

        long readBytes() {
            return get(pair.source(), "/" + index.name() + "/_stats/store").at("/_all/primaries/store/size_in_bytes")
                    .asLong();
        }

        /** The first tool must not pay for the merges of the load. */
        void awaitMerges() throws InterruptedException {
            var _ = index.count(pair.source());
            Indices.call(pair.source(), "POST", "/" + index.name() + "/_flush", "");
            while (get(pair.source(), "/_stats/merge").at("/_all/total/merges/current").asInt() > 0) {
                Thread.sleep(POLL);
            }
        }

        /** Copies the index, checks the copy, and deletes it. */
        Cost measure(Tool tool) throws IOException, InterruptedException {
            setLimits(tool == Tool.SEEDED_LIMITED || tool == Tool.BARE_LIMITED);
            var cost = pair.measure(() -> {
                double cpu = copy(tool);
                if (index.count(pair.target()) != index.documents()) {
                    throw new IllegalStateException(tool.label + " has not copied all documents");
                }
                return cpu;
            });
            ReplicationWorld.delete(pair.target(), index.name());
            // Otherwise the next snapshot would upload nothing.
            Indices.call(pair.source(), "DELETE", REPOSITORY + "/*", "");
            return cost;
        }

        private void setLimits(boolean isDefault) {
            String repository = "{\"type\": \"fs\", \"settings\": {\"location\": \"seeds\"%s}}";
            Indices.call(pair.source(), "PUT", REPOSITORY,
                    repository.formatted(isDefault ? "" : ", \"max_snapshot_bytes_per_sec\": \"2gb\""));
            Indices.call(pair.target(), "PUT", REPOSITORY, repository.formatted(", \"readonly\": true"));
            Indices.call(pair.target(), "PUT", "/_cluster/settings",
                    "{\"persistent\": {\"indices.recovery.max_bytes_per_sec\": %s}}"
                            .formatted(isDefault ? "null" : "\"2gb\""));
        }

        private double copy(Tool tool) throws IOException, InterruptedException {
            return switch (tool) {
                case BY_DOCUMENTS -> replicate(pair.source());
                case FROM_AFAR -> {
                    try (var relay = new DelayRelay(pair.source(), ReplicationWorld.ROUND_TRIP)) {
                        yield replicate(relay.url());
                    }
                }
                case SEEDED, SEEDED_LIMITED -> replicate(pair.source(), "--snapshot-repository", "seeds");
                case REINDEX -> reindex();
                case ELASTICDUMP -> dump();
                case BARE, BARE_LIMITED -> snapshotAndRestore();
            };
        }

        private double replicate(URI from, String... more) throws IOException {
            return awaitSuccess(pair.evenkeel("replicate", from, pair.target(), index.name(),
                    Stream.concat(Stream.of("--once"), Stream.of(more)).toArray(String[]::new)));
        }

        private double reindex() throws InterruptedException {
            index.create(pair.target());
            String task = Json
                    .tree(Indices
                            .call(pair.target(), "POST", "/_reindex?wait_for_completion=false",
                                    """
                                            {"source": {"remote": {"host": "%s"}, "index": "%s", "size": %d}, "dest": {"index": "%2$s"}}"""
                                            .formatted(pair.source(), index.name(), BenchIndex.BULK)))
                    .path("task")
                    .asText();
            while (!get(pair.target(), "/_tasks/" + task).path("completed").asBoolean()) {
                Thread.sleep(POLL.multipliedBy(5));
            }
            return 0;
        }

        private double dump() throws IOException {
            index.create(pair.target());
            return awaitSuccess(pair.world()
                    .program("elasticdump",
                            List.of("elasticdump", "--input=" + pair.source() + "/" + index.name(),
                                    "--output=" + pair.target() + "/" + index.name(), "--limit=" + BenchIndex.BULK,
                                    "--throttleInterval=0", "--noRefresh", "--quiet")));
        }

        private double snapshotAndRestore() throws InterruptedException {
            String body = "{\"indices\": \"" + index.name() + "\", \"include_global_state\": false}";
            Indices.call(pair.source(), "PUT", REPOSITORY + "/bare", body);
            while (get(pair.source(), REPOSITORY + "/bare").findPath("state").asText().equals("IN_PROGRESS")) {
                Thread.sleep(POLL);
            }
            Indices.call(pair.target(), "POST", REPOSITORY + "/bare/_restore", body);
            while (get(pair.target(), "/_cluster/health/" + index.name()).path("active_primary_shards").asInt() < index
                    .shards()) {
                Thread.sleep(POLL);
            }
            return 0;
        }
    }
}
