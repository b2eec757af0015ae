package io.evenkeel.testkit.elasticsearch;

import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.ServerCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The Elasticsearch installation that the nodes of a lab share: the distribution for integration tests, and our plugin.
 *
 * <p>
 * The build puts both into the directory that {@link #DIRECTORY_PROPERTY} names, and they are unpacked once below the
 * lab's directory. The files are world-readable, because the nodes run as another user if the lab runs as root.
 */
public final class ElasticsearchDistribution {

    /** The system property that the launcher and Maven set. */
    public static final String DIRECTORY_PROPERTY = "evenkeel.elasticsearch";

    private static final String PLUGIN = "evenkeel-rest-root";
    private static final String DESCRIPTOR = "plugin-descriptor.properties";

    private final Engine engine;
    private final Path server;
    private final Path nodes;
    private final NodeUser user;
    private final Path jdk;
    private final @Nullable ServerCertificate certificate;

    private ElasticsearchDistribution(Engine engine, Path directory, List<String> hosts) throws IOException {
        this.engine = engine;
        server = directory.resolve("server");
        nodes = readable(Files.createDirectories(directory.resolve("nodes")), true);
        user = NodeUser.of(directory);
        user.checkCanReach(directory);
        jdk = user.checkJdk(EngineFiles.jdk(engine));
        certificate = engine.isSecured() ? new ServerCertificate(directory.resolve("tls"), hosts) : null;
    }

    /** Unpacks the default engine. */
    public static ElasticsearchDistribution unpack(Path labDirectory) {
        return unpack(labDirectory, Engine.ELASTICSEARCH_9, List.of());
    }

    /**
     * Unpacks the server, 110 MB in about a second. Maven fetches each engine but the default one.
     *
     * @param labDirectory the lab's directory; must exist
     * @param hosts the addresses and names in the certificate of a secured engine
     * @throws LabException if a file is missing or, as root, the server could not run as another user
     */
    public static ElasticsearchDistribution unpack(Path labDirectory, Engine engine, List<String> hosts) {
        var builtIn = required("elasticsearch.zip");
        var plugin = required("evenkeel-lab-plugin.jar");
        try {
            var above = readable(labDirectory.toAbsolutePath().normalize(), true);
            var directory = readable(Files.createDirectories(above.resolve("elasticsearch")), true);
            var made = new ElasticsearchDistribution(engine, directory, hosts);
            unzip(engine == Engine.ELASTICSEARCH_9 ? builtIn : EngineFiles.fetch(engine, directory), made.server, true);
            if (!engine.isOpenSearch()) {
                install(plugin, made.server.resolve("plugins").resolve(PLUGIN), engine);
            } else if (engine.isSecured()) {
                var plugins = made.server.resolve("plugins");
                unzip(EngineFiles.fetchSecurityPlugin(engine, directory),
                        readable(Files.createDirectories(plugins.resolve(NodeFiles.SECURITY_PLUGIN)), true), false);
            }
            return made;
        } catch (IOException e) {
            throw new LabException("can't unpack " + engine + " below " + labDirectory + ": " + e.getMessage(), e);
        }
    }

    public Engine engine() {
        return engine;
    }

    /** What clients of a secured engine must trust, as PEM. All nodes share it. */
    public Path certificate() {
        return tls().pem();
    }

    ServerCertificate tls() {
        return Objects.requireNonNull(certificate, () -> engine + " has no TLS");
    }

    Path jdk() {
        return jdk;
    }

    /** The server's own home. */
    Path server() {
        return server;
    }

    /** Holds a directory for each node. */
    Path nodes() {
        return nodes;
    }

    NodeUser user() {
        return user;
    }

    private static Path required(String name) {
        var file = Path.of(System.getProperty(DIRECTORY_PROPERTY, "modules/testkit/target/elasticsearch"), name);
        if (!Files.isRegularFile(file)) {
            throw new LabException(file.toAbsolutePath() + " is missing; build the project first: mvn package");
        }
        return file;
    }

    /** @param hasRoot whether each name begins with a directory named after the version, which is stripped */
    private static void unzip(Path archive, Path target, boolean hasRoot) throws IOException {
        try (var zip = new ZipFile(archive.toFile())) {
            for (Enumeration<? extends ZipEntry> entries = zip.entries(); entries.hasMoreElements();) {
                var entry = entries.nextElement();
                var name = entry.getName().substring(hasRoot ? entry.getName().indexOf('/') + 1 : 0);
                var path = target.resolve(name).normalize();
                if (!path.startsWith(target)) {
                    throw new IOException(archive + " holds a name that leads out of it: " + entry.getName());
                }
                if (entry.isDirectory()) {
                    readable(Files.createDirectories(path), true);
                } else {
                    try (var content = zip.getInputStream(entry)) {
                        Files.copy(content, path, StandardCopyOption.REPLACE_EXISTING);
                    }
                    readable(path, name.startsWith("bin/"));
                }
            }
        }
    }

    private static void install(Path jar, Path directory, Engine engine) throws IOException {
        readable(Files.createDirectories(directory), true);
        readable(Files.copy(jar, directory.resolve(PLUGIN + ".jar"), StandardCopyOption.REPLACE_EXISTING), false);
        try (var zip = new ZipFile(jar.toFile())) {
            var entry = zip.getEntry(DESCRIPTOR);
            if (entry == null) {
                throw new IOException(jar + " holds no " + DESCRIPTOR);
            }
            try (var content = zip.getInputStream(entry)) {
                // A server refuses a plugin whose descriptor names another version.
                Files.writeString(directory.resolve(DESCRIPTOR),
                        new String(content.readAllBytes(), StandardCharsets.UTF_8)
                                .replaceFirst("elasticsearch.version=.*", "elasticsearch.version=" + engine.version())
                                .replaceFirst("ForVersion.*", "ForVersion" + engine.version().charAt(0)));
            }
            readable(directory.resolve(DESCRIPTOR), false);
        }
    }

    private static Path readable(Path path, boolean executable) {
        try {
            return Files.setPosixFilePermissions(path,
                    PosixFilePermissions.fromString(executable ? "rwxr-xr-x" : "rw-r--r--"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
