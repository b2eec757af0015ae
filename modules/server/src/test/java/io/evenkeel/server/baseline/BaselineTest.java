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
import io.evenkeel.topology.run.Changelogs;
import io.evenkeel.topology.state.StateJson;
import io.evenkeel.writer.checkpoint.CheckpointRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * This version and the baseline must read each other's records and state. The files in
 * {@code src/test/resources/baseline} are what this test wrote to {@code target/baseline} at the commit in
 * {@code .ci/baseline}. Do not edit them.
 */
final class BaselineTest {

    @Test
    void eachSchemaReadsThatOfTheBaselineAndIsReadByIt() throws IOException {
        var present = new TreeMap<String, String>();
        try (var registry = RegistryClient.of(Map.of("schema.registry.url", "http://127.0.0.1:1"))) {
            for (String text : new SchemaRegistration(registry, new Topics(), false).schemas().values()) {
                var tree = Json.tree(text);
                removeDocs(tree);
                present.put(tree.path("name").asText(), tree.toString());
            }
        }
        Map<String, String> baseline = exchange("schemas", present);

        assertThat(present.keySet()).containsAll(baseline.keySet());
        baseline.forEach((name, before) -> {
            assertThat(conflicts(present.get(name), before)).as("reading %s of the baseline", name).isEmpty();
            assertThat(conflicts(before, present.get(name))).as("the baseline reading %s", name).isEmpty();
        });
    }

    @Test
    void storedStateGetsOnlyOptionalMembers() throws Exception {
        var types = new StoredTypes().addStore("health", new ClusterHealth(new ClusterId("primary")).tables())
                .addStore("decision", new DecisionState(_ -> 0).tables())
                .addStore("alert", new AlertState(_ -> 0).tables())
                .addStore("notification", new NotificationState().tables());
        List.of(CheckpointRecord.class, Tick.PolicyPointer.class,
                Class.forName("io.evenkeel.topology.policy.PolicyJson$Content"),
                Class.forName("io.evenkeel.topology.position.Position")).forEach(types::add);

        assertThat(StoredTypes.conflicts(exchange("stored-types", types.members()), types.members())).isEmpty();
    }

    @Test
    void topicsKeepTheirNamesPartitionsAndTypes() throws IOException {
        var present = new TreeMap<String, String>();
        Changelogs.withTopics(new Topics())
                .forEach(topic -> present.put(topic.name(), topic.partitions() + " " + topic.type().getSimpleName()));

        assertThat(present).containsAllEntriesOf(exchange("topics", present));
    }

    @Test
    void aStoredGateOfANewerVersionIsUnknown() {
        assertThat(StateJson.read(Fault.Block.class, "{\"gate\": \"NEWER\", \"remedies\": []}".getBytes(UTF_8)).gate())
                .isEqualTo(GateName.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"added, String?, 0", "added, String, 1", "NEW, constant, 1", "count, int, 0", "count, String, 1",
            "count, int?, 1"})
    void aChangeThatOneSideCannotReadIsAConflict(String member, String type, int conflicts) {
        var before = Map.of("count", "int");
        var now = new HashMap<>(before);
        now.put(member, type);

        assertThat(StoredTypes.conflicts(Map.of("Row", before), Map.of("Row", now))).hasSize(conflicts);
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

    /** Writes the present description, and returns that of the baseline. */
    private static <T> Map<String, T> exchange(String name, Map<String, T> present) throws IOException {
        Files.writeString(Files.createDirectories(Path.of("target/baseline")).resolve(name + ".json"),
                Json.pretty(present) + "\n");
        return new ObjectMapper().readValue(Path.of("src/test/resources/baseline", name + ".json").toFile(),
                new TypeReference<>() {
                });
    }
}
