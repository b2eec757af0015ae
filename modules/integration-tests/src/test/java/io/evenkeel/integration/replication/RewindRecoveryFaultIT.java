package io.evenkeel.integration.replication;

import static io.evenkeel.core.decision.event.RewindPermit.Mode.MANUAL;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.rules.CloneBlock;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A confirmed rewind keeps the last good copy, and an operator chooses which of its saved writes return. */
@Tag("long")
@Tag("replication")
@Tag("on-whole-opensearch")
final class RewindRecoveryFaultIT extends ShopServiceFixture {

    /** Replicates ten documents in each index, and ends the writer. */
    private void replicate(String... indices) throws IOException, InterruptedException {
        for (String index : indices) {
            shop.create(index, 2, "'aliases': {'" + index + ".live': {}}");
            shop.write(index, IntStream.range(0, 10), 1);
        }
        startService().kill9();
    }

    private List<String> clones() {
        return shop.get(PRIMARY, "/evenkeel-retired-@*/_settings?expand_wildcards=all")
                .propertyStream()
                .map(index -> index.getKey())
                .toList();
    }

    private boolean isBlocked(String index) {
        return shop.get(PRIMARY, "/" + index + "/_settings").findPath("blocks").path("write").asBoolean();
    }

    private void setOnPrimary(String setting, String value) {
        shop.call(PRIMARY, "PUT", "/_cluster/settings", "{'persistent': {'cluster." + setting + "': " + value + "}}");
    }

    @Test
    void onlyTheSelectedWritesAreListedAppliedExportedAndDiscarded() throws Exception {
        var began = Instant.now();
        replicate("@", "@-logs");
        var written = Instant.now();
        shop.change(PRIMARY, "1=2 2=2 3= a,b=2 c=2");
        shop.write("@-logs", IntStream.range(10, 13), 2);
        var ended = Instant.now();
        service.moveTo(STANDBY, MANUAL);
        service.rewind(0, " --yes");

        var periods = Json.tree(service.command(1, "rewind recover @ --output json")).path("periods");
        assertThat(periods).map(period -> period.path("index").asText() + " " + period.path("writes"))
                .containsExactly("@ 5", "@-logs 3");
        assertThat(periods).allSatisfy(period -> {
            assertThat(Instant.parse(period.path("after").asText())).isBetween(began, written);
            assertThat(Instant.parse(period.path("before").asText())).isAfter(ended);
        });
        assertThat(service.command(1, "rewind recover @ --index @-logs.live"))
                .containsPattern("@-logs +3 +\\d.* UTC +\\d.* UTC")
                .contains("still saved: 5 writes");
        assertThat(service.unreplicated(1, " --index @*,-@-logs --doc-id a,b --doc-id 3"))
                .isEqualTo("3:PENDING a,b:MISSING");

        var file = clusters.processes().directory().resolve(shop.name + ".ndjson");
        for (String wrong : List.of("--index @-typo", "--index @,@-typo", "--doc-id 1 --doc-id typo",
                "--index @-logs --doc-id 1", "--index=", "--index=,", "--index=-@-logs", "--doc-id=", "--doc-id *")) {
            service.command(2, "rewind recover @ --discard --export " + file + " " + wrong);
        }
        assertThat(file).doesNotExist();
        assertThat(service.read(PRIMARY).unreplicated()).isEqualTo(8);

        service.command(0, "rewind recover @ --index @-l* --apply --create");
        assertThat(shop.count(STANDBY, "@-logs")).isEqualTo(13);
        assertThat(shop.changes(STANDBY, 10)).isEmpty();
        service.command(0, "rewind recover @ --doc-id 1 --apply");
        assertThat(shop.changes(STANDBY, 10)).isEqualTo("1=2");
        service.command(0, "rewind recover @ --doc-id c --discard --export " + file);
        assertThat(Files.readAllLines(file)).singleElement()
                .asString()
                .contains("\"id\":\"c\"", "\"writtenAfter\":\"2");
        assertThat(service.unreplicated(1, "")).isEqualTo("2:PENDING 3:PENDING a,b:MISSING");
    }

    @Test
    @Tag("on-elasticsearch-8")
    void documentsThatAnotherProgramDeletedInTheStandbySurviveInAClone() throws Exception {
        replicate("@", "@-untouched");
        shop.change(STANDBY, "1= 2= 3=9");
        service.moveTo(STANDBY, MANUAL);
        assertThat(service.command(0, "rewind @")).contains("evenkeel-retired-@-rewind-");
        assertThat(clones()).isEmpty();

        String output = service.command(0, "rewind @ --yes");
        service.startWriter();
        service.awaitCaughtUp(PRIMARY);

        assertThat(shop.changes(PRIMARY, 10)).isEqualTo("1= 2= 3=9");
        assertThat(clones()).hasSize(1);
        String clone = clones().getFirst();
        assertThat(shop.documents(PRIMARY, clone).values()).hasSize(10)
                .allMatch(each -> each.path("price").asInt() == 1);
        assertThat(output).contains("curl -X DELETE " + shop.source + "/" + clone.replace(shop.name, "@"));
        assertThat(shop.get(PRIMARY, "/*/_settings").has(clone)).as("a pattern finds it").isFalse();
        assertThat(shop.count(PRIMARY, "@.live")).isEqualTo(8);
        assertThat(shop.retired()).as("it was replicated").isEmpty();

        // The time of a write to the passive cluster has no known start.
        shop.change(PRIMARY, "own=2");
        service.awaitState(PRIMARY, State.WRITTEN);
        service.rewind(0, " --yes");
        assertThat(service.command(1, "rewind recover @")).containsPattern("@ +1 +unknown");
        assertThat(clones()).hasSize(2);
        assertThat(shop.count(PRIMARY, clone)).isEqualTo(10);
    }

