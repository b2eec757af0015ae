package io.evenkeel.testkit.kafka;

import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.ElectionType;

/** Several brokers, each of which is a controller too. */
public final class KafkaCluster implements AutoCloseable {

    private static final Duration IN_SYNC_WITHIN = Duration.ofMinutes(3);

    private final List<KafkaBroker> brokers;
    private final Admin admin;

    /** @param broker makes one from its id and the controller ports of all */
    KafkaCluster(int number, BiFunction<Integer, List<Integer>, KafkaBroker> broker) {
        var controllerPorts = IntStream.range(0, number).mapToObj(_ -> FreePorts.find()).toList();
        brokers = IntStream.rangeClosed(1, number).mapToObj(id -> broker.apply(id, controllerPorts)).toList();
        // Together, since one alone has no majority.
        brokers.stream()
                .map(each -> CompletableFuture.runAsync(each::start, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
    }

    /** Starts three brokers that have Kafka's defaults, apart from this configuration. */
    public static KafkaCluster stock(LabProcesses processes, Map<String, String> configuration) {
        return new KafkaCluster(3, (id, ports) -> KafkaBroker.stock(processes, configuration, id, ports));
    }

    public List<KafkaBroker> brokers() {
        return brokers;
    }

    public String bootstrapServers() {
        return brokers.stream().map(KafkaBroker::bootstrapServers).collect(Collectors.joining(","));
    }

    Admin admin() {
        return admin;
    }

    /** Restarts one broker after the other, as in an upgrade: the next one only when all replicas are in sync. */
    public void restart() throws InterruptedException {
        restart(() -> {});
    }

    /** The same, with a step after each broker. */
    public void restart(Runnable afterEach) throws InterruptedException {
        for (var broker : brokers) {
            broker.restart();
            awaitInSync();
            afterEach.run();
        }
    }

    /** Gives a broker that has returned its partitions back, as Kafka does within five minutes. */
    public void rebalance() throws InterruptedException, ExecutionException {
        awaitInSync();
        admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
    }

    private void awaitInSync() throws InterruptedException {
        long end = System.nanoTime() + IN_SYNC_WITHIN.toNanos();
        while (!isInSync()) {
            if (System.nanoTime() > end) {
                throw new LabException(
                        "replicas are not in sync " + IN_SYNC_WITHIN.toSeconds() + " s after the return of a broker");
            }
            Thread.sleep(Duration.ofMillis(500));
        }
    }

    private boolean isInSync() throws InterruptedException {
        try {
            return admin.describeTopics(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())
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
        admin.close(Duration.ZERO);
    }
}
