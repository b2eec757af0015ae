package io.evenkeel.server.config;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No setting sends the credentials of an https URL to an http URL. */
final class MixedSchemesTest {

    private static final String SECURED = "seeds: ['https://a:9200']";

    private static void parse(String primary, String rest) {
        var _ = ConfigFile.parse("test.yaml", """
                kafka: {bootstrapServers: "kafka:9092"}
                schemaRegistry: {url: "http://registry:8081"}
                vantages: [{name: a, zone: a}]
                clusters:
                  - {id: primary, apiKey: {file: key}, %s}
                  - {id: standby, seeds: ["http://standby:9200"]}
                services:
                  - {name: search, primary: primary, standby: standby, checkData: false,
                     dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}
                %s
                """.formatted(primary, rest), _ -> Optional.empty());
    }

    private static void assertRefused(String primary, String rest, String key) {
        assertThatThrownBy(() -> parse(primary, rest)).isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(key, "clear text");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            seeds: ['https://a:9200', 'http://b:9200']                            | seeds
            seeds: ['https://a:9200'], nodes: [{name: b, url: 'http://b:9200'}]   | nodes
            seeds: ['https://a:9200'], endpoint: 'http://lb:9200'                 | endpoint
            """)
    void aClusterWithHttpsNodesHasNoHttpUrl(String primary, String key) {
        assertRefused(primary, "", key);
    }

    @Test
    void theUrlsOfTheWriterHaveOneScheme() {
        assertRefused(SECURED, "writer: {clusters: {primary: {urls: ['https://a:9200', 'http://b:9200']}}}", "urls");
    }

    @Test
    void theCredentialsOfDrillsAreNotSharedBetweenHttpsAndHttp() {
        assertRefused(SECURED, "drills: {clusters: [primary], user: drill, password: {file: drill}}", "drills");
        assertThatNoException().isThrownBy(() -> parse(SECURED, "drills: {clusters: [primary]}"));
    }

    @Test
    void aLoadBalancerMayTerminateTlsForHttpNodes() {
        assertThatNoException().isThrownBy(() -> parse("seeds: ['http://a:9200'], endpoint: 'https://lb'", ""));
    }
}
