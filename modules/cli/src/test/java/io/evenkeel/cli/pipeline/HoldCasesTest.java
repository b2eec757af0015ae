package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.InMemoryPipeline.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.ScalingGroup;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Wrong input, holds that overlap, and commands that must not end a hold. The calls to AWS and the notifications count,
 * and not what a command prints.
 */
final class HoldCasesTest {

    private static final String CIRCUIT_BREAKER = "circuitBreaker: {incidents: 1000}";
    private static final String ACT_AT_ONCE = "replaceAfter: 0s";

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;
    private FakeAgent agent;

    @BeforeEach
    void healthyClusters() throws IOException {
        var clusters = List.of("shop", "primary", "standby");
        pipeline = new InMemoryPipeline(directory,
                """
                        clusters:
                        %s
                        services: [{name: search, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}]
                        decision: {armed: true, %s, %s, limits: {atOnce: 1000, perZone: 1000}, standbyHealthyFor: 0s, failOverAfter: 0s, facts: {use: off}}
                        alerts:
                          channels: {chat: {type: slack, url: {env: UNUSED}}}
                          route: {channels: [chat], groupWait: 0s, groupInterval: 1s}
                        """
                        .formatted(
                                clusters.stream().map(id -> FakeAgent.clusterItem(id, 1)).collect(Collectors.joining()),
                                ACT_AT_ONCE, CIRCUIT_BREAKER));
        agent = pipeline.agent();
        for (String cluster : clusters) {
            agent.findCluster(cluster);
            List.of("d0", "d1", "d2").forEach(node -> agent.findNode(cluster, node, "data", "zone-1"));
        }
        pipeline.checkTraffic("search", "primary");
        pass(2);
    }

    @Test
    void wrongInputHoldsAndSilencesNothing() {
        var durations = List.of("0s", "-1h", "999ms", "31d", "999999999d", "99999999999999999999s", "5", "1h30m", "''",
                "never", "1h --for forever", "forever --silence");
        durations.forEach(wrong -> pipeline.call(2, "hold shop --reason r --for " + wrong));
        List.of("", "--reason ''", "--reason ' '", "--reason r --by ' '")
                .forEach(wrong -> pipeline.call(2, "hold '*' " + wrong));
        // The last three are what a shell makes of * without quotes.
        var subjects = List.of("", "''", "' '", "zone:zone-1", "region:a", "a=b", "cluster=shop", "*/d0", "shop/*",
                "shop/", "/d0", "sho*", "**", "Shop", "shop,primary", "shop/d9", "shop/replace", "search/d0",
                "evenkeel.yaml", "evenkeel.yaml state", "shop state");
        subjects.forEach(wrong -> pipeline.call(2, "hold " + wrong + " --for 1h --silence --reason r"));

        assertThat(pipeline.events(TOPICS.overrides())).isEmpty();
        dies("shop/d0");
        assertReplaced("shop/d0");
    }

    @Test
    void aProgramCanReleaseItsHoldByTheIdInTheJson() {
        var hold = Json.tree(pipeline.call(0, "hold shop --reason deployment --output json"));
        dies("shop/d0");
        assertNoCall();

        pipeline.call(0, "release shop --id " + hold.path("id").asText());

        assertReplaced("shop/d0");
    }

    @Test
    void aLongReasonOfSeveralLinesStillHoldsAndPages() {
        pipeline.call(0, "hold '*' --reason '%s %n {0} # \"a\"\nb" + "x".repeat(5_000) + "'");
        dies("shop/d0");
        primaryFails();
        assertNoCall();
        assertNotified("NodeDown shop/d0");
        assertNotified("ClusterFailed primary");
    }

    @Test
    void aClusterIsHeldUntilTheLastPersonReleasesIt() {
        pipeline.call(0, "hold shop --by ann --reason r");
        pipeline.call(0, "hold shop --by bob --reason r");
        pipeline.call(0, "hold shop --by bob --for 2s --reason r");
        pipeline.call(0, "hold shop --by ann --for forever --reason r");
        dies("shop/d0");
        pipeline.call(2, "release shop --by eve");
        pipeline.call(0, "release shop --by ann");
        pipeline.call(2, "release shop --by ann");
        assertNoCall();
        pipeline.call(0, "release shop --by bob");
        assertReplaced("shop/d0");
    }

