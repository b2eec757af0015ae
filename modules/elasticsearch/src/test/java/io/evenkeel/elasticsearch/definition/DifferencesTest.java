package io.evenkeel.elasticsearch.definition;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.testing.TestJson;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DifferencesTest {

    private final List<DefinitionDifference> found = new ArrayList<>();
    private final Differences differences = new Differences("shop", found);

    private static JsonNode json(String text) {
        return TestJson.tree(text.replace('\'', '"'));
    }

    private void compareMappings(String primary, String standby) {
        differences.compareMapping("mappings", Canonical.mapping(json(primary)), Canonical.mapping(json(standby)),
                false);
    }

    @Test
    void theDefaultsOfTwoVersionsAreNoDifference() {
        compareMappings(
                "{'dynamic': 'true', '_meta': {'v': 1}, 'properties': {'v': {'type': 'dense_vector', 'index_options': {'type': 'int8_hnsw', 'm': 16}}}}",
                "{'properties': {'v': {'type': 'dense_vector', 'index_options': {'type': 'bbq_hnsw', 'rescore_vector': {'oversample': 3}}}}}");
        differences.compare("settings", Canonical.settings(
                json("{'max_result_window': '10000', 'number_of_replicas': '2', 'query': {'default_field': ['*']}}")),
                Canonical.settings(json(
                        "{'routing': {'allocation': {'require': {'zone': 'a'}}}, 'replication': {'type': 'DOCUMENT'}}")));

        assertThat(found).isEmpty();
    }

    @Test
    void onlyAnotherTypeBreaksSearches() {
        compareMappings(
                "{'properties': {'a': {'properties': {'b': {'type': 'long'}}}, 'type': {'type': 'text', 'analyzer': 'german'}}}",
                "{'properties': {'a': {'type': 'text'}, 'type': {'type': 'text'}}}");

        assertThat(found).containsExactly(
                new DefinitionDifference("shop", "mappings.properties.a.type", "object", "text", true),
                new DefinitionDifference("shop", "mappings.properties.type.analyzer", "german", null, false));
    }

    @Test
    void aLongValueShowsWhereItDiffers() {
        differences.compareCode("scripts.rank", json("{'source': '%s + 1'}".formatted("x".repeat(500))),
                json("{'source': '%s + 2'}".formatted("x".repeat(500))));

        assertThat(found.getFirst().primary()).startsWith("...").endsWith("x + 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'processors': [{'set': {'field': 'api_key', 'value': 'hunter2'}}]}",
            "{'processors': [{'fingerprint': {'salt': 'hunter2'}}, {}]}"})
    void aSecretInAPipelineIsHidden(String pipeline) {
        differences.compareCode("pipelines.p", json(pipeline),
                json("{'processors': [{'set': {'field': 'api_key', 'value': 'other'}}]}"));

        assertThat(found).isNotEmpty().asString().doesNotContain("hunter2");
    }
}
