package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.SERVICE;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.QueueReading.Backlog;
import io.evenkeel.core.health.event.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The gate catch-up for a service whose writes go through Kafka. */
class QueueGatesTest {

    private static final Service SEARCH =
            new Service(SERVICE, PRIMARY, STANDBY).with(List.of(new WriteQueue("products", Duration.ofMinutes(2))));
    private static final Backlog NOTHING = new Backlog(0, null, 0);

    private final DecisionWorld world = new DecisionWorld(
            DecisionPolicy.defaults("r1", List.of(SEARCH)).withArmed(true).with(DecisionWorld.POLICY.failover()));

    private DecisionWorld read(ClusterId cluster, @Nullable Backlog backlog, boolean needsRestore,
            @Nullable String problem) {
        return world.later(1)
                .apply(new DecisionInput.QueueRead(new QueueReading(SERVICE, cluster, "products", Duration.ZERO,
                        backlog, needsRestore, problem, null)));
    }

    private DecisionWorld read(ClusterId cluster, Backlog backlog) {
        return read(cluster, backlog, false, null);
    }

    /** Of 300 documents. */
    private DecisionWorld readWrong(ClusterId cluster, int wrong) {
        return read(cluster, new QueueReading.Comparison(Coverage.all(300), wrong, wrong, world.now, null));
    }

    private DecisionWorld read(ClusterId cluster, QueueReading.Comparison found) {
        return world.later(1)
                .apply(new DecisionInput.QueueRead(
                        new QueueReading(SERVICE, cluster, "products", Duration.ZERO, NOTHING, false, null, found)));
    }

    /** The standby has 5 % that the primary has lost. */
    private DecisionWorld readSurplus(Instant comparedAt) {
        return read(STANDBY, new QueueReading.Comparison(Coverage.all(300), 15, 0, comparedAt, null));
    }

    /** For so long, each comparison finds that the standby lacks an alias. */
    private DecisionWorld lackAliasFor(int seconds) {
        var reading = new DecisionInput.DefinitionsRead(DefinitionReading.of(SERVICE,
                List.of(new DefinitionDifference("products", "products: aliases.shop", "present", null, true))));
        world.apply(reading).later(seconds).apply(reading);
        return read(STANDBY, NOTHING);
    }

    private FallbackAlias.Wish wishForStandby() {
        return world.state.services().get(SERVICE.value()).status().fallbackAlias(STANDBY).orElseThrow().wish();
    }

    @Test
    void surplusDocumentsStopASwitchButNeitherTheFallbackAliasNorAFailover() {
        readSurplus(world.now).switchTo("search", "standby");
        assertThat(world.last().reason()).contains("is refused", "15 of 300 documents differ");
        assertThat(wishForStandby()).isEqualTo(FallbackAlias.Wish.SET);

        assertThat(world.cluster(PRIMARY, ClusterState.FAILED).requests).hasSize(1);
    }

    @Test
    void aSurplusStopsNoFailoverHoweverOldItsComparisonIs() {
        readSurplus(world.now.minusSeconds(3700));

        assertThat(world.cluster(PRIMARY, ClusterState.FAILED).requests).hasSize(1);
    }

    @Test
    void aClusterThatStillServesIsNotLeftForOneWithASurplus() {
        readSurplus(world.now).cluster(PRIMARY, ClusterState.QUORUM_LOST);

        assertThat(world.requests).isEmpty();
        assertThat(catchUp()).contains("15 of 300 documents differ");
    }

    @Test
    void aSingleOddDocumentOfASmallIndexStopsNoFailover() {
        read(STANDBY, new QueueReading.Comparison(Coverage.all(20), 1, 1, world.now, null));

        assertThat(world.cluster(PRIMARY, ClusterState.FAILED).requests).hasSize(1);
    }

