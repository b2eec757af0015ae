package io.evenkeel.replication.testing;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The indices of one test in two clusters. In texts, {@code @} is their prefix.
 */
public final class Shop implements AutoCloseable {

    public static final Duration LIMIT = Duration.ofMinutes(2);

    /** From replicate.md. */
    private static final String SOURCE_ROLE =
            """
                    {'cluster': ['monitor', 'cluster:admin/synonyms/get'],
                     'indices': [{'names': ['shop-*'], 'privileges': ['read', 'monitor', 'view_index_metadata', 'maintenance']}]}""";
    private static final String TARGET_ROLE =
            """
                    {'cluster': ['monitor', 'manage_index_templates', 'manage_pipeline', 'cluster:admin/script/put',
                                 'cluster:admin/script/delete', 'cluster:admin/synonyms/get', 'cluster:admin/synonyms/put'],
                     'indices': [{'names': ['shop-*', 'evenkeel-replication', 'evenkeel-retired-*'], 'privileges': ['manage', 'read', 'write']}]}""";

    private static final String TO_SNAPSHOT = """
            'cluster': ['cluster:admin/repository/get', 'cluster:admin/snapshot/get', 'cluster:admin/snapshot/create',
                        'cluster:admin/snapshot/status*', 'cluster:admin/snapshot/delete',""";
    private static final String TO_RESTORE =
            """
                    'cluster': ['cluster:admin/repository/get', 'cluster:admin/snapshot/get', 'cluster:admin/snapshot/restore',""";

    public final String name = "shop-" + UUID.randomUUID().toString().substring(0, 8);
    public URI source;
    public URI target;

    private final URI primary;
    private final URI standby;
    private final LabProcesses processes;
    private final Map<ClusterId, String> apiKeys = new HashMap<>();
    private final List<ChildProcess> started = new ArrayList<>();
    private boolean isReversed;
    private boolean hasRepositories;

    public Shop(TwoClusters clusters) {
        this(clusters.url(PRIMARY), clusters.url(STANDBY), clusters.processes());
        Map.of(PRIMARY, SOURCE_ROLE, STANDBY, TARGET_ROLE)
                .forEach((cluster, role) -> clusters.certificate(cluster)
                        .ifPresent(_ -> apiKeys.put(cluster, createKey(cluster, role))));
    }

    public Shop(URI primary, URI standby, LabProcesses processes) {
        this.primary = primary;
        this.standby = standby;
        this.processes = processes;
        source = primary;
        target = standby;
    }

    /** The key with the least privileges that replication needs in this cluster. Empty unless it is secured. */
    public Optional<String> apiKey(ClusterId cluster) {
        return Optional.ofNullable(apiKeys.get(cluster));
    }

    /** Returns the encoded API key. */
    public String createKey(ClusterId cluster, String role) {
        return call(cluster, "POST", "/_security/api_key",
                "{'name': '@', 'role_descriptors': {'replicate': " + role + "}}").path("encoded").asText();
    }

    public URI url(ClusterId cluster) {
        return cluster.equals(PRIMARY) ? primary : standby;
    }

    /** Replicates in the other direction from now on, without any proxy, and with API keys for that direction. */
    public void reverse() {
        isReversed = !isReversed;
        source = isReversed ? standby : primary;
        target = isReversed ? primary : standby;
        renewKeys();
    }

    private void renewKeys() {
        String ofSource = hasRepositories ? SOURCE_ROLE.replace("'cluster': [", TO_SNAPSHOT) : SOURCE_ROLE;
        String ofTarget = hasRepositories ? TARGET_ROLE.replace("'cluster': [", TO_RESTORE) : TARGET_ROLE;
        apiKeys.replaceAll((cluster, _) -> createKey(cluster, cluster.equals(sourceId()) ? ofSource : ofTarget));
    }

    /** Gives each cluster a repository that the other one reads, and the API keys the privileges for a seed. */
    public void createRepositories() {
        hasRepositories = true;
        renewKeys();
        for (var writer : TwoClusters.BOTH) {
            TwoClusters.BOTH.forEach(cluster -> register(cluster, writer, "'readonly': " + !cluster.equals(writer)));
        }
    }

    /** Registers the repository of the writer in a cluster, with further settings. */
    public void register(ClusterId cluster, ClusterId writer, String settings) {
        String location = settings.contains("'location'") ? "" : "'location': '" + repository(writer) + "', ";
        call(cluster, "PUT", "/_snapshot/" + repository(writer) + "?verify=false",
                "{'type': 'fs', 'settings': {" + location + settings + "}}");
    }

    public String repository(ClusterId writer) {
        return name + "-" + writer;
    }

    /** The names of the snapshots in the repository of this cluster. */
    public List<String> snapshots(ClusterId writer) {
        return call(writer, "GET", "/_snapshot/" + repository(writer) + "/_all", "").findValuesAsText("snapshot");
    }

