package io.evenkeel.server.baseline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.decision.state.Fault;
import io.evenkeel.core.health.ClusterHealth;
import io.evenkeel.core.notification.NotificationState;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.events.registry.SchemaRegistration;
import io.evenkeel.replication.cluster.StoredJson;
import io.evenkeel.topology.run.Changelogs;
import io.evenkeel.topology.state.StateJson;
import io.evenkeel.writer.checkpoint.CheckpointRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This version and each released one must read each other's records and state. {@code .ci/baseline} writes the
 * description of a release from its own commit. Do not edit it.
 */
final class BaselineTest {

    /**
     * Stored cases and optional members that only one of the two versions knows, and that neither writes, such as
     * {@code NodeState.DRAINING}.
     */
    private static final Set<String> UNWRITTEN = Set.of();
    private static final String ADVICE = "see 'Change a stored format' in CONTRIBUTING.md";

    /** {@code .ci/baseline} copies these files. */
    @Test
    void thisVersionCanBeDescribed() throws Exception {
        var directory = Files.createDirectories(Path.of("target/baseline"));
        for (var part : Map.of("schemas", schemas(), "stored-types", storedTypes(), "topics", topics()).entrySet()) {
            assertThat(part.getValue()).isNotEmpty();
            Files.writeString(directory.resolve(part.getKey() + ".json"), Json.pretty(part.getValue()) + "\n");
        }
    }

    /** The directory of each released version. */
    static List<Path> baselines() throws IOException {
        return versions().stream().filter(version -> Files.exists(version.resolve("commit"))).toList();
    }

    /** Includes the next release, which has only its sample until its commit is known. */
    static List<Path> versions() throws IOException {
        try (var directories = Files.list(Path.of("src/test/resources/baseline"))) {
            return directories.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("baselines")
    void eachSchemaReadsThatOfTheBaselineAndIsReadByIt(Path release) throws IOException {
        var present = schemas();
        Map<String, String> baseline = read(release, "schemas");

        assertThat(present.keySet()).as(ADVICE).containsAll(baseline.keySet());
        baseline.forEach((name, before) -> {
            assertThat(conflicts(present.get(name), before)).as("reading %s of the baseline: %s", name, ADVICE)
                    .isEmpty();
            assertThat(conflicts(before, present.get(name))).as("the baseline reading %s: %s", name, ADVICE).isEmpty();
        });
    }

    @ParameterizedTest
    @MethodSource("baselines")
    void bothVersionsReadTheStoredStateOfTheOther(Path release) throws Exception {
        assertThat(StoredTypes.conflicts(read(release, "stored-types"), storedTypes(), UNWRITTEN)).as(ADVICE).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("baselines")
    void topicsKeepTheirNamesPartitionsAndTypes(Path release) throws IOException {
        assertThat(topics()).as(ADVICE).containsAllEntriesOf(read(release, "topics"));
    }

    @Test
    void aStoredGateOfANewerVersionIsUnknown() {
        assertThat(StateJson.read(Fault.Block.class, "{\"gate\": \"NEWER\", \"remedies\": []}".getBytes(UTF_8)).gate())
                .isEqualTo(GateName.UNKNOWN);
    }

    /** The class Row is renamed in each case, which alone is no conflict. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # member, its new type, conflicts, conflicts if it is listed as unwritten
            count, int,           0, 0
            count, String,        1, 1
            count, int?,          1, 1
            count,              , 1, 1
            added, String?,       0, 0
            added, String,        1, 1
            note,               , 1, 0
            NEW,   case constant, 1, 0
            OLD,                , 1, 0
            """)
    void aChangeThatOneSideCannotReadIsAConflict(String member, String type, int conflicts, int ifUnwritten) {
        var row = Map.of("count", "int", "note", "String?", "OLD", "case constant");
        var changed = new HashMap<>(row);
        changed.compute(member, (_, _) -> type);
        var before = Map.of("stored", Map.of("table", "List[Row]?"), "Row", row);
        var now = Map.of("stored", Map.of("table", "List[Line]?"), "Line", changed);

        assertThat(StoredTypes.conflicts(before, now, Set.of())).hasSize(conflicts);
        assertThat(StoredTypes.conflicts(before, now, Set.of("Line." + member))).hasSize(ifUnwritten);
    }

    private static Map<String, String> schemas() throws IOException {
        var schemas = new TreeMap<String, String>();
        try (var registry = RegistryClient.of(Map.of("schema.registry.url", "http://127.0.0.1:1"))) {
            for (String text : new SchemaRegistration(registry, new Topics(), false).schemas().values()) {
                var tree = Json.tree(text);
                removeDocs(tree);
                schemas.put(tree.path("name").asText(), tree.toString());
            }
        }
        return schemas;
    }

    private static Map<String, Map<String, String>> storedTypes() throws ClassNotFoundException {
        var types = new StoredTypes().addStore("health", new ClusterHealth(new ClusterId("primary")).tables())
                .addStore("decision", new DecisionState(_ -> 0).tables())
                .addStore("alert", new AlertState(_ -> 0).tables())
                .addStore("notification", new NotificationState().tables())
                .add("checkpoint", CheckpointRecord.class)
                .add("tick", Tick.PolicyPointer.class)
                .add("policy", Class.forName("io.evenkeel.topology.policy.PolicyJson$Content"))
                .add("position", Class.forName("io.evenkeel.topology.position.InputPosition"));
        new TreeMap<>(StoredJson.TYPES).forEach((name, type) -> types.add("replication/" + name, type));
        return types.members();
    }

    private static Map<String, String> topics() {
        var topics = new TreeMap<String, String>();
        Changelogs.withTopics(new Topics())
                .forEach(topic -> topics.put(topic.name(), topic.partitions() + " " + topic.type().getSimpleName()));
        return topics;
    }

    private static void removeDocs(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove("doc");
        }
        node.forEach(BaselineTest::removeDocs);
    }

    private static List<?> conflicts(String reader, String writer) {
        return SchemaCompatibility
                .checkReaderWriterCompatibility(new Schema.Parser().parse(reader), new Schema.Parser().parse(writer))
                .getResult()
                .getIncompatibilities();
    }

    private static <T> Map<String, T> read(Path release, String name) throws IOException {
        return new ObjectMapper().readValue(release.resolve(name + ".json").toFile(), new TypeReference<>() {
        });
    }
}
