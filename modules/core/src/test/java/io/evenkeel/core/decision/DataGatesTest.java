package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static io.evenkeel.core.decision.DecisionWorld.SERVICE;
import static io.evenkeel.core.decision.DecisionWorld.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.IndexData.Documents;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataGatesTest {

    private static final Service SEARCH = new Service(SERVICE, PRIMARY, STANDBY,
            DirectIndices.of(new DirectIndex("orders", "at", DecisionPolicy.MAX_LAG)));

    private final DecisionWorld world =
            new DecisionWorld(DecisionPolicy.defaults("r1", List.of(SEARCH)).withArmed(true));

    private static Side side(ClusterId cluster, int documents, String... followers) {
        var all = new Documents(documents, DecisionWorld.T0);
        return new Side(cluster, List.of(new IndexData("orders", true, all, all, null)), List.of(followers));
    }

    private DecisionWorld compare(Side... sides) {
        return compareAt(world.now, sides);
    }

    private DecisionWorld compareAt(Instant at, Side... sides) {
        return world.apply(
                new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO, List.of(sides), null), at));
    }

    private void failPrimary() {
        world.cluster(PRIMARY, ClusterState.FAILED).later(600);
    }

    private GateAnswer answer(GateName gate) {
        return world.last().gates().stream().filter(answer -> answer.gate() == gate).findFirst().orElseThrow();
    }

    private void assertFailoverIsBlocked(String reason) {
        failPrimary();
        assertThat(world.requests).isEmpty();
        assertThat(answer(GateName.CATCH_UP).detail()).contains(reason);
        assertThat(CommandLine.of(answer(GateName.CATCH_UP).remedies()))
                .startsWith("evenkeel switch search --to standby --force catch-up --reason");
    }

    @Test
    void theLastComparisonBeforeTheOutageCountsHoweverLongThatLasts() {
        compare(side(PRIMARY, 9), side(STANDBY, 9)).later(30);
        compare(side(STANDBY, 9));
        failPrimary();
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void eachIndexMayLagByItsOwnMaxLag() {
        var indices = DirectIndices.of(new DirectIndex("logs", "at", Duration.ofHours(1)),
                new DirectIndex("orders", "at", Duration.ofMinutes(1)));
        var mixed = new DecisionWorld(
                DecisionPolicy.defaults("r1", List.of(new Service(SERVICE, PRIMARY, STANDBY, indices)))
                        .withArmed(true));
        var none = new Documents(0, null);
        var sides = Stream.of(PRIMARY, STANDBY).map(cluster -> {
            var all = new Documents(9, mixed.now.minusSeconds(cluster.equals(STANDBY) ? 600 : 0));
            return new Side(cluster,
                    indices.names()
                            .stream()
                            .map(name -> new IndexData(name, true, all, cluster.equals(STANDBY) ? all : none, null))
                            .toList(),
                    List.of());
        }).toList();

        mixed.apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO, sides, null), mixed.now))
                .cluster(PRIMARY, ClusterState.FAILED)
                .later(600);

        assertThat(mixed.last().reason()).contains("orders").doesNotContain("logs");
        assertThat(indices.interval()).hasSeconds(15);
    }

    private void compareFrom(String vantage, Side... sides) {
        world.later(1)
                .apply(new DecisionInput.DataCompared(new DataComparison(SERVICE, Duration.ZERO, List.of(sides), null),
                        vantage, world.now));
    }

    @Test
    void oneVantageOfThreeCannotHideALag() {
        compareFrom("a", side(PRIMARY, 9), side(STANDBY, 5));
        compareFrom("b", side(PRIMARY, 9), side(STANDBY, 5));
        for (int i = 0; i < 5; i++) {
            compareFrom("c", side(PRIMARY, 9), side(STANDBY, 9));
        }

        assertFailoverIsBlocked("orders has 5 of 9 documents");
    }

    @Test
    void oneVantageCannotVouchForDataThatTheOthersCannotRead() {
        compareFrom("a", side(PRIMARY, 9));
        compareFrom("b", side(PRIMARY, 9));
        compareFrom("c", side(PRIMARY, 9), side(STANDBY, 9));

        assertFailoverIsBlocked("never compared");
    }

    @Test
    void oneVantageOfThreeCannotBlockAFailover() {
        compareFrom("a", side(PRIMARY, 9), side(STANDBY, 9));
        compareFrom("b", side(PRIMARY, 9), side(STANDBY, 9));
        compareFrom("c", side(PRIMARY, 9), side(STANDBY, 0, "orders"));
        failPrimary();

        assertThat(world.requests).hasSize(1);
    }

    /** A rule that throws would stop all actions on the cluster. */
    @Test
    void absurdNumbersOfOneVantageBreakNoRule() {
        var least = new Documents(Long.MIN_VALUE, Instants.ofMicros(Long.MIN_VALUE));
        var most = new Documents(Long.MAX_VALUE, Instants.ofMicros(Long.MAX_VALUE));
        compareFrom("a", side(PRIMARY, 9), side(STANDBY, 9));
        compareFrom("b", side(PRIMARY, 9), side(STANDBY, 9));
        compareFrom("c",
                new Side(PRIMARY, List.of(new IndexData("orders", true, most, most, most.newest())), List.of()),
                new Side(STANDBY, List.of(new IndexData("orders", true, least, least, least.newest())), List.of()));

        failPrimary();

        assertThat(world.requests).hasSize(1);
    }

    @Test
    void vantagesThatAreGoneLoseTheirVotes() {
        compareFrom("old-a", side(PRIMARY, 9), side(STANDBY, 5));
        compareFrom("old-b", side(PRIMARY, 9), side(STANDBY, 5));
        world.later(700);
        compareFrom("a", side(PRIMARY, 9), side(STANDBY, 9));
        failPrimary();

        assertThat(world.requests).hasSize(1);
    }

    @Test
    void noComparisonBlocks() {
        assertFailoverIsBlocked("never compared");
    }

    @Test
    void aComparisonOfOtherIndicesBlocks() {
        compare(new Side(PRIMARY, List.of(), List.of()), side(STANDBY, 9));
        assertFailoverIsBlocked("never compared");
    }

    @Test
    void aComparisonLongBeforeTheOutageBlocks() {
        compare(side(PRIMARY, 9), side(STANDBY, 9)).later(81);
        assertFailoverIsBlocked("last compared at 10:02 UTC");
    }

    @Test
    void aLateComparisonDoesNotHideALag() {
        compare(side(PRIMARY, 9), side(STANDBY, 5));
        compareAt(world.now.minusSeconds(1), side(PRIMARY, 5), side(STANDBY, 5));
        assertFailoverIsBlocked("orders has 5 of 9 documents");
    }

    /** Agents that sign nothing count as one vantage point, so their first comparisons can overtake each other. */
    @Test
    void theFirstCompleteComparisonMayArriveAfterANewerPartialOne() {
        compare(side(PRIMARY, 9), side(STANDBY, 9, "old", true));
        compareAt(world.now.minusSeconds(1), side(PRIMARY, 9), side(STANDBY, 9));
        assertFailoverIsBlocked("shards of standby cannot be read");
    }

    @Test
    void aComparisonBeforeAnOutageOfTheTargetBlocks() {
        compare(side(PRIMARY, 9), side(STANDBY, 9)).later(1)
                .cluster(STANDBY, ClusterState.FAILED)
                .cluster(STANDBY, ClusterState.HEALTHY);
        assertFailoverIsBlocked("not compared since its outage");
    }

    private static Side side(ClusterId cluster, int documents, String history, boolean partial) {
        return new Side(cluster, side(cluster, documents).indices(), List.of(), partial, history);
    }

    /** Both clusters die, and the standby returns first. */
    private void returnWith(Side standby) {
        compare(side(PRIMARY, 900), side(STANDBY, 900, "old", false)).later(1)
                .cluster(STANDBY, ClusterState.FAILED)
                .cluster(PRIMARY, ClusterState.FAILED)
                .later(7200)
                .cluster(STANDBY, ClusterState.HEALTHY)
                .later(1);
        compare(standby).later(600);
    }

    @Test
    void aStandbyThatReturnsFirstWithItsShardsGetsTheTraffic() {
        returnWith(side(STANDBY, 900, "old", false));

        assertThat(world.requested()).containsExactly("move search from primary to standby");
        assertThat(world.state.comparisons().about(SEARCH, STANDBY, world.now).describeProblems())
                .containsExactly("standby was not compared since its outage");
    }

    @Test
    void aStandbyThatReturnsWithOtherShardsDoesNot() {
        returnWith(side(STANDBY, 900, "restored", false));

        assertThat(world.requests).isEmpty();
    }

    @Test
    void aStandbyThatIsStillBeingRestoredDoesNot() {
        returnWith(side(STANDBY, 900, "old", true));

        assertThat(world.requests).isEmpty();
    }

    @Test
    void aStandbyThatHasMissedWritesDuringItsOwnOutageDoesNot() {
        compare(side(PRIMARY, 900), side(STANDBY, 900, "old", false)).later(1)
                .cluster(STANDBY, ClusterState.FAILED)
                .later(600);
        compare(side(PRIMARY, 950)).cluster(PRIMARY, ClusterState.FAILED)
                .later(1)
                .cluster(STANDBY, ClusterState.HEALTHY)
                .later(1);
        compare(side(STANDBY, 900, "old", false)).later(600);

        assertThat(world.requests).isEmpty();
    }

    @Test
    void onePercentOfMissingDocumentsStopsASwitchButNoFailover() {
        compare(side(PRIMARY, 900), side(STANDBY, 891)).switchTo("search", "standby");
        assertThat(world.last().reason()).contains("is refused", "891 of 900");

        failPrimary();
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void moreThanThatStopsAFailover() {
        compare(side(PRIMARY, 900), side(STANDBY, 890));
        assertFailoverIsBlocked("890 of 900");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRedStandbyGetsTheTrafficOnlyIfTheServiceHasAllItsShards(boolean isOwnIndexRed) {
        world.red(STANDBY).later(60);
        compare(side(PRIMARY, 9), side(STANDBY, 9)).cluster(PRIMARY, ClusterState.FAILED).later(80);
        compare(side(STANDBY, 9, "old", isOwnIndexRed)).later(10);

        assertThat(world.requests).hasSize(isOwnIndexRed ? 0 : 1);
    }

    @Test
    void anIndexThatWasLostSinceTheComparisonBlocks() {
        compare(side(PRIMARY, 9), side(STANDBY, 9));
        compare(new Side(STANDBY, List.of(IndexData.missing("orders")), List.of()));
        assertFailoverIsBlocked("orders is missing");
    }

    @Test
    void aStandbyThatLosesHalfOfItsDocumentsAfterTheLastComparisonBlocks() {
        compare(side(PRIMARY, 900), side(STANDBY, 900)).later(1);
        compare(side(STANDBY, 450));

        assertFailoverIsBlocked("450 of 900");
    }

    @Test
    void aStandbyThatCatchesUpAfterTheDeathOfThePrimaryGetsTheTraffic() {
        compare(side(PRIMARY, 900), side(STANDBY, 450)).cluster(PRIMARY, ClusterState.FAILED).later(600);
        compare(side(STANDBY, 900));

        assertThat(world.requests).hasSize(1);
    }

    @Test
    void aNewDocumentInTheStandbyDoesNotHideItsLag() {
        var tenMinutesOlder = new Documents(9_970, DecisionWorld.T0.minusSeconds(600));
        compare(side(PRIMARY, 10_000), standbyWith(tenMinutesOlder)).later(30);
        compare(standbyWith(new Documents(9_971, world.now)));

        assertFailoverIsBlocked("of 10000 documents");
    }

    private static Side standbyWith(Documents all) {
        return new Side(STANDBY, List.of(new IndexData("orders", true, all, all, null)), List.of());
    }

    @Test
    void aNameThatNoClusterHasBlocks() {
        compare(new Side(PRIMARY, List.of(IndexData.missing("orders")), List.of()),
                new Side(STANDBY, List.of(IndexData.missing("orders")), List.of()));

        assertFailoverIsBlocked("no cluster has orders");
    }

    @Test
    void trafficFailsOverToAFollowerButDoesNotReturnToOne() {
        compare(side(PRIMARY, 9), side(STANDBY, 9, "orders"));
        failPrimary();
        world.outcome(world.requests.getFirst(), ActionOutcome.Status.SUCCEEDED)
                .cluster(PRIMARY, ClusterState.HEALTHY)
                .later(3600);

        compare(side(PRIMARY, 9, "orders"), side(STANDBY, 12)).cluster(STANDBY, ClusterState.FAILED);

        assertThat(answer(GateName.CATCH_UP).detail()).startsWith("primary is behind standby");
        assertThat(answer(GateName.FOLLOWER).isYes()).isFalse();
        assertThat(answer(GateName.FOLLOWER).detail()).contains("_ccr/unfollow");
    }

    /** Each document is updated more often than {@code maxLag}, as prices are. So none of them is ever due. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStandbyThatHasHadNothingOfABusyIndexForTenMinutesGetsNoTraffic(boolean exists) {
        var copy = new IndexData("orders", exists, Documents.NONE, Documents.NONE, null);
        for (int round = 0; round < 20; round++) {
            var busy = new IndexData("orders", true, new Documents(1_000, world.now), Documents.NONE, null);
            compare(new Side(PRIMARY, List.of(busy), List.of()), new Side(STANDBY, List.of(copy), List.of())).later(30);
        }

        assertFailoverIsBlocked("orders");
    }

    @Test
    void oneWriteToAQuietIndexJustBeforeAnOutageIsNoLagOfAnHour() {
        world.later(3_600);
        compare(side(PRIMARY, 900), side(STANDBY, 900)).later(5);
        var written = new Documents(901, world.now);
        world.later(1).loseMaster(PRIMARY).later(150).cluster(PRIMARY, ClusterState.DEGRADED);
        compare(new Side(PRIMARY, List.of(new IndexData("orders", true, written, written, null)), List.of()),
                side(STANDBY, 900)).later(1);

        failPrimary();

        assertThat(world.requests).as(answer(GateName.CATCH_UP).detail()).hasSize(1);
    }
}