    ClusterId sourceId() {
        return isReversed ? STANDBY : PRIMARY;
    }

    ClusterId targetId() {
        return isReversed ? PRIMARY : STANDBY;
    }

    public boolean isOpen(ClusterId cluster, String index) {
        return get(cluster, "/_cluster/state/metadata/" + index).findPath("state").asText().equals("open");
    }

    /** Closes an index, changes its settings, and opens it. */
    public void changeStatic(ClusterId cluster, String index, String settings) {
        call(cluster, "POST", "/" + index + "/_close", "");
        call(cluster, "PUT", "/" + index + "/_settings", settings);
        call(cluster, "POST", "/" + index + "/_open?wait_for_active_shards=1", "");
    }

    /** The sorted ids that a query string finds after a refresh. */
    public List<String> search(ClusterId cluster, String indices, String query) {
        call(cluster, "POST", "/" + indices + "/_refresh", "");
        return call(cluster, "POST", "/" + indices + "/_search",
                "{'size': 1000, 'query': {'query_string': {'query': '" + query + "'}}}").at("/hits/hits")
                .valueStream()
                .map(hit -> hit.path("_id").asText())
                .sorted()
                .toList();
    }

    /** Writes a file into the configuration directory of the node behind the URL of a cluster, and returns its path. */
    public Path writeConfigFile(ClusterId cluster, String file, String text) throws IOException {
        var data = get(cluster, "/_nodes/_local/stats/fs").findPath("data").findPath("path").asText();
        var node = Path.of(data.substring(0, data.lastIndexOf("/data")));
        return Files.writeString(node.resolve("config").resolve(expand(file)), text);
    }

    public String expand(String text) {
        return text.replace('\'', '"').replace("@", name);
    }

    /** Throws unless the request succeeds. */
    public JsonNode call(ClusterId cluster, String method, String path, String body) {
        return Json.tree(Indices.call(url(cluster), method, expand(path), expand(body)));
    }

