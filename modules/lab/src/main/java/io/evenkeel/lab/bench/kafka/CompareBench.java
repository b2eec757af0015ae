package io.evenkeel.lab.bench.kafka;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.lag.QueueReader;
import io.evenkeel.writer.verify.Verifier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures the comparison of a queued index of one million and of five million documents, while an application writes:
 * the time to the first verdict, a full pass, and how often a sample finds a loss of 2 %.
 */
public final class CompareBench implements Bench {

    private static final String INDEX = "products";
    private static final List<String> HEAP = List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError");
    private static final int TRIES = 20;
    private static final int BULK = 5_000;
    private static final int WRITES_PER_SECOND = 200;
    private static final int GROWTH = 5;
    private static final Duration VERDICT_WITHIN = Duration.ofMinutes(1);

    @Override
    public String name() {
        return "compare";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        int small = options.quick() ? 10_000 : 1_000_000;
        var figures = new ArrayList<Figure>();
        try (var world = KafkaWorld.start(options)) {
            options.log("starting two clusters");
            var clusters = Stream.of("primary", "standby")
                    .map(name -> world.startElasticsearch(name, KafkaWorld.LARGE_HEAP_MB))
                    .toList();
            clusters.forEach(cluster -> Indices.call(cluster, "PUT", "/" + INDEX, """
                    {"settings": {"number_of_shards": 2, "number_of_replicas": 0},
                     "mappings": {"dynamic": false, "properties": {"price": {"type": "long"}}}}"""));
            for (int epoch = 1; epoch <= 2; epoch++) {
                var stage = new Stage(world, options, clusters, epoch, epoch == 1 ? small : GROWTH * small);
                stage.write(IntStream.range(epoch == 1 ? 0 : small, stage.documents()), clusters);
                stage.measure(figures);
            }
        }
        return figures;
    }

    /** One size of the index. Each has its own topic, so that its comparison starts from nothing. */
    private record Stage(KafkaWorld world, BenchOptions options, List<URI> clusters, int epoch, int documents) {

        void measure(List<Figure> figures) throws Exception {
            var config = writeConfig();
            var settings = WriterSetup.forWriter(ConfigFile.read(config));
            var index = settings.indices().getFirst();
            String size = Counts.rounded(documents) + " documents: ";
            try (var admin = Admin.create(world.kafka().admin("bench"))) {
                TopicBootstrap.ensure(admin, List.of(index.topic(), settings.topics().writeCheckpoints()), (short) 1);
            }
            try (var clients = new WriterClients(settings);
                    var producer = new KafkaProducer<>(
                            Map.<String, Object>of("bootstrap.servers", world.kafka().bootstrapServers()),
                            new StringSerializer(), new StringSerializer());
                    var application = Executors.newSingleThreadScheduledExecutor()) {
                var _ = application.scheduleAtFixedRate(() -> {
                    int id = ThreadLocalRandom.current().nextInt(documents / 100);
                    var _ = producer.send(
                            new ProducerRecord<>(index.topic().name(), "live-" + id, document(System.nanoTime())));
                }, 0, 1_000 / WRITES_PER_SECOND, TimeUnit.MILLISECONDS);
                long began = System.nanoTime();
                var writer = world.evenkeel("writer-" + epoch, HEAP, List.of("writer", "--config", config.toString()));
                awaitVerdict(clients, index, writer);
                figures.add(Figure.of(size + "from the start of the writer to the first verdict", "s",
                        secondsSince(began), Goal.atMost((double) VERDICT_WITHIN.toSeconds())));
                figures.add(Figure.of(size + "compare --full, " + HEAP.getFirst(), "documents/s",
                        documents / run(config, "compare", "--full")));
                figures.add(tryToFindLoss(size + "a loss of 2 % is found", clients, index));
                if (epoch == 1) {
                    write(IntStream.range(0, documents).filter(id -> id % 10 != 0), clusters);
                    figures.add(tryToFindLoss(size + "the same after 90 % were updated", clients, index));
                    figures.add(Figure.of(size + "its repair", "s",
                            run(config, "queue", "repair", "--from", "primary", "--delete", "--yes")));
                }
                writer.stop(Duration.ofSeconds(15));
                figures.forEach(
                        figure -> options.log(figure.what() + ": " + Math.round(figure.value()) + " " + figure.unit()));
            }
        }

