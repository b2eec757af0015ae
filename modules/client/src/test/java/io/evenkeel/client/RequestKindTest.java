package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequestKindTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /_search          | {"query":{"match":{"name":"pit"}}}           | SEARCH
            /_search          | {"query":{"term":{"pit":{"value":"a"}}}}     | SEARCH
            /_search          | {"size":1, "pit" : { "id":"a"}}              | READ
            /_msearch         | {}{"pit":{"keep_alive":"1m","id":"a"}}       | READ
            /_search/template | {"source":"{\\"pit\\":{\\"id\\":\\"a\\"}}"} | READ
            """)
    void aPointInTimeKeepsASearchOnItsCluster(String path, String body, RequestKind kind) {
        var request =
                new PreparedRequest("POST", path, new TreeMap<>(), List.of(), body.getBytes(StandardCharsets.UTF_8));

        assertThat(RequestKind.of(request)).isEqualTo(kind);
    }
}
