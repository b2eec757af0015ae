package io.evenkeel.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.operator.OperatorOverride.Kind;
import io.evenkeel.testkit.elasticsearch.ListedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ArmUnlistedIndicesTest {

    private static final String INDICES = """
            indices:
                - {name: 'shop-*,-scratch*', syncedBy: replication}
                - {name: products, syncedBy: queue}
            """;

    @TempDir
    private Path directory;
    @AutoClose
    private final ListedCluster primary = new ListedCluster();
    @AutoClose
    private final ListedCluster standby = new ListedCluster();
    @AutoClose
    private InMemoryPipeline pipeline;

    @BeforeEach
    void start() throws IOException {
        primary.add("shop-1", 5).add("scratch", 5).add("products-2", 5, "products").add("empty", 0).add(".own", 5);
        pipeline = new InMemoryPipeline(directory, """
                clusters:
                %s
                services:
                  - name: shop
                    primary: primary
                    standby: standby
                    dns: {strategy: health-check, healthCheckId: h, checkRecords: false}
                    %s""".formatted(item("primary", primary) + item("standby", standby), INDICES));
    }

    private static String item(String id, ListedCluster cluster) {
        return FakeAgent.clusterItem(id, 1).replace("http://127.0.0.1:1", cluster.url());
    }

    private String arm(int exit, String words) {
        return pipeline.call(exit, "arm " + words + " --reason r");
    }

    private void edit(String text, String instead) throws IOException {
        Files.writeString(pipeline.file(), Files.readString(pipeline.file()).replace(text, instead));
    }

    @Test
    void listedExcludedAndEmptyIndicesAreNoReasonToRefuse() {
        assertThat(arm(0, "shop")).contains("is armed").doesNotContain("indices");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "shop failover --for 1h", "primary", "'*'", "'*' failover"})
    void anUnlistedIndexWithDocumentsNeedsForce(String words) {
        primary.add("reviews", 1);

        assertThat(arm(2, words)).contains("nothing is armed", "- {name: 'reviews', syncedBy: replication}", "--force");
        assertThat(pipeline.fleet().overrides().of(Kind.ARM)).isEmpty();
        assertThat(arm(0, words + " --force")).contains("is armed");
    }

    @Test
    void thePrintedLinesAreEnoughAndSelectNothingThatIsListed() throws IOException {
        primary.add("logs-2027.01.04", 1).add("logs-2027.01.05", 1).add("products-1", 1).add("a+b", 1);
        // Only the generations of Elasticsearch have a date in their names.
        primary.addDataStream("events", "2027.01.05-000001", 1)
                .addDataStream("traces", "000001", 1)
                .addDataStream("quiet", "000001", 0);

        var lines = arm(2, "shop").lines().filter(line -> line.startsWith("  - ")).toList();
        assertThat(lines).containsExactly("  - {name: 'a*b', syncedBy: replication}",
                "  - {name: 'events', syncedBy: external, timeField: '@timestamp'}",
                "  - {name: 'logs-*', syncedBy: replication}", "  - {name: 'products-1', syncedBy: replication}",
                "  - {name: 'traces', syncedBy: replication}");

        edit(INDICES, INDICES + String.join("\n", lines).indent(2));
        arm(0, "shop");
    }

    @Test
    void armingReplacementsOrAServiceWithoutDataChecksIsNotRefused() throws IOException {
        primary.add("reviews", 1);
        arm(0, "primary replace");

        edit(INDICES, "checkData: false");
        arm(0, "shop");
    }

    @Test
    void endingADisarmIsNeverRefused() {
        primary.add("reviews", 1);
        pipeline.call(0, "disarm shop --reason r");
        arm(2, "'*'");
        arm(0, "shop --id " + pipeline.fleet().overrides().of(Kind.DISARM).getFirst().id());

        pipeline.call(0, "disarm shop --reason r");
        assertThat(arm(0, "shop")).contains("warning: primary has indices with documents", "is armed");
        assertThat(pipeline.fleet().overrides().of(Kind.DISARM)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/_cluster", "/_nodes"})
    void aClusterThatCannotBeReadOnlyWarns(String path) {
        primary.add("reviews", 1).dropRequests(path);

        assertThat(arm(0, "shop")).contains("the indices of primary cannot be listed", "is armed");
    }

    @Test
    void aSeedThatIsDownDoesNotSkipTheCheck() throws IOException {
        primary.add("reviews", 1);
        try (var broken = new ListedCluster()) {
            broken.dropRequests("/");
            edit('"' + primary.url() + '"', '"' + broken.url() + "\", \"" + primary.url() + '"');

            arm(2, "shop");
        }
    }

    @Test
    void aFailedClusterOnlyWarns() {
        primary.add("reviews", 1);
        var agent = pipeline.agent();
        List.of("primary", "standby").forEach(agent::findCluster);
        pipeline.pass(Duration.ofSeconds(10));
        agent.reportCluster("primary", false);
        pipeline.pass(Duration.ofSeconds(8));

        assertThat(arm(0, "shop failover --for 1h")).contains("primary is FAILED", "is armed");
    }

    @Test
    void onlyTheActiveClusterCounts() {
        primary.add("reviews", 1);
        pipeline.checkTraffic("shop", "standby");
        pipeline.pass(Duration.ofSeconds(2));
        arm(0, "shop");

        standby.add("ratings", 1);
        assertThat(arm(2, "shop")).contains("standby has indices", "ratings");
    }
}
