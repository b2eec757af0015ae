package io.evenkeel.lab;

import static io.evenkeel.lab.StandaloneSite.LIMIT;
import static io.evenkeel.lab.StandaloneSite.countWrites;
import static io.evenkeel.lab.StandaloneSite.ids;
import static io.evenkeel.lab.StandaloneSite.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.status.AlertRow;
import io.evenkeel.admin.status.OverrideRow;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.elasticsearch.definition.Lifecycle;
import io.evenkeel.replication.cluster.StoredJson;
import io.evenkeel.replication.rules.Lifecycles;
import io.evenkeel.replication.rules.Seeds;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.receiver.LabPager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A released {@code evenkeel standalone} fills its data directory and the clusters. This version continues with them
 * during an outage, and then the released one takes over again. {@code .ci/full upgrade} builds the released version.
 */
@Tag("long")
@Tag("upgrade")
final class StandaloneUpgradeFaultIT {

    private final Path released = Path.of(System.getProperty("baseline.lib", ""));
    @AutoClose
    private StandaloneSite site;

    @Test
    void overridesIncidentsCopiesAndSavedWritesSurvive() throws IOException {
        site = new StandaloneSite("shop", released);
        site.start();
        site.awaitAlert(AlertName.RECORDS_LOST, _ -> true);
        site.succeed("arm shop failover --reason protect");
        failOverWithAnUnreplicatedWrite();
        Indices.call(site.standby.url(), "PUT", "/shop/_doc/external?version_type=external&version=1000", "{}");
        patiently().until(() -> ids(site.primary).contains("external"));
        site.succeed("hold shop --reason upgrade");
        site.standby.kill9();
        var outage = awaitOutageOfTheStandby();
        patiently().until(() -> pagesOf(outage).size() == 1);
        var overrides = site.status().overrides();
        assertThat(overrides).map(OverrideRow::kind)
                .containsExactlyInAnyOrder(OperatorOverride.Kind.ARM, OperatorOverride.Kind.HOLD);
        long copied = countWrites(site.primary);
        StoredSample.write(site, Path.of("target/sample"));

        restartWith(null);

        assertThat(awaitOutageOfTheStandby().since()).isEqualTo(outage.since());
        assertOverridesAre(overrides);
        patiently().during(Duration.ofSeconds(15)).until(() -> pagesOf(outage).size() == 1);
        site.standby.start();
        patiently().until(() -> site.run("rewind recover shop").output().contains("unknown"));
        site.succeed("rewind recover shop --index shop --doc-id unreplicated --apply --create");
        patiently().until(() -> ids(site.primary).contains("unreplicated"));
        assertThat(Indices.call(site.standby.url(), "GET", "/shop/_source/unreplicated", "")).isEqualTo("{\"n\":1}");
        patiently().until(
                () -> Indices.call(site.primary.url(), "GET", "/shop/_doc/external", "").contains("\"_version\":1000"));
        assertThat(countWrites(site.primary)).as("only the recovered write and a version were copied")
                .isEqualTo(copied + 2);
        patiently().until(() -> site.status().replications().getFirst().versioned().contains("shop"));

        assertThat(Indices.call(site.primary.url(), "GET", "/evenkeel-replication/_source/report-shop", ""))
                .as("the released version must read what only this one writes")
                .contains("\"names\"", "\"pendingAliases\"", "\"shortfalls\"", "\"versioned\"");
        Indices.call(site.standby.url(), "PUT", "/_ingest/pipeline/of-requests", "{\"processors\": []}");
        patiently().untilAsserted(
                () -> assertThat(Indices.call(site.primary.url(), "GET", "/evenkeel-replication/_source/registry", ""))
                        .contains("\"definitionSources\":{\"pipelines.of-requests\"", "\"cloneBlocks\""));
        assertThat(Indices.call(site.primary.url(), "GET", "/evenkeel-replication/_search?_source=false", ""))
                .contains("\"_id\":\"whole-");
        var saved = new UnreplicatedWrite("shop", "shop", Set.of(), "with-period", null, null, null, null, true,
                Instant.now(), null, null, Instant.EPOCH);
        Indices.call(site.primary.url(), "PUT", "/evenkeel-unreplicated/_doc/new?refresh=true",
                new String(StoredJson.write(saved), UTF_8));

        for (var cluster : List.of(site.primary, site.standby)) {
            patiently().until(() -> Indices.call(cluster.url(), "GET", "/evenkeel-canary/_source/standalone-shop", "")
                    .contains("evenkeel_generation"));
        }
        assertThat(StoredSample.readValues(site)).contains("\"peak\":{");
        StoredSample.write(site, Path.of("target/sample-of-this-version"));
        // The snapshot is of another cluster, so both versions must leave its record alone.
        String seeds = new String(
                StoredJson.write(
                        new Seeds(Map.of(), List.of(new Seeds.Leftover("gone", "seeds", UUID.randomUUID(), "shop")))),
                UTF_8);
        Indices.call(site.primary.url(), "PUT", "/evenkeel-replication/_doc/seeds", seeds);
        String lifecycles = new String(
                StoredJson.write(new Lifecycles(Map.of("logs", new Lifecycle(Lifecycle.Kind.ILM, "old", Map.of())))),
                UTF_8);
        Indices.call(site.primary.url(), "PUT", "/evenkeel-replication/_doc/lifecycles", lifecycles);
        restartWith(released);

        patiently().until(() -> site.run("rewind recover shop").output().contains("with-period"));
        Indices.call(site.standby.url(), "PUT", "/shop/_doc/after-rollback", "{}");
        patiently().until(() -> ids(site.primary).contains("after-rollback"));
        assertThat(countWrites(site.primary)).as("only the new write was copied").isEqualTo(copied + 3);
        assertOverridesAre(overrides);
        assertThat(Indices.call(site.primary.url(), "GET", "/evenkeel-replication/_source/seeds", "")).isEqualTo(seeds);
        assertThat(Indices.call(site.primary.url(), "GET", "/evenkeel-replication/_source/lifecycles", ""))
                .isEqualTo(lifecycles);
        assertThat(pagesOf(outage)).hasSize(1);
        assertThat(site.aws.journal().calls("UpdateHealthCheck")).hasSize(1);

        // The generation in the directory has survived the rollback, so the next upgrade sets no hold.
        String unchanged = Files.readString(site.file());
        Files.writeString(site.file(), unchanged.replace("decision: {", "decision: {rebuildWithin: 7m, "));
        restartWith(null);
        assertOverridesAre(overrides);
        patiently().until(() -> StoredSample.readValues(site).contains("\"rebuildWithin\":\"PT7M\""));
        rollBackWithAFence(unchanged);
        rollBackFromOwnKafka(unchanged);
    }

