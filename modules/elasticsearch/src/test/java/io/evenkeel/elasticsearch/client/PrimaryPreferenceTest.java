package io.evenkeel.elasticsearch.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.testing.TestJson;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PrimaryPreferenceTest {

    private final PrimaryPreference primaries = new PrimaryPreference();
    private final List<String> sent = new ArrayList<>();

    private String search(String path, String onPrimary) {
        return primaries.search(path, each -> {
            sent.add(each);
            return each.contains("_primary") ? onPrimary : "{}";
        }, TestJson::tree);
    }

    @ParameterizedTest
    @CsvSource({"/a/_search?b=c, &preference=_primary", "/a/_search?preference=_shards:12, %7C_primary",
            "/a/_search?preference=_shards:12%7C_only_nodes:x, ''", "/_search?b=c, ''"})
    void aSearchGoesToThePrimariesUnlessItHasChosenACopy(String path, String added) {
        search(path, "{}");

        assertThat(sent).containsExactly(path + added);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"error\": {\"reason\": \"no Preference for [_primary]\"}}",
            "{\"error\": {\"type\": \"preference_based_search_not_allowed_exception\"}}"})
    void aClusterThatRejectsThePreferenceIsNotAskedAgainAtOnce(String rejection) {
        assertThat(search("/a/_search?b", rejection)).isEqualTo("{}");
        search("/a/_search?c", rejection);

        assertThat(sent).containsExactly("/a/_search?b&preference=_primary", "/a/_search?b", "/a/_search?c");
    }

    @Test
    void aFailedPrimaryIsNotReplacedByAReplica() {
        String failure = "{\"error\": {\"type\": \"search_phase_execution_exception\"}}";

        assertThat(search("/a/_search?b", failure)).isEqualTo(failure);
    }
}
