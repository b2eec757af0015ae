package io.evenkeel.testkit.kafka;

import io.evenkeel.embedded.kafka.BrokerSettings;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.process.LogTail;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;

/**
 * A real Kafka broker that is also a KRaft controller, running as a child process on loopback. It keeps its ports and
 * its data across restarts. Thread-safe.
 */
public final class KafkaBroker {

    /** 3.7 s on a quiet host, 80 s for three brokers on two cores with a load of 35 (measured). */
    private static final Duration START_LIMIT = Duration.ofMinutes(3);

    /** 0.3 to 0.7 s (measured). */
    private static final Duration GRACE = Duration.ofSeconds(15);

    /**
     * A restarted broker waits until the session of its killed predecessor has timed out. With the default of 9 s, we
     * measured a wait of 13 s. But with a short session, a starved broker fences itself.
     */
    private static final Map<String, String> QUICK_RESTART =
            Map.of("broker.session.timeout.ms", "3000", "broker.heartbeat.interval.ms", "500");

    private final Path directory;
    private final LabProcesses processes;
    private final int port;
    private final int id;
    private final List<Integer> controllerPorts;
    private final Function<BrokerSettings, Map<String, String>> settings;
    private final List<String> jvm;
    private final List<String> moreListeners;
    private @Nullable ChildProcess child;

    /**
     * Chooses free ports; starts nothing.
     *
     * @param processes owns the process; the broker's files go to "kafka/1" in its directory
     */
    public KafkaBroker(LabProcesses processes) {
        this(processes, Map.of());
    }

    /**
     * As above.
     *
     * @param extraSettings broker settings that override the lab's
     */
    public KafkaBroker(LabProcesses processes, Map<String, String> extraSettings) {
        this(processes, small(extraSettings), smallJvm(), List.of(), 1, List.of(FreePorts.find()));
    }

    /**
     * One of several brokers, with a second listener for clients that log in.
     *
     * @param id from 1
     * @param controllerPorts of all brokers
     */
    KafkaBroker(LabProcesses processes, SecuredListener secured, int id, List<Integer> controllerPorts) {
        this(processes, small(secured.brokerSettings()), smallJvm(), List.of(secured.listener(id)), id,
                controllerPorts);
    }

    /**
     * One of several brokers, with Kafka's defaults.
     */
    static KafkaBroker stock(LabProcesses processes, Map<String, String> configuration, int id,
            List<Integer> controllerPorts) {

        return new KafkaBroker(processes, base -> merged(base.identity(), configuration),
                List.of("-Xms512m", "-Xmx768m", "-XX:TieredStopAtLevel=4", "-cp", classPath()), List.of(), id,
                controllerPorts);
    }

    private static Function<BrokerSettings, Map<String, String>> small(Map<String, String> extraSettings) {
        return base -> merged(merged(base.asMap(), QUICK_RESTART), extraSettings);
    }

    private static Map<String, String> merged(Map<String, String> base, Map<String, String> more) {
        var settings = new TreeMap<>(base);
        settings.putAll(more);
        return settings;
    }

    private static List<String> smallJvm() {
        return List.of("-Xmx256m", "-cp", classPath());
    }

    private KafkaBroker(LabProcesses processes, Function<BrokerSettings, Map<String, String>> settings,
            List<String> jvm, List<String> moreListeners, int id, List<Integer> controllerPorts) {
        this.directory = processes.directory().resolve("kafka").resolve(Integer.toString(id));
        this.processes = processes;
        this.port = FreePorts.find();
        this.id = id;
        this.controllerPorts = List.copyOf(controllerPorts);
        this.settings = settings;
        this.jvm = jvm;
        this.moreListeners = List.copyOf(moreListeners);
    }

    /** For a client's {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return "127.0.0.1:" + port;
    }

    /** Of the broker and of its controller. */
    public List<Integer> ports() {
        return List.of(port, controllerPorts.get(id - 1));
    }

    /** The broker's log. */
    public Path log() {
        return processes.log("kafka-" + id);
    }

    /** The version of Kafka that the broker logged at its last start, such as "3.9.1". The log keeps earlier runs. */
    public String version() throws IOException {
        return Files.readAllLines(log())
                .stream()
                .filter(line -> line.startsWith(BrokerMain.VERSION))
                .toList()
                .getLast()
                .substring(BrokerMain.VERSION.length());
    }

