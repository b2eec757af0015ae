package io.evenkeel.integration.writer;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.writer.testing.TestIndex.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.testing.TestIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs in data streams and behind rollover aliases. */
@Tag("long")
@Tag("queue")
@Tag("on-whole-opensearch")
final class WritesAppendFaultIT {

    @AutoClose
    private static TwoClusters clusters;

    @AutoClose
    private TestIndex index;

    @BeforeAll
    static void startClusters() throws IOException {
        clusters = new TwoClusters(Files.createTempDirectory("evenkeel-writer"));
        clusters.awaitGreen();
    }

    @BeforeEach
    void createTopics() throws InterruptedException {
        index = new TestIndex(clusters, SharedKafka.bootstrapServers());
        index.mode = QueuedIndex.Mode.APPEND;
    }

    private String command(int exitCode, String line) throws IOException {
        return WriterConfig.command(index, clusters, exitCode, line);
    }

    private CompareOutput report(int exitCode, String line) throws IOException {
        return CompareOutput.parse(command(exitCode, line + " --output json"));
    }

    private void createDataStream(ClusterId cluster) {
        clusters.call(cluster, "PUT", "/_index_template/" + index.name, """
                {"index_patterns": ["%s"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}"""
                .formatted(index.name));
        // The default engine has no API to create one.
        index.call(cluster, "PUT", "/_create/first", "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}");
    }

    private void log(int lines, Instant at) throws Exception {
        IntStream.range(0, lines)
                .forEach(i -> index.send(i % index.partitions, null, "{\"@timestamp\": \"" + at + "\"}"));
        index.awaitNoLag(PRIMARY, STANDBY);
    }

    @Test
    void eachLineOfRsyslogReachesBothClustersWhileThePrimaryDiesAndReturns() throws Exception {
        BOTH.forEach(this::createDataStream);
        index.startWriter();
        var file = Files.createFile(clusters.processes().directory().resolve("application.log"));
        var lines = IntStream.range(0, 100_000).mapToObj(i -> "line " + i).toList();
        var shipper = startRsyslog(file);

        Files.write(file, lines.subList(0, 50_000), StandardOpenOption.APPEND);
        eventually(() -> assertThat(index.status(PRIMARY).applied()).isGreaterThan(10_000));
        clusters.node(PRIMARY).kill9();
        Files.write(file, lines.subList(50_000, 100_000), StandardOpenOption.APPEND);
        eventually(() -> assertThat(index.status(STANDBY).applied()).isGreaterThanOrEqualTo(100_000));
        clusters.node(PRIMARY).start();
        clusters.awaitGreen();

        index.awaitNoLag(PRIMARY, STANDBY);
        shipper.kill9();
        for (var cluster : BOTH) {
            var stored = index.documents(cluster)
                    .values()
                    .stream()
                    .filter(line -> line.has("message"))
                    .map(line -> line.path("message").asText());
            assertThat(stored.sorted().toList().equals(lines.stream().sorted().toList()))
                    .as("%s has each line once", cluster)
                    .isTrue();
        }
        assertThat(report(0, "compare shop --full").coverage()).isEqualTo(Coverage.all(100_001));
    }

    private ChildProcess startRsyslog(Path file) throws IOException {
        var directory = clusters.processes().directory();
        var config = Files.writeString(directory.resolve("rsyslog.conf"), """
                global(workDirectory="%s")
                module(load="imfile")
                module(load="omkafka")
                input(type="imfile" file="%s" tag="application")
                template(name="json" type="list" option.jsonf="on") {
                  property(outname="@timestamp" name="timereported" dateFormat="rfc3339" format="jsonf")
                  property(outname="message" name="msg" format="jsonf")
                }
                if $inputname == "imfile" then action(type="omkafka" broker=["%s"] topic="%s" template="json"
                  partitions.auto="on" confParam=["enable.idempotence=true"])
                """.formatted(directory, file, index.kafka.bootstrapServers(), index.topic));
        // On Ubuntu, AppArmor keeps the installed program out of temporary directories. Its profile goes by the path.
        var program = Files.copy(Path.of("/usr/sbin/rsyslogd"), directory.resolve("rsyslogd"));
        return clusters.processes()
                .start(new ChildCommand("rsyslog", List.of(program.toString(), "-n", "-iNONE", "-f", config.toString()),
                        Map.of(), directory, directory.resolve("rsyslog.log")));
    }

