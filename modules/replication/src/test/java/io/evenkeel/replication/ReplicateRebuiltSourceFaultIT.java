package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.testing.Logs;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each field type in an index that rebuilds its {@code _source}. A type that the engine lacks is left out. */
@Tag("long")
@Tag("replication")
@Tag("on-opensearch-3")
@Tag("on-whole-opensearch")
@Tag("on-elasticsearch-8")
final class ReplicateRebuiltSourceFaultIT extends ShopFixture {

    /**
     * Each line has the mapping of the field {@code f}, its values, and the text of a query. A star marks a refusal,
     * and a plus one that applies only to OpenSearch.
     */
    private static final String CASES =
            """
                    'type': 'keyword' | 'b'; ['b', 'a', 'b']; ''; 12; null; [] | a
                    'type': 'keyword', 'ignore_above': 3 | 'abc'; 'abcdef'; ['abcdef', 'a', 'uvwxyz'] | abc
                    'type': 'keyword', 'null_value': 'none' | null; ['a', null] | none
                    'type': 'keyword', 'normalizer': 'lowercase' | 'Abc'; ['B', 'a'] | abc
                    'type': 'keyword', 'doc_values': false, 'store': true | ['b', 'a'] | a
                    'type': 'keyword', 'fields': {'t': {'type': 'text'}} | ['b c', 'a b'] | b
                    *'type': 'keyword', 'normalizer': 'lowercase', 'fields': {'raw': {'type': 'keyword'}} | 'Abc' | Abc
                    'type': 'text' | 'Quick fox'; ['b c', 'a b'] | fox
                    'type': 'text', 'fields': {'k': {'type': 'keyword', 'ignore_above': 5}} | 'Quick fox'; ['b c', 'a b', 'long enough'] | fox
                    +'type': 'match_only_text' | 'Quick fox'; ['b', 'a'] | fox
                    'type': 'wildcard' | 'abc'; ['b', 'a'] | abc
                    'type': 'constant_keyword', 'value': 'a' | 'a' | a
                    'type': 'boolean' | true; 'false'; [true, false, true] | true
                    'type': 'binary', 'doc_values': true | 'YWJj'; ['Yg==', 'YQ=='] |
                    'type': 'long' | 1; '2'; 3.7; [3, 1, 3]; 9223372036854775807 | 3
                    +'type': 'long', 'ignore_malformed': true | 1; 'many'; ['few', 2] | 2
                    'type': 'long', 'null_value': 7 | null; [1, null] | 7
                    *'type': 'long', 'fields': {'k': {'type': 'keyword'}} | 3.7; '007' | 007
                    'type': 'integer' | -1; [2, 1] | 1
                    'type': 'short' | -1; [2, 1] | 1
                    'type': 'byte' | -1; [2, 1] | 1
                    'type': 'unsigned_long' | 18446744073709551615; [2, 1] | 1
                    'type': 'double' | 1.10; 0.1234567890123456789; -0.0; 1e300; [2, 1] | 1.1
                    'type': 'float' | 1.10; 0.1234567890123456789; 16777217; [2, 1] | 1.1
                    'type': 'half_float' | 1.10; 0.12345; 2049; 0.3 | 0.3
                    'type': 'scaled_float', 'scaling_factor': 3 | 1.10; 0.12345; 100000.5; -0.7 | 1
                    'type': 'date' | '2027-01-01'; '2027-01-01T10:00:00.123456+02:00'; 1798761600000; ['2027-02-01', '2027-01-01'] | 2027-01-01
                    'type': 'date', 'format': 'epoch_second' | 1798761600; '1798761600.5' | 1798761600
                    *'type': 'date', 'format': 'yyyy-MM-dd||strict_date_optional_time' | '2027-01-01T10:00:00Z' | 2027-01-01T10:00:00Z
                    *'type': 'date', 'format': 'dd/MMM/yy HH:mm' | '01/Jan/27 10:00' | 01/Jan/27 10:00
                    +'type': 'date', 'ignore_malformed': true | 'soon'; '2027-01-01' | 2027-01-01
                    *'type': 'date', 'copy_to': 'other' | '2027-01-01' | 2027-01-01
                    +'type': 'date_nanos' | '2027-01-01T10:00:00.123456789Z' | 2027-01-01T10:00:00.123456789Z
                    'type': 'ip' | '10.0.0.1'; '2001:db8:0:0:0:0:0:1'; '::ffff:10.0.0.2'; ['10.0.0.9', '10.0.0.1'] | 10.0.0.1
                    'type': 'geo_point' | {'lat': 52.1, 'lon': 13.3}; [13.3, -52.1]; '41.12,-71.34'; 'drm3btev3e86'; [[180, 90], [-180, -90]] |
                    'type': 'integer_range' | {'gt': 1, 'lt': 5}; {'gte': 3} | 3
                    'type': 'long_range' | {'gt': 1, 'lt': 5}; {'lte': 3} | 3
                    'type': 'float_range' | {'gt': 1.1, 'lt': 5.5} | 3
                    'type': 'double_range' | {'gt': 1.1, 'lt': 5.5} | 3
                    'type': 'date_range' | {'gt': '2027-01-01', 'lt': '2027-02-01'} | 2027-01-15
                    'type': 'ip_range' | '10.0.0.0/24'; {'gt': '10.0.0.1'} | 10.0.0.5
                    'type': 'flattened' | {'a': {'b': ['y', 'x']}, 'c': 1}; {'a.b': 'x'} | x
                    'type': 'dense_vector', 'dims': 2 | [0.1, 0.7] |
                    'type': 'sparse_vector' | {'a': 0.123456, 'b': 2} |
                    'type': 'completion' | 'abc' |
                    'properties': {'a': {'type': 'keyword'}} | {'a': 'x'}; [{'a': 'y'}, {'a': 'x'}]; {} | x
                    'type': 'nested', 'properties': {'a': {'type': 'keyword'}} | [{'a': 'y'}, {'a': ['z', 'x']}] | x
                    'type': 'passthrough', 'priority': 1, 'properties': {'a': {'type': 'keyword'}} | {'a': 'x'} | x
                    'enabled': false | {'b': 1, 'a': [2, 1]} |
                    'dynamic': false, 'properties': {} | {'b': 1, 'a': [2, 1]} |
                    *'type': 'geo_shape' | 'POINT (13.3 52.1)' |
                    *'type': 'rank_feature' | 0.123 |
                    """;