    @Test
    void releasingOneSubjectLeavesTheWiderAndTheNarrowerHold() {
        pipeline.call(0, "hold '*' --by ann --reason r");
        pipeline.call(0, "hold shop --by ann --reason r");
        pipeline.call(0, "hold shop/d0 --by ann --reason r");
        dies("shop/d0");
        dies("standby/d0");
        pipeline.call(0, "release shop --by ann");
        assertNoCall();
        pipeline.call(0, "release '*' --by ann --reason r");
        assertReplaced("standby/d0");
        pipeline.call(0, "release shop/d0 --by ann");
        assertReplaced("standby/d0", "shop/d0");
    }

    @Test
    void noOtherCommandEndsAHoldOfEverything() {
        pipeline.call(0, "hold '*' --by bob --for 2s --reason r");
        pipeline.call(0, "hold '*' --by ann --reason r");
        dies("shop/d0");
        primaryFails();
        pass(3);
        String id = pipeline.fleet().overrides().all().getFirst().id();
        List.of("release '*' --by bob --reason r", "release '*' --by ann", "release '*' --by ann --reason ' '",
                "release '*' --id " + id, "release '*' --by ann --reason r --id ''",
                "alerts unsilence '*' --by ann --reason r", "arm '*' --by ann --reason r --id " + id,
                "release shop --by ann --reason r --id " + id, "resume '*' --by ann --reason r",
                "resume shop --by ann --reason r", "resume zone:zone-1 --reason r")
                .forEach(command -> pipeline.call(2, command));
        List.of("disarm '*'", "arm '*'", "arm shop replace", "arm search failover --for 1h")
                .forEach(command -> pipeline.call(0, command + " --by ann --reason r"));
        assertNoCall();

        pipeline.call(0, "release '*' --by bob --reason r --id " + id);
        assertReplaced("shop/d0");
        assertThat(pipeline.switched()).hasSize(1);
    }

    @Test
    void aMisspelledZoneIsNotResumed() {
        assertThat(pipeline.call(2, "resume zone:zoen-1 --reason r")).contains("no node is in the zone 'zoen-1'");
        pipeline.call(0, "resume zone:" + pipeline.fleet().nodeTargets().getFirst().zone() + " --reason r");
    }

    @Test
    void theWaitBeforeAReplacementBeginsWhenTheHoldExpires() throws IOException {
        pipeline.putInForce(pipeline.fileWith(ACT_AT_ONCE, "replaceAfter: 10s"));
        pipeline.call(0, "hold '*' --for 15s --reason r");
        dies("shop/d0");
        pass(24);
        assertThat(pipeline.replaced()).isEmpty();
        assertReplaced("shop/d0");
    }

    @Test
    void aHoldOfTheStandbyStopsAFailoverAndAHoldOfANodeDoesNot() {
        pipeline.call(0, "hold standby --reason r");
        pipeline.call(0, "hold primary/d0 --reason r");
        primaryFails();
        assertNoCall();
        pipeline.call(0, "release standby");
        pipeline.passUntil(() -> assertThat(pipeline.switched()).hasSize(1));
    }

    @Test
    void noForcePassesAHoldOfEverythingEvenIfTheCommandIsBypassed() {
        pipeline.call(0, "hold shop --reason r");
        pipeline.call(0, "hold search --reason r");
        pipeline.call(0, "hold '*' --for 1h --by ann --reason r");
        dies("shop/d0");
        for (var gate : Instruction.Switch.FORCEABLE) {
            pipeline.call(1, "switch search --to standby --reason r --force hold," + gate);
        }
        readFacts("shop/d0");
        pipeline.call(1, "replace shop/d0 --reason r --force hold");
        pipeline.call(2, "replace shop/d0 --reason r --force '*'");
        force("shop/d0");
        assertNoCall();

        pipeline.call(0, "release '*' --by ann --reason r");
        assertNoCall();
        readFacts("shop/d0");
        pipeline.call(0, "replace shop/d0 --reason r --force hold --dry-run");
        force("shop/d0");
        assertReplaced("shop/d0");
        assertThat(pipeline.switched()).hasSize(1);
    }

