package io.evenkeel.core.notification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.notification.Notification.Kind;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays nights and compares every message with {@code nights.txt}, which a person has written beforehand. */
@Tag("slow")
class NightsTest {

    private final NightWorld world = new NightWorld();

    private static final class Messages {
        private Messages() {}

        /** The part of the file about a night. */
        static String wanted(int night) throws IOException {
            try (var file = Objects.requireNonNull(NightsTest.class.getResourceAsStream("/nights.txt"))) {
                return List.of(new String(file.readAllBytes(), UTF_8).split("(?m)^== "))
                        .stream()
                        .filter(part -> part.startsWith(night + ". "))
                        .findFirst()
                        .orElseThrow()
                        .lines()
                        .skip(1)
                        .collect(Collectors.joining("\n"))
                        .strip();
            }
        }

        static String sent(List<Notification> notifications) {
            return notifications.stream()
                    .filter(sent -> sent.kind() != Kind.REMINDER && sent.kind() != Kind.ACKNOWLEDGED)
                    .map(Messages::text)
                    .collect(Collectors.joining("\n\n"));
        }

        private static String text(Notification sent) {
            String time = sent.at().atZone(ZoneOffset.UTC).toLocalTime().toString();
            var lines = new ArrayList<String>();
            if (sent.kind() == Kind.RESOLVED) {
                return (time.length() == 5 ? time + ":00" : time) + " resolved";
            }
            lines.add((time.length() == 5 ? time + ":00" : time) + " " + sent.severity()
                    + (sent.kind() == Kind.FIRING
                            ? ""
                            : ", " + sent.kind().name().toLowerCase(Locale.ROOT).replace("updated", "update")));
            lines.add(sent.title());
            sent.alerts().stream().filter(Alert::fires).limit(1).forEach(alert -> {
                alert.lines().forEach(line -> lines.add("    " + line));
                if (alert.command() != null) {
                    lines.add("  > " + alert.command());
                }
            });
            return String.join("\n", lines);
        }
    }

    private void isAsWanted(int night) throws IOException {
        assertThat(Messages.sent(world.sent)).isEqualTo(Messages.wanted(night));
    }

    private void dies(io.evenkeel.core.cluster.ClusterId cluster) {
        world.nodes(cluster, NodeState.DOWN).cluster(cluster, ClusterState.FAILED);
    }

    private void isRepaired(io.evenkeel.core.cluster.ClusterId cluster) {
        world.cluster(cluster, ClusterState.DEGRADED).nodes(cluster, NodeState.RECOVERING);
    }

    private void isStable(io.evenkeel.core.cluster.ClusterId cluster) {
        world.nodes(cluster, NodeState.UP).cluster(cluster, ClusterState.HEALTHY);
    }

    @Test
    void aHoldStopsTheFailover() throws IOException {
        world.hold("search", false, "21:00", "index rebuild");
        dies(NightWorld.PRIMARY);
        world.at("21:02:00").succeeds().at("21:02:30").clientsReach(NightWorld.STANDBY).at("21:10:00");
        isAsWanted(1);
    }

    @Test
    void thePrimaryDiesAndIsRepaired() throws IOException {
        dies(NightWorld.PRIMARY);
        world.at("20:02:00").succeeds().at("20:02:30").clientsReach(NightWorld.STANDBY).at("22:58:00");
        isRepaired(NightWorld.PRIMARY);
        world.at("23:00:00");
        isStable(NightWorld.PRIMARY);
        world.at("23:30:00").clientsReach(NightWorld.PRIMARY).at("23:31:00");
        isAsWanted(2);
    }

    @Test
    void theStandbyDiesWhileItHasTheTraffic() throws IOException {
        dies(NightWorld.PRIMARY);
        world.at("20:02:00").succeeds().at("20:02:30").clientsReach(NightWorld.STANDBY).at("20:30:00");
        isStable(NightWorld.PRIMARY);
        world.at("21:00:00").sent.clear();
        dies(NightWorld.STANDBY);
        world.at("21:20:00");
        isAsWanted(3);
    }

    private Stream<Alert> firing() {
        return world.sent.stream().flatMap(sent -> sent.alerts().stream()).filter(Alert::fires);
    }

    /** This test and the next three are case 240. */
    @Test
    void aPrimaryThatKeepsFailingIsNotPromisedAFailover() {
        for (int minute = 0; minute < 6; minute++) {
            world.at("20:0" + minute + ":00")
                    .cluster(NightWorld.PRIMARY, ClusterState.FAILED)
                    .at("20:0" + minute + ":45")
                    .cluster(NightWorld.PRIMARY, ClusterState.DEGRADED);
        }

        assertThat(firing().filter(AlertName::pagesFailure)).last().satisfies(page -> {
            assertThat(page.title()).isEqualTo("search is down. primary keeps failing. Consider a switch");
            assertThat(page.command()).startsWith("evenkeel switch search --to standby");
        });
    }

    @Test
    void anOverloadAfterAFailureDoesNotInheritItsFailover() {
        var alerts = new ArrayList<Alert>();
        world.cluster(NightWorld.PRIMARY, ClusterState.FAILED)
                .at("20:00:30")
                .onAlert(alerts::add)
                .cluster(NightWorld.PRIMARY, ClusterState.OVERLOADED)
                .at("20:05:00");

        assertThat(alerts).extracting(Alert::title).isNotEmpty().noneMatch(title -> title.contains("Traffic moves"));
    }

