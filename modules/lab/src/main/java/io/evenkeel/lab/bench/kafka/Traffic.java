package io.evenkeel.lab.bench.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.events.Keys;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes events and records when the results can be read (committed records only). Times are {@link System#nanoTime}.
 */
final class Traffic implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaProducer<byte[], byte[]> prompt;
    private final KafkaProducer<byte[], byte[]> bulk;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Serializer<Object> serializer;
    private final Deserializer<Object> deserializer;
    private final Set<String> transitions = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> references = new ConcurrentHashMap<>();
    private final Map<Integer, Seen> newest = new ConcurrentHashMap<>();
    private final Map<String, Long> versions = new HashMap<>();
    private final AtomicLong brokenChains = new AtomicLong();
    private final Thread reader;
    private volatile @Nullable Exception failure;

    /** A record with its append time in milliseconds since 1970 and the time at which it was read. */
    record Seen(long appendedMillis, long nanos) {}

    Traffic(KafkaWorld world) {
        serializer = world.wire().serdes().serializer();
        deserializer = world.wire().serdes().deserializer();
        prompt = producer(world, "prompt", Map.of());
        bulk = producer(world, "bulk", Map.of("linger.ms", "5", "batch.size", "131072"));
        consumer = new KafkaConsumer<>(world.kafka().reader("bench"), new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(IntStream.range(0, Topics.SPREAD)
                .boxed()
                .flatMap(i -> Stream.of(KafkaWorld.TOPICS.nodeTransitions(), KafkaWorld.REFERENCE)
                        .map(topic -> new TopicPartition(topic.name(), i)))
                .toList());
        consumer.seekToBeginning(consumer.assignment());
        reader = Thread.ofPlatform().daemon().name("bench-reader").start(this::follow);
    }

    private static KafkaProducer<byte[], byte[]> producer(KafkaWorld world, String name, Map<String, String> more) {
        var settings = world.kafka().producer("bench-" + name);
        settings.putAll(more);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private void follow() {
        try (consumer) {
            while (true) {
                for (var bytes : consumer.poll(POLL)) {
                    read(bytes, System.nanoTime());
                }
            }
        } catch (WakeupException closed) {
            deserializer.close();
        }
    }

    private void read(ConsumerRecord<byte[], byte[]> bytes, long nanos) {
        if (bytes.topic().equals(KafkaWorld.REFERENCE.name())) {
            references.put(new String(bytes.value(), UTF_8), nanos);
        } else if (deserializer.deserialize(bytes.topic(), bytes.value()) instanceof NodeTransition transition) {
            transitions.add(transition.node() + " " + transition.to());
            newest.put(bytes.partition(), new Seen(bytes.timestamp(), nanos));
            long before =
                    Objects.requireNonNullElse(versions.put(transition.node().toString(), transition.version()), 0L);
            if (transition.previousVersion() != before) {
                brokenChains.incrementAndGet();
            }
        }
    }

    /** Sends one record at once. */
    void send(TopicSpec topic, Object event) {
        send(prompt, record(topic, event));
    }

    /** Sends in batches. */
    void sendInBulk(TopicSpec topic, Object event) {
        send(bulk, record(topic, event));
    }

    /** As above, with the mark to which {@link PassThrough} responds. */
    void sendMarked(TopicSpec topic, Object event, String mark) {
        var marked = record(topic, event);
        marked.headers().add(PassThrough.MARK, mark.getBytes(UTF_8));
        send(bulk, marked);
    }

    /** A record with a name only. */
    void sendNamed(TopicSpec topic, String name, int partition) {
        send(prompt, new ProducerRecord<>(topic.name(), partition % Topics.SPREAD, null, name.getBytes(UTF_8)));
    }

    private void send(KafkaProducer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> bytes) {
        var _ = producer.send(bytes, (_, failed) -> {
            if (failed != null) {
                failure = failed;
            }
        });
    }

    /**
     * Waits until the broker has acknowledged everything.
     *
     * @throws KafkaException if a record was lost, which makes the measurement invalid
     */
    void flush() {
        prompt.flush();
        bulk.flush();
        var failed = failure;
        if (failed != null) {
            throw new KafkaException("a record did not reach the broker", failed);
        }
    }

    private ProducerRecord<byte[], byte[]> record(TopicSpec topic, Object event) {
        return new ProducerRecord<>(topic.name(), Partitioning.ofEvent(event, topic.partitions()),
                Keys.of(event).getBytes(UTF_8), serializer.serialize(topic.name(), event));
    }

    boolean has(SoloNode node, NodeState state) {
        return transitions.contains(node.node() + " " + state);
    }

    /** The newest transition of each partition. */
    Map<Integer, Seen> newest() {
        return Map.copyOf(newest);
    }

    /** Transitions whose predecessor was not read before them: one was lost or repeated. */
    long brokenChains() {
        return brokenChains.get();
    }

    boolean hasReference(String name) {
        return references.containsKey(name);
    }

    long referenceReadAt(String name) {
        return Objects.requireNonNull(references.get(name));
    }

    /**
     * Sends records to a topic at an even pace, and waits until {@link KafkaWorld#REFERENCE} has the response to each.
     * Returns the time that each took, in milliseconds.
     */
    List<Double> roundTrips(TopicSpec topic, String name, int samples, Duration pace, Duration limit)
            throws TimeoutException, InterruptedException {
        long[] sent = EvenPace.sent(samples, pace, i -> sendNamed(topic, name + " " + i, i));
        await(limit, "each record of the reference",
                () -> IntStream.range(0, samples).allMatch(i -> hasReference(name + " " + i)));
        return IntStream.range(0, samples).mapToObj(i -> (referenceReadAt(name + " " + i) - sent[i]) / 1e6).toList();
    }

    /** Waits for a condition. */
    static void await(Duration limit, String what, BooleanSupplier condition)
            throws TimeoutException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new TimeoutException(what + " did not happen within " + limit.toSeconds() + " s");
            }
            Thread.sleep(2);
        }
    }

    @Override
    public void close() {
        consumer.wakeup();
        prompt.close(Duration.ofSeconds(5));
        bulk.close(Duration.ofSeconds(5));
        try {
            reader.join(Duration.ofSeconds(10));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
