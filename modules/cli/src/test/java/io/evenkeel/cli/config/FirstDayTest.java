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

    private static final String FILE =
            """
                    kafka: {bootstrapServers: "127.0.0.1:1"}
                    schemaRegistry: {url: "http://127.0.0.1:1"}
                    vantages: [{name: a, zone: a}]
                    clusters: [{id: a, seeds: ["http://a:9200"]}, {id: b, seeds: ["http://b:9200"]}]
                    services: [{name: search, primary: a, standby: b, checkData: false, dns: {strategy: health-check, healthCheckId: h,
                      hostedZoneId: Z1, recordName: es.example.com}}]
                    """;

    @TempDir
    Path directory;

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
            "checkData: false, | '' | nothing checks that b has the data. Add indices",
            "checkData: false, | checkData: false, indices: [{name: a, syncedBy: external, timeField: at}], | checkData: must not be false",
            "id: a, | id: a, sigv4: {region: us-east-1}, | needs the endpoint of the domain as the only address",
            "id: a, | id: a, sigv4: {}, | must name the Region of the domain",
            "seeds: [\"http://a:9200\"] | endpoint: \"http://a\", autoScalingGroups: [g] | no node is watched or replaced",
            "//a:9200 | //app_es_1:9200 | must not have an underscore",
            "id: a, | id: a, caCertificate: OWN_FILE, | contains no certificate",
            "id: a, | id: a, clientCertificate: OWN_FILE, | clientKey: is missing"})
    void checkConfigNamesTheReason(String right, String wrong, String reason) throws IOException {
        assertThat(call(2, FILE.replace(right, wrong.replace("OWN_FILE", "DIR/evenkeel.yaml")), "config check"))
                .contains(reason);
    }

    @Test
    void checkConfigListsEachSecretThatAProcessWouldRefuse() throws IOException {
        Files.writeString(directory.resolve("short"), "12345");
        Files.writeString(directory.resolve("long"), "k".repeat(32));
        String text =
                """
                        kafka: {bootstrapServers: "127.0.0.1:1", signingKey: {file: DIR/short}}
                        schemaRegistry: {url: "http://127.0.0.1:1"}
                        vantages: [{name: a, zone: a, signingKey: {file: DIR/long}}, {name: b, zone: b, signingKey: {file: DIR/long}},
                          {name: c, zone: c, signingKey: {file: DIR/absent}}]
                        clusters: [{id: a, seeds: ["http://a:9200"]}]
                        api: {tokens: [{name: ann, token: {file: DIR/short}}], proxy: {secret: {file: DIR/short}, groups: {act: [sre]}}}
                        """;

        assertThat(call(2, text, "config check"))
                .contains("signingKey of run must have at least 32", "vantage a and vantage b must not have the same",
                        "the token of ann", "api.proxy.secret (file ",
                        "not checked: file " + directory.resolve("absent"))
                .doesNotContain("is valid");
        Files.delete(directory.resolve("short"));
        assertThat(call(0, text.replaceFirst("DIR/long", "DIR/absent"), "config check")).contains("not checked",
                "is valid");
    }

    @Test
    void anEmptySecretIsAnError() throws IOException {
        Files.writeString(directory.resolve("empty"), "\n");

        assertThat(call(2, FILE + "api: {tokens: [{name: ann, token: {file: DIR/empty}}]}", "config check"))
                .contains(directory.resolve("empty") + " is empty");
    }

    @Test
    void noTokenHasTheNameOfEvenkeel() throws IOException {
        assertThat(call(2, FILE + "api: {tokens: [{name: Evenkeel, token: {env: A}}]}", "config check"))
                .contains("api.tokens[0].name: must not be 'Evenkeel'");
    }

    @Test
    void aclsAreOnlyPrintedForAConfiguredVantage() throws IOException {
        assertThat(call(0, FILE, "kafka acls --role agent --vantage a")).contains("User:agent-a");
        assertThat(call(2, FILE, "kafka acls --role agent --vantage typo"))
                .contains("there is no vantage 'typo'", "There are: a")
                .doesNotContain("User:");
    }

    /** The Terraform module reports standard error as the reason why it refuses a change. */
    @Test
    void aSecretThatCannotBeCheckedIsNotAmongTheErrors() throws IOException {
        Files.writeString(directory.resolve("short"), "12345");
        String tokens =
                "api: {tokens: [{name: ann, token: {file: DIR/short}}, {name: bob, token: {file: DIR/absent}}]}";
        var file = Files.writeString(directory.resolve("evenkeel.yaml"),
                FILE + tokens.replace("DIR", directory.toString()));
        var out = new StringWriter();
        var errors = new StringWriter();

        Evenkeel.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(errors, true))
                .execute("config", "check", "--config", file.toString());

        assertThat(out.toString()).contains("absent");
        assertThat(errors.toString()).contains("short").doesNotContain("absent");
    }

    private String call(int exit, String config, String line) throws IOException {
        var file = Files.writeString(directory.resolve("evenkeel.yaml"), config.replace("DIR", directory.toString()));
        var printed = new StringWriter();
        var out = new PrintWriter(printed, true);
        int code = Evenkeel.commandLine().setOut(out).setErr(out).execute((line + " --config " + file).split(" ", -1));
        assertThat(code).as("%s", printed).isEqualTo(exit);
        return printed.toString();
    }
}
