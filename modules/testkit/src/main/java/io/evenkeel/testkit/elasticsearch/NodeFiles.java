package io.evenkeel.testkit.elasticsearch;

import io.evenkeel.testkit.process.ServerCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The directory of one node: its configuration, data, temporary files and pid file. */
record NodeFiles(Path directory, Engine engine) {

    static final String SECURITY_PLUGIN = "opensearch-security";
    static final String KEY = "node.key";
    static final String CERTIFICATE = "node.pem";

    private static final String LOG4J = """
            status = error
            appender.console.type = Console
            appender.console.name = console
            appender.console.layout.type = PatternLayout
            appender.console.layout.pattern = [%d{ISO8601}][%-5p][%c{1.}] [%node_name]%marker %m%n
            rootLogger.level = info
            rootLogger.appenderRef.console.ref = console
            """;

    Path config() {
        return directory.resolve("config");
    }

    Path temporary() {
        return directory.resolve("tmp");
    }

    /** All nodes of the lab share it, as real ones share a bucket. */
    private Path snapshots() {
        return directory.resolveSibling("snapshots");
    }

    void deleteData() throws IOException {
        try (var paths = Files.walk(directory.resolve("data"))) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        Files.createDirectory(directory.resolve("data"));
    }

    Path pidFile() {
        return directory.resolve("pid");
    }

    /** Writes the configuration. Keeps the data. */
    void write(ElasticsearchNodeSpec spec) throws IOException {
        for (var name : List.of("config", "data", "logs", "tmp")) {
            Files.createDirectories(directory.resolve(name));
        }
        Files.setPosixFilePermissions(Files.createDirectories(snapshots()),
                PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.deleteIfExists(pidFile());
        Files.writeString(config().resolve(engine.product() + ".yml"), yaml(settings(spec)));
        Files.writeString(config().resolve("jvm.options"), jvmOptions(spec));
        Files.writeString(config().resolve("log4j2.properties"), LOG4J);
    }

    /** Adds the certificate and the user of {@link NodeCredentials}. */
    void writeSecurity(ServerCertificate certificate, Path server) throws IOException {
        Files.writeString(config().resolve(KEY), certificate.privateKey());
        Files.writeString(config().resolve(CERTIFICATE), Files.readString(certificate.pem()));
        if (engine.isOpenSearch()) {
            writeSecurityPlugin(Files.createDirectories(config().resolve(SECURITY_PLUGIN)), server);
            return;
        }
        Files.writeString(config().resolve("users"), NodeCredentials.usersLine());
        Files.writeString(config().resolve("users_roles"), "superuser:" + NodeCredentials.USER + "\n");
    }

    /** The plugin's own files, but without its demo users. They give the backend role admin all privileges. */
    private static void writeSecurityPlugin(Path target, Path server) throws IOException {
        try (var files = Files.newDirectoryStream(server.resolve("plugins").resolve(SECURITY_PLUGIN).resolve("config"),
                "*.yml")) {
            for (var file : files) {
                Files.writeString(target.resolve(file.getFileName()), Files.readString(file));
            }
        }
        Files.delete(target.resolve("audit.yml"));
        Files.writeString(target.resolve("internal_users.yml"), """
                _meta: {type: internalusers, config_version: 2}
                %s: {hash: "%s", backend_roles: [admin]}
                """.formatted(NodeCredentials.USER, NodeCredentials.BCRYPT_HASH));
    }

    /**
     * Options for a small server that starts fast. Measured with six nodes at once on two cores: 28 s to green and 210
     * MB resident a server; 39 s and 420 MB with the heap touched at start, as Elasticsearch's own defaults do. A
     * shared class archive is no use, the server patches java.base.
     */
    private String jvmOptions(ElasticsearchNodeSpec spec) {
        return """
                -Xms64m
                -Xmx%dm
                -XX:-AlwaysPreTouch
                -XX:+UseSerialGC
                -XX:TieredStopAtLevel=%d
                -XX:+UnlockDiagnosticVMOptions
                -XX:-BytecodeVerificationRemote
                -XX:+ExitOnOutOfMemoryError
                -XX:ErrorFile=%s/hs_err_pid%%p.log
                -Djava.io.tmpdir=%s
                %s
                """.formatted(spec.heapMb(), spec.isOptimized() ? 4 : 1, directory.resolve("logs"), temporary(),
                sandboxOption());
    }

    /** From the engine's own jvm.options. */
    private String sandboxOption() {
        return switch (engine) {
            case ELASTICSEARCH_9, ELASTICSEARCH_8 -> "";
            case OPENSEARCH_1, OPENSEARCH_2, OPENSEARCH_2_SECURED -> "18-:-Djava.security.manager=allow";
            case OPENSEARCH_3, OPENSEARCH_3_8 -> "-javaagent:agent/opensearch-agent.jar";
        };
    }

    private Map<String, String> settings(ElasticsearchNodeSpec spec) {
        var settings = new LinkedHashMap<String, String>();
        settings.put("node.name", spec.name());
        settings.put("cluster.name", spec.clusterName());
        settings.put("network.host", spec.host());
        settings.put("http.port", Integer.toString(spec.httpPort()));
        settings.put("transport.port", Integer.toString(spec.transportPort()));
        settings.put("node.roles", String.join(",", spec.roles()).replace("master", engine.master()));
        settings.put("node.attr.zone", spec.zone());
        spec.attributes().forEach((name, value) -> settings.put("node.attr." + name, value));
        settings.put("path.data", directory.resolve("data").toString());
        settings.put("path.logs", directory.resolve("logs").toString());
        settings.put("path.repo", snapshots().toString());
        settings.put("discovery.seed_hosts", String.join(",", spec.seedHosts()));
        if (!spec.initialMasterNodes().isEmpty()) {
            settings.put("cluster.initial_" + engine.master() + "_nodes", String.join(",", spec.initialMasterNodes()));
        }
        settings.putAll(LabSettings.ALL);
        settings.putAll(LabSettings.security(engine));
        settings.putAll(spec.extraSettings());
        return settings;
    }

    /**
     * Quoted as JSON strings, which YAML reads as such; Elasticsearch splits lists at commas itself. The security
     * plugin of OpenSearch does not always, so a value in brackets stays a list.
     */
    private static String yaml(Map<String, String> settings) {
        return settings.entrySet()
                .stream()
                .map(e -> e.getKey() + ": " + (e.getValue().matches("\\[.*]") ? e.getValue() : quote(e.getValue()))
                        + "\n")
                .collect(Collectors.joining());
    }

    private static String quote(String value) {
        return "\"" + value.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }
}
