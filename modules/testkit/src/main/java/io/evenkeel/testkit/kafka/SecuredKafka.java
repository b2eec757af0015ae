package io.evenkeel.testkit.kafka;

import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;

/** Brokers with a secured listener, and an administrator who changes users and rights. */
public final class SecuredKafka implements AutoCloseable {

    private static final Duration IN_SYNC_WITHIN = Duration.ofMinutes(1);

    private final SecuredListener listener;
    private final List<KafkaBroker> brokers;
    private final Admin admin;

    /**
     * Starts the brokers.
     *
     * @param processes owns them
     * @param number of brokers; with three, all topics of Kafka itself have three replicas
     */
    public SecuredKafka(LabProcesses processes, int number) {
        listener = new SecuredListener(processes.folder().resolve("tls"), number);
        var controllerPorts = IntStream.range(0, number).mapToObj(_ -> FreePorts.find()).toList();
        brokers = IntStream.rangeClosed(1, number)
                .mapToObj(id -> new KafkaBroker(processes, listener, id, controllerPorts))
                .toList();
        // Together, since one alone has no majority.
        brokers.stream()
                .map(broker -> CompletableFuture.runAsync(broker::start, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
    }

    /** Of the listener that needs no login. */
    public String bootstrapServers() {
        return brokers.stream().map(KafkaBroker::bootstrapServers).collect(Collectors.joining(","));
    }

    public SecuredListener listener() {
        return listener;
    }

    public KafkaUsers users() {
        return new KafkaUsers(admin);
    }

    /** Settings of a client that logs in as this user. */
    public Map<String, String> as(String user, String password) {
        return quick(listener.clientSettings(user, password));
    }

    /** Timeouts that let a test see a failure soon. */
    private static Map<String, String> quick(Map<String, String> settings) {
        var quick = new HashMap<>(settings);
        quick.put("producer.max.block.ms", "2000");
        quick.put("producer.request.timeout.ms", "1000");
        quick.put("producer.delivery.timeout.ms", "2000");
        return quick;
    }

    /** Restarts one broker after the other, as in an upgrade: the next one only when all replicas are in sync. */
    public void restart() throws InterruptedException {
        for (var broker : brokers) {
            broker.restart();
            awaitInSync();
        }
    }

    private void awaitInSync() throws InterruptedException {
        long end = System.nanoTime() + IN_SYNC_WITHIN.toNanos();
        while (!isInSync()) {
            if (System.nanoTime() > end) {
                throw new LabException(
                        "replicas are not in sync " + IN_SYNC_WITHIN.toSeconds() + " s after the restart of a broker");
            }
            Thread.sleep(Duration.ofMillis(200));
        }
    }

    private boolean isInSync() throws InterruptedException {
        try {
            return admin.describeTopics(admin.listTopics().names().get())
                    .allTopicNames()
                    .get()
                    .values()
                    .stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(partition -> partition.isr().size() == partition.replicas().size());
        } catch (ExecutionException _) {
            return false;
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
