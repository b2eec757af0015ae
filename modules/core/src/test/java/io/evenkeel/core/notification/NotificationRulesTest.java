package io.evenkeel.core.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome.Status;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.notification.Notification.Kind;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.testing.SampleAlerts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class NotificationRulesTest {

    private NotificationWorld world = NotificationWorld.withOneRoute();

    @Test
    void anUrgentPageIsSentAtOnce() {
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        assertThat(world.sent).singleElement().satisfies(sent -> {
            assertThat(sent.kind()).isEqualTo(Kind.FIRING);
            assertThat(sent.channels()).containsExactly("chat");
            assertThat(sent.title()).isEqualTo("primary ClusterFailed");
            assertThat(sent.incident()).isEqualTo("primary@1");
        });
    }

    @Test
    void aDirectPageHasTheLabelThatItsRunbookAsksFor() {
        for (var report : List.of(RunProblems.noTicks("host", List.of()), RunProblems.moving(RunProblems.TICKS))) {
            var page = NotificationPolicy.oneRoute().directPage("stall", report, "chat", Instant.EPOCH);
            assertThat(page.alerts().getFirst().label(Labels.PART)).isEqualTo("ticks");
        }
    }

    @Test
    void aPageThatOutlastsItsDrillRingsAgain() {
        world.drill = "kill-primary";
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.acknowledge("primary@1");

        world.drill = "";
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);

        assertThat(world.lines()).startsWith("0 FIRING Drill: primary ClusterFailed")
                .endsWith("0 UPDATED primary ClusterFailed");
        assertThat(world.sent.getLast().page()).isEqualTo(2);
    }

    @Test
    void aWarningWaitsForMoreAlertsOfItsGroup() {
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.pass(Duration.ofSeconds(4));
        world.fires(AlertName.NODE_DOWN, "primary/d2", Severity.WARN);
        world.fires(AlertName.NODE_DOWN, "standby/d1", Severity.WARN);
        world.pass(Duration.ofSeconds(10));
        assertThat(world.lines()).containsExactly("10 FIRING primary/d1 NodeDown, and 1 more alert",
                "14 FIRING standby/d1 NodeDown");
        assertThat(world.sent.getFirst().alerts()).extracting(alert -> alert.subject())
                .containsExactly("primary/d1", "primary/d2");
    }

    @Test
    void anIncidentLastsFromTheFirstSymptomUntilEverythingIsResolved() {
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.pass(Duration.ofSeconds(12));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofSeconds(40));
        world.ends("primary/d1");
        world.pass(Duration.ofSeconds(40));
        world.ends("primary");
        world.pass(Duration.ofSeconds(2));
        assertThat(world.lines()).containsExactly("10 FIRING primary/d1 NodeDown", "12 UPDATED primary ClusterFailed",
                "93 RESOLVED primary ClusterFailed, and 1 more alert");
        assertThat(world.sent).extracting(Notification::incident).containsOnly("primary/d1@1");
        assertThat(world.sent).extracting(Notification::sequence).containsExactly(1, 2, 3);
        assertThat(world.remembersNothing()).isTrue();
    }

    @Test
    void theEndOfAnOutageIsSentAtOnceIfTheServiceStaysOnItsStandby() {
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.fires(AlertName.SERVICE_UNPROTECTED, "primary/shop", Severity.WARN);
        world.pass(Duration.ofSeconds(40));
        world.ends("primary");
        world.pass(Duration.ofSeconds(2));

        assertThat(world.sent.getLast()).returns(Severity.WARN, Notification::severity)
                .returns(1, Notification::resolved);
    }

    @Test
    void theEndOfAPageIsSentAlsoIfAWarningRemains() {
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.pass(Duration.ofSeconds(12));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofSeconds(40));
        world.ends("primary");
        world.pass(Duration.ofMinutes(2));

        assertThat(world.lines()).hasSize(3).endsWith("62 UPDATED primary/d1 NodeDown");
        assertThat(world.sent.getLast()).returns(Severity.WARN, Notification::severity)
                .returns(1, Notification::resolved);
    }

    @Test
    void aWarningThatBecomesAPageIsSentAlsoIfTheIncidentHadAPageBefore() {
        world.withCommands = false;
        world.fires(AlertName.NODE_DOWN, "primary/m1", Severity.PAGE);
        world.fires(AlertName.NODE_DOWN, "primary/m2", Severity.WARN);
        world.pass(Duration.ofSeconds(40));
        world.fires(AlertName.NODE_DOWN, "primary/m2", Severity.WARN);
        world.pass(Duration.ofSeconds(40));
        assertThat(world.sent).as("nothing new").hasSize(1);
        world.fires(AlertName.NODE_DOWN, "primary/m2", Severity.PAGE);
        world.pass(Duration.ofSeconds(40));
        assertThat(world.sent).extracting(Notification::kind).containsExactly(Kind.FIRING, Kind.UPDATED);
    }

    @Test
    void aSecondOutageIsSentAlsoIfTheFirstOneWasNeverResolved() {
        world.withCommands = false;
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofMinutes(1));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.WARN);
        world.pass(Duration.ofMinutes(10));
        int before = world.sent.size();
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.INFO);
        world.pass(Duration.ofSeconds(3));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        assertThat(world.sent).hasSize(before + 1);
    }

    @Test
    void anAlertThatIsResolvedBeforeItIsSentIsNeverSent() {
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.pass(Duration.ofSeconds(5));
        world.ends("primary/d1");
        world.pass(Duration.ofSeconds(20));
        assertThat(world.sent).isEmpty();
        assertThat(world.remembersNothing()).isTrue();
    }

    @Test
    void updatesKeepTheGroupInterval() {
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofSeconds(3));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofSeconds(60));
        assertThat(world.lines()).containsExactly("0 FIRING primary ClusterFailed", "30 UPDATED primary ClusterFailed");
    }

    @Test
    void aFailedClusterSuppressesTheAlertsOfItsNodes() {
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.fires(AlertName.NODE_DOWN, "standby/d1", Severity.WARN);
        world.pass(Duration.ofSeconds(2));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofSeconds(60));
        assertThat(world.lines()).containsExactly("2 FIRING primary ClusterFailed", "10 FIRING standby/d1 NodeDown");
        world.ends("primary");
        world.pass(Duration.ofSeconds(9));
        assertThat(world.sent).as("nodes have time to come back too").hasSize(2);
        world.pass(Duration.ofSeconds(1));
        assertThat(world.sent.getLast().title()).as("it fires still, and nothing explains it any more")
                .isEqualTo("primary/d1 NodeDown");
        assertThat(world.sent.getLast().firing()).isEqualTo(1);
        assertThat(world.sent.getLast().resolved()).isEqualTo(1);
    }

    @Test
    void anImpairedZoneSuppressesTheAlertsOfItsNodes() {
        world.fires(AlertName.ZONE_IMPAIRED, "*/zone/z1", Severity.PAGE);
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.fires(AlertName.NODE_DOWN, "primary/d2", Severity.WARN);
        world.fires(AlertName.CIRCUIT_BREAKER_TRIPPED, "*/circuit-breaker", Severity.PAGE);
        world.pass(Duration.ofSeconds(10));
        assertThat(world.lines()).containsExactly("0 FIRING */zone/z1 ZoneImpaired",
                "0 FIRING */circuit-breaker CircuitBreakerTripped", "10 FIRING primary/d2 NodeDown");
    }

    @Test
    void anAlertThatStillFiresWhenItsSilenceEndsIsSentThen() {
        world.silence("primary/d1", Duration.ofMinutes(10));
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.fires(AlertName.NODE_DOWN, "primary/d10", Severity.WARN);
        world.pass(Duration.ofMinutes(10));
        assertThat(world.lines()).startsWith("10 FIRING primary/d10 NodeDown").hasSize(2);
        assertThat(world.sent.getLast().kind()).isEqualTo(Kind.UPDATED);
        assertThat(world.sent.getLast().firing()).isEqualTo(2);
        assertThat(world.state.silences().size()).isZero();
    }

    /** Seed 13 of the simulator found this. */
    @Test
    void theEndOfAnotherAlertDoesNotDelayAPageWhoseSilenceEnds() {
        world.silence("primary", Duration.ofMinutes(10));
        world.fires(AlertName.STORM, "primary/*", Severity.PAGE);
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofMinutes(10).minusSeconds(2));
        world.ends("primary/*");
        world.pass(Duration.ofSeconds(3));
        assertThat(world.sent).extracting(Notification::kind).containsExactly(Kind.FIRING);
    }

    @Test
    void duringASilenceOnlyResolvedIsSent() {
        world.fires(AlertName.CLUSTER_DEGRADED, "primary", Severity.WARN);
        world.pass(Duration.ofSeconds(10));
        world.silence("primary", Duration.ofHours(10));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofHours(5));
        world.ends("primary");
        world.pass(Duration.ofSeconds(1));
        assertThat(world.sent).extracting(Notification::kind).containsExactly(Kind.FIRING, Kind.RESOLVED);
    }

    @Test
    void aSilencedAlertThatOutlivesItsGroupIsANewIncident() {
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.pass(Duration.ofSeconds(10));
        world.silence("primary/d2", Duration.ofMinutes(1));
        world.fires(AlertName.NODE_DOWN, "primary/d2", Severity.WARN);
        world.ends("primary/d1");
        world.pass(Duration.ofMinutes(2));
        assertThat(world.sent).extracting(Notification::kind).containsExactly(Kind.FIRING, Kind.RESOLVED, Kind.FIRING);
        assertThat(world.sent).extracting(Notification::incident)
                .containsExactly("primary/d1@1", "primary/d1@1", "primary/d2@2");
    }

    @Test
    void aSilenceCanNameLabels() {
        world.silence("name=NodeDown,cluster=~prim.*", Duration.ofHours(1));
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.fires(AlertName.NODE_UNKNOWN, "primary/d2", Severity.WARN);
        world.fires(AlertName.NODE_DOWN, "standby/d1", Severity.WARN);
        world.pass(Duration.ofSeconds(20));
        assertThat(world.lines()).containsExactly("10 FIRING primary/d2 NodeUnknown", "10 FIRING standby/d1 NodeDown");
    }

    @ParameterizedTest
    @MethodSource("hostileConditions")
    @Timeout(value = 30, threadMode = ThreadMode.SEPARATE_THREAD)
    void noSilenceStopsTheAlertsThatItDoesNotMatch(String conditions) {
        world.silence(conditions, Duration.ofHours(1));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        assertThat(world.lines()).containsExactly("0 FIRING primary ClusterFailed");
    }

    static List<String> hostileConditions() {
        return List.of("name=~" + ".*".repeat(100) + "!", "name=~(.*){50}!", "name=~((a{1000}){1000}){1000}",
                "name=~" + "(".repeat(50_000) + ")".repeat(50_000), "name=~(?i)\\x{1c80}", "name=~(?i)[a-\u1d00]",
                "name=" + " ".repeat(500_000) + "!", "name=~(", "=");
    }

    @Test
    void anAcknowledgementStopsReminders() {
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofMinutes(31));
        world.acknowledge("primary@1");
        world.acknowledge("primary@1");
        world.pass(Duration.ofHours(3));
        assertThat(world.sent).extracting(Notification::kind)
                .containsExactly(Kind.FIRING, Kind.REMINDER, Kind.ACKNOWLEDGED);
        assertThat(world.sent.getLast().acknowledgedBy()).isEqualTo("ann");
        assertThat(world.sent.getLast().channels()).as("all channels that were notified").containsExactly("chat");
    }

    @Test
    void aNewPageEndsAnAcknowledgement() {
        world.fires(AlertName.NODE_UNREACHABLE, "primary/d1", Severity.PAGE);
        world.pass(Duration.ofSeconds(10));
        world.acknowledge("primary/d1@1");
        world.pass(Duration.ofMinutes(1));
        world.fires(AlertName.NODE_UNREACHABLE, "primary/d2", Severity.PAGE);
        world.pass(Duration.ofMinutes(31));
        assertThat(world.lines()).containsExactly("1 FIRING primary/d1 NodeUnreachable",
                "10 ACKNOWLEDGED primary/d1 NodeUnreachable", "71 UPDATED primary/d1 NodeUnreachable, and 1 more alert",
                "1871 REMINDER primary/d1 NodeUnreachable, and 1 more alert");
        assertThat(world.sent.getLast().acknowledgedBy()).isNull();
    }

    @Test
    void anUnacknowledgedPageIsRepeatedSoonerThanAWarning() {
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.fires(AlertName.CLUSTER_DEGRADED, "standby", Severity.WARN);
        world.pass(Duration.ofHours(5));
        assertThat(world.sent.stream()
                .filter(sent -> sent.kind() == Kind.REMINDER)
                .map(Notification::title)
                .filter("primary ClusterFailed"::equals)).hasSize(10);
        assertThat(world.sent.stream()
                .filter(sent -> sent.kind() == Kind.REMINDER)
                .map(Notification::title)
                .filter("standby ClusterDegraded"::equals)).hasSize(1);
    }

    @Test
    void anAlertGoesToAllChannelsOfTheFirstRouteThatMatches() {
        world = new NotificationWorld(NotificationWorld.policy(
                NotificationWorld.route("route.routes[0]", List.of("pager", "chat"), "severity=page"),
                NotificationWorld.route("route.routes[1]", List.of("team"), "cluster=primary")));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.fires(AlertName.CLUSTER_DEGRADED, "standby", Severity.WARN);
        world.pass(Duration.ofSeconds(10));
        assertThat(world.sent).extracting(Notification::channels)
                .containsExactly(List.of("pager", "chat"), List.of("chat"));
    }

    @Test
    void anAlertThatBecomesAPageTakesAnotherRouteAndIsResolvedOnBoth() {
        var pages = NotificationWorld.route("route.routes[0]", List.of("pager"), "severity=page");
        world = new NotificationWorld(NotificationWorld.policy(pages));
        world.fires(AlertName.CLUSTER_DEGRADED, "primary", Severity.WARN);
        world.pass(Duration.ofSeconds(10));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.ends("primary");
        world.pass(Duration.ofSeconds(1));
        assertThat(world.sent).extracting(sent -> sent.kind() + " " + sent.channels() + " " + sent.incident())
                .containsExactlyInAnyOrder("FIRING [chat] primary@1", "FIRING [pager] primary@1+2",
                        "RESOLVED [chat] primary@1", "RESOLVED [pager] primary@1+2");
    }

    @Test
    void aLinkIsLeftOutIfALabelIsMissing() {
        world = new NotificationWorld(new NotificationPolicy(List.of(), NotificationWorld.CHAT, Optional.empty(),
                List.of(),
                List.of(new LinkTemplate("Runbook", "https://runbooks.example.org/{name}#{severity}"),
                        new LinkTemplate("Incident", "https://ops.example.org/?id={incident}&cluster={cluster}"),
                        new LinkTemplate("Node", "https://ops.example.org/nodes/{node}")),
                List.of()));
        world.fires(AlertName.CLUSTER_FAILED, "prímary", Severity.PAGE);
        assertThat(world.sent).singleElement()
                .satisfies(sent -> assertThat(sent.links()).containsExactly(
                        new Link("Runbook", "https://runbooks.example.org/ClusterFailed#page"),
                        new Link("Incident", "https://ops.example.org/?id=pr%C3%ADmary%401&cluster=pr%C3%ADmary")));
    }

    @Test
    void alertsOfAClusterAreLabelledWithItsServices() {
        world = new NotificationWorld(new NotificationPolicy(List.of(),
                new Route("route", List.of(), List.of("chat"), List.of("service"), NotificationWorld.PACE),
                Optional.empty(), List.of(), List.of(), List.of(new DecisionPolicy.Service(new ServiceId("search"),
                        new ClusterId("primary"), new ClusterId("standby")))));
        world.fires(AlertName.CLUSTER_DEGRADED, "primary", Severity.WARN);
        world.fires(AlertName.CLUSTER_DEGRADED, "standby", Severity.WARN);
        world.pass(Duration.ofSeconds(10));
        assertThat(world.sent).singleElement()
                .satisfies(sent -> assertThat(sent.labels()).containsOnly(Map.entry("service", "search")));
    }

    @Test
    void heartbeatsStopWhileHealthChecksAreStalled() {
        world = new NotificationWorld(new NotificationPolicy(List.of(), NotificationWorld.CHAT,
                Optional.of(new NotificationPolicy.Heartbeat(List.of("deadman"), Duration.ofMinutes(1))), List.of(),
                List.of(), List.of()));
        world.pass(Duration.ofMinutes(3));
        assertThat(world.sent).extracting(Notification::id)
                .containsExactly("heartbeat#1", "heartbeat#2", "heartbeat#3");
        world.fires(AlertName.PIPELINE_STALLED, "*/health", Severity.PAGE);
        world.pass(Duration.ofMinutes(3));
        assertThat(world.sent).extracting(Notification::kind).filteredOn(Kind.HEARTBEAT::equals).hasSize(3);
    }

    @Test
    void eventChannelsGetEveryChangeOfAnAlertAlsoASilencedOneAndTheEndOfEveryAction() {
        world = new NotificationWorld(new NotificationPolicy(List.of(), NotificationWorld.CHAT, Optional.empty(),
                List.of("bus"), List.of(), List.of()));
        world.silence("primary", Duration.ofHours(1));
        world.fires(AlertName.NODE_DOWN, "primary/d1", Severity.WARN);
        world.reports(Status.STARTED);
        world.reports(Status.SUCCEEDED);
        world.reports(Status.FAILED);
        world.ends("primary/d1");
        world.pass(Duration.ofMinutes(1));
        assertThat(world.sent).allSatisfy(sent -> {
            assertThat(sent.kind()).isEqualTo(Kind.EVENT);
            assertThat(sent.channels()).containsExactly("bus");
        });
        assertThat(world.sent).extracting(sent -> sent.id() + " " + sent.severity() + " " + sent.title())
                .containsExactly("event/primary/d1@1#1 WARN primary/d1 NodeDown",
                        "event/primary/d1@1/1#1 INFO SUCCEEDED: replace instance i-1 of primary/d1",
                        "event/primary/d1@1/1#1 WARN FAILED: replace instance i-1 of primary/d1",
                        "event/primary/d1@1#2 WARN primary/d1 NodeDown");
        assertThat(world.sent.get(1).labels()).containsAllEntriesOf(Map.of("action", "replace", "cluster", "primary",
                "node", "d1", "status", "SUCCEEDED", "detail", "marked", "incident", "primary/d1@1"));
    }

    @Test
    void aClusterThatDiesAfterAStormPageCallsThePersonAgain() {
        world.fires(AlertName.STORM, "primary/*", Severity.PAGE);
        world.pass(Duration.ofMinutes(1));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofMinutes(1));
        world.fires(AlertName.CLUSTER_FAILED, "primary", Severity.PAGE);
        world.pass(Duration.ofMinutes(1));

        assertThat(world.sent).extracting(Notification::page).containsExactly(1, 2, 2);
    }

    @Test
    void anAlertKeepsItsOwnServiceIfOthersShareItsCluster() {
        var policy = NotificationWorld.policy()
                .with(Stream.of("search", "logs")
                        .map(name -> new DecisionPolicy.Service(new ServiceId(name), new ClusterId("primary"),
                                new ClusterId("standby")))
                        .toList());
        var ofCluster = SampleAlerts.of(AlertName.CLUSTER_FAILED).withLabel(Labels.CLUSTER, "primary");

        assertThat(policy.withServices(ofCluster.withLabel(Labels.SERVICE, "")).label(Labels.SERVICE))
                .isEqualTo("search,logs");
        assertThat(policy.withServices(ofCluster.withLabel(Labels.SERVICE, "logs")).label(Labels.SERVICE))
                .isEqualTo("logs");
    }

    @Test
    void aSilencingHoldOfAServiceExplainsNoDeadNode() {
        var override = new OperatorOverride.Hold(new OperatorOverride.Terms("1", Subject.parse("search"),
                Author.verified("ann"), "", world.now, Expiry.never()), true);
        var alert = new Alert(
                "primary/d1@1", 1, Alert.Status.FIRING, Severity.WARN, "primary", new TreeMap<>(Map.of(Labels.NAME,
                        AlertName.NODE_DOWN.label(), Labels.CLUSTER, "primary", Labels.SERVICE, "search")),
                "d1 is down", List.of(), null, world.now, world.now);

        assertThat(Suppression.isExplained(alert, override)).isFalse();
    }

    @Test
    void aClusterThatDiesAfterAPageForLessRingsAgainButOnlyOnce() {
        world.withCommands = false;
        world.fires(AlertName.SEARCHES_SLOW, "primary", Severity.PAGE);
        world.acknowledge("primary@1");

        for (var name : List.of(AlertName.CLUSTER_FAILED, AlertName.CLUSTER_OVERLOADED, AlertName.CLUSTER_FAILED)) {
            world.fires(name, "primary", Severity.PAGE);
        }

        assertThat(world.lines()).hasSize(3).endsWith("0 UPDATED primary ClusterFailed");
        assertThat(world.sent.getLast().page()).isEqualTo(2);
    }

    /** An alert has its share only in its title, so the rules must recognize it in the real titles. */
    @ParameterizedTest
    @EnumSource(names = {"SEARCHES_FAILING", "SEARCHES_SLOW"})
    void theShareIsRecognizedInTheTitleOfItsAlert(AlertName name) {
        String title = SampleAlerts.of(name).title();
        world.fires(name, "primary", Severity.PAGE);
        for (String next : List.of(title, title.replaceAll("[0-9]+", "77"))) {
            world.retitles("primary", next);
            world.pass(Duration.ofMinutes(1));
        }

        assertThat(world.sent.getLast().title()).isEqualTo(title);
    }

    @Test
    void aShareThatChangesIsNoUpdate() {
        world.fires(AlertName.SEARCHES_FAILING, "primary", Severity.PAGE);
        for (String title : List.of("30 % fail", "34 % fail", "34 % fail. Traffic moves")) {
            world.retitles("primary", title);
            world.pass(Duration.ofMinutes(1));
        }

        assertThat(world.sent).extracting(Notification::title).endsWith("30 % fail", "34 % fail. Traffic moves");
    }

    @Test
    void aPageToAllChannelsIsResolvedInAllOfThem() {
        var night = new NotificationWorld(
                NotificationWorld.policy(NotificationWorld.route("pages", List.of("pager"), "severity=page")));
        night.fires(AlertName.BLIND, "*/blind", Severity.PAGE);
        night.ends("*/blind");
        night.pass(Duration.ofSeconds(1));

        assertThat(night.sent).hasSize(2).allSatisfy(sent -> assertThat(sent.channels()).containsOnly("chat", "pager"));
    }
}
