package io.evenkeel.server.baseline;

import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.events.registry.SchemaRegistration;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** {@code schemas/asyncapi.yaml} describes the public topics as they are. The part {@code asyncapi} validates it. */
final class AsyncApiTest {

    private static final Path SCHEMAS = Path.of("../../schemas");
    private static final Topics TOPICS = new Topics();

    @Test
    void eachPublicTopicIsAChannelWithTheSchemasOfItsSubjects() throws IOException {
        JsonNode document =
                new ObjectMapper().valueToTree(new Yaml().load(Files.readString(SCHEMAS.resolve("asyncapi.yaml"))));
        var described = new TreeMap<String, List<String>>();
        for (var channel : document.get("channels")) {
            var files = channel.get("messages").findValuesAsText("$ref");
            described.put(channel.get("address").asText(), files.stream().sorted().toList());
        }
        var actual = new TreeMap<String, List<String>>();
        TOPICS.forSubscribers().forEach(topic -> actual.put(topic.name(), List.copyOf(schemasOf(topic).keySet())));

        assertThat(described).isEqualTo(actual);
    }

    @Test
    void theCompleteSchemasAreThoseThatEvenkeelRegisters() throws IOException {
        for (var topic : TOPICS.forSubscribers()) {
            for (var schema : schemasOf(topic).entrySet()) {
                var file = SCHEMAS.resolve(schema.getKey());
                if (Boolean.getBoolean("golden.write")) {
                    Files.writeString(file, schema.getValue() + "\n");
                }
                assertThat(file).as("%s; -Dgolden.write=true overwrites it", file).hasContent(schema.getValue());
            }
        }
    }

    /** Returns the complete schemas of a topic, by the name of their file. */
    private static Map<String, String> schemasOf(TopicSpec<?> topic) {
        var schemas = new TreeMap<String, String>();
        try (var registry = RegistryClient.of(Map.of("schema.registry.url", "http://127.0.0.1:1"))) {
            new SchemaRegistration(registry, TOPICS, false).schemas().forEach((subject, text) -> {
                if (subject.startsWith(topic.name() + "-")) {
                    schemas.put("complete/" + Json.tree(text).get("name").asText() + ".avsc", text);
                }
            });
        }
        return schemas;
    }
}
