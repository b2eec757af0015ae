package io.evenkeel.lab.scenario;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A primary hangs under a client that never leaves it, and continues after the failover. */
final class FenceScenarios {

    private static final Duration WITHIN = Duration.ofMinutes(3);
    /** From the time when the agents reach the primary again. */
    private static final Duration FENCED_WITHIN = Duration.ofSeconds(10);
    /** Longer than a fence stands without an attempt that is known to concern its service. */
    private static final Duration OBSERVED_FOR = Duration.ofSeconds(330);
    private static final Duration RARELY = Duration.ofMinutes(2);
    private static final String SERVICE = LabPlan.SERVICE.value();

    private final Stage stage;
    private final Lab lab;
    private final ReplicationScenario replication;
    private final OperatorScenarios operator;

    FenceScenarios(Stage stage) {
        this.stage = stage;
        lab = stage.lab();
        replication = new ReplicationScenario(stage);
        operator = new OperatorScenarios(stage);
    }

    void primaryReturns() throws InterruptedException {
        replication.fill(1_000);
        var client = new ItemClient(lab::primaryUrl);
        try (client) {
            failOverAndReturn(client);
            int acknowledged = client.acknowledged();
            stage.staysUnscaled("the primary acknowledges no write", () -> client.acknowledged() == acknowledged,
                    OBSERVED_FOR);
            stage.reach("the client stops", client.refused() + " writes were refused");
        }
        replication.awaitSwitchAdvised();
        requireNoLoss(client);
    }

    void fencedFailback() throws InterruptedException {
        replication.fill(1_000);
        try (var client = new ItemClient(lab::primaryUrl)) {
            failOverAndReturn(client);
            stage.fault("kill -9 the standby", lab.standby()::kill9);
            ClusterScenarios.awaitFailed(stage, LabPlan.STANDBY);
            operator.awaitSuccess("an operator forces the traffic back", List.of("switch", SERVICE, "--to",
                    LabPlan.PRIMARY.value(), "--force", "catch-up", "--reason", "lab"));
            replication.awaitWrites("the primary takes writes", client::acknowledged, 100);
            int refused = client.refused();
            stage.staysUnscaled("it refuses none", () -> client.refused() == refused, Duration.ofSeconds(15));
        }
    }

    /** Two clients that the agents cannot always attribute. Their writes may slip through, but never silently. */
    void fenceGaps() throws InterruptedException {
        replication.fill(1_000);
        try (var first = new ItemClient(lab::primaryUrl)) {
            failOverAndReturn(first);
        }
        stage.await("the fence lifts", () -> !OperatorScenarios.isBlocked(lab.primaryUrl(), LabPlan.REPLICATED_INDEX),
                WITHIN);
        var rare = new ItemClient(lab::primaryUrl, RARELY);
        try (rare) {
            stage.await("a write restores the fence, and pages", Alert.class,
                    alert -> alert.label(Labels.NAME).equals(AlertName.WRITES_SPLIT.label()), Alert::title, WITHIN);
            stage.await("a client has written every two minutes", () -> rare.acknowledged() + rare.refused() >= 3,
                    RARELY.multipliedBy(3));
            stage.reach("its writes were counted", describe(rare));
        }
        var steady = writeBesideAnotherService();
        stage.command("switch", SERVICE, "--unblock", "--force", "write-attempts", "--reason", "lab");
        replication.awaitSwitchAdvised();
        requireNoLoss(steady);
    }

    private ItemClient writeBesideAnotherService() throws InterruptedException {
        var steady = new ItemClient(lab::primaryUrl);
        try (steady; var other = Executors.newSingleThreadScheduledExecutor()) {
            // The second item conflicts with the first one, as writes of any service sometimes do.
            var _ = other.scheduleWithFixedDelay(() -> Indices.send(lab.primaryUrl(), "POST", "/_bulk", """
                    {"index": {"_index": "other", "_id": "1"}}
                    {}
                    {"create": {"_index": "other", "_id": "1"}}
                    {}
                    """), 0, 1, TimeUnit.SECONDS);
            var until = Instant.now().plus(OBSERVED_FOR);
            stage.await("a steady client has written beside another service", () -> Instant.now().isAfter(until),
                    OBSERVED_FOR.plus(WITHIN));
            int refused = steady.refused();
            stage.await("the primary is fenced", () -> steady.refused() > refused, WITHIN);
            stage.reach("its writes were counted", describe(steady));
        }
        Indices.call(lab.primaryUrl(), "DELETE", "/other", "");
        return steady;
    }

    private static String describe(ItemClient client) {
        return client.acknowledged() + " slipped through, " + client.refused() + " were refused";
    }

    private void failOverAndReturn(ItemClient client) throws InterruptedException {
        replication.awaitWrites("the application writes", client::acknowledged, 100);
        stage.fault("every primary node hangs", () -> lab.primaryNodes().forEach(ElasticsearchNode::pause));
        ClusterScenarios.awaitFailover(stage);
        int before = client.acknowledged();
        stage.act("the primary continues", () -> lab.primaryNodes().forEach(ElasticsearchNode::resume));
        // On a small host, the nodes first need many seconds for the requests that have piled up.
        stage.await("it responds again", () -> client.refused() > 0 || isPrimaryBack(), WITHIN);
        stage.await("it refuses the client's writes", () -> client.refused() > 0, FENCED_WITHIN);
        stage.reach("the fence is in place", client.acknowledged() - before + " writes were acknowledged before it");
    }

    private boolean isPrimaryBack() {
        return !stage.noneSinceFault(ClusterTransition.class, change -> change.cluster().equals(LabPlan.PRIMARY)
                && change.from() == ClusterState.FAILED && change.to() != ClusterState.UNKNOWN);
    }

    private void requireNoLoss(ItemClient client) {
        var listed = replication.recover().keySet();
        var lost = client.findLost(lab.standby().url(), listed, lab.standby().spec().host());
        stage.require("no acknowledged write is silently lost" + (lost.isEmpty() ? "" : ": " + lost), lost::isEmpty);
    }
}
