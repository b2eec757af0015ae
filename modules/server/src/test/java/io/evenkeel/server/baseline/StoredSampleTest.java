package io.evenkeel.server.baseline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.health.ClusterHealth;
import io.evenkeel.core.notification.NotificationState;
import io.evenkeel.core.state.Tables;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.PolicyRecord;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.registry.ConfluentAvroDeserializer;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.replication.cluster.StoredJson;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.topology.policy.PolicyInForce;
import io.evenkeel.topology.policy.PolicyJson;
import io.evenkeel.topology.position.InputPosition;
import io.evenkeel.topology.run.Changelogs;
import io.evenkeel.topology.state.StateJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What a released version has really stored opens whole: this version reads each value, writes it again, and loses no
 * field. {@code StandaloneUpgradeFaultIT} exports a sample.
 */
final class StoredSampleTest {

    private static final String BASELINES = "io.evenkeel.server.baseline.BaselineTest#versions";
    private static final Topics TOPICS = new Topics();

    @ParameterizedTest
    @MethodSource(BASELINES)
    void everyEventOpensWhole(Path release, @TempDir Path directory) throws IOException {
        var file = Files.copy(release.resolve("sample/registry.json"), directory.resolve("registry.json"));
        try (var registry = new SchemaRegistry(file); var generic = new ConfluentAvroDeserializer()) {
            registry.start();
            var settings = Map.of("schema.registry.url", registry.url().toString(), "auto.register.schemas", "true");
            generic.configure(settings, false);
            try (var serdes = new EventSerdes(settings)) {
                var events = read(release, "topics").stream().filter(record -> !isState(record)).toList();
                assertThat(events).isNotEmpty().allSatisfy(record -> assertEventIsKept(record, serdes, generic));
            }
        }
    }

    private static void assertEventIsKept(JsonNode record, EventSerdes serdes, ConfluentAvroDeserializer generic)
            throws IOException {
        String topic = record.get("topic").asText();
        boolean isAvro = record.has("avro");
        byte[] stored = isAvro ? record.get("avro").binaryValue() : Json.bytes(record.get("json"));
        var event = serdes.deserializer().deserialize(topic, stored);
        byte[] written = serdes.serializer().serialize(topic, event);
        if (isAvro) {
            assertKept(topic, Json.tree(generic.deserialize(topic, stored).toString()),
                    Json.tree(generic.deserialize(topic, written).toString()));
        } else {
            assertKept(topic, record.get("json"), tree(written));
        }
        if (event instanceof PolicyRecord policy) {
            var read = PolicyJson.read(policy.revision(), policy.content());
            assertThat(PolicyJson.revised(read).revision()).as("an unchanged file keeps its revision")
                    .isEqualTo(policy.revision());
            var parts = PolicyJson.records(read, policy.publishedBy());
            assertKept("policy", Json.tree(policy.content()), Json.tree(parts.getFirst().content()));
        }
    }

    @ParameterizedTest
    @MethodSource(BASELINES)
    void everyRowOfStateOpensWhole(Path release) throws IOException {
        assertThat(read(release, "topics")).filteredOn(StoredSampleTest::isState).isNotEmpty().allSatisfy(row -> {
            String key = row.get("key").asText();
            var value = StateJson.read(typeOfRow(row.get("topic").asText(), key), Json.bytes(row.get("json")));
            assertKept(key, row.get("json"), tree(StateJson.write(value)));
        });
    }

    private static boolean isState(JsonNode record) {
        return record.get("topic").asText().endsWith("-changelog");
    }

    private static Class<?> typeOfRow(String topic, String key) {
        if (key.equals(PolicyInForce.KEY)) {
            return Tick.PolicyPointer.class;
        }
        if (key.startsWith("position:")) {
            return InputPosition.class;
        }
        Map<String, Tables> stores = Map.of(Changelogs.health(TOPICS).name(),
                new ClusterHealth(new ClusterId("any")).tables(), Changelogs.decision(TOPICS).name(),
                new DecisionState(_ -> 0).tables(), Changelogs.alert(TOPICS).name(), new AlertState(_ -> 0).tables(),
                Changelogs.notifications(TOPICS).name(), new NotificationState().tables());
        // In HEALTH, the cluster comes before the table.
        String name = key.split("/", -1)[topic.equals(Changelogs.health(TOPICS).name()) ? 1 : 0];
        return stores.get(topic)
                .all()
                .stream()
                .filter(table -> table.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no table reads " + key + " of " + topic))
                .type();
    }

    @ParameterizedTest
    @MethodSource(BASELINES)
    void everyDocumentOfReplicationOpensWhole(Path release) throws IOException {
        var documents = read(release, "replication");
        assertThat(documents).map(StoredSampleTest::kindOf).contains("registry", "position", "report", "unreplicated");
        assertThat(documents).allSatisfy(document -> {
            String kind = kindOf(document);
            var value = StoredJson.read(Json.bytes(document.get("_source")), StoredJson.TYPES.get(kind), kind);
            assertKept(kind, document.get("_source"), tree(StoredJson.write(value)));
        });
    }

    private static String kindOf(JsonNode document) {
        if (document.get("_index").asText().equals(Registry.UNREPLICATED)) {
            return "unreplicated";
        }
        if (document.get("_id").asText().startsWith("whole-")) {
            return "partial";
        }
        return switch (document.get("_id").asText()) {
            case "registry" -> "registry";
            case "services" -> "owners";
            case "report-shop" -> "report";
            default -> "position";
        };
    }

    /** This version may add fields. */
    private static void assertKept(String path, JsonNode stored, JsonNode written) {
        if (stored.isObject()) {
            stored.forEachEntry((name, value) -> assertKept(path + "." + name, value, written.path(name)));
        } else if (stored.isArray()) {
            assertThat(written).as(path).hasSize(stored.size());
            for (int at = 0; at < stored.size(); at++) {
                assertKept(path + "[" + at + "]", stored.get(at), written.path(at));
            }
        } else {
            assertThat(written.toString()).as(path).isEqualTo(stored.toString());
        }
    }

    private static List<JsonNode> read(Path release, String name) throws IOException {
        return Files.readAllLines(release.resolve("sample/" + name + ".ndjson")).stream().map(Json::tree).toList();
    }

    private static JsonNode tree(byte[] json) {
        return Json.tree(new String(json, UTF_8));
    }
}