        private Path writeConfig() throws IOException {
            return Files.writeString(world.directory().resolve(epoch + ".yaml"), world.connections("compare") + """
                    vantages: [{name: a, zone: a}]
                    clusters: [{id: primary, seeds: ["%s"]}, {id: standby, seeds: ["%s"]}]
                    services: [{name: search-%d, primary: primary, standby: standby,
                                dns: {strategy: health-check, healthCheckId: none, checkRecords: false},
                                indices: [{name: %s, syncedBy: queue, epoch: %3$d}]}]
                    writer: {metrics: {enabled: false}}
                    """.formatted(clusters.getFirst(), clusters.getLast(), epoch, INDEX));
        }

        private static void awaitVerdict(WriterClients clients, QueuedIndex index, ChildProcess writer)
                throws InterruptedException {
            var _ = clients.checkpoints().last(index.copies().getFirst());
            while (clients.checkpoints().verification(index).isEmpty()) {
                KafkaWorld.requireAlive(writer);
                Thread.sleep(100);
            }
        }

        /** Seconds, with the start of the process. */
        private double run(Path config, String... words) throws IOException {
            options.log(String.join(" ", words));
            long began = System.nanoTime();
            var command = world.evenkeel("compare", HEAP,
                    Stream.concat(Stream.of(words), Stream.of("--config", config.toString())).toList());
            if (command.onExit().join() != 0) {
                throw new IllegalStateException(
                        "compare has found a difference, or failed: " + Files.readString(command.log()));
            }
            return secondsSince(began);
        }

        /** The standby gets as many other documents as it loses, so only the sample can find the loss. */
        private Figure tryToFindLoss(String what, WriterClients clients, QueuedIndex index)
                throws ClusterException, InterruptedException {
            options.log(what);
            var standby = clusters.subList(1, 2);
            send(IntStream.range(0, documents / 50).mapToObj(id -> "{\"delete\": {\"_id\": \"" + 50 * id + "\"}}\n"),
                    standby);
            write(IntStream.range(-documents / 50, 0), standby);
            var reader = new QueueReader(clients);
            int found = 0;
            for (int attempt = 0; attempt < TRIES; attempt++) {
                new Verifier(clients, index, Progress.NONE).sample();
                found += requireNonNull(reader.read(index.copies().getLast()).comparison()).isComplete() ? 0 : 1;
            }
            return Figure.of(what, "of " + TRIES, found, new Goal(Goal.Bound.AT_LEAST, TRIES));
        }

        void write(IntStream ids, List<URI> targets) {
            options.log("writing documents");
            send(ids.mapToObj(id -> "{\"index\": {\"_id\": \"" + id + "\"}}\n" + document(id) + "\n"), targets);
        }

        private static void send(Stream<String> actions, List<URI> targets) {
            actions.gather(Gatherers.windowFixed(BULK))
                    .map(bulk -> String.join("", bulk))
                    .forEach(body -> targets.parallelStream()
                            .forEach(cluster -> Indices.call(cluster, "POST", "/" + INDEX + "/_bulk?filter_path=errors",
                                    body)));
            targets.forEach(cluster -> Indices.call(cluster, "POST", "/" + INDEX + "/_refresh", ""));
        }

        /** About 200 bytes. */
        private static String document(long price) {
            return "{\"price\": " + price + ", \"text\": \""
                    + (Long.toHexString(price * 0x9e3779b97f4a7c15L) + " ").repeat(10) + "\"}";
        }

        private static double secondsSince(long nanos) {
            return (System.nanoTime() - nanos) / 1e9;
        }
    }
}
