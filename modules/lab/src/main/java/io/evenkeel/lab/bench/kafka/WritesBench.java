package io.evenkeel.lab.bench.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.lab.bench.Rounds;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.DoubleConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures how fast {@code evenkeel writer} applies a backlog that is larger than its heap. The reference polls, sends
 * one bulk request of the same size and commits, and checks nothing.
 */
public final class WritesBench implements Bench {

    private static final double SHARE_OF_REFERENCE = 0.8;

    private static final List<String> HEAP = List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError");
    private static final int PARTITIONS = 12;
    private static final int DOCUMENT_BYTES = 1_000;
    private static final Duration APPLIED_WITHIN = Duration.ofMinutes(10);

    @Override
    public String name() {
        return "writes";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        int documents = options.quick() ? 20_000 : 300_000;
        var rates = new EnumMap<Run, List<Double>>(Run.class);
        var resident = new DoubleSummaryStatistics();

        try (var world = KafkaWorld.start(options); var admin = Admin.create(world.kafka().admin("bench"))) {
            options.log("starting Elasticsearch");
            var cluster = world.startElasticsearch("bench", ElasticsearchNodeSpec.DEFAULT_HEAP_MB);
            // The node is slow until it has compiled its code.
            new Round(world, admin, cluster, "warm-up", documents).fill().applyBare();
            var runs = new ArrayList<>(List.of(Run.values()));
            for (int number = 1; number <= options.roundsOr(3, 1); number++) {
                for (var run : runs) {
                    var round = new Round(world, admin, cluster, "round-" + number + "-" + runs.indexOf(run), documents)
                            .fill();
                    double rate = run == Run.BARE ? round.applyBare() : round.applyWithWriter(resident);
                    rates.computeIfAbsent(run, _ -> new ArrayList<>()).add(rate);
                    options.log("round %d, %s: %,.0f/s".formatted(number, run, rate));
                }
                // The node gets faster while it runs, so they take turns to be first.
                Collections.rotate(runs, 1);
            }

        }
        double reference = Rounds.median(requireNonNull(rates.get(Run.BARE)));
        return List.of(
                Figure.beside("a backlog is applied, beside a bare bulk loop", "writes/s",
                        Rounds.median(requireNonNull(rates.get(Run.WRITER))), reference,
                        new Goal(Goal.Bound.AT_LEAST, reference * SHARE_OF_REFERENCE)),
                Figure.of("resident memory of the writer, %s, backlog of %d MB".formatted(HEAP.getFirst(),
                        documents / (1_000_000 / DOCUMENT_BYTES)), "MiB", resident.getMax()));
    }

    private enum Run {
        BARE, WRITER
    }

    /** One topic with a backlog, and the index of the same name. */
    private record Round(KafkaWorld world, Admin admin, URI cluster, String index, int documents) {

        TopicSpec<?> topic() {
            return KafkaWorld.TOPICS.writes(new ServiceId("shop"), index, PARTITIONS, Duration.ofDays(7));
        }

        Round fill() throws InterruptedException {
            TopicBootstrap.ensure(admin, List.of(topic()), (short) 1);

            var properties = Map.<String, Object>of("bootstrap.servers", world.kafka().bootstrapServers(), "batch.size",
                    1 << 17, "linger.ms", 50);
            try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
                for (int id = 0; id < documents; id++) {
                    var _ = producer.send(new ProducerRecord<>(topic().name(), "id-" + id, document(id)));
                }
            }
            return this;
        }

        private static String document(int id) {
            return "{\"price\": " + id + ", \"text\": \"" + "x".repeat(DOCUMENT_BYTES) + "\"}";
        }

        private void createIndex() {
            Indices.call(cluster, "PUT", "/" + index, """
                    {"settings": {"number_of_replicas": 0},
                     "mappings": {"dynamic": false, "properties": {"price": {"type": "long"}}}}""");
        }

        /** The standby is unreachable, so that the writer applies the topic once, like the reference. */
        double applyWithWriter(DoubleConsumer resident) throws IOException, InterruptedException {
            createIndex();
            var writer = startWriter();
            double rate = awaitApplied(topic().name() + ".primary", () -> KafkaWorld.requireAlive(writer));
            resident.accept(residentMebibytes(writer));
            writer.stop(Duration.ofSeconds(15));

            countAndDelete();
            return rate;
        }