    /** The released version has no standalone process on another Kafka, so its {@code run} takes the topics over. */
    private void rollBackFromOwnKafka(String releasedFile) throws IOException {
        site.process().stop(Duration.ofSeconds(45));
        site.addOwnKafka();
        site.addOutsideVantage();
        site.use(null);
        site.start();
        site.succeed("hold standby --reason on-own-kafka");
        site.awaitStatus(status -> status.services().getFirst().state() == ClusterState.HEALTHY);
        String policy = site.status().policy();
        site.process().stop(Duration.ofSeconds(45));

        Files.writeString(site.file(), Files.readString(site.file()).replaceFirst("(?m)^standalone: .*$", ""));
        site.use(released);
        var run = site.launch("run", "run");
        site.awaitStatus(status -> !status.policy().equals(policy));
        assertThat(site.run("status --all").output()).contains("on-own-kafka");
        run.kill9();

        Files.writeString(site.file(), releasedFile);
        site.start();
        site.awaitStatus(
                status -> status.overrides().stream().anyMatch(row -> row.kind() == OperatorOverride.Kind.ARM));
    }

    /** The released version takes the fence for the block of a switch. */
    private void rollBackWithAFence(String releasedFile) throws IOException {
        site.succeed("release shop");
        site.awaitProtected("standby");
        site.succeed("switch shop --to primary --force catch-up --reason back");
        patiently().until(() -> Indices.call(site.standby.url(), "GET", "/shop/_settings/index.blocks.write", "")
                .contains("true"));

        Files.writeString(site.file(), releasedFile);
        restartWith(released);
        patiently().until(() -> site.run("switch shop --unblock --reason rollback").exitCode() == 0);
        Indices.call(site.primary.url(), "PUT", "/shop/_doc/after-fence", "{}");
        patiently().until(() -> ids(site.standby).contains("after-fence"));
    }

    /** Ends when the primary is rewound, and has saved the write. */
    private void failOverWithAnUnreplicatedWrite() {
        for (int id = 0; id < 20; id++) {
            Indices.call(site.primary.url(), "PUT", "/shop/_doc/" + id, "{}");
        }
        patiently().until(() -> ids(site.standby).equals(ids(site.primary)));
        site.awaitProtected("primary");
        site.process().pause();
        Indices.call(site.primary.url(), "PUT", "/shop/_doc/unreplicated", "{\"n\":1}");
        site.primary.kill9();
        site.process().resume();
        var page = site.awaitAlert(AlertName.CLUSTER_FAILED, alert -> alert.command().startsWith("evenkeel approve"));
        site.succeed("approve " + page.incident() + " shop --reason dead");
        patiently().until(() -> site.routed().equals(site.standby));
        site.primary.start();
        site.awaitAlert(AlertName.UNREPLICATED_WRITES, _ -> true);
        site.awaitProtected("standby");
    }

    /** A hold ends later by the time for which the process was down. */
    private void assertOverridesAre(List<OverrideRow> stored) {
        assertThat(site.awaitStatus(_ -> true).overrides())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("until")
                .isEqualTo(stored);
    }

    private void restartWith(@Nullable Path jars) {
        site.process().stop(LIMIT);
        site.use(jars);
        site.start();
    }

    private AlertRow awaitOutageOfTheStandby() {
        return site.awaitAlert(AlertName.CLUSTER_FAILED, alert -> "standby".equals(alert.cluster()));
    }

    /** The pages since this alert began. The warning about the saved write is older, but can arrive later. */
    private List<LabPager.Page> pagesOf(AlertRow alert) {
        return site.pages()
                .stream()
                .filter(page -> page.rang() && page.receivedAt().isAfter(alert.since()))
                .filter(page -> !page.key().contains("/UnreplicatedWrites@"))
                .toList();
    }
}
