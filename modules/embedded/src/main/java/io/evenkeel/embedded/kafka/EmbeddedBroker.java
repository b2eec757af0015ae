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
import org.apache.kafka.common.utils.Exit;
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

    /**
     * Starts the only broker of a cluster, on free ports. Each port requires these credentials, with SASL/PLAIN. The
     * ports and the credentials may differ at each start.
     *
     * @param more settings that replace those of {@link BrokerSettings}
     */
    public static EmbeddedBroker startAlone(Path folder, String user, String password, Map<String, String> more)
            throws IOException {
        BrokerSettings settings;
        var loopback = InetAddress.getLoopbackAddress();
        try (var clients = new ServerSocket(0, 0, loopback); var controller = new ServerSocket(0, 0, loopback)) {
            settings = new BrokerSettings(1, clients.getLocalPort(), List.of(controller.getLocalPort()), List.of(),
                    folder);
        }
        var all = new HashMap<>(settings.withLogin(user, password));
        all.putAll(BrokerSettings.BOUNDED);
        all.putAll(more);
        return start(all);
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

    /**
     * Sets what happens when a broker of this process gives up, as it does after an I/O error. By default, Kafka halts
     * the JVM without a message of ours. The handler must halt it too.
     */
    public static void onFatalError(Runnable handler) {
        Exit.setHaltProcedure((_, _) -> handler.run());
        Exit.setExitProcedure((_, _) -> handler.run());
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
