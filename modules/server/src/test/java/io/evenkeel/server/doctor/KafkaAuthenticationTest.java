package io.evenkeel.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.server.config.ConfigFile;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KafkaAuthenticationTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                       | WARNING
            security.protocol: PLAINTEXT, ssl.keystore.location: a   | WARNING
            security.protocol: SSL, ssl.truststore.location: a       | WARNING
            producer.security.protocol: SASL_SSL                     | WARNING
            security.protocol: SSL, ssl.keystore.location: a         | OK
            security.protocol: SSL, ssl.keystore.key: a              | OK
            security.protocol: SASL_SSL                              | OK
            security.protocol: sasl_plaintext                        | OK
            """)
    void itWarnsUnlessKafkaClientsHaveSaslOrACertificate(String properties, Finding.Level level) {
        var config = ConfigFile.parse("test.yaml", """
                kafka: {bootstrapServers: "kafka:9092", properties: {%s}}
                schemaRegistry: {url: "http://registry:8081"}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ["http://es-1:9200"]}]
                """.formatted(properties), _ -> Optional.empty());

        assertThat(KafkaAuthentication.check(config).level()).isEqualTo(level);
    }
}
