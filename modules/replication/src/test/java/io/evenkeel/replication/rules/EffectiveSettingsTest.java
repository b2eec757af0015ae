package io.evenkeel.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.index.IndexVersion;
import io.evenkeel.events.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EffectiveSettingsTest {

    private static final int ELASTICSEARCH_8 = 8_536_000;
    private static final int ELASTICSEARCH_9 = 9_111_000;
    private static final int OPENSEARCH_2_11 = 2_110_099 ^ 1 << 27;
    private static final int OPENSEARCH_3 = 3_050_099 ^ 1 << 27;
    private static final String VECTOR = "{'properties': {'v': {'type': 'dense_vector'}}}";
    private static final String PINNED =
            "'mapping': {'exclude_source_vectors': 'false', 'nested_fields': {'limit': '50'}}";

    private static Definition index(int createdBy, String settings, String mapping) {
        return Definition.of(Json.tree("{'settings': {'index': {'version': {'created': '%d'}%s}}, 'mappings': %s}"
                .formatted(createdBy, settings.isEmpty() ? "" : ", " + settings, mapping)
                .replace('\'', '"')));
    }

    private static String create(Definition source, int target) {
        return EffectiveSettings.forNewCopy(source, new IndexVersion(target))
                .copiedSettings()
                .toString()
                .replace("\"", "");
    }

    @Test
    void aCopyInANewerVersionGetsTheOlderDefaults() {
        assertThat(create(index(ELASTICSEARCH_8, "", "{}"), ELASTICSEARCH_9)).contains("exclude_source_vectors:false",
                "nested_fields.limit:50", "nested_parents.limit:2147483647", "hnsw_filter_heuristic:fanout",
                "hnsw_enable_early_termination:false", "array_objects.limit:" + Long.MAX_VALUE);
        assertThat(create(index(OPENSEARCH_2_11, "'knn': 'true'", "{}"), OPENSEARCH_3)).isEqualTo(
                "{index.knn:true,index.knn.algo_param.ef_search:512,index.knn.derived_source.enabled:false}");
    }

    @Test
    void aCopyInAnOlderVersionGetsOnlySettingsThatItKnows() {
        assertThat(create(index(ELASTICSEARCH_9, "", "{}"), ELASTICSEARCH_8))
                .isEqualTo("{index.mapping.nested_fields.limit:100}");
        assertThat(create(index(ELASTICSEARCH_9, PINNED, "{}"), ELASTICSEARCH_8))
                .isEqualTo("{index.mapping.nested_fields.limit:50}");
        assertThat(create(index(OPENSEARCH_3, "'knn': 'true', 'knn.derived_source': {'enabled': 'true'}", "{}"),
                OPENSEARCH_2_11)).isEqualTo("{index.knn:true,index.knn.algo_param.ef_search:100}");
    }

    @Test
    void aCopyInTheSameVersionNeedsNoFurtherSetting() {
        assertThat(create(index(ELASTICSEARCH_9, "", VECTOR), ELASTICSEARCH_9)).isEqualTo("{}");
        assertThat(create(index(OPENSEARCH_2_11, "", "{}"), OPENSEARCH_3)).isEqualTo("{}");
    }

    @Test
    void aPrivateSettingOfTheEngineIsNotCopied() {
        assertThat(create(index(ELASTICSEARCH_9, "'mapping.pattern_text.disable_templating': 'true'", "{}"),
                ELASTICSEARCH_9)).isEqualTo("{}");
    }

    @Test
    void anExistingCopyGetsWhatCanChangeAndNeedsAResyncForTheRest() {
        var source = index(ELASTICSEARCH_8, "'sparse': 'true'", VECTOR);
        var copy = index(ELASTICSEARCH_9, "", VECTOR);

        assertThat(EffectiveSettings.forExistingCopy(source, copy).changesForClosed(copy).toString())
                .contains("nested_fields")
                .doesNotContain("exclude_source_vectors", "sparse");
        assertThat(EffectiveSettings.findCaveats(source, copy)).hasSize(2).allMatch(Caveat::needsResync);
    }

    @Test
    void hiddenVectorsMatterOnlyToAnIndexThatHasVectors() {
        assertThat(EffectiveSettings.findCaveats(index(ELASTICSEARCH_8, "", "{}"), index(ELASTICSEARCH_9, "", "{}")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1s, 1000ms, 0ms, ", "30s, 1s, 0ms, 30s", "1s, 30s, 0ms, 1s", "1s, 10s, 5s, ", "-1, 1s, 0ms, -1"})
    void aCopyNamesTheRefreshIntervalOfItsSourceIfItsClusterHasAnother(String source, String target, String minimum,
            String expected) {
        assertThat(new RefreshDefaults(source, "0ms").findForCopyIn(new RefreshDefaults(target, minimum)).orElse(null))
                .isEqualTo(expected);
    }
}
