package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.InMemoryPipeline.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.Change;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tries what stops and limits actions. Each failure ends a machine or moves traffic as soon as the stop ends, so
 * nothing else has prevented it.
 */
final class StopsTest {

    private static final String CIRCUIT_BREAKER = "circuitBreaker: {incidents: 1000}, ";
    private static final String UNLIMITED = "limits: {atOnce: 1000, perZone: 1000}, " + CIRCUIT_BREAKER;
    private static final String ALWAYS = "standbyHealthyFor: 0s, failOverAfter: 0s, facts: {use: off}";
    private static final String LENIENT = "armed: true, approval: [failover], replaceAfter: 0s, " + UNLIMITED;

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;
    private FakeAgent agent;

    /** Overrides by operators. */
    enum OverrideCase {
        HOLD("hold", "hold shop"),
        HOLD_OF_A_NODE("hold", "hold shop/d0"),
        HOLD_OF_EVERYTHING("hold", "hold '*'"),
        HOLD_THAT_SILENCES("hold", "hold shop --silence"),
        DISARM("armed", "disarm shop replace"),
        DISARM_OF_EVERYTHING("armed", "disarm '*'");

        private final String gate;
        private final String command;

        OverrideCase(String gate, String command) {
            this.gate = gate;
            this.command = command;
        }
    }

    /** Settings under {@code decision}. */
    enum Setting {
        DRY_RUN("armed", "armed: false, replaceAfter: 0s, " + UNLIMITED),
        APPROVAL("approval", "armed: true, replaceAfter: 0s, approval: [replace], " + UNLIMITED),
        REPLACE_AFTER("replace-after", "armed: true, replaceAfter: 1h, " + UNLIMITED),
        AT_ONCE("at-once", "armed: true, replaceAfter: 0s, limits: {atOnce: 1, perZone: 1000}, " + CIRCUIT_BREAKER),
        PER_ZONE("per-zone", "armed: true, replaceAfter: 0s, limits: {atOnce: 1000, perZone: 1}, " + CIRCUIT_BREAKER);

        private final String gate;
        private final String yaml;

        Setting(String gate, String yaml) {
            this.gate = gate;
            this.yaml = yaml;
        }
    }

    @BeforeEach
    void healthyClusters() throws IOException {
        var clusters = List.of("free", "shop", "primary", "standby");
        pipeline = new InMemoryPipeline(directory,
                """
                        clusters:
                        %s
                        services: [{name: search, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}]
                        decision: {%s}
                        """
                        .formatted(
                                clusters.stream().map(id -> FakeAgent.clusterItem(id, 1)).collect(Collectors.joining()),
                                LENIENT + ALWAYS));
        agent = pipeline.agent();
        for (String cluster : clusters) {
            agent.findCluster(cluster);
            List.of("d0", "d1", "d2").forEach(node -> agent.findNode(cluster, node, "data", "zone-1"));
        }
        pipeline.checkTraffic("search", "primary");
        // A replacement in progress, for the limits.
        dies("free", "d0");
        assertIsReplaced("free", "d0");
    }

    private void dies(String cluster, String node) {
        agent.report(new NodeId(new ClusterId(cluster), node), false);
    }

    private long calls(String cluster, String node) {
        return pipeline.replaced()
                .stream()
                .filter(agent.instance(new NodeId(new ClusterId(cluster), node))::equals)
                .count();
    }

    private void assertIsReplaced(String cluster, String node) {
        pipeline.passUntil(() -> assertThat(calls(cluster, node)).isOne());
    }

    /** Lets time pass until the newest decision about the subject names this gate. */
    private Decision blocked(String subject, String gate) {
        pipeline.passUntil(() -> assertThat(decisions(subject)).last()
                .matches(decision -> decision instanceof ActionVerdict verdict
                        && verdict.isDecidedBy(GateName.parse(gate).orElseThrow()), gate));
        return decisions(subject).getLast();
    }