    /**
     * Stores these exact bytes as a document of the index {@code @} in the primary. Returns whether it accepts them.
     */
    public boolean put(String id, byte[] document) {
        var request = HttpRequest.newBuilder(primary.resolve("/" + name + "/_doc/" + id))
                .header("Authorization", NodeCredentials.HEADER)
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofByteArray(document));
        try (var http = NodeCredentials.http().build()) {
            var response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
            // Elasticsearch 8 reports content that it cannot recognize as a server error.
            int status = response.body().contains("not_x_content_exception") ? 400 : response.statusCode();
            assertThat(status).as("the primary stores the document, or rejects its content").isIn(200, 201, 400);
            return status != 400;
        }
    }

    /** Stores an ingest pipeline that sets this field. Our builds of the two engines have no processor in common. */
    public void putPipeline(ClusterId cluster, String id, String field) {
        String processor = TwoClusters.hasAllModules()
                ? "{'set': {'field': '%s', 'value': 1}}"
                : "{'set_security_user': {'field': '%s'}}";
        call(cluster, "PUT", "/_ingest/pipeline/" + id, "{'processors': [" + processor.formatted(field) + "]}");
    }

    /** Returns the field of {@link #putPipeline}, or an empty string if the cluster lacks that pipeline. */
    public String readPipeline(ClusterId cluster, String id) {
        return get(cluster, "/_ingest/pipeline/" + id).findPath("field").asText();
    }

    /** Counts the documents after a refresh. */
    public int count(ClusterId cluster, String index) {
        call(cluster, "POST", "/" + index + "/_refresh", "");
        return get(cluster, "/" + index + "/_count").path("count").asInt();
    }

    /** Makes a shard of the index {@code @} unassigned, as if its only node had died. */
    public void loseShard(ClusterId cluster, int shard) throws IOException {
        var stats = get(cluster, "/@/_stats/docs?level=shards").path("indices").path(name);
        var state = Path.of(stats.findPath("state_path").asText(), "indices", stats.path("uuid").asText(),
                String.valueOf(shard), "_state");
        Files.move(state, state.resolveSibling("lost"));
        call(cluster, "POST", "/_cluster/reroute",
                "{'commands': [{'cancel': {'index': '@', 'shard': %d, 'node': '%s', 'allow_primary': true}}]}"
                        .formatted(shard, cluster));
    }

    public JsonNode get(ClusterId cluster, String path) {
        return Json.tree(Indices.send(url(cluster), "GET", expand(path), "").body());
    }

    public void create(String index, int shards, String rest) {
        call(PRIMARY, "PUT", "/" + index, "{'settings': {'number_of_shards': %d, 'number_of_replicas': 0}%s}"
                .formatted(shards, rest.isEmpty() ? "" : ", " + rest));
    }

    public void bulk(ClusterId cluster, String index, Stream<String> actions) {
        for (var part : actions.gather(Gatherers.windowFixed(5_000)).toList()) {
            var answer = call(cluster, "POST", "/" + index + "/_bulk?filter_path=errors,items.*.error",
                    String.join("\n", part) + "\n");
            assertThat(answer.path("errors").asBoolean()).as("%s", answer).isFalse();
        }
    }

    public void write(String index, IntStream ids, int price) {
        bulk(PRIMARY, index, ids.mapToObj(id -> "{'index': {'_id': '%d'}}\n{'price': %d}".formatted(id, price)));
    }

    public void delete(String index, IntStream ids) {
        bulk(PRIMARY, index, ids.mapToObj(id -> "{'delete': {'_id': '" + id + "'}}"));
    }

    /**
     * Changes the index {@code @}. For example, {@code 1=2 3=} sets the price of document 1, and deletes document 3.
     */
    public void change(ClusterId cluster, String changes) {
        bulk(cluster, "@",
                Stream.of(changes.split(" ", -1))
                        .map(change -> change.split("=", -1))
                        .map(parts -> parts[1].isEmpty()
                                ? "{'delete': {'_id': '" + parts[0] + "'}}"
                                : "{'index': {'_id': '%s'}}\n{'price': %s}".formatted(parts[0], parts[1])));
    }

    /** Rewrites each document of an index, as another version of Evenkeel would do with the stored state. */
    public void edit(ClusterId cluster, String index, Consumer<ObjectNode> edit) {
        documents(cluster, index).forEach((id, document) -> {
            edit.accept((ObjectNode) document);
            call(cluster, "PUT", "/" + index + "/_doc/" + id, document.toString());
        });
    }

    /** How the index differs from one with so many documents of price 1, in the form that {@link #change} takes. */
    public String changes(ClusterId cluster, int documents) {
        var found = new TreeMap<String, String>();
        IntStream.range(0, documents).forEach(id -> found.put(String.valueOf(id), ""));
        documents(cluster, "@").forEach((id, document) -> found.put(id, document.path("price").asText()));
        return found.entrySet()
                .stream()
                .filter(each -> !each.getValue().equals("1"))
                .map(Object::toString)
                .collect(Collectors.joining(" "));
    }

    /** Starts a JVM with the class path of the test. It is killed when the test ends. */
    public ChildProcess launch(Class<?> main, List<String> arguments, Map<String, String> environment) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        String own = name + "-" + started.size();
        started.add(processes
                .start(new ChildCommand(own, command, environment, processes.directory(), processes.log(own))));
        return started.getLast();
    }

    /** The output of all processes. */
    public String log() throws IOException {
        var text = new StringBuilder();
        for (var process : started) {
            text.append(Files.readString(process.log()));
        }
        return text.toString().replace(name, "@");
    }

    /** By id and routing. It shares no code with replication. */
    public Map<String, JsonNode> documents(ClusterId cluster, String index) {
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

    public static List<String> differences(Map<String, JsonNode> one, Map<String, JsonNode> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .filter(id -> !Objects.equals(one.get(id), other.get(id)))
                .limit(20)
                .map(id -> id + ": " + one.get(id) + " and " + other.get(id))
                .toList();
    }

    public void assertEqual(String index) {
        assertThat(differences(documents(PRIMARY, index), documents(STANDBY, index))).isEmpty();
    }

    public void awaitEqual(String index) {
        await().atMost(LIMIT)
                .ignoreException(LabException.class)
                .untilAsserted(
                        () -> assertThat(differences(documents(PRIMARY, index), documents(STANDBY, index))).as(log())
                                .isEmpty());
    }

    public void awaitLog(String text) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(log()).contains(text));
    }

    /** The hidden copies that the target keeps. */
    public List<String> retired() {
        return get(STANDBY, "/evenkeel-retired-@*/_settings?expand_wildcards=all").propertyStream()
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The indices that it stands for in the target. */
    public List<String> alias(String alias) {
        return get(STANDBY, "/_alias/" + alias).propertyStream()
                .filter(index -> index.getValue().has("aliases"))
                .map(index -> index.getKey().replace(name, "@"))
                .toList();
    }

    /** Deletes the indices, because the shared nodes have little memory. */
    @Override
    public void close() {
        started.forEach(ChildProcess::kill9);
        for (var cluster : TwoClusters.BOTH) {
            Indices.send(url(cluster), "DELETE", expand("/_data_stream/@*"), "");
            get(cluster, "/@*,evenkeel-*/_settings/index.uuid?expand_wildcards=all").forEachEntry(
                    (index, _) -> Indices.send(url(cluster), "DELETE", "/" + URLEncoder.encode(index, UTF_8), ""));
            // Replication would copy these in later tests.
            Stream.of("/_snapshot/@*", "/_ingest/pipeline/@*", "/_search/pipeline/@*", "/_scripts/@")
                    .forEach(path -> Indices.send(url(cluster), "DELETE", expand(path), ""));
        }
    }
}
