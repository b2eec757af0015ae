package io.evenkeel.elasticsearch.testing;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Two real clusters of one node each, with a common directory for snapshots.
 *
 * <p>
 * {@code -Dengine=opensearch-3} tests another engine of the lab. {@code -DstandbyEngine} sets only that of the standby.
 */
public final class TwoClusters implements AutoCloseable {

    public static final ClusterId PRIMARY = new ClusterId("primary");
    public static final ClusterId STANDBY = new ClusterId("standby");
    public static final List<ClusterId> BOTH = List.of(PRIMARY, STANDBY);

    private final LabProcesses processes;
    private final List<ElasticsearchNode> nodes = new ArrayList<>();
    private final List<URI> urls;
    private final List<ElasticsearchDistribution> distributions;
    private final Path password;

    /** Starts the shared clusters at the first call. */
    private static final class Shared {
        static final TwoClusters CLUSTERS = start();

        private static TwoClusters start() {
            try {
                var clusters = new TwoClusters(Files.createTempDirectory("evenkeel-test-clusters"));
                Runtime.getRuntime().addShutdownHook(new Thread(clusters::close, "stop-clusters"));
                clusters.awaitGreen();
                return clusters;
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }

    /** The running clusters that the tests of a JVM share. Do not close them: they stop with the JVM. */
    public static TwoClusters shared() {
        return Shared.CLUSTERS;
    }

    /** Returns before the nodes are up. */
    public TwoClusters(Path directory) throws IOException {
        this(directory, Map.of());
    }

    /** @param limits further settings of the nodes */
    public TwoClusters(Path directory, Map<String, String> limits) throws IOException {
        this(directory, limits, chosen("engine", Engine.ELASTICSEARCH_9),
                chosen("standbyEngine", chosen("engine", Engine.ELASTICSEARCH_9)));
    }

    /** For a test that needs these engines, whatever the system properties choose. */
    public TwoClusters(Path directory, Map<String, String> limits, Engine engine, Engine standbyEngine)
            throws IOException {
        processes = LabProcesses.over(directory);
        var first = unpack(directory, engine);
        distributions = List.of(first,
                standbyEngine.equals(engine)
                        ? first
                        : unpack(Files.createDirectory(directory.resolve("standby")), standbyEngine));
        password = Files.writeString(directory.resolve("password"), NodeCredentials.PASSWORD);
        var snapshots = Files.setPosixFilePermissions(Files.createDirectory(directory.resolve("snapshots")),
                PosixFilePermissions.fromString("rwxrwxrwx"));
        var settings = new HashMap<>(limits);
        settings.put("path.repo", snapshots.toString());
        for (var cluster : BOTH) {
            int transport = FreePorts.find();
            nodes.add(new ElasticsearchNode(
                    new ElasticsearchNodeSpec(cluster.value(), cluster.value(), "127.0.0.1", FreePorts.find(),
                            transport, List.of("master", "data", "ingest"), "a", Map.of(),
                            List.of("127.0.0.1:" + transport), List.of(cluster.value()),
                            ElasticsearchNodeSpec.DEFAULT_HEAP_MB, settings),
                    distributions.get(BOTH.indexOf(cluster)), processes));
        }
        nodes.forEach(ElasticsearchNode::start);
        urls = nodes.stream().map(ElasticsearchNode::url).toList();
    }

    private static Engine chosen(String property, Engine otherwise) {
        return Engine
                .valueOf(System.getProperty(property, otherwise.name()).toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    private static ElasticsearchDistribution unpack(Path directory, Engine engine) {
        return ElasticsearchDistribution.unpack(directory, engine, List.of("127.0.0.1"));
    }

    /** A third cluster, with the engine of the primary. Returns when it is green. */
    public ElasticsearchNode startAnother(ElasticsearchNodeSpec spec) {
        return startAnother(List.of(spec)).getFirst();
    }

    /** The same for a cluster of several nodes. */
    public List<ElasticsearchNode> startAnother(List<ElasticsearchNodeSpec> specs) {
        var started =
                specs.stream().map(spec -> new ElasticsearchNode(spec, distributions.getFirst(), processes)).toList();
        started.forEach(ElasticsearchNode::start);
        ElasticsearchHealth.awaitGreen(started, Duration.ofMinutes(5), _ -> {});
        return started;
    }

    public Engine engine(ClusterId cluster) {
        return distributions.get(BOTH.indexOf(cluster)).engine();
    }

    /** Empty unless its engine is secured. */
    public Optional<Path> certificate(ClusterId cluster) {
        return Optional.of(distributions.get(BOTH.indexOf(cluster)))
                .filter(own -> own.engine().isSecured())
                .map(ElasticsearchDistribution::certificate);
    }

    public void awaitGreen() {
        nodes.forEach(node -> ElasticsearchHealth.awaitGreen(List.of(node), Duration.ofMinutes(5), _ -> {}));
    }

    /** The configuration keys of a user's credentials. A node without security ignores them. */
    public String auth() {
        return "user: %s, password: {file: %s}".formatted(NodeCredentials.USER, password);
    }

    /** The keys of a cluster in the configuration, apart from its addresses. */
    public String access() {
        return auth() + certificate(PRIMARY).map(file -> ", caCertificate: " + file).orElse("");
    }

    /** Whether the engine has ingest processors and reindex, as in {@code .ci/full opensearch}. */
    public static boolean hasAllModules() {
        return System.getProperty("engine.zip") != null;
    }

    public LabProcesses processes() {
        return processes;
    }

    public ElasticsearchNode node(ClusterId cluster) {
        return nodes.get(BOTH.indexOf(cluster));
    }

    public URI url(ClusterId cluster) {
        return urls.get(BOTH.indexOf(cluster));
    }

    /** Throws unless the request succeeds. */
    public JsonNode call(ClusterId cluster, String method, String path, String body) {
        return TestJson.tree(Indices.call(url(cluster), method, path, body));
    }

    @Override
    public void close() {
        processes.close();
    }
}