        private ChildProcess startWriter() throws IOException {
            var config = Files.writeString(world.directory().resolve(index + ".yaml"),
                    world.connections(index)
                            + """
                                    vantages: [{name: a, zone: a}]
                                    clusters: [{id: primary, seeds: ["%1$s"]}, {id: standby, seeds: ["http://127.0.0.1:1"]}]
                                    services: [{name: search, primary: primary, standby: standby, dns: {strategy: health-check, healthCheckId: none, checkRecords: false},
                                                indices: [{name: %2$s, syncedBy: queue, partitions: %3$d}]}]
                                    writer:
                                      metrics: {enabled: false}
                                    """
                                    .formatted(cluster, index, PARTITIONS));
            return world.evenkeel(index, HEAP, List.of("writer", "--config", config.toString()));
        }

        double applyBare() throws Exception {
            createIndex();
            var loop = new FutureTask<>(this::runBareLoop, true);
            Thread.ofPlatform().daemon().start(loop);
            double rate = awaitApplied("bare-" + index, () -> {
                if (loop.state() == Future.State.FAILED) {
                    throw new IllegalStateException("the bare loop failed", loop.exceptionNow());
                }
            });
            loop.get();
            countAndDelete();
            return rate;
        }

        private void runBareLoop() {
            var properties = world.kafka().consumer("bare", "bare-" + index);
            properties.putAll(Map.of("max.poll.records", 2_000, "fetch.max.bytes", 1 << 20));
            try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new ByteArrayDeserializer());
                    var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                consumer.subscribe(List.of(topic().name()));
                for (int applied = 0; applied < documents;) {
                    var records = consumer.poll(Duration.ofSeconds(1));
                    if (!records.isEmpty()) {
                        http.send(bulk(records), HttpResponse.BodyHandlers.discarding());
                        consumer.commitSync();
                        applied += records.count();
                    }
                }
            } catch (IOException | InterruptedException failed) {
                throw new IllegalStateException(failed);
            }
        }

        private HttpRequest bulk(ConsumerRecords<String, byte[]> records) {
            var body = new ByteArrayOutputStream();
            for (var record : records) {
                body.writeBytes(("{\"index\":{\"_id\":\"" + record.key() + "\"}}\n").getBytes(UTF_8));
                body.writeBytes(record.value());
                body.write('\n');
            }
            return HttpRequest.newBuilder(cluster.resolve("/" + index + "/_bulk?filter_path=errors"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                    .build();
        }

        /** Writes a second, from the first commit on, so that the start of a process does not count. */
        double awaitApplied(String group, Runnable requireAlive) throws InterruptedException {
            long first = awaitCommits(group, 1, requireAlive);
            long began = System.nanoTime();
            awaitCommits(group, documents, requireAlive);
            return (documents - first) * 1e9 / (System.nanoTime() - began);
        }

        private long awaitCommits(String group, long wanted, Runnable requireAlive) throws InterruptedException {
            long deadline = System.nanoTime() + APPLIED_WITHIN.toNanos();
            while (System.nanoTime() - deadline < 0) {
                requireAlive.run();
                long committed =
                        KafkaFailures.await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                                .values()
                                .stream()
                                .mapToLong(OffsetAndMetadata::offset)
                                .sum();
                if (committed >= wanted) {
                    return committed;
                }
                Thread.sleep(100);
            }
            throw new IllegalStateException("group " + group + " has not applied " + wanted + " writes in time");
        }

        void countAndDelete() {
            Indices.call(cluster, "POST", "/" + index + "/_refresh", "");
            int found = Json.tree(Indices.call(cluster, "GET", "/" + index + "/_count", "")).path("count").asInt();
            if (found != documents) {
                throw new IllegalStateException(index + " has " + found + " of " + documents + " documents");
            }
            Indices.delete(cluster, index);
            admin.deleteTopics(List.of(topic().name()));
        }
    }

    /** Reads /proc, so it needs Linux. */
    private static double residentMebibytes(ChildProcess process) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status"))
                .stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .findFirst()
                .map(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
                .orElseThrow();
    }
}
