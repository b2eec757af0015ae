package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PreparedRequestTest {
    private static final String SEARCH = "\n{\"query\":{\"term\":{\"allow_no_indices\":true}}}\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|',
            textBlock = """
                    /_msearch          | {"index":"logs-*"}         | ?allow_no_indices=false | {"index":"logs-*"}
                    /_msearch          | {"allow_no_indices": true} | ?allow_no_indices=false | {"allow_no_indices": false}
                    /_msearch/template | {"allow_no_indices":true}  | ''                      | {"allow_no_indices":false}
                    /_msearch/template | { }                        | ''                      | {"allow_no_indices":false}
                    /_msearch/template | ''                         | ''                      | {"allow_no_indices":false}
                    /_msearch/template | {"index":"a*"}             | ''                      | {"allow_no_indices":false,"index":"a*"}
                    """)
    void eachSearchOfAMultiSearchThatFallsBackRequiresItsIndices(String path, String header, String query,
            String sent) {
        var request = new PreparedRequest("POST", path, new TreeMap<>(), List.of(),
                (header + SEARCH).repeat(2).getBytes(UTF_8)).forFallback(RequestKind.SEARCH);

        assertThat(request.pathAndQuery()).isEqualTo(path + query);
        assertThat(request.body()).asString(UTF_8).isEqualTo((sent + SEARCH).repeat(2));
    }
}
