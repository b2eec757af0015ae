package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.InMemoryPipeline.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.StartProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.server.config.StartFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator of {@code standalone} sees and receives while it starts, and after it has started. */
final class SlowStartTest {
    private static final String NOT_OF_STANDALONE = "(?i)kafka\\.[a-z]|kafka-|evenkeel run|\\bagents?\\b|broker";

    @AutoClose
    private InMemoryPipeline pipeline;
    private FakeAgent agent;

    @TempDir
    private Path directory;

    @BeforeEach
    void create() throws IOException {
        pipeline = new InMemoryPipeline(directory, """
                standalone: {directory: "%s"}
                clusters:
                  - {id: primary, seeds: ["http://127.0.0.1:1"]}
                  - {id: standby, seeds: ["http://127.0.0.1:2"]}
                services:
                  - name: search
                    primary: primary
                    standby: standby
                    indices: [{name: shop, syncedBy: replication, maxLag: 1m}]
                    dns: {strategy: health-check, healthCheckId: h, checkRecords: false}
                """.formatted(directory));
        agent = pipeline.agent();
    }

    private void announce(boolean isOverdue) {
        pipeline.publish(TOPICS.problems(),
                isOverdue ? StartProblems.overdue("host", "It waits") : StartProblems.starting("host", "It waits"));
    }

    private void finish() {
        pipeline.publish(TOPICS.problems(), StartProblems.started());
    }

    /** Lets time pass, and runs the step every 10 s. */
    private void pass(int seconds, Runnable step) {
        for (int passed = 0; passed < seconds; passed += 10) {
            step.run();
            pipeline.pass(Duration.ofSeconds(10));
        }
    }

    private void findClusters() {
        agent.findCluster("primary");
        agent.findCluster("standby");
        agent.findNode("primary", "data-1", "data", "zone-a");
        pipeline.checkTraffic("search", "primary");
    }

    private void probe(boolean isPrimaryUp) {
        agent.reportCluster("primary", isPrimaryUp);
        agent.reportCluster("standby", true);
    }

    /** Gives the clusters a state, as an earlier process has left it. */
    private void runOnce() {
        findClusters();
        pass(20, () -> probe(true));
    }

    private List<String> firing() {
        return pipeline.fleet().alerts().stream().map(alert -> alert.label(Labels.NAME)).toList();
    }

    private List<String> pages() {
        return pipeline.fleet()
                .alerts()
                .stream()
                .filter(alert -> alert.severity() == Alert.Severity.PAGE)
                .map(alert -> alert.label(Labels.NAME))
                .toList();
    }

    @Test
    void statusSaysThatEvenkeelStartsUntilItHasStarted() {
        announce(false);
        assertThat(pipeline.call(1, "status")).as("without the file of the process")
                .doesNotContainPattern(NOT_OF_STANDALONE);
        new StartFile(ProcessHandle.current().pid(), Instant.now(), Instant.now(), "It waits", false, false)
                .write(directory.resolve("starting"));
        assertThatThrownBy(pipeline.fleet()::decision).hasMessageStartingWith("STARTING: ");
        assertThat(pipeline.call(1, "status")).as("before the first decision").contains("is starting");

        pipeline.pass(Duration.ofSeconds(1));
        assertThat(pipeline.call(1, "status")).as("before the first probe").startsWith("STARTING: ");

        findClusters();
        pass(30, () -> probe(true));
        assertThat(pipeline.answer("status").text().lines().findFirst()).get().asString().contains("starting");

        finish();
        assertThat(pipeline.answer("status").text()).doesNotContainIgnoringCase("starting");
    }

    @Test
    void statusDoesNotClaimThatAKilledProcessStillStarts() {
        announce(false);
        pipeline.pass(Duration.ofSeconds(1));
        pipeline.pause();
        pipeline.pass(Duration.ofMinutes(2));

        assertThat(pipeline.call(1, "status")).startsWith("UNKNOWN: ").doesNotContainPattern(NOT_OF_STANDALONE);
    }

