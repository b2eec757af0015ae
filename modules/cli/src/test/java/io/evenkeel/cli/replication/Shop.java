package io.evenkeel.cli.replication;

import static io.evenkeel.writer.testing.TwoClusters.PRIMARY;
import static io.evenkeel.writer.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.writer.testing.TwoClusters;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The indices of one test in two clusters, and the command that replicates them. In texts, {@code @} is their prefix.
 */
final class Shop implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(2);

    /** From replicate.md. */
    private static final String SOURCE_ROLE =
            """
                    {'cluster': ['monitor'],
                     'indices': [{'names': ['shop-*'], 'privileges': ['read', 'monitor', 'view_index_metadata', 'maintenance']}]}""";
    private static final String TARGET_ROLE =
            """
                    {'cluster': ['monitor', 'manage_index_templates', 'manage_pipeline'],
                     'indices': [{'names': ['shop-*', 'evenkeel-replication', 'evenkeel-retired-*'], 'privileges': ['manage', 'read', 'write']}]}""";

    final String name = "shop-" + UUID.randomUUID().toString().substring(0, 8);
    URI source;
    URI target;

    private final URI primary;
    private final URI standby;
    private final LabProcesses processes;
    private final List<String> logins = new ArrayList<>();
    private final List<ChildProcess> started = new ArrayList<>();

    Shop(TwoClusters clusters) {
        this(clusters.url(PRIMARY), clusters.url(STANDBY), clusters.processes());
        clusters.certificate(PRIMARY).ifPresent(file -> logIn(PRIMARY, "--", SOURCE_ROLE, file));
        clusters.certificate(STANDBY).ifPresent(file -> logIn(STANDBY, "--standby-", TARGET_ROLE, file));
    }

    Shop(URI primary, URI standby, LabProcesses processes) {
        this.primary = primary;
        this.standby = standby;
        this.processes = processes;
        source = primary;
        target = standby;
    }

    static TwoClusters startClusters() throws IOException {
        var clusters = new TwoClusters(Files.createTempDirectory("evenkeel-replicate"));
        clusters.awaitGreen();
        return clusters;
    }

    private void logIn(ClusterId cluster, String prefix, String role, Path certificate) {
        logins.addAll(List.of(prefix + "api-key-file", createKey(cluster, role).toString(), prefix + "ca-certificate",
                certificate.toString()));
    }

    /** Returns the file that has it. */
    Path createKey(ClusterId cluster, String role) {
        var key = call(cluster, "POST", "/_security/api_key",
                "{'name': '@', 'role_descriptors': {'replicate': " + role + "}}");
        try {
            return Files.writeString(Files.createTempFile(processes.folder(), name, ".key"),
                    key.path("encoded").asText());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    URI url(ClusterId cluster) {
        return cluster.equals(PRIMARY) ? primary : standby;
    }

    String expand(String text) {
        return text.replace('\'', '"').replace("@", name);
    }

    /** Throws unless the request succeeds. */
    JsonNode call(ClusterId cluster, String method, String path, String body) {
        return Json.tree(Indices.call(url(cluster), method, expand(path), expand(body)));
    }

    JsonNode get(ClusterId cluster, String path) {
        return Json.tree(Indices.send(url(cluster), "GET", expand(path), "").body());
    }

    void create(String index, int shards, String rest) {
        call(PRIMARY, "PUT", "/" + index, "{'settings': {'number_of_shards': %d, 'number_of_replicas': 0}%s}"
                .formatted(shards, rest.isEmpty() ? "" : ", " + rest));
    }

    void bulk(ClusterId cluster, String index, Stream<String> actions) {
        for (var part : actions.gather(Gatherers.windowFixed(5_000)).toList()) {
            var answer = call(cluster, "POST", "/" + index + "/_bulk?filter_path=errors,items.*.error",
                    String.join("\n", part) + "\n");
            assertThat(answer.path("errors").asBoolean()).as("%s", answer).isFalse();
        }
    }

    void write(String index, IntStream ids, int price) {
        bulk(PRIMARY, index, ids.mapToObj(id -> "{'index': {'_id': '%d'}}\n{'price': %d}".formatted(id, price)));
    }

    void delete(String index, IntStream ids) {
        bulk(PRIMARY, index, ids.mapToObj(id -> "{'delete': {'_id': '" + id + "'}}"));
    }

    /** An index of two shards that the target has too. */
    void fillAndReplicate(int documents) {
        create("@", 2, "");
        write("@", IntStream.range(0, documents), 1);
        once(0);
    }

    private List<String> arguments(String command, String... options) {
        var arguments = new ArrayList<>(List.of(command, source.toString(), target.toString()));
        arguments.addAll(List.of(options).contains("--index") ? List.of() : List.of("--index", name + "*"));
        Stream.of(options).map(this::expand).forEach(arguments::add);
        arguments.addAll(logins);
        return arguments;
    }

    String once(int exitCode, String... options) {
        return run(exitCode, "replicate",
                Stream.concat(Stream.of("--once"), Stream.of(options)).toArray(String[]::new));
    }

    /** In this JVM. In its output, the prefix is {@code @} again. */
    String run(int exitCode, String command, String... options) {
        return execute(exitCode, arguments(command, options));
    }

    String execute(int exitCode, List<String> arguments) {
        var output = new StringWriter();
        int actual = assertTimeoutPreemptively(LIMIT,
                () -> Evenkeel.commandLine()
                        .setOut(new PrintWriter(output))
                        .setErr(new PrintWriter(arguments.contains("json") ? new StringWriter() : output))
                        .execute(arguments.toArray(String[]::new)),
                output::toString);
        assertThat(actual).as("%s", output).isEqualTo(exitCode);
        return output.toString().replace(name, "@");
    }

    /** Starts {@code replicate} as a process. */
    ChildProcess start(String... options) {
        return launch(arguments("replicate", options));
    }

    ChildProcess launch(List<String> arguments) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), Evenkeel.class.getName()));
        command.addAll(arguments);
        String own = name + "-" + started.size();
        started.add(processes.start(new ChildCommand(own, command, Map.of(), processes.folder(), processes.log(own))));
        return started.getLast();
    }

    /** The output of all processes. */
    String log() throws IOException {
        var text = new StringBuilder();
        for (var process : started) {
            text.append(Files.readString(process.log()));
        }
        return text.toString().replace(name, "@");
    }

    /** By id and routing. It shares no code with replication. */
    Map<String, JsonNode> documents(ClusterId cluster, String index) {
        call(cluster, "POST", "/" + index + "/_refresh", "");
        var documents = new HashMap<String, JsonNode>();
        var page = call(cluster, "GET", "/" + index + "/_search?size=5000&scroll=1m&allow_partial_search_results=false",
                "");
        while (!page.at("/hits/hits").isEmpty()) {
            page.at("/hits/hits")
                    .forEach(hit -> documents.put(
                            hit.path("_id").asText() + (hit.has("_routing") ? "/" + hit.path("_routing").asText() : ""),
                            hit.path("_source")));
            page = call(cluster, "POST", "/_search/scroll?scroll=1m", "{'scroll_id': " + page.path("_scroll_id") + "}");
        }
        call(cluster, "DELETE", "/_search/scroll", "{'scroll_id': " + page.path("_scroll_id") + "}");
        return documents;
    }

    static List<String> differences(Map<String, JsonNode> one, Map<String, JsonNode> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .filter(id -> !Objects.equals(one.get(id), other.get(id)))
                .limit(20)
                .map(id -> id + ": " + one.get(id) + " and " + other.get(id))
                .toList();
    }

    void assertEqual(String index) {
        assertThat(differences(documents(PRIMARY, index), documents(STANDBY, index))).isEmpty();
    }

    void awaitEqual(String index) {
        await().atMost(LIMIT)
                .ignoreException(LabException.class)
                .untilAsserted(
                        () -> assertThat(differences(documents(PRIMARY, index), documents(STANDBY, index))).as(log())
                                .isEmpty());
    }

    void awaitLog(String text) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(log()).contains(text));
    }

    /** The hidden copies that the target keeps. */
    List<String> retired() {
        return get(STANDBY, "/evenkeel-retired-@*/_settings?expand_wildcards=all").propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The indices that it stands for in the target. */
    List<String> alias(String alias) {
        return get(STANDBY, "/_alias/" + alias).propertyStream()
                .filter(index -> index.getValue().has("aliases"))
                .map(index -> index.getKey().replace(name, "@"))
                .toList();
    }

    @Override
    public void close() {
        started.forEach(ChildProcess::kill9);
    }
}