    @Test
    void forceDoesNotPassAHoldThatCameAfterIt() {
        pipeline.call(0, "hold shop --by ann --reason r");
        pipeline.call(0, "hold search --by ann --reason r");
        dies("shop/d0");
        pass(2);
        pipeline.pause();
        force("shop/d0");
        pass(1);
        pipeline.call(0, "hold shop/d0 --by bob --reason r");
        pipeline.call(0, "hold standby --by bob --reason r");
        pipeline.resume();
        assertNoCall();

        force("shop/d0");
        assertReplaced("shop/d0");
        assertThat(pipeline.switched()).hasSize(1);
    }

    @Test
    void onlyResumingItsClusterAfterItBeganEndsAStorm() {
        pipeline.call(0, "resume shop --reason r");
        pass(1);
        pipeline.call(0, "hold shop --reason r");
        dies("shop/d0");
        dies("shop/d1");
        assertNotified("Storm shop/*");
        pipeline.call(0, "release shop");
        pipeline.call(2, "release shop");
        pipeline.call(0, "resume '*' --reason r");
        pipeline.call(0, "resume primary --reason r");
        pipeline.call(0, "arm shop replace --reason r");
        assertNoCall();

        pipeline.call(0, "hold shop --reason r");
        pipeline.call(0, "resume shop --reason r");
        assertNoCall();
        pipeline.call(0, "release shop");
        pipeline.passUntil(() -> assertThat(pipeline.replaced()).hasSize(1));
    }

    @Test
    void theCircuitBreakerAndAHoldOfEverythingEndSeparately() throws IOException {
        pipeline.putInForce(pipeline.fileWith(CIRCUIT_BREAKER, "circuitBreaker: {incidents: 1}"));
        dies("standby/d0");
        assertReplaced("standby/d0");
        dies("shop/d0");
        pass(3);
        pipeline.call(0, "hold '*' --for 1h --silence --by ann --reason r");
        pipeline.call(0, "release '*' --by ann --reason r");
        pipeline.call(0, "resume shop --reason r");
        readFacts("shop/d0");
        pipeline.call(1, "replace shop/d0 --force hold --reason r");
        assertReplaced("standby/d0");

        pipeline.call(0, "hold '*' --by ann --reason r");
        pipeline.call(0, "resume '*' --reason r");
        assertReplaced("standby/d0");
        pipeline.call(0, "release '*' --by ann --reason r");
        assertReplaced("standby/d0", "shop/d0");
    }

    @Test
    void aFailureThatOutlastsTheSilenceIsSentAlthoughAnotherHoldRemains() {
        pipeline.call(0, "hold shop --for forever --by ann --reason r");
        pipeline.call(0, "hold shop --for 10s --silence --by bob --reason r");
        dies("shop/d0");
        pass(8);
        assertThat(notified()).isEmpty();
        assertNotified("NodeDown shop/d0");
        assertNoCall();
    }

    @Test
    void aSilentNodeHidesNoOtherNode() {
        pipeline.call(0, "hold shop/d0 --silence --reason r");
        pipeline.call(0, "hold shop --reason r");
        dies("shop/d1");
        assertNotified("NodeDown shop/d1");
    }

    @Test
    void aClusterThatFailsPagesWhileEverythingIsSilent() {
        pipeline.call(0, "hold '*' --for 1h --silence --reason r");
        dies("shop/d0");
        primaryFails();
        assertNotified("ClusterFailed primary");
        assertNoCall();
        assertThat(notified()).doesNotContain("NodeDown shop/d0");
    }