    @Test
    void aFailoverThatTheLastCheckStopsHasItsWholeReasonInThePage() {
        var alerts = new ArrayList<Alert>();
        dies(NightWorld.PRIMARY);
        world.at("20:01:35")
                .onAlert(alerts::add)
                .refuses("evidence: primary serves the test search again, so it has recovered")
                .at("20:01:40");

        assertThat(alerts.getLast().title())
                .isEqualTo("search is down. Traffic is NOT moved: it may have just recovered");
        assertThat(alerts.getLast().lines()).anyMatch(line -> line.endsWith("so it has recovered"));
    }

    @Test
    void theResolvedAlertAfterAFailbackNamesThePrimary() {
        var alerts = new ArrayList<Alert>();
        dies(NightWorld.PRIMARY);
        world.at("20:02:00").succeeds().at("20:02:30").clientsReach(NightWorld.STANDBY).at("20:10:00");
        isStable(NightWorld.PRIMARY);
        world.at("20:30:00").onAlert(alerts::add).clientsReach(NightWorld.PRIMARY);

        assertThat(alerts).filteredOn(alert -> !alert.fires() && !alert.subject().endsWith("/progress"))
                .extracting(Alert::title)
                .containsExactly("search runs on primary again");
    }

    @Test
    void allAgentsDie() throws IOException {
        for (var cluster : List.of(NightWorld.PRIMARY, NightWorld.STANDBY)) {
            List.of("va", "vb", "vc").forEach(vantage -> world.vantage(cluster, vantage, VantageState.SILENT));
            world.cluster(cluster, ClusterState.UNKNOWN).nodes(cluster, NodeState.UNKNOWN);
        }
        world.at("20:29:00");
        for (var cluster : List.of(NightWorld.PRIMARY, NightWorld.STANDBY)) {
            List.of("va", "vb", "vc").forEach(vantage -> world.vantage(cluster, vantage, VantageState.VOTING));
            isStable(cluster);
        }
        world.at("20:30:00");
        isAsWanted(4);
    }

    @Test
    void theQuorumIsLost() throws IOException {
        world.node("m2", NodeState.DOWN)
                .node("m3", NodeState.DOWN)
                .at("20:01:00")
                .cluster(NightWorld.PRIMARY, ClusterState.QUORUM_LOST)
                .at("20:18:00")
                .node("m2", NodeState.RECOVERING)
                .cluster(NightWorld.PRIMARY, ClusterState.DEGRADED)
                .at("20:19:00")
                .node("m2", NodeState.UP)
                .node("m3", NodeState.UP)
                .cluster(NightWorld.PRIMARY, ClusterState.HEALTHY)
                .at("20:20:00");
        isAsWanted(5);
    }

    /** The master lists a node again before the agents have probed it. */
    private void restarts(String node, String downAt, String listedAt, String backAt, String upAt) {
        world.at(downAt)
                .node(node, NodeState.DOWN)
                .at(listedAt)
                .node(node, NodeState.UNREACHABLE)
                .at(backAt)
                .node(node, NodeState.RECOVERING)
                .at(upAt)
                .node(node, NodeState.UP);
    }

    @Test
    void aPlannedRestartIsQuiet() throws IOException {
        world.hold("primary", true, "22:00", "new kernel");
        world.node("d1", NodeState.DOWN)
                .node("m1", NodeState.DOWN)
                .at("20:10:00")
                .release("primary")
                .at("20:10:30")
                .node("d1", NodeState.RECOVERING)
                .node("m1", NodeState.RECOVERING)
                .at("20:11:30")
                .node("d1", NodeState.UP)
                .node("m1", NodeState.UP)
                .at("20:30:00");
        isAsWanted(6);
    }

    @Test
    void aRollingRestartIsQuiet() throws IOException {
        restarts("d1", "20:00:00", "20:01:00", "20:01:20", "20:02:20");
        restarts("d2", "20:02:30", "20:03:30", "20:03:50", "20:04:50");
        restarts("m1", "20:05:00", "20:06:00", "20:06:20", "20:07:20");
        restarts("m2", "20:07:30", "20:08:30", "20:08:50", "20:09:50");
        restarts("m3", "20:10:00", "20:11:00", "20:11:20", "20:12:20");
        world.at("20:30:00");
        isAsWanted(7);
    }

    @Test
    void aNodeThatRejoinsPagesNobody() throws IOException {
        world.hold("primary/d1", false, "22:00", "new kernel");
        restarts("d1", "20:00:00", "20:30:00", "20:30:20", "20:31:20");
        world.at("20:40:00");
        isAsWanted(11);
    }

    @Test
    void aVantageDies() throws IOException {
        world.vantage(NightWorld.PRIMARY, "vb", VantageState.SILENT)
                .vantage(NightWorld.STANDBY, "vb", VantageState.SILENT)
                .at("21:00:00")
                .vantage(NightWorld.PRIMARY, "vb", VantageState.VOTING)
                .vantage(NightWorld.STANDBY, "vb", VantageState.VOTING)
                .at("21:10:00");
        isAsWanted(8);
    }

    @Test
    void aMasterDies() throws IOException {
        world.node("m2", NodeState.DOWN)
                .at("20:29:00")
                .node("m2", NodeState.RECOVERING)
                .at("20:30:00")
                .node("m2", NodeState.UP);
        world.at("20:40:00");
        isAsWanted(9);
    }

    @Test
    void aDataNodeIsReplaced() throws IOException {
        world.node("d1", NodeState.DOWN)
                .at("20:06:00")
                .succeeds()
                .at("20:09:00")
                .node("d1", NodeState.UP)
                .at("20:20:00");
        isAsWanted(10);
    }
}
