package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.lifecycle.LifecycleSwitch;
import io.evenkeel.replication.testing.Logs;
import io.evenkeel.replication.testing.Policies;
import io.evenkeel.replication.testing.Shop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lifecycle policies, with real writers. See {@link Policies} for which policies are real. */
@Tag("long")
@Tag("replication")
final class ReplicateLifecyclesFaultIT extends ShopServiceFixture {

    private static final List<String> INDICES = List.of("@-logs-000001", "@-logs-000002");
    private static final String HARMLESS = "'force_merge': {'max_num_segments': 1}";

    private final Logs logs = new Logs(shop, "@-logs");
    private final List<ProblemReported> problems = new CopyOnWriteArrayList<>();

    @AutoClose
    private Policies policies;

    @BeforeEach
    void imitate() throws IOException {
        policies = new Policies(shop);
    }

    private void createManagedAlias() {
        shop.create(INDICES.getFirst(), 1, "'aliases': {'@-logs': {'is_write_index': true}}");
        logs.ship(PRIMARY, 3);
        logs.rollOver(PRIMARY);
        INDICES.forEach(index -> policies.manage(index, "@-logs"));
    }

    private void awaitOnlyOnIn(ClusterId active) {
        await().atMost(Shop.LIMIT).untilAsserted(() -> {
            for (var cluster : TwoClusters.BOTH) {
                assertThat(INDICES).as("%s%n%s", cluster, shop.log())
                        .allMatch(index -> policies.isOn(cluster, index) == cluster.equals(active));
            }
        });
    }

    private void awaitProblem(AlertName name, String text) {
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(problems)
                        .anyMatch(problem -> problem.name() == name && problem.toString().contains(text)));
    }

    @Test
    void thePolicyIsOnInExactlyOneClusterAfterAFailoverACrashAndAFailback() throws Exception {
        TwoClusters.BOTH.forEach(cluster -> policies.create(cluster, HARMLESS));
        createManagedAlias();
        shop.create("@", 1, "");
        var writer = startService();
        awaitOnlyOnIn(PRIMARY);
        try (var _ = service.followProblems(problems::add)) {
            awaitProblem(AlertName.RETIRED_COPIES_GROWING, "keepDeleted");
        }

        service.moveTo(STANDBY, RewindPermit.Mode.STOPPED);
        awaitOnlyOnIn(STANDBY);
        assertThat(INDICES.stream().map(index -> policies.skipsRollover(STANDBY, index))).containsExactly(true, false);
        writer.kill9();
        service.permitRewind(RewindPermit.Mode.AUTOMATIC);
        service.startWriter();
        service.awaitCaughtUp(PRIMARY);
        awaitOnlyOnIn(STANDBY);

        service.moveTo(PRIMARY, RewindPermit.Mode.AUTOMATIC);
        awaitOnlyOnIn(PRIMARY);
        service.awaitCaughtUp(STANDBY);
        assertThat(TwoClusters.BOTH).noneMatch(cluster -> policies.isOn(cluster, "@"));
    }

    @Test
    void aPolicyThatTheStandbyLacksIsReportedAndSwitchedOnOnceItExists() throws Exception {
        policies.create(PRIMARY, HARMLESS);
        createManagedAlias();
        assertThat(replication.plan().warnings()).anyMatch(warning -> warning.contains("policies." + shop.name));
        assertThat(replication.catchUp().warnings()).anyMatch(
                warning -> warning.contains("policies." + shop.name) && warning.contains("missing in target"));
        startService();

        try (var _ = service.followProblems(problems::add)) {
            service.moveTo(STANDBY, RewindPermit.Mode.AUTOMATIC);
            service.awaitCaughtUp(PRIMARY);
            awaitProblem(AlertName.CLEANUP_OVERDUE, "lacks the policy");
            policies.create(STANDBY, HARMLESS);
            awaitOnlyOnIn(STANDBY);
        }
    }

    @Test
    void aPolicyThatShrinksIsReportedAndItsIndicesAreStillCopied() throws Exception {
        TwoClusters.BOTH.forEach(cluster -> policies.create(cluster, "'shrink': {'num_new_shards': 1}"));
        createManagedAlias();

        assertThat(replication.catchUp().warnings()).anyMatch(warning -> warning.contains("shrink"));

        logs.assertCompleteInBoth();
        try (var standby = replication.connectToTarget()) {
            assertThat(new LifecycleSwitch(new ReplicatedCluster(standby), _ -> {}).switchOn(replication.selection()))
                    .hasSize(2)
                    .allMatch(problem -> problem.contains("shrink"));
        }
        assertThat(INDICES).noneMatch(index -> policies.isOn(STANDBY, index));
    }

    @Test
    void aRealPolicyRollsAStreamOverAndExpiresItOnlyWhereTheTrafficIs() throws Exception {
        assumeTrue(policies.areReal);
        TwoClusters.BOTH.forEach(cluster -> policies.create(cluster, "'delete': {}"));
        logs.define(PRIMARY, 1, "");
        logs.ship(PRIMARY, 3);
        startService();

        var active = PRIMARY;
        for (int generation = 2; generation <= 4; generation++) {
            var here = active;
            var expected = List.of(generation);
            logs.ship(here, 5);
            await().atMost(Shop.LIMIT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                TwoClusters.BOTH.forEach(cluster -> policies.hurry(cluster, "@-logs"));
                assertThat(TwoClusters.BOTH).as(shop.log())
                        .allMatch(cluster -> logs.generations(cluster).equals(expected));
            });
            active = here.equals(PRIMARY) ? STANDBY : PRIMARY;
            service.awaitCaughtUp(active);
            assertThat(policies.isOn(active, logs.indexOf(generation))).isFalse();
            service.moveTo(active, RewindPermit.Mode.AUTOMATIC);
            service.awaitCaughtUp(here);
        }
    }
}