    /** Case 268. Each cluster has generated its own id for each of the shipper's lines. */
    @Test
    void aRepairDoesNotDoubleTheLinesThatAShipperWroteToBothClusters() throws Exception {
        BOTH.forEach(index::createBehindAlias);
        BOTH.forEach(cluster -> index.call(cluster, "POST", "/_bulk?refresh=true",
                "{\"index\": {}}\n{\"message\": \"old\"}\n".repeat(100)));
        index.startWriter();
        log(10, Instant.now());

        assertThat(report(1, "queue repair shop --yes").repaired()).isZero();

        BOTH.forEach(cluster -> assertThat(index.documents(cluster)).hasSize(110));
        assertThat(index.read(STANDBY).comparison().lacking()).isZero();
    }

    @Test
    void eachClusterRollsOverAndExpiresAtItsOwnTime() throws Exception {
        BOTH.forEach(index::createBehindAlias);
        index.startWriter();
        log(40, Instant.now().minus(Duration.ofDays(1)));
        index.call(PRIMARY, "POST", "/_rollover", "");
        index.growTopic(3);
        index.call(PRIMARY, "POST", "-000001/_close", "");
        assertThat(report(1, "compare shop --full").coverage()).isEqualTo(Coverage.all(40).without(40));
        log(160, Instant.now());

        index.call(PRIMARY, "DELETE", "-000001", "");
        var report = report(0, "compare shop --full");
        assertThat(report.coverage()).isEqualTo(Coverage.all(200).without(40));
        assertThat(report.row().notes()).anyMatch(note -> note.contains("NOT compared"));

        index.call(STANDBY, "DELETE", "/_doc/1-2-5", "");
        index.awaitWrong(STANDBY, 1);
        index.awaitWrong(PRIMARY, 0);
        command(0, "queue repair shop --yes");
        assertThat(index.documents(STANDBY)).hasSize(200);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreBringsBackEachIndexOfARollover(boolean isDataStream) throws Exception {
        assumeTrue(!isDataStream || TwoClusters.hasAllModules());
        BOTH.forEach(isDataStream ? this::createDataStream : index::createBehindAlias);
        index.startWriter();
        log(20, Instant.now());
        index.call(STANDBY, "POST", "/_rollover", "");
        log(20, Instant.now());
        index.awaitCheckpoint(STANDBY);
        index.takeSnapshot(STANDBY);
        log(20, Instant.now());
        clusters.call(PRIMARY, "DELETE", isDataStream ? "/_data_stream/" + index.name : "/" + index.name + "-000001",
                "");
        index.awaitAlert(PRIMARY, AlertName.RESTORE_NEEDED, "does not exist");

        try (var restore = index.restoreOfPrimary()) {
            assertThat(restore.plan()).hasSize(1);
            assertThat(restore.run(restore.plan().getFirst(), Progress.NONE).text())
                    .isEqualTo("equal (compared all %d)", isDataStream ? 61 : 60);
        }
        assertThat(command(1, "queue restore primary --replay-only --yes")).contains("would duplicate");
    }

    @Test
    void aPipelineMayDropLinesAndABadLineHoldsNothingUp() throws Exception {
        assumeTrue(TwoClusters.hasAllModules());
        for (var cluster : BOTH) {
            clusters.call(cluster, "PUT", "/_ingest/pipeline/quiet",
                    "{\"processors\": [{\"drop\": {\"if\": \"ctx.debug == true\"}}]}");
            createDataStream(cluster);
            index.set(cluster, "default_pipeline", "quiet");
        }
        index.startWriter();
        index.send(0, null, "{\"debug\": true}");
        index.send(0, null, "{\"message\": \"without a time\"}");

        log(20, Instant.now());

        assertThat(command(1, "queue dead-letters")).contains("2 PENDING", "1-0-1");
        assertThat(report(0, "compare shop --full").coverage()).isEqualTo(Coverage.all(21));
    }
}
