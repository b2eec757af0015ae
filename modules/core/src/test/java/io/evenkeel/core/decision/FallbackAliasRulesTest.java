package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.SERVICE;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static io.evenkeel.core.decision.event.FallbackAlias.Wish.LEAVE;
import static io.evenkeel.core.decision.event.FallbackAlias.Wish.REMOVE;
import static io.evenkeel.core.decision.event.FallbackAlias.Wish.SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.SearchFallback.Availability;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.IndexData.Documents;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.operator.OperatorOverride;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FallbackAliasRulesTest {

    private static final Service SEARCH = new Service(SERVICE, PRIMARY, STANDBY,
            DirectIndices.of(new DirectIndex("orders", "at", DecisionPolicy.MAX_LAG)));
    private static final Service UNCHECKED = new Service(SERVICE, PRIMARY, STANDBY);

    private DecisionWorld world = world(SEARCH, true);

    private static DecisionWorld world(Service service, boolean armed) {
        return new DecisionWorld(DecisionPolicy.defaults("r1", List.of(service)).withArmed(armed));
    }

    private static Side side(ClusterId cluster, int documents) {
        var all = new Documents(documents, DecisionWorld.T0);
        return new Side(cluster, List.of(new IndexData("orders", true, all, all, null)), List.of());
    }

    private DecisionWorld compare(int onPrimary, int onStandby) {
        return compare(side(PRIMARY, onPrimary), side(STANDBY, onStandby));
    }

    private DecisionWorld compare(Side... sides) {
        return compareFrom("a", sides);
    }

    private DecisionWorld compareFrom(String vantage, Side... sides) {
        return world.later(1)
                .apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO, List.of(sides), null),
                        vantage, world.now));
    }

    private FallbackAlias fallbackAlias(ClusterId cluster) {
        return world.state.services().get(SERVICE.value()).status().fallbackAlias(cluster).orElseThrow();
    }

    private void assertWish(ClusterId cluster, FallbackAlias.Wish wish, String reason) {
        assertThat(fallbackAlias(cluster).wish()).as(fallbackAlias(cluster).reason()).isEqualTo(wish);
        assertThat(fallbackAlias(cluster).reason()).contains(reason);
    }

    /** Without other inputs, the rules run only at every fifth tick. */
    private void pass(int seconds) {
        IntStream.range(0, seconds + 4).forEach(_ -> world.later(1));
    }

    private void route53LeadsTo(ClusterId cluster) {
        world.later(1)
                .apply(new DecisionInput.TrafficChecked(new TrafficCheck(SERVICE, Duration.ZERO, cluster.value(),
                        cluster.value(), true, List.of(), List.of())));
    }

    @Test
    void onlyThePassiveClusterGetsTheFallbackAliasAndOnlyAfterACheck() {
        assertWish(STANDBY, LEAVE, "never compared");
        compare(9, 9);

        assertThat(fallbackAlias(STANDBY))
                .isEqualTo(new FallbackAlias(STANDBY, SET, "standby is within the allowed lag of primary", world.now));
        assertWish(PRIMARY, LEAVE, "is the active cluster");
    }

    @Test
    void anAliasThatIsLeftIsRenewedOnlyWhileItsDataIsConfirmedOrThePrimaryIsLost() {
        world = world(SEARCH, false);
        var checkedAt = compare(9, 9).now;
        assertWish(STANDBY, LEAVE, "dry run");
        assertThat(fallbackAlias(STANDBY).confirmedAt()).isEqualTo(checkedAt);

        pass(600);
        assertWish(STANDBY, LEAVE, "dry run");
        assertThat(fallbackAlias(STANDBY).confirmedAt()).isNull();

        world.cluster(PRIMARY, ClusterState.FAILED);
        pass(7200);
        assertThat(fallbackAlias(STANDBY).confirmedAt()).isEqualTo(checkedAt);
    }

    @Test
    void aStandbyWhoseDataIsNotCheckedNeverGetsIt() {
        world = world(UNCHECKED, true).later(3600);

        assertWish(STANDBY, LEAVE, "lists no indices");
    }

    @Test
    void aDryRunSetsNoAliasButRemovesOne() {
        world = world(SEARCH, false);
        compare(9, 9);
        assertWish(STANDBY, LEAVE, "dry run");

        compare(9, 0);
        assertWish(STANDBY, REMOVE, "orders has 0 of 9 documents");
    }

    @Test
    void aDisarmedServiceGetsNoAlias() {
        compare(9, 9).set(OperatorOverride.Kind.DISARM, "search");

        assertWish(STANDBY, LEAVE, "dry run");
    }

    @Test
    void aHoldOfEverythingSetsNoAliasAndStillLetsEvidenceRemoveIt() {
        compare(9, 9).hold("*");
        assertWish(STANDBY, LEAVE, "alex holds everything");

        compare(9, 0);
        assertWish(STANDBY, REMOVE, "lacks data");
    }

    @Test
    void aHoldOfThePassiveClusterRemovesItUntilItIsReleased() {
        compare(9, 9).hold("*").hold("standby");
        assertWish(STANDBY, REMOVE, "alex holds standby");

        world.release("*").release("standby");
        assertWish(STANDBY, SET, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"search", "primary", "standby/d1"})
    void aHoldOfTheServiceOfTheActiveClusterOrOfANodeChangesNothing(String subject) {
        compare(9, 9).hold(subject);
        assertWish(STANDBY, SET, "");

        world.cluster(PRIMARY, ClusterState.FAILED).later(600);
        assertWish(STANDBY, SET, "");
    }

    /** Clients that still use the old cluster depend on the alias. */
    @ParameterizedTest
    @ValueSource(strings = {"search", "standby"})
    void aHoldAfterAMoveLeavesItOnTheNewActiveCluster(String subject) {
        compare(9, 9);
        route53LeadsTo(STANDBY);
        world.hold(subject);

        assertWish(STANDBY, LEAVE, "is the active cluster");
    }

    /** A process that has just started sets the alias only after a check that began later. */
    @Test
    void inALongOutageEachReadingOfTheStandbyCountsAsACheck() {
        compare(9, 9).hold("standby").cluster(PRIMARY, ClusterState.FAILED).later(3000).release("standby");
        compare(side(STANDBY, 9));

        assertThat(fallbackAlias(STANDBY))
                .isEqualTo(new FallbackAlias(STANDBY, SET, "standby is within the allowed lag of primary", world.now));
    }

    @Test
    void aStandbyThatWasRestoredWithOlderDataDuringItsHoldDoesNotGetItBack() {
        compare(9, 9).hold("standby").cluster(PRIMARY, ClusterState.FAILED).later(3000);
        compare(side(STANDBY, 7)).release("standby");

        assertThat(fallbackAlias(STANDBY).wish()).isNotEqualTo(SET);
    }

    @ParameterizedTest
    @CsvSource({"same, SET", "restored, REMOVE"})
    void aStandbyThatRestartsDuringItsHoldInAnOutageGetsItBackIfItHasKeptItsShards(String shards,
            FallbackAlias.Wish wish) {
        compare(side(PRIMARY, 9), withHistory("same")).hold("standby").cluster(PRIMARY, ClusterState.FAILED).later(600);
        world.cluster(STANDBY, ClusterState.FAILED).later(30).cluster(STANDBY, ClusterState.HEALTHY).later(90);
        world.release("standby");
        assertWish(STANDBY, REMOVE, "not compared since its outage");

        compare(withHistory(shards));
        assertWish(STANDBY, wish, "");
    }

    private static Side withHistory(String history) {
        return new Side(STANDBY, side(STANDBY, 9).indices(), List.of(), false, history);
    }

    @Test
    void theDeathOfTheActiveClusterDoesNotRemoveIt() {
        compare(9, 9).hold("primary").cluster(PRIMARY, ClusterState.FAILED).later(3000);
        compare(side(STANDBY, 9));

        assertWish(STANDBY, SET, "");
    }

    @Test
    void aShortLagAtTheDeathOfTheActiveClusterDoesNotRemoveIt() {
        compare(9, 9);
        compare(12, 9).cluster(PRIMARY, ClusterState.FAILED).later(3000);
        compare(side(STANDBY, 9));

        assertWish(STANDBY, LEAVE, "is behind");
    }

    @Test
    void silenceDoesNotRemoveIt() {
        compare(9, 9).cluster(STANDBY, ClusterState.UNKNOWN).later(3600);
        pass(1);

        assertWish(STANDBY, LEAVE, "last compared");
    }

    @Test
    void onlyALagThatLastsForAMinuteRemovesIt() {
        compare(9, 9);
        compare(12, 9).later(50);
        compare(14, 10);
        assertWish(STANDBY, LEAVE, "is behind");

        compare(14, 14);
        compare(16, 14).later(50);
        compare(18, 14);
        assertWish(STANDBY, LEAVE, "is behind");

        world.later(10);
        compare(20, 14);
        assertWish(STANDBY, REMOVE, "orders has 14 of 20 documents");
        pass(100);
        assertWish(STANDBY, REMOVE, "orders has 14 of 20 documents");
        compare(20, 20);
        assertWish(STANDBY, SET, "");
    }

    /** So few documents are missing that only their age counts. */
    @ParameterizedTest
    @CsvSource({"0, 1", "0, 18", "360, 1", "360, 18"})
    void aLagRemovesItEvenIfTheClockOfTheBrokerIsBehind(int secondsBehind, int overdue) {
        var trueTime = world.now.plusSeconds(secondsBehind);
        var all = new Documents(1_000_030, trueTime);
        var due = new Documents(1_000_000 + overdue, trueTime.minusSeconds(290));
        var copied = new Documents(1_000_000, trueTime.minusSeconds(300));
        var sides = List.of(new Side(PRIMARY, List.of(new IndexData("orders", true, all, due, null)), List.of()),
                new Side(STANDBY, List.of(new IndexData("orders", true, copied, copied, null)), List.of()));
        var comparison = new DataComparison(SERVICE, Duration.ZERO, sides, null, List.of(), trueTime, List.of());

        world.later(1).apply(new DecisionInput.DataCompared(comparison, "a", world.now));

        assertWish(STANDBY, REMOVE, "its newest document is 5m older");
    }

    /** The cluster may have been away while Evenkeel was. */
    @Test
    void aLagAfterALongSilenceRemovesItAtOnce() {
        compare(9, 9).later(3600);
        compare(20, 9);

        assertWish(STANDBY, REMOVE, "orders has 9 of 20 documents");
    }

    @Test
    void aLagCountsAlsoIfItsCheckArrivesLate() {
        compare(9, 9).later(600);
        world.apply(new DecisionInput.DataCompared(
                new DataComparison(SERVICE, Duration.ZERO, List.of(side(PRIMARY, 20), side(STANDBY, 9)), null), "a",
                world.now.minusSeconds(300)));

        assertWish(STANDBY, REMOVE, "orders has 9 of 20 documents");
    }

    @Test
    void aRestoreOfOlderDataRemovesItAtOnceAndDeletesOnBothSidesDoNot() {
        compare(9, 9);
        compare(7, 7);
        assertWish(STANDBY, SET, "");

        compare(7, 5);
        assertWish(STANDBY, REMOVE, "orders has 5 of 7 documents");
    }

    @Test
    void theFirstDocumentsOfAnEmptyIndexAreAShortLag() {
        compare(0, 0);
        var first = new IndexData("orders", true, new Documents(1, world.now), Documents.NONE, null);
        compare(new Side(PRIMARY, List.of(first), List.of()), side(STANDBY, 0));

        assertThat(fallbackAlias(STANDBY).wish()).isNotEqualTo(REMOVE);
    }

    @Test
    void aLostIndexRemovesItHoweverOldTheLastComparisonIs() {
        compare(9, 9).later(3600);
        compare(new Side(STANDBY, List.of(IndexData.missing("orders")), List.of()));

        assertWish(STANDBY, REMOVE, "orders is missing");
    }

    @Test
    void oneVantageOfThreeCannotRemoveIt() {
        List.of("a", "b", "c").forEach(vantage -> compareFrom(vantage, side(PRIMARY, 9), side(STANDBY, 9)));
        compareFrom("c", side(PRIMARY, 9), side(STANDBY, 0));

        assertWish(STANDBY, SET, "");
    }

    @Test
    void queuedIndicesEarnItAndLoseItWhenTheyNeedARestore() {
        world = world(UNCHECKED.with(List.of(new WriteQueue("products", Duration.ofSeconds(30)))), true);
        var applied = new QueueReading.Backlog(0, null, 0);
        world.apply(new DecisionInput.QueueRead(
                new QueueReading(SERVICE, STANDBY, "products", Duration.ZERO, applied, false, null, null)));
        assertWish(STANDBY, SET, "");

        world.apply(new DecisionInput.QueueRead(new QueueReading(SERVICE, STANDBY, "products", Duration.ZERO, applied,
                true, "it has a new history", null)));
        assertWish(STANDBY, REMOVE, "needs restore");
    }

    @Test
    void onlyMoreThanOnePercentOfWrongDocumentsRemoveIt() {
        world = world(UNCHECKED.with(List.of(new WriteQueue("products", Duration.ofSeconds(30)))), true);
        for (int wrong : List.of(3, 4)) {
            world.apply(new DecisionInput.QueueRead(
                    new QueueReading(SERVICE, STANDBY, "products", Duration.ZERO, new QueueReading.Backlog(0, null, 0),
                            false, null, new QueueReading.Comparison(Coverage.all(300), wrong, wrong, null, null))));
            assertWish(STANDBY, wrong == 3 ? SET : REMOVE, "");
        }
    }

    private void readQueue(int secondsBehind) {
        var backlog = new QueueReading.Backlog(secondsBehind, world.now.minusSeconds(secondsBehind), 0);
        world.apply(new DecisionInput.QueueRead(
                new QueueReading(SERVICE, STANDBY, "products", Duration.ZERO, backlog, false, null, null)));
    }

    /** With the active cluster, the comparisons of external indices end. The queue is still read. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriterThatStopsAfterTheDeathOfTheActiveClusterRemovesItAfterAMinute(boolean hasExternal) {
        var queues = List.of(new WriteQueue("products", Duration.ofSeconds(30)));
        world = world((hasExternal ? SEARCH : UNCHECKED).with(queues), true);
        compare(9, 9);
        compare(7, 7).hold("primary").cluster(PRIMARY, ClusterState.FAILED).later(600);
        readQueue(30);
        assertWish(STANDBY, SET, "");

        world.later(60);
        readQueue(90);
        assertWish(STANDBY, LEAVE, "90 s behind");
        world.later(1);
        readQueue(91);
        assertWish(STANDBY, REMOVE, "91 s behind");
        readQueue(0);
        assertWish(STANDBY, SET, "");
    }

    @Test
    void aQueueThatIsStillReadDoesNotTurnAShortLagOfCatchUpIntoALongOne() {
        world = world(SEARCH.with(List.of(new WriteQueue("products", Duration.ofSeconds(30)))), true);
        readQueue(0);
        compare(9, 9);
        compare(12, 9).cluster(PRIMARY, ClusterState.FAILED).later(600);
        readQueue(0);

        assertWish(STANDBY, LEAVE, "is behind");
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "QUORUM_LOST"})
    void aClusterThatReturnsMustEarnItAgain(ClusterState outage) {
        compare(9, 9).cluster(STANDBY, outage);
        assertWish(STANDBY, REMOVE, "standby is " + outage);

        world.later(20).cluster(STANDBY, ClusterState.HEALTHY);
        assertWish(STANDBY, REMOVE, "not compared since its outage");
        compare(9, 9);
        assertWish(STANDBY, REMOVE, "has not been HEALTHY for");
        pass(60);
        assertWish(STANDBY, SET, "");
    }

    @Test
    void anOperatorCanGiveAnUncheckedClusterTheAliasAgainAfterItsOutage() {
        world = world(UNCHECKED, false).cluster(STANDBY, ClusterState.FAILED).cluster(STANDBY, ClusterState.HEALTHY);
        assertWish(STANDBY, REMOVE, "has not been HEALTHY for");

        pass(60);
        assertWish(STANDBY, LEAVE, "not checked");
    }

    @Test
    void afterAMoveItStaysOnTheNewSideForTenMinutesAndTheOldSideEarnsIt() {
        world.later(600);
        compare(9, 9);
        assertWish(PRIMARY, REMOVE, "is the active cluster");

        route53LeadsTo(STANDBY);
        assertWish(PRIMARY, SET, "primary is within the allowed lag of standby");
        world.later(598);
        compare(12, 8);
        assertWish(STANDBY, LEAVE, "is the active cluster");
        pass(1);
        assertWish(STANDBY, REMOVE, "is the active cluster");
    }

    @Test
    void aPrimaryThatReturnsAfterAFailoverHasNoAliasUntilItHasCaughtUp() {
        compare(9, 9).cluster(PRIMARY, ClusterState.FAILED).later(100).answer(ActionOutcome.Status.SUCCEEDED);
        assertWish(STANDBY, LEAVE, "is the active cluster");

        world.cluster(PRIMARY, ClusterState.HEALTHY).later(60);
        compare(9, 12);
        assertWish(PRIMARY, REMOVE, "primary is behind standby");
        compare(12, 12);
        assertWish(PRIMARY, SET, "");
    }

    private SearchFallback fallbackAfter(@Nullable Boolean present, @Nullable String problem) {
        world.apply(new DecisionInput.FallbackAliasRead(new FallbackAliasReading(SERVICE, STANDBY, present, problem)));
        return SearchFallback.of(world.state, SEARCH, world.now);
    }

    @Test
    void searchesCanFallBackOnlyIfTheFallbackAliasWasSeen() {
        assertThat(fallbackAfter(false, null)).isEqualTo(
                new SearchFallback(STANDBY, Availability.UNAVAILABLE, "the data of standby was never compared"));
        assertThat(fallbackAfter(true, null).availability()).isEqualTo(Availability.AVAILABLE);
        compare(9, 9);

        assertThat(fallbackAfter(false, "403")).isEqualTo(
                new SearchFallback(STANDBY, Availability.UNAVAILABLE, "the fallback alias cannot be set: 403"));
        assertThat(fallbackAfter(null, "401").availability()).isEqualTo(Availability.UNKNOWN);
        assertThat(fallbackAfter(true, null)).isEqualTo(
                new SearchFallback(STANDBY, Availability.AVAILABLE, "standby is within the allowed lag of primary"));
        assertThat(SearchFallback.of(world.state, SEARCH, world.now.plusSeconds(91)).availability())
                .isEqualTo(Availability.UNKNOWN);
    }
}
