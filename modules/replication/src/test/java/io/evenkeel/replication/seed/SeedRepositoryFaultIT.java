package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.replication.Plan;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.rules.SeedRules.Action;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repository that cannot serve ends in a copy by documents, and replication says why. */
@Tag("long")
@Tag("seeding")
@Tag("on-elasticsearch-8")
@Tag("on-opensearch-3")
final class SeedRepositoryFaultIT extends SeedFixture {

    private void assertCopiedByDocumentsBecause(String reason) throws IOException {
        var process = replication.start();
        replication.awaitFollowing();
        process.kill9();
        assertThat(replication.readStatuses()).flatMap(ReplicationStatus::listAdvice)
                .anyMatch(advice -> advice.contains("by documents") && advice.contains(reason));
        ledger.assertHeldBy(STANDBY);
        assertThat(isRestored()).isFalse();
    }

    @Test
    void aRepositoryThatTheTargetCanWriteIsNotUsed() throws IOException {
        shop.register(STANDBY, PRIMARY, "'readonly': false");

        assertThat(replication.plan().warnings()).singleElement().asString().contains("readonly: true");
        assertCopiedByDocumentsBecause("can write to it too");
        assertThat(shop.snapshots(PRIMARY)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"primary", "standby"})
    void aMissingRepositoryIsNamed(String cluster) throws IOException {
        assertThat(replication.plan().indices()).singleElement().matches(Plan.Entry::usesSnapshot);
        shop.call(new ClusterId(cluster), "DELETE", "/_snapshot/" + shop.repository(PRIMARY), "");

        assertThat(replication.plan().indices()).noneMatch(Plan.Entry::usesSnapshot);
        assertCopiedByDocumentsBecause("has not registered it");
    }

    @Test
    void aLongSyncWithoutARepositorySaysWhatOneWouldSave() throws IOException {
        replication.useRepository(false);
        assertThat(replication.plan().warnings()).isEmpty();
        try (var source = new FaultyProxy(shop.source)) {
            shop.source = source.url();
            source.rewrite = body -> body.replaceAll("\"size_in_bytes\":\\d+", "\"size_in_bytes\":" + (12L << 30));

            assertCopiedByDocumentsBecause("take about 10 min");
        }
    }

    @Test
    void aTargetThatReadsAnotherLocationIsNamed() throws IOException {
        shop.register(STANDBY, PRIMARY, "'readonly': true, 'location': '.'");

        assertCopiedByDocumentsBecause("the same location");
        assertEndsEqual();
    }

    private Path location() {
        return clusters.processes().directory().resolve("snapshots").resolve(shop.repository(PRIMARY));
    }

    @Test
    void anUploadThatKeepsFailingIsGivenUp() throws IOException {
        shop.call(PRIMARY, "POST", "/_snapshot/" + shop.repository(PRIMARY) + "/_verify", "");
        // No shard can create its directory below a file.
        var obstacle = Files.createFile(location().resolve("indices"));

        assertCopiedByDocumentsBecause("3 attempts have failed");
        Files.delete(obstacle);
        assertEndsEqual();
    }

    @Test
    void aFailedDownloadIsDiscardedAndTheNextAttemptSucceeds() throws Exception {
        try (var steps = begin()) {
            steps.advanceTo(Action.RESTORE);
            var lost = new HashMap<Path, byte[]>();
            try (var files = Files.walk(location())) {
                for (var file : files.filter(each -> each.getFileName().toString().startsWith("__")).toList()) {
                    lost.put(file, Files.readAllBytes(file));
                    Files.delete(file);
                }
            }
            steps.advanceTo(Action.DELETE_RESTORED);
            for (var file : lost.entrySet()) {
                Files.write(file.getKey(), file.getValue());
            }
        }
        assertEndsEqual();
        assertThat(isRestored()).isTrue();
    }

    @Test
    void aRestoreThatKeepsFailingIsGivenUpAndLeavesNoRedIndex() throws IOException {
        try (var target = new FaultyProxy(shop.target)) {
            shop.target = target.url();
            target.api = (method, path, body) -> path.endsWith("/_restore")
                    ? Optional.of(FaultyProxy.Answer.of(Indices.send(target.cluster, method, path,
                            body.replace("\"index_settings\":{",
                                    "\"index_settings\":{\"index.routing.allocation.require._name\":\"x\","))))
                    : Optional.empty();

            assertCopiedByDocumentsBecause("was not restored");
            assertEndsEqual();
        }
    }

    @Test
    void aSnapshotThatCannotBeDeletedIsNamedAndDeletedLater() throws IOException {
        try (var source = new FaultyProxy(shop.source)) {
            shop.source = source.url();
            source.api = (method, path, _) -> method.equals("DELETE") && path.startsWith("/_snapshot")
                    ? Optional.of(new FaultyProxy.Answer(403, "{}"))
                    : Optional.empty();

            assertThat(replication.catchUp().warnings()).singleElement()
                    .asString()
                    .contains(shop.snapshots(PRIMARY).getFirst());
        }
        shop.source = shop.url(PRIMARY);
        assertEndsEqual();
    }

    @Test
    void theProgressAndTheLimitThatHoldsARestoreBackAreShown() throws IOException {
        var random = new Random(0);
        shop.bulk(PRIMARY, "@", IntStream.range(0, 1_000)
                .mapToObj(_ -> "{'index': {}}\n{'text': '" + new BigInteger(5_000, random).toString(36) + "'}"));
        shop.register(STANDBY, PRIMARY, "'readonly': true, 'max_restore_bytes_per_sec': '80kb'");
        var before = shop.get(STANDBY, "/_snapshot/@*").findValues("settings");
        replication.start();

        replication.awaitIndex(index -> index.advice() != null && index.advice().contains("80 KiB/s per node")
                && index.advice().contains("max_restore_bytes_per_sec") && index.seed().isRestoring()
                && index.seed().doneBytes() > 0 && index.seed().doneBytes() < index.seed().totalBytes());
        shop.awaitEqual("@");
        assertThat(shop.get(STANDBY, "/_snapshot/@*").findValues("settings")).isEqualTo(before);
    }
}