    @Test
    void plannedWorkInAZoneHidesNoNodeOfAnotherCluster() {
        var planned = List.of("z0", "z1", "z2", "z3");
        planned.forEach(node -> agent.findNode("shop", node, "data", "zone-2"));
        agent.findNode("standby", "z0", "data", "zone-2");
        pipeline.call(0, "hold shop --silence --reason r");
        planned.forEach(node -> dies("shop/" + node));
        // After a minute, the labels of the zone's alert no longer change.
        pass(65);
        assertThat(pipeline.fleet().alerts()).anyMatch(alert -> alert.label(Labels.NAME).equals("ZoneImpaired"));
        assertThat(notified()).isEmpty();
        dies("standby/z0");
        assertNotified("NodeDown standby/z0");
    }

    @Test
    void aHoldOfAServiceSilencesNoNodeAndSaysSo() {
        String answer = pipeline.call(0, "hold search --silence --reason r");
        pipeline.call(0, "hold primary --reason r");
        dies("primary/d0");
        assertNotified("NodeDown primary/d0");
        assertThat(answer).doesNotContain("are not sent");
    }

    /**
     * Requests a replacement and a switch with all gates forced. The commands would wait for their end in real time.
     */
    private void force(String node) {
        readFacts(node);
        var within = Duration.ofHours(1);
        give(new Instruction.Replace(incident(node), node, instance(node), List.of(GateName.HOLD), within));
        give(new Instruction.Switch(incident("search"), "search", "standby", List.copyOf(Instruction.Switch.FORCEABLE),
                within));
    }

    /** A person's replacement needs facts. These say that the cluster can spare the node. */
    private void readFacts(String node) {
        var none = ClusterFacts.none(id(node).cluster());
        var ages = new TreeMap<FactGroup, Duration>();
        Stream.of(FactGroup.values()).forEach(group -> ages.put(group, Duration.ZERO));
        var group = ScalingGroup.complete(List.of(), List.of(), null)
                .with(instance(node), ScalingInstance.inService(""), 1);
        pipeline.publish(TOPICS.clusterFacts(),
                new ClusterFacts(none.cluster(), "agent", ages, none.membership(), none.copies(), none.allocation(),
                        none.shutdowns(), new TreeMap<>(Map.of("other", new ClusterFacts.NodeDisk(1, 1L << 40))),
                        new TreeMap<>(Map.of(none.cluster().value(), group))));
    }

    private String incident(String subject) {
        return new IncidentId(subject, pipeline.now()).toString();
    }

    private void give(Instruction.Start start) {
        pipeline.publish(TOPICS.operatorCommands(),
                OperatorCommand.operation(start.incident(), start, Author.verified("eve"), "r", pipeline.now()));
    }

    private static NodeId id(String node) {
        var parts = node.split("/", 2);
        return new NodeId(new ClusterId(parts[0]), parts[1]);
    }

    private String instance(String node) {
        return agent.instance(id(node));
    }

    private void dies(String node) {
        agent.report(id(node), false);
    }

    private void primaryFails() {
        for (int i = 0; i < 3; i++) {
            agent.reportCluster("primary", false);
        }
    }

    private void pass(int seconds) {
        pipeline.pass(Duration.ofSeconds(seconds));
    }

    private void assertNoCall() {
        pass(10);
        assertThat(pipeline.replaced()).isEmpty();
        assertThat(pipeline.switched()).isEmpty();
    }

    /** Ten seconds are enough for a call, so they also show that there is no other. */
    private void assertReplaced(String... nodes) {
        pass(10);
        assertThat(pipeline.replaced()).isEqualTo(Stream.of(nodes).map(this::instance).toList());
    }

    /** The name and the subject of each alert that was sent. */
    private Set<String> notified() {
        return pipeline.events(TOPICS.notifications())
                .stream()
                .flatMap(notification -> notification.alerts().stream())
                .filter(Alert::fires)
                .map(alert -> alert.label(Labels.NAME) + " " + alert.subject())
                .collect(Collectors.toSet());
    }

    private void assertNotified(String alert) {
        pipeline.passUntil(() -> assertThat(notified()).contains(alert));
    }
}
