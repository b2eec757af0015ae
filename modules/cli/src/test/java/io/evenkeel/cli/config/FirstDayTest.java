package io.evenkeel.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.server.config.ConfigFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What would fail only in a failover is refused when the file is read. */
class FirstDayTest {

    private static final String FILE = """
            kafka: {bootstrapServers: "127.0.0.1:1"}
            schemaRegistry: {url: "http://127.0.0.1:1"}
            vantages: [{name: a, zone: a}]
            clusters: [{id: a, seeds: ["http://a:9200"]}, {id: b, seeds: ["http://b:9200"]}]
            services: [{name: search, primary: a, standby: b, dns: {strategy: health-check, healthCheckId: h,
              hostedZoneId: Z1, recordName: es.example.com}}]
            """;

    @TempDir
    Path folder;

    @Test
    void aHealthCheckNeedsItsRecordsUnlessTheFileSaysNotToCheckThem() {
        String bare = FILE.substring(0, FILE.indexOf("healthCheckId")) + "healthCheckId: h%s}}]";

        assertThatThrownBy(() -> ConfigFile.parse("test.yaml", bare.formatted("")))
                .hasMessageContainingAll("hostedZoneId: is missing", "recordName: is missing");
        assertThat(ConfigFile.parse("test.yaml", bare.formatted(", checkRecords: false")).services()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "strategy: health-check, | role: r, | strategy: must be cloudwatch-alarm or health-check. cloudwatch-alarm also",
            "health-check | weighted | health-check is faster, but needs the API of Route 53 in us-east-1",
            "//a:9200 | //app_es_1:9200 | must not have an underscore",
            "id: a, | id: a, caCertificate: OWN_FILE, | contains no certificate",
            "id: a, | id: a, clientCertificate: OWN_FILE, | clientKey: is missing"})
    void checkConfigNamesTheReason(String right, String wrong, String reason) throws IOException {
        var file = folder.resolve("evenkeel.yaml");
        Files.writeString(file, FILE.replace(right, wrong.replace("OWN_FILE", file.toString())));
        var printed = new StringWriter();

        int exit = Evenkeel.commandLine()
                .setErr(new PrintWriter(printed, true))
                .execute("config", "check", "--config", file.toString());

        assertThat(printed.toString()).contains(reason);
        assertThat(exit).isEqualTo(2);
    }
}