    static Stream<String> modes() {
        return TwoClusters.shared().engine(PRIMARY).isOpenSearch()
                ? Stream.of("'derived_source.enabled': true")
                : Stream.of("'mapping.source.mode': 'synthetic'", "'mode': 'logsdb'");
    }

    @ParameterizedTest
    @MethodSource("modes")
    void eachFieldTypeIsCopiedExactlyOrRefusedByName(String mode) {
        var accepted = new TreeMap<String, String[]>();
        for (String line : CASES.replaceAll("(?m)^\\+", mode.contains("derived") ? "*" : "").lines().toList()) {
            String index = shop.name + "-" + (100 + accepted.size());
            String[] parts = line.split(" \\|( |$)", -1);
            if (create(index, mode, parts[0].replace("*", ""), parts[1])) {
                accepted.put(index, parts);
            }
        }
        assertThat(accepted).hasSizeGreaterThan(20);

        replication.limit = Duration.ofMinutes(4);
        var status = replication.onceAfter(Duration.ZERO);

        var softly = new SoftAssertions();
        for (var index : status.indices()) {
            String[] parts = accepted.get(index.index());
            if (parts[0].startsWith("*") || index.failure() != null) {
                softly.assertThat(String.valueOf(index.failure()))
                        .as(parts[0])
                        .contains("UNSUPPORTED_INDEX", "field f ", "queue");
                softly.assertThat(parts[0]).as("%s", index.failure()).startsWith("*");
            } else {
                softly.assertThat(index.state()).as("%s: %s", parts[0], index).isEqualTo(IndexStatus.State.FOLLOWING);
                softly.assertThat(readAnswers(STANDBY, index.index(), parts[2]))
                        .as(parts[0])
                        .isEqualTo(readAnswers(PRIMARY, index.index(), parts[2]));
            }
        }
        softly.assertAll();
        assertThat(status.indices()).hasSameSizeAs(accepted.keySet());
    }

    private boolean create(String index, String mode, String mapping, String values) {
        var created = Indices.send(shop.url(PRIMARY), "PUT", "/" + index,
                shop.expand(
                        """
                                {'settings': {%s, 'number_of_replicas': 0}, 'mappings': {'properties': {'f': {%s}, 'other': {'type': 'keyword'},
                                 '%s': {'type': 'date'}}}}"""
                                .formatted(mode, mapping, Logs.TIMESTAMP)));
        if (created.statusCode() != 200) {
            assertThat(created.statusCode()).as(created.body()).isEqualTo(400);
            return false;
        }
        shop.bulk(PRIMARY, index, Stream.of(values.split("; ", -1))
                .map(value -> "{'index': {}}\n{'%s': '2027-01-01', 'f': %s}".formatted(Logs.TIMESTAMP, value)));
        return true;
    }

    /**
     * The documents, and what searches find through the index and through the doc values. An error is an answer too.
     */
    private List<Object> readAnswers(ClusterId cluster, String index, String text) {
        var answers = new ArrayList<Object>(List.of(shop.documents(cluster, index)));
        for (String request : List.of("'query': {'exists': {'field': 'f'}}",
                "'query': {'multi_match': {'query': '" + text + "', 'fields': ['f', 'f.*', 'other'], 'lenient': true}}",
                "'query': {'geo_bounding_box': {'f': {'top_left': [13.3, 52.1], 'bottom_right': [14, 0]}}}",
                "'docvalue_fields': ['f']", "'fields': ['f', 'f.*']")) {
            var response = Indices.send(shop.url(cluster), "POST", "/" + index + "/_search",
                    shop.expand("{'_source': false, " + request + "}"));
            var hits = new TreeMap<String, JsonNode>();
            Json.tree(response.body())
                    .at("/hits/hits")
                    .forEach(hit -> hits.put(hit.path("_id").asText(), hit.path("fields")));
            answers.add(response.statusCode() + " " + hits);
        }
        return answers;
    }
}
