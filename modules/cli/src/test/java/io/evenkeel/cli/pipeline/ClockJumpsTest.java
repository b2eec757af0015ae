package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.InMemoryPipeline.TOPICS;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.notification.Notification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All waits in these tests are in true time, whatever the brokers' clocks show. */
final class ClockJumpsTest {

    private static final int FAIL_OVER_AFTER = 20;
    private static final String PAGE = "Kafka's clock has jumped";

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;
    private FakeAgent agent;

    @BeforeEach
    void aHealthyService() throws IOException {
        pipeline = new InMemoryPipeline(directory,
                """
                        clusters:
                        %s%s
                        services: [{name: search, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}]
                        decision: {armed: true, approval: [], standbyHealthyFor: 0s, failOverAfter: %ds, facts: {use: off}}
                        alerts:
                          channels:
                            pager: {type: slack, url: {env: PAGER_URL}}
                            watchdog: {type: heartbeat, url: {env: WATCHDOG_URL}}
                          route: {channels: [pager]}
                          heartbeat: {channels: [watchdog], every: 1m}
                        """
                        .formatted(FakeAgent.clusterItem("primary", 1), FakeAgent.clusterItem("standby", 1),
                                FAIL_OVER_AFTER));
        agent = pipeline.agent();
        for (String cluster : List.of("primary", "standby")) {
            agent.findCluster(cluster);
            agent.findNode(cluster, "d0", "data", "zone-a");
        }
        pass(1);
        pipeline.call(0, "status --failover");
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            pipeline.pass(ofSeconds(1));
            pipeline.checkTraffic("search", pipeline.switched().isEmpty() ? "primary" : "standby");
        }
    }

    private void primaryDies() {
        agent.reportCluster("primary", false);
    }

    private void assertFailsOverIn(int seconds) {
        pass(seconds - 1);
        assertThat(pipeline.switched()).isEmpty();
        pass(2);
        assertThat(pipeline.switched()).hasSize(1);
    }

    private List<Notification> sentTo(String channel) {
        return pipeline.events(TOPICS.notifications())
                .stream()
                .filter(sent -> sent.channels().contains(channel))
                .toList();
    }

    private List<Notification.Kind> pages() {
        return sentTo("pager").stream()
                .filter(sent -> sent.incident().startsWith("clock@"))
                .map(Notification::kind)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT3S", "PT3M", "P365D"})
    void aJumpAheadDoesNotShortenAFailover(Duration jump) {
        primaryDies();
        pass(8);
        pipeline.setBrokerClocks(jump, jump);

        assertFailsOverIn(FAIL_OVER_AFTER - 8);
    }

    @Test
    void aCorrectedJumpPagesAndBlocksUntilKafkaHasReachedTheTimeOfTheRules() {
        pipeline.setBrokerClocks(ofSeconds(30), ofSeconds(30));
        pass(1);
        pipeline.setBrokerClocks(Duration.ZERO, Duration.ZERO);
        pass(1);

        assertThat(pages()).containsExactly(Notification.Kind.FIRING);
        assertThat(pipeline.call(1, "status --failover").replaceAll("\\s+", " ")).contains("Kafka's clock went back",
                "29 s ahead of Kafka's", "ends when Kafka's clock reaches 2026-11-22T10:00:32Z", "Check the time");

        pass(29);
        assertThat(pages()).containsExactly(Notification.Kind.FIRING, Notification.Kind.RESOLVED);
        pipeline.call(0, "status --failover");
        primaryDies();
        assertFailsOverIn(FAIL_OVER_AFTER);
    }

    @Test
    void noSilenceHidesAYearThatWasCorrected() {
        pipeline.setBrokerClocks(ofDays(365), ofDays(365));
        pass(1);
        pipeline.call(0, "alerts silence '*' --reason r");
        pipeline.setBrokerClocks(Duration.ZERO, Duration.ZERO);
        pass(1);

        assertThat(pages()).containsExactly(Notification.Kind.FIRING);
        assertThat(pipeline.call(1, "status --failover").replaceAll("\\s+", " ")).contains("364 days", "ClockJumped");
    }

    @Test
    void aWaitContinuesWhenAClockThatWentBackIsCorrected() {
        primaryDies();
        pass(8);
        pipeline.setBrokerClocks(ofHours(-1), ofHours(-1));
        pass(15);
        assertThat(pages()).containsExactly(Notification.Kind.FIRING);

        pipeline.setBrokerClocks(Duration.ZERO, Duration.ZERO);
        assertFailsOverIn(FAIL_OVER_AFTER - 8);
    }

    @Test
    void aBrokerOfHealthThatIsAheadPagesAndStopsTheHeartbeats() {
        pipeline.setBrokerClocks(ofMinutes(3), Duration.ZERO);
        pass(1);
        var heartbeats = sentTo("watchdog");
        pass(65);

        assertThat(sentTo("pager")).anyMatch(sent -> sent.title().contains(PAGE));
        assertThat(sentTo("watchdog")).isNotEmpty().isEqualTo(heartbeats);
        assertThat(pipeline.call(1, "status --failover").replaceAll("\\s+", " ")).contains("brokers differ");
    }

    @Test
    void aBrokerOfHealthThatIsALittleBehindPages() {
        pipeline.setBrokerClocks(ofSeconds(-10), Duration.ZERO);
        pass(70);

        assertThat(sentTo("pager")).anyMatch(sent -> sent.title().contains("is not checking"));
        assertThat(pipeline.call(1, "status --failover").replaceAll("\\s+", " "))
                .contains("have not been evaluated yet");
    }

    @Test
    void aFailureThatALateBrokerHasDatedDoesNotLookOlderAfterTheCorrection() {
        pipeline.setBrokerClocks(Duration.ZERO, ofMinutes(3));
        pass(2);
        primaryDies();
        pass(8);
        pipeline.setBrokerClocks(ofMinutes(3), ofMinutes(3));

        assertFailsOverIn(FAIL_OVER_AFTER);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 90})
    void aWaitContinuesAfterAnOutageOfKafka(int seconds) {
        primaryDies();
        pass(8);
        pipeline.pause();
        pipeline.pass(ofSeconds(seconds));
        pipeline.resume();

        assertFailsOverIn(FAIL_OVER_AFTER - 8);
    }

    @Test
    void aJumpAheadDoesNotEndAHold() {
        pipeline.call(0, "hold search --for 10m --reason r");
        primaryDies();
        pipeline.setBrokerClocks(ofHours(1), ofHours(1));
        pass(FAIL_OVER_AFTER + 2);

        assertThat(pipeline.switched()).isEmpty();
        assertThat(pipeline.answer("status").text()).contains("hold search");
        pipeline.call(0, "release search");
        assertFailsOverIn(FAIL_OVER_AFTER);
    }

    @Test
    void aHoldThatIsSetWhileTheClockIsBehindSurvivesTheCorrection() {
        pipeline.setBrokerClocks(ofHours(-1), ofHours(-1));
        pass(1);
        pipeline.call(0, "hold search --for 10m --reason r");
        pipeline.setBrokerClocks(Duration.ZERO, Duration.ZERO);
        primaryDies();
        pass(FAIL_OVER_AFTER + 2);

        assertThat(pipeline.switched()).isEmpty();
    }
}