    @Test
    @Tag("on-elasticsearch-8")
    void anIndexThatCannotBeClonedIsNamedInThePlanAndChangedOnlyOnRequest() throws Exception {
        replicate("@", "@-closed", "@-resynced");
        shop.change(PRIMARY, "1=2");
        shop.call(STANDBY, "DELETE", "/@-closed/_doc/1", "");
        shop.call(PRIMARY, "POST", "/@-closed/_close?wait_for_active_shards=1", "");
        service.moveTo(STANDBY, MANUAL);
        assertThat(service.command(1, "rewind @ --yes")).contains("it is closed", "--no-clone @-closed");

        String options = " --no-clone @-cl* --resync @-resynced";
        assertObstacle("max_shards_per_node", "1", options, "shard limit");
        assertObstacle("routing.allocation.enable", "'none'", options, "allocation.enable");
        setWatermarks("'0.01%'", "'100%'");
        try {
            assertObstacle("routing.allocation.disk.threshold_enabled", "true", options, "disk space");
        } finally {
            setWatermarks("null", "null");
        }
        // The plan does not foresee this one.
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.routing.allocation.require._name': 'absent'}");
        assertThat(service.command(1, "rewind @ --yes" + options)).contains("has not allocated", "--no-clone @");
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.routing.allocation.require._name': null}");
        assertThat(clones()).isEmpty();
        assertThat(isBlocked("@")).isFalse();
        assertThat(service.read(PRIMARY).unreplicated()).isZero();

        var result = service.rewind(0, " --yes" + options);
        assertThat(result.path("clones").findValuesAsText("kind")).containsExactly("BEFORE_REWIND", "SKIPPED",
                "RETIRED");
        assertThat(clones()).hasSize(2);
        for (var command : result.path("deleteClones")) {
            shop.call(PRIMARY, "DELETE", command.asText().replaceAll(".*(/evenkeel[^']*)'?", "$1"), "");
        }
        assertThat(clones()).isEmpty();
    }

    /** The engines accept no mix of percentages and bytes. */
    private void setWatermarks(String low, String others) {
        shop.call(PRIMARY, "PUT", "/_cluster/settings",
                """
                        {'persistent': {'cluster.routing.allocation.disk.watermark': {'low': %s, 'high': %s, 'flood_stage': %s}}}"""
                        .formatted(low, others, others));
    }

    private void assertObstacle(String setting, String value, String options, String obstacle) {
        setOnPrimary(setting, value);
        try {
            assertThat(service.rewind(1, options).path("clones")).filteredOn(clone -> clone.hasNonNull("name"))
                    .hasSize(2)
                    .allSatisfy((JsonNode clone) -> assertThat(clone.path("obstacle").asText()).contains(obstacle));
        } finally {
            setOnPrimary(setting, "null");
        }
    }

    @Test
    void aFailedRewindReusesItsClonesAndRemovesOnlyItsOwnWriteBlocks() throws Exception {
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            List<String> indices = List.of("@", "@-blocked", "@-fenced", "@-frozen");
            replicate(indices.toArray(String[]::new));
            indices.forEach(index -> shop.write(index, IntStream.of(1), 2));
            shop.call(PRIMARY, "PUT", "/@-blocked/_block/write", "");
            shop.call(PRIMARY, "PUT", "/@-frozen/_settings", "{'index.blocks.read_only': true}");
            service.moveTo(STANDBY, MANUAL);

            var isDead = new AtomicBoolean();
            proxy.fault = (path, forward) -> {
                if (path.contains("/_clone/") && !isDead.getAndSet(true)) {
                    forward.run();
                }
                return isDead.get() ? 503 : 0;
            };
            service.command(1, "rewind @ --yes");
            assertThat(isBlocked("@")).isTrue();

            proxy.fault = (path, _) -> {
                if (path.contains("-fenced/_block/write")) {
                    shop.call(PRIMARY, "PUT", "/_component_template/evenkeel-blocked-@",
                            "{'template': {}, '_meta': {'evenkeel': ['@-fenced']}}");
                }
                return path.startsWith("/evenkeel-unreplicated/_bulk") ? 503 : 0;
            };
            service.command(1, "rewind @ --yes");
            shop.call(PRIMARY, "DELETE", "/_component_template/evenkeel-blocked-@", "");
            shop.call(PRIMARY, "PUT", "/@-frozen/_settings", "{'index.blocks.read_only': null}");
            var kept = clones();
            proxy.fault = FaultyProxy.NONE;
            service.rewind(0, " --yes");

            assertThat(clones()).hasSize(4).containsExactlyInAnyOrderElementsOf(kept);
            assertThat(indices).filteredOn(this::isBlocked).containsExactly("@-blocked", "@-fenced");
            kept.forEach(clone -> shop.call(PRIMARY, "DELETE", "/" + clone, ""));
        }
    }

    @Test
    void aWriterRemovesTheWriteBlockOfARewindThatHasDied() throws Exception {
        replicate("@", "@-recent");
        service.moveTo(STANDBY, MANUAL);
        try (var primary = replication.connectAsSuperuser(PRIMARY)) {
            for (String index : List.of("@", "@-recent")) {
                var block = new CloneBlock(shop.get(PRIMARY, "/" + index + "/_settings").findPath("uuid").asText(),
                        Instant.now().plusSeconds(index.equals("@") ? -60 : 25));
                new StateStore(primary).update(registry -> registry.withCloneBlock(shop.expand(index), block));
                shop.call(PRIMARY, "PUT", "/" + index + "/_block/write", "");
            }
        }

        service.startWriter();

        await().atMost(Shop.LIMIT).until(() -> !isBlocked("@"));
        assertThat(isBlocked("@-recent")).isTrue();
    }
}