    private List<Decision> decisions(String subject) {
        return pipeline.events(TOPICS.decisions())
                .stream()
                .filter(decision -> decision.subject().equals(subject))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void anOverrideStopsAReplacementUntilItEnds(OverrideCase override) {
        String answer = pipeline.call(0, override.command + " --by ann --reason r");
        dies("shop", "d0");
        blocked("shop/d0", override.gate);
        assertThat(calls("shop", "d0")).isZero();
        pipeline.end(answer);
        assertIsReplaced("shop", "d0");
    }

    @ParameterizedTest
    @EnumSource
    void aSettingStopsAReplacementUntilItChanges(Setting setting) throws IOException {
        pipeline.putInForce(pipeline.fileWith(LENIENT, setting.yaml));
        dies("shop", "d0");
        blocked("shop/d0", setting.gate);
        assertThat(calls("shop", "d0")).isZero();
        pipeline.putInForce(pipeline.file());
        assertIsReplaced("shop", "d0");
    }

    @Test
    void aHoldFileStopsTheHostUntilItIsDeleted() throws IOException {
        Files.createFile(pipeline.holdFile());
        dies("shop", "d0");
        pipeline.passUntil(() -> assertThat(pipeline.events(TOPICS.actionOutcomes()))
                .anyMatch(outcome -> outcome.status() == ActionOutcome.Status.REFUSED
                        && outcome.request().incident().startsWith("shop/")));
        assertThat(calls("shop", "d0")).isZero();
        Files.delete(pipeline.holdFile());
        assertIsReplaced("shop", "d0");
    }

    @Test
    void inAStormNoNodeIsReplacedUntilAPersonResumes() {
        String hold = pipeline.call(0, "hold shop --by ann --reason r");
        dies("shop", "d0");
        dies("shop", "d1");
        blocked("shop/d0", "hold");
        blocked("shop/d1", "hold");
        pipeline.end(hold);
        blocked("shop/d0", "storm");
        blocked("shop/d1", "storm");
        assertThat(calls("shop", "d0") + calls("shop", "d1")).isZero();
        pipeline.call(0, "resume shop --reason r");
        pipeline.passUntil(() -> assertThat(calls("shop", "d0") + calls("shop", "d1")).isOne());
    }

    @Test
    void releaseAndResumeNameEachOther() {
        assertThat(pipeline.call(2, "release shop")).contains("there is no hold of shop").doesNotContain("resume");
        var now = pipeline.now();
        long version = pipeline.fleet().decision().state().cluster(new ClusterId("shop")).version();
        pipeline.publish(TOPICS.clusterTransitions(),
                new ClusterTransition(new ClusterId("shop"), ClusterState.HEALTHY, ClusterState.UNKNOWN,
                        ClusterCause.NONE, now, version + 1, version, now, "a rule threw", Voters.of(0, 0), List.of(),
                        List.of(), "r1", "NullPointerException", null));
        assertThat(pipeline.call(2, "release shop")).contains("a rule error", "evenkeel resume shop --reason TEXT");

        pipeline.call(0, "hold shop --reason r");
        assertThat(pipeline.call(0, "resume shop --reason r")).contains("These holds still stop it");
        assertThat(pipeline.call(2, "resume shop --reason r")).contains("nothing to resume",
                "evenkeel release shop --id ");
    }

    @Test
    void aPersonResumesACircuitBreakerThatHasTripped() throws IOException {
        pipeline.putInForce(pipeline.fileWith(CIRCUIT_BREAKER, "circuitBreaker: {incidents: 1}, "));
        dies("shop", "d0");
        blocked("shop/d0", "circuit-breaker");
        assertThat(pipeline.call(2, "release '*'")).contains("too many incidents", "evenkeel resume '*' --reason TEXT");

        pipeline.call(0, "resume '*' --reason r");
        assertIsReplaced("shop", "d0");
    }

    @Test
    void everyOverrideAndEveryReleaseOfACommandHasAnAuthorWhoIsNotVerified() {
        for (String line : List.of("hold shop", "release shop", "disarm search", "arm search", "alerts silence shop",
                "alerts unsilence shop", "disarm shop", "arm shop")) {
            pipeline.call(0, line + " --by ann --reason r");
        }

        assertThat(pipeline.answer("status --all").text()).contains("ann (not verified)");
        assertThat(pipeline.fleet().recentChanges()).extracting(Change::text)
                .contains("ann (not verified) released the hold on shop: r",
                        "ann (not verified) released the disarm on search: r",
                        "ann (not verified) released the silence on shop: r",
                        "ann (not verified) released the disarm on shop: r");
    }

    @Test
    void aReleaseNeverEndsADisarm() {
        pipeline.call(0, "disarm shop --by ann --reason r");
        String id = pipeline.fleet().overrides().all().getFirst().id();

        assertThat(pipeline.call(2, "release shop --by ann")).contains("evenkeel arm shop --id " + id);
        pipeline.call(2, "release shop --id " + id);

        assertThat(pipeline.fleet().overrides().all()).hasSize(1);
    }

    @Test
    void armingWithAnIdEndsOnlyThatDisarmAndArmsNothing() {
        String ann = pipeline.call(0, "disarm shop replace --by ann --reason r");
        String bob = pipeline.call(0, "disarm shop replace --by bob --reason r");
        pipeline.call(2, "arm shop replace --id unknown --reason r");

        pipeline.end(bob);
        dies("shop", "d0");
        blocked("shop/d0", "armed");

        pipeline.end(ann);
        assertThat(pipeline.fleet().overrides().all()).isEmpty();
        assertIsReplaced("shop", "d0");
    }

    @Test
    void anArmingSaysWhoseDisarmItEndsOrOutranks() {
        pipeline.call(0, "disarm shop --by bob --reason r");
        pipeline.pass(Duration.ofSeconds(1));

        assertThat(pipeline.call(0, "arm shop replace --by ann --reason r"))
                .contains("takes precedence over the disarm of shop by bob")
                .doesNotContain("still disarm");
        assertThat(pipeline.answer("status").text())
                .contains("The later arming of shop/replace takes precedence over the disarm of shop.");
        assertThat(pipeline.call(0, "arm shop --by ann --reason r")).contains("the disarm of shop by bob");
    }

    @Test
    void thePlaceholderOfAPrintedCommandIsNoReason() {
        pipeline.call(0, "hold '*' --by ann --reason r");

        for (String line : List.of("hold shop", "arm shop", "release '*'")) {
            assertThat(pipeline.call(2, line + " --by ann --reason TEXT")).contains("TEXT is only a placeholder");
        }
        assertThat(pipeline.fleet().overrides().all()).hasSize(1);
    }

    @Test
    void noTextControlsTheTerminal() {
        pipeline.call(0, "hold shop --reason a\033[2Jb\u202e");

        assertThat(pipeline.call(2, "release standby") + pipeline.call(2, "alerts silence cluster=\033[2J --reason r"))
                .contains("a [2Jb", "cluster=\\u001b[2J")
                .doesNotContain("\033", "\u202e");
    }

    @Test
    void aHoldOfEverythingOutlastsATombstoneAShortHoldAndForce() {
        assertThat(pipeline.call(0, "hold '*' --by ann --reason r")).contains("until a person releases it");
        pipeline.call(0, "hold '*' --for 5s --by ann --reason r");
        pipeline.pass(Duration.ofSeconds(10));
        assertThat(pipeline.answer("status --all").text()).containsPattern("hold +\\* +never");
        assertThat(pipeline.call(2, "release '*' --reason r")).contains("give your name and a reason");
        assertThat(pipeline.call(1, "switch search --to standby --force hold --reason r"))
                .contains("ann (not verified) holds everything")
                .doesNotContain("add: --force");

        pipeline.publishTombstone(pipeline.fleet().overrides().all().getFirst().key());
        dies("shop", "d0");
        blocked("shop/d0", "hold");
    }

    @Test
    void aHoldOfOneSubjectLastsFourHoursOrForever() {
        pipeline.call(0, "hold shop --silence --reason r");
        pipeline.call(0, "hold search --for forever --reason r");
        assertThat(pipeline.answer("status --all").text()).containsPattern("hold --silence +shop +in 4 h")
                .containsPattern("hold +search +never");
        assertThat(pipeline.call(2, "hold '*' --silence --reason r")).contains("nothing is held");
    }

    /** One after the other, each stop is the only reason why traffic does not move. */
    @Test
    void eachStopOfAFailoverIsEnough() {
        String hold = pipeline.call(0, "hold search --by ann --reason r");
        String disarm = pipeline.call(0, "disarm search failover --by ann --reason r");
        for (int i = 0; i < 3; i++) {
            agent.reportCluster("primary", false);
        }
        blocked("search", "hold");
        pipeline.end(hold);
        blocked("search", "armed");
        pipeline.end(disarm);
        var waiting = blocked("search", "approval");
        assertThat(pipeline.switched()).isEmpty();
        pipeline.call(0, "approve " + waiting.incident() + " search --reason r");
        pipeline.passUntil(() -> assertThat(pipeline.switched()).hasSize(1));
    }

    @Test
    void aReleaseUnderAnotherNameOffersTheNameOfTheHold() {
        pipeline.call(0, "hold shop --by ann --reason r");

        assertThat(pipeline.call(2, "release shop --by root")).contains("add --by ann.", "--id ")
                .doesNotContain("Example");
    }
}