    @Test
    void aMissingAliasIsToleratedDuringADeployment() {
        lackAliasFor(179);
        assertThat(wishForStandby()).isEqualTo(FallbackAlias.Wish.SET);

        world.switchTo("search", "standby");
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aMissingAliasThenRemovesTheFallbackAliasAndStopsEachMove() {
        lackAliasFor(180).switchTo("search", "standby");
        assertThat(world.last().reason()).contains("is refused",
                "aliases.shop is present in primary, and missing in standby");
        assertThat(wishForStandby()).isEqualTo(FallbackAlias.Wish.REMOVE);

        assertThat(world.cluster(PRIMARY, ClusterState.FAILED).requests).isEmpty();
        assertThat(catchUp()).contains("aliases.shop", "ignoreDefinitions");
    }

    @Test
    void usersThatDifferOrCannotBeReadStopNoMove() {
        var reading = new DecisionInput.DefinitionsRead(DefinitionReading
                .of(SERVICE, List.of(new DefinitionDifference(null, "users.ann", "present", null, false)))
                .withAccessProblem("only the names of users are compared"));
        world.apply(reading).later(180).apply(reading);
        read(STANDBY, NOTHING);
        assertThat(wishForStandby()).isEqualTo(FallbackAlias.Wish.SET);

        world.switchTo("search", "standby");
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aRepairDuringTheOutageLetsTheTrafficMove() {
        lackAliasFor(180).cluster(PRIMARY, ClusterState.FAILED);
        repair("products: aliases.other");
        assertThat(world.requests).isEmpty();

        repair("products: aliases.shop");
        assertThat(world.requests).hasSize(1);
    }

    private void repair(String path) {
        world.apply(new DecisionInput.DefinitionsRead(
                new DefinitionReading(SERVICE, List.of(), "no response", List.of(path))));
        read(STANDBY, NOTHING).later(10);
    }

    @Test
    void aFailedComparisonOfDefinitionsEndsNoDifferenceButASuccessfulOneDoes() {
        lackAliasFor(180)
                .apply(new DecisionInput.DefinitionsRead(new DefinitionReading(SERVICE, List.of(), "no answer")));
        assertThat(wishForStandby()).isEqualTo(FallbackAlias.Wish.REMOVE);

        world.apply(new DecisionInput.DefinitionsRead(DefinitionReading.of(SERVICE, List.of())));
        read(STANDBY, NOTHING);
        assertThat(wishForStandby()).isEqualTo(FallbackAlias.Wish.SET);
    }

    @Test
    void aRedIndexOfAnotherServiceStopsASwitchButNoFailover() {
        world.red(STANDBY).later(60);
        read(STANDBY, NOTHING).switchTo("search", "standby");
        assertThat(world.last().reason()).contains("is refused", "standby is DEGRADED");

        assertThat(world.cluster(PRIMARY, ClusterState.FAILED).requests).hasSize(1);
    }

    @Test
    void aReadingFromBeforeTheStandbyTurnedRedProvesNothing() {
        read(STANDBY, NOTHING).later(1).red(STANDBY).later(60).cluster(PRIMARY, ClusterState.FAILED);

        assertThat(world.last().decidedBy()).contains(GateName.STANDBY);
    }

    private Backlog behind(int seconds) {
        return new Backlog(500, world.now.plusSeconds(1 - seconds), 0);
    }

    private String catchUp() {
        var decided = world.verdicts().stream().filter(decision -> !decision.gates().isEmpty()).toList().getLast();
        return decided.gates()
                .stream()
                .filter(answer -> answer.gate() == GateName.CATCH_UP)
                .findFirst()
                .orElseThrow()
                .detail();
    }

    private void assertStays(ClusterId failed, String reason) {
        int requests = world.requests.size();
        world.cluster(failed, ClusterState.FAILED);

        assertThat(world.requests).hasSize(requests);
        assertThat(world.last().decidedBy()).contains(GateName.CATCH_UP);
        assertThat(catchUp()).contains(reason);
    }

    private void runOnStandby() {
        read(STANDBY, NOTHING).cluster(PRIMARY, ClusterState.FAILED)
                .answer(ActionOutcome.Status.SUCCEEDED)
                .cluster(PRIMARY, ClusterState.HEALTHY)
                .later(3600);
    }

    @Test
    void aLagAboveTheLimitDefersAFailoverUntilItIsWithin() {
        read(STANDBY, behind(121));
        assertStays(PRIMARY, "standby/products is 500 writes and 121 s behind, 120 s allowed");

        assertThat(read(STANDBY, behind(120)).requested()).containsExactly("move search from primary to standby");
    }

    @Test
    void noReadingIsNotALagOfZero() {
        read(PRIMARY, NOTHING);
        assertStays(PRIMARY, "standby/products was never checked");
    }

    @Test
    void anUnreadableGroupIsNotALagOfZero() {
        read(STANDBY, NOTHING);
        read(STANDBY, null, false, "Kafka refuses access to group g");
        assertStays(PRIMARY, "cannot be checked: Kafka refuses access");
    }

    @Test
    void anIndexThatCannotBeCheckedBlocks() {
        read(STANDBY, NOTHING, false, "shard 1 of products has no active primary");
        assertStays(PRIMARY, "has no active primary");
    }

    @Test
    void anOldReadingBlocks() {
        read(STANDBY, NOTHING).later(41);
        assertStays(PRIMARY, "was last checked at");
    }

    @Test
    void aReadingFromBeforeAnOutageDoesNotCount() {
        read(STANDBY, NOTHING).later(1).cluster(STANDBY, ClusterState.FAILED).cluster(STANDBY, ClusterState.HEALTHY);

        assertThat(world.state.comparisons().about(SEARCH, STANDBY, world.now).judge(Strictness.IN_SYNC).detail())
                .contains("since the outage");
    }

    @Test
    void trafficDoesNotReturnToAnEmptyPrimaryWithoutLag() {
        runOnStandby();
        read(PRIMARY, NOTHING, true, "the index does not exist");
        assertStays(STANDBY, "primary/products needs restore: the index does not exist");

        assertThat(read(PRIMARY, NOTHING).requested()).endsWith("move search from standby to primary");
    }

    @Test
    void aFewWrongDocumentsDoNotStopAFailoverButAreReported() {
        readWrong(STANDBY, 3).cluster(PRIMARY, ClusterState.FAILED);

        assertThat(world.requests).hasSize(1);
        assertThat(catchUp()).contains("3 of 300 documents differ");
    }

    @Test
    void aFailedStandbyIsLeftByTheSameRuleAsAFailedPrimary() {
        runOnStandby();
        readWrong(PRIMARY, 4);
        assertStays(STANDBY, "4 of 300 documents differ");

        assertThat(readWrong(PRIMARY, 3).requested()).endsWith("move search from standby to primary");
    }

    @Test
    void aFewWrongDocumentsStopASwitchUnlessItIsForced() {
        readWrong(STANDBY, 3).switchTo("search", "standby");
        assertThat(world.last().reason()).contains("is refused", "3 of 300 documents differ");

        world.switchTo("search", "standby", GateName.CATCH_UP);
        assertThat(world.requested()).containsExactly("move search from primary to standby");
    }

    @Test
    void aPlannedSwitchWaitsForTheQueueAndBlocksNoWrite() {
        read(STANDBY, behind(5)).switchTo("search", "standby");

        assertThat(world.proceedTo(OperationStep.AWAITING_CLIENTS).requested())
                .containsExactly("wait until standby has all writes of search", "move search from primary to standby");
        assertThat(world.state.writeBlocks().values()).isEmpty();
    }

    @Test
    void aSwitchThatWaitsDoesNotKeepAFailoverWaiting() {
        read(STANDBY, behind(5)).switchTo("search", "standby");

        world.cluster(PRIMARY, ClusterState.FAILED).later(1);

        assertThat(world.requested()).endsWith("move search from primary to standby");
    }

    @Test
    void moreThanOnePercentOfWrongDocumentsStopAFailover() {
        readWrong(STANDBY, 4);
        assertStays(PRIMARY, "4 of 300 documents differ, 1 % allowed");
    }

    @Test
    void wrongDocumentsOfThePrimaryDoNotStopAFailover() {
        readWrong(PRIMARY, 200);

        assertThat(readWrong(STANDBY, 0).cluster(PRIMARY, ClusterState.FAILED).requests).hasSize(1);
    }

    @Test
    void aStallOfBothClustersDoesNotStopAFailover() {
        read(STANDBY, new Backlog(301, world.now.minusSeconds(3600), 3600)).cluster(PRIMARY, ClusterState.FAILED);

        assertThat(world.requests).hasSize(1);
        assertThat(catchUp()).contains("3600 s that both clusters are behind");
    }
}