    @Test
    void aSlowStartRaisesNoAlert() {
        pass(130, () -> announce(false));
        findClusters();
        pass(150, () -> announce(false));
        pass(30, () -> {
            announce(false);
            probe(true);
            agent.report(new NodeId(new ClusterId("primary"), "data-1"), true);
        });
        finish();
        pass(20, () -> probe(true));

        assertThat(pipeline.events(TOPICS.alerts())).isEmpty();
    }

    @Test
    void aStartThatHasPagedRaisesNoFurtherPage() {
        runOnce();
        pass(300, () -> announce(true));

        assertThat(pages()).isEmpty();
        assertThat(pipeline.call(1, "status")).contains("has not finished starting");
    }

    @Test
    void anOutageThatIsObservedDuringAStartPagesAtOnce() {
        announce(false);
        findClusters();
        pass(60, () -> {
            announce(false);
            probe(false);
        });

        assertThat(pages()).contains("ClusterFailed");
        assertThat(pipeline.call(1, "status")).startsWith("search is served by primary, which is FAILED");
    }

    @Test
    void aRestartDuringAnIncidentKeepsItsPage() {
        findClusters();
        pass(60, () -> probe(false));
        pipeline.pause();
        pipeline.pass(Duration.ofMinutes(1));
        pipeline.resume();
        pass(200, () -> announce(false));

        assertThat(pages()).containsExactly("ClusterUnknown");
        assertThat(pipeline.events(TOPICS.notifications())).extracting(Notification::kind)
                .doesNotContain(Notification.Kind.RESOLVED);
    }

    @Test
    void whatIsStillWrongAfterTheStartFiresThen() {
        runOnce();
        pass(130, () -> announce(false));
        assertThat(firing()).isEmpty();

        finish();
        pipeline.pass(Duration.ofSeconds(2));
        assertThat(firing()).contains("VantageSilent", "ClusterUnknown");
        assertThat(pages()).isEmpty();

        pipeline.pass(Duration.ofSeconds(125));
        assertThat(pages()).containsExactly("Blind");
    }

    @Test
    void aProcessThatDiesWhileItStartsHidesNothingForLong() {
        runOnce();
        announce(false);
        pipeline.pass(Duration.ofMinutes(4));

        assertThat(pages()).containsExactly("Blind");
    }

    @Test
    void aStandbyWithoutDataIsReportedOnceTheStartIsOverdue() {
        announce(false);
        findClusters();
        pass(120, () -> {
            announce(false);
            probe(true);
        });
        assertThat(firing()).doesNotContain("StandbyBehind");

        announce(true);
        pipeline.pass(Duration.ofSeconds(2));
        assertThat(firing()).contains("StandbyBehind");
    }

    @Test
    void messagesNameNothingThatStandaloneLacks() {
        pipeline.pass(Duration.ofSeconds(130));
        runOnce();
        pipeline.pass(Duration.ofMinutes(4));
        pipeline.setBrokerClocks(Duration.ofMinutes(-5), Duration.ZERO);
        pipeline.pass(Duration.ofSeconds(80));
        String gates = pipeline.answer("status --failover search").text();
        pipeline.setBrokerClocks(Duration.ofMinutes(-5), Duration.ofMinutes(-5));
        pipeline.pass(Duration.ofSeconds(2));

        assertThat(gates).contains("input-lag").doesNotContainPattern(NOT_OF_STANDALONE);
        assertThat(pipeline.answer("status --all").text()).doesNotContainPattern(NOT_OF_STANDALONE);
        assertThat(pipeline.events(TOPICS.alerts())).extracting(alert -> alert.label(Labels.NAME))
                .contains("Blind", "VantageSilent", "PipelineStalled", "ClusterUnknown", "ClockJumped");
        assertThat(pipeline.events(TOPICS.alerts())).allSatisfy(
                alert -> assertThat(alert.title() + alert.lines()).doesNotContainPattern(NOT_OF_STANDALONE));
    }
}
