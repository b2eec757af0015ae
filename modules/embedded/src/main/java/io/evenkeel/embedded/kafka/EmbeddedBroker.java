package io.evenkeel.embedded.kafka;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

/** A Kafka broker and KRaft controller in this process. */
public final class EmbeddedBroker implements AutoCloseable {

    /** Any id will do, since these brokers never meet another cluster. Kafka requires 16 bytes in base 64. */
    private static final String CLUSTER_ID = "ZXZlbmtlZWwtbGFiLTAwMQ";

    private final KafkaRaftServer server;
    private final String bootstrapServers;

    private EmbeddedBroker(KafkaRaftServer server, String bootstrapServers) {
        this.server = server;
        this.bootstrapServers = bootstrapServers;
    }

    /** Starts the only broker of a cluster, on free ports. Each of them requires this login, with SASL/PLAIN. */
    public static EmbeddedBroker startAlone(Path folder, String user, String password) throws IOException {
        BrokerSettings settings;
        var loopback = InetAddress.getLoopbackAddress();
        try (var clients = new ServerSocket(0, 0, loopback); var controller = new ServerSocket(0, 0, loopback)) {
            settings = new BrokerSettings(1, clients.getLocalPort(), List.of(controller.getLocalPort()), List.of(),
                    folder);
        }
        var bounded = new HashMap<>(settings.withLogin(user, password));
        // It may run for months in a temporary folder. Each partition keeps 8 to 12 MiB.
        bounded.putAll(Map.of("log.retention.bytes", "8388608", "log.segment.bytes", "4194304"));
        return start(bounded);
    }

    /**
     * Formats a new folder, and returns when the broker accepts clients.
     *
     * @param settings such as those of {@link BrokerSettings}
     * @throws KafkaException if it cannot start. Some of its threads may still run, so end the process
     */
    public static EmbeddedBroker start(Map<String, String> settings) {
        var folder = settings.getOrDefault("log.dirs", "");
        try {
            if (!Files.exists(Path.of(folder, "meta.properties"))) {
                var formatter = new Formatter().setNodeId(Integer.parseInt(settings.getOrDefault("node.id", "1")))
                        .setClusterId(CLUSTER_ID)
                        .setControllerListenerName(BrokerSettings.CONTROLLER)
                        .setMetadataLogDirectory(folder)
                        .addDirectory(folder);
                formatter.setPrintStream(new PrintStream(OutputStream.nullOutputStream())).run();
            }
            var server = new KafkaRaftServer(new KafkaConfig(settings, false), Time.SYSTEM);
            server.startup();
            return new EmbeddedBroker(server,
                    settings.getOrDefault("advertised.listeners", "").split(",", 2)[0].replaceFirst(".*://", ""));
        } catch (Exception failed) {
            throw new KafkaException("failed to start the Kafka broker in " + folder + ": " + failed, failed);
        }
    }

    /** The address of its first listener. */
    public String bootstrapServers() {
        return bootstrapServers;
    }

    /** Returns when another thread has closed the broker. */
    public void awaitShutdown() {
        server.awaitShutdown();
    }

    @Override
    public void close() {
        server.shutdown();
    }
}