    public synchronized boolean isAlive() {
        return child != null && child.isAlive();
    }

    /** Empty while it isn't running. */
    public synchronized OptionalLong pid() {
        return child != null && child.isAlive() ? OptionalLong.of(child.pid()) : OptionalLong.empty();
    }

    /**
     * Starts the broker, and blocks until it responds.
     *
     * @throws LabException if it exits, or does not respond within 3 minutes
     * @throws IllegalStateException if it is already running
     */
    public synchronized void start() {
        if (isAlive()) {
            throw new IllegalStateException("the broker is already running");
        }
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ArrayList<>(List.of(java, "-Xms64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote", "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + directory, "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dlogback.configurationFile=io/evenkeel/testkit/kafka/logback-broker.xml"));
        command.addAll(jvm);
        command.addAll(List.of(BrokerMain.class.getName(), writeSettings().toString()));
        var started = processes.start(new ChildCommand("kafka-" + id, command, Map.of(), directory, log()));
        child = started;
        awaitAnswer(started);
    }

    /**
     * Returns this JVM's class path, with absolute paths because the broker runs in another directory. To test another
     * version of Kafka, the system property {@code msk.classpath} names a file that lists the jars of that version.
     */
    private static String classPath() {
        var own = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString());
        String jars = System.getProperty("msk.classpath");
        if (jars == null) {
            return own.collect(Collectors.joining(File.pathSeparator));
        }
        String kafka = String.join(File.separator, "org", "apache", "kafka");
        try {
            return Stream
                    .concat(Stream.of(Files.readString(Path.of(jars)).strip()),
                            own.filter(entry -> !entry.contains(kafka)))
                    .collect(Collectors.joining(File.pathSeparator));
        } catch (IOException e) {
            throw new LabException("failed to read msk.classpath=" + jars + ": run this test with .ci/full", e);
        }
    }

    /** SIGKILL. */
    public synchronized void kill9() {
        if (child != null) {
            child.kill9();
        }
    }

    /** Freezes it with SIGSTOP. */
    public synchronized void pause() {
        Objects.requireNonNull(child).pause();
    }

    public synchronized void resume() {
        Objects.requireNonNull(child).resume();
    }

    /** Shuts the broker down. Kills it after 15 s. */
    public synchronized void stop() {
        if (child != null) {
            child.stop(GRACE);
        }
    }

    /** Stops the broker if it is running, and starts it with the same ports and data. */
    public synchronized void restart() {
        stop();
        start();
    }

    private Path writeSettings() {
        var base = new BrokerSettings(id, port, controllerPorts, moreListeners, directory.resolve("data"));
        try {
            Files.createDirectories(directory);
            var text = settings.apply(base)
                    .entrySet()
                    .stream()
                    .map(e -> e.getKey() + "=" + e.getValue().replace("\\", "\\\\") + "\n")
                    .collect(Collectors.joining());
            return Files.writeString(directory.resolve("broker.properties"), text);
        } catch (IOException e) {
            throw new LabException("can't write the broker's settings: " + e.getMessage(), e);
        }
    }

    private void awaitAnswer(ChildProcess started) {
        var deadline = System.nanoTime() + START_LIMIT.toNanos();
        Map<String, Object> client = Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers(),
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, 1000, AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                1000, AdminClientConfig.RECONNECT_BACKOFF_MS_CONFIG, 50,
                AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200);
        while (System.nanoTime() < deadline) {
            if (!started.isAlive()) {
                throw new LabException(
                        "the Kafka broker ended during its start. Its last log line: " + LogTail.of(log()));
            }
            // Wait until the port is open. The client would log a warning for each refused connection.
            if ((FreePorts.isListening(port) && answers(client)) || Thread.currentThread().isInterrupted()) {
                return;
            }
            started.await(Duration.ofMillis(100));
        }
        throw new LabException("the Kafka broker did not answer within " + START_LIMIT.toSeconds()
                + " s. Its last log line: " + LogTail.of(log()));
    }

    private static boolean answers(Map<String, Object> client) {
        try (var admin = Admin.create(client)) {
            return !admin.describeCluster().nodes().get().isEmpty();
        } catch (ExecutionException notYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
