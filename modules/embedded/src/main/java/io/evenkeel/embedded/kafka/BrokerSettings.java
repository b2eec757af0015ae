package io.evenkeel.embedded.kafka;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The settings of a small broker on 127.0.0.1 that is also a KRaft controller.
 *
 * @param id the node id, starting at 1
 * @param port the port for clients
 * @param controllerPorts the controller ports of all brokers, ordered by id
 * @param moreListeners additional listeners, each as {@code NAME://HOST:PORT}
 * @param directory the data directory
 */
public record BrokerSettings(int id, int port, List<Integer> controllerPorts, List<String> moreListeners,
        Path directory) {

    static final String CONTROLLER = "CONTROLLER";

    private static final String SEGMENT_BYTES = Integer.toString(8 * 1024 * 1024);
    private static final String RETENTION_BYTES = Integer.toString(16 * 1024 * 1024);

    /**
     * Retention settings for a broker that runs for years on a small disk. Each partition keeps at most 24 MiB, unless
     * its topic is compacted or sets {@code retention.bytes}. Kafka's internal logs would otherwise grow to 1 GiB
     * before they shrink.
     */
    static final Map<String, String> BOUNDED = Map.of("log.segment.bytes", SEGMENT_BYTES, "log.retention.bytes",
            RETENTION_BYTES, "log.index.size.max.bytes", "65536", "offsets.topic.segment.bytes", SEGMENT_BYTES,
            "transaction.state.log.segment.bytes", SEGMENT_BYTES, "metadata.log.segment.bytes", SEGMENT_BYTES,
            "metadata.max.retention.bytes", RETENTION_BYTES, "metadata.max.idle.interval.ms", "0");

    /** Returns only the broker's identity, listeners and data directory. All other settings keep Kafka's defaults. */
    public Map<String, String> identity() {
        String voters = IntStream.rangeClosed(1, controllerPorts.size())
                .mapToObj(voter -> voter + "@127.0.0.1:" + controllerPorts.get(voter - 1))
                .collect(Collectors.joining(","));
        String more = moreListeners.stream().map(","::concat).collect(Collectors.joining());
        return Map.ofEntries(Map.entry("process.roles", "broker,controller"),
                Map.entry("node.id", Integer.toString(id)), Map.entry("controller.quorum.voters", voters),
                Map.entry("controller.listener.names", CONTROLLER),
                Map.entry("listeners",
                        "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPorts.get(id - 1)
                                + more),
                Map.entry("advertised.listeners", "PLAINTEXT://127.0.0.1:" + port + more),
                Map.entry("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"),
                Map.entry("log.dirs", directory.toString()));
    }

    /** Returns all settings, keyed by their Kafka names. */
    public Map<String, String> asMap() {
        var settings = new HashMap<>(identity());
        settings.putAll(small(Integer.toString(controllerPorts.size())));
        return settings;
    }

    private static Map<String, String> small(String copies) {
        return Map.ofEntries(Map.entry("offsets.topic.num.partitions", "1"),
                Map.entry("offsets.topic.replication.factor", copies),
                Map.entry("transaction.state.log.num.partitions", "1"),
                Map.entry("transaction.state.log.replication.factor", copies),
                Map.entry("transaction.state.log.min.isr", "1"),
                Map.entry("share.coordinator.state.topic.num.partitions", "1"),
                Map.entry("share.coordinator.state.topic.replication.factor", copies),
                Map.entry("share.coordinator.state.topic.min.isr", "1"),
                Map.entry("auto.create.topics.enable", "false"), Map.entry("group.initial.rebalance.delay.ms", "0"),
                // Consumers are blocked until the broker aborts the open transaction of a killed process. By default,
                // it checks only every 10 s.
                Map.entry("transaction.abort.timed.out.transaction.cleanup.interval.ms", "500"),
                // A new transaction waits for the end of the producer's previous one. A starved broker needs longer
                // than the default of 100 ms, and would reject the write.
                Map.entry("add.partitions.to.txn.retry.backoff.max.ms", "3000"),
                // With the default of 5 MiB, a restarted broker can return old offsets. The loader checks its
                // leadership after each buffer, so a small one ends an obsolete load before the next one begins.
                Map.entry("offsets.load.buffer.size", "65536"),
                // The default of 128 MiB is too much for a small heap.
                Map.entry("log.cleaner.dedupe.buffer.size", "2097152"));
    }

    /**
     * Like {@link #asMap}, but both listeners require SASL/PLAIN authentication. The controller listener needs it too,
     * because any setting can be changed through it.
     */
    Map<String, String> withAuth(String user, String password) {
        String auth = "org.apache.kafka.common.security.plain.PlainLoginModule required"
                + " username=\"%1$s\" password=\"%2$s\" user_%1$s=\"%2$s\";".formatted(user, password);
        var settings = new HashMap<>(asMap());
        settings.putAll(Map.of("listener.security.protocol.map", "CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT",
                "inter.broker.listener.name", "PLAINTEXT", "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN", "sasl.mechanism.controller.protocol", "PLAIN",
                "listener.name.plaintext.plain.sasl.jaas.config", auth,
                "listener.name.controller.plain.sasl.jaas.config", auth));
        return settings;
    }
}
