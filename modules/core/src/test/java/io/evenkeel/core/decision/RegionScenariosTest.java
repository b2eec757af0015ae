package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.RegionWorld.Layout.THREE_REGIONS;
import static io.evenkeel.core.decision.RegionWorld.Layout.TWO_REGIONS;
import static io.evenkeel.core.decision.RegionWorld.Trouble.AGENTS_DEAD;
import static io.evenkeel.core.decision.RegionWorld.Trouble.BALANCER_DEAD;
import static io.evenkeel.core.decision.RegionWorld.Trouble.KAFKA_GONE;
import static io.evenkeel.core.decision.RegionWorld.Trouble.LINK_CUT;
import static io.evenkeel.core.decision.RegionWorld.Trouble.PRIMARY_DEAD;
import static io.evenkeel.core.decision.RegionWorld.Trouble.PRIMARY_RED;
import static io.evenkeel.core.decision.RegionWorld.Trouble.REGION_DEAD;
import static io.evenkeel.core.decision.RegionWorld.Trouble.RUN_DEAD;
import static io.evenkeel.core.decision.RegionWorld.Trouble.STANDBY_RED;
import static io.evenkeel.core.decision.RegionWorld.Trouble.STANDBY_REGION_DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.RegionWorld.Layout;
import io.evenkeel.core.decision.event.Steering;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.MetricPolicy;
import io.evenkeel.core.decision.policy.Placement;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OperatorOverride.Kind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How often traffic moves when a Region, a link, Kafka or Evenkeel itself fails. */
@Tag("slow")
class RegionScenariosTest {
    private static final ClusterId PRIMARY = new ClusterId("primary0");
    private static final ClusterId STANDBY = new ClusterId("standby0");

    /** Route 53 and DECISION agree on the side. */
    static void assertMoved(RegionWorld world, int moves) {
        assertThat(world.names).allSatisfy(name -> {
            var side = moves % 2 == 0 ? name.service.primary() : name.service.standby();
            assertThat(name.moves).as("moves").isEqualTo(moves);
            assertThat(name.answer).isEqualTo(side);
            assertThat(name.status().orElseThrow().active()).isEqualTo(side);
        });
    }

    private static Steering steering(RegionWorld world) {
        return world.search().status().orElseThrow().steering();
    }

    static RegionWorld failedOver() {
        return new RegionWorld(TWO_REGIONS).begin(PRIMARY_DEAD).minutes(10).end(PRIMARY_DEAD).minutes(15);
    }

    @ParameterizedTest
    @EnumSource
    void onACalmDayEvenkeelDecidesAndNothingPages(Layout layout) {
        var world = new RegionWorld(layout).minutes(30);
        assertMoved(world, 0);
        assertThat(steering(world)).isEqualTo(Steering.ACTIVE);
        assertThat(world.pages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"TWO_REGIONS, false", "TWO_REGIONS, true", "THREE_REGIONS, false", "THREE_REGIONS, true"})
    void aDeadRegionMovesEachOfEightServicesOnceAndTheyStayWhenItReturns(Layout layout, boolean privateEndpoints) {
        var world = new RegionWorld(layout, 8, true, true);
        world.privateEndpoints = privateEndpoints;
        world.begin(REGION_DEAD).minutes(8);
        assertMoved(world, 1);
        assertThat(world.requests).hasSize(layout == THREE_REGIONS ? 8 : 0);
        assertMoved(world.end(REGION_DEAD).minutes(20), 1);
    }

    @ParameterizedTest
    @EnumSource
    void aDeadClusterFailsOverEvenIfTheVantageInItsRegionVotesLast(Layout layout) {
        var world = new RegionWorld(layout);
        world.offsets.put("us-east-1a", 25);
        assertMoved(world.minutes(1).seconds(26).begin(PRIMARY_DEAD).minutes(5), 1);
        assertThat(world.requests).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aCutLinkMovesNothingAndPages(Layout layout) {
        var world = new RegionWorld(layout).begin(LINK_CUT).minutes(30);
        assertMoved(world, 0);
        assertThat(world.pages()).isNotEmpty();
        assertMoved(world.end(LINK_CUT).minutes(15), 0);
        assertThat(steering(world)).isEqualTo(Steering.ACTIVE);
    }

    @Test
    void withOneObserverAPendingApprovalKeepsTheTrafficAndOneApprovalSatisfiesBothGates() {
        var world = new RegionWorld(List.of(new Vantage("this-host", "us-west-2a")), 1, true, true).requireApproval();
        var check = world.minutes(5).checkFailover();
        assertThat(check.needsOnlyApproval()).isTrue();
        assertThat(check.decision().gates()).as("there is no incident to approve yet")
                .allMatch(gate -> gate.remedies().isEmpty());

        assertMoved(world.begin(PRIMARY_DEAD).minutes(20), 0);
        assertThat(steering(world).mode()).isEqualTo(Steering.Mode.PINNED);

        assertMoved(world.approve().minutes(4), 1);
    }

    @Test
    void aPersonCanApproveAFailoverWithoutAWitness() {
        var world = new RegionWorld(TWO_REGIONS).begin(LINK_CUT).minutes(10);
        assertThat(steering(world).decidedBy()).isEqualTo("route53");
        assertMoved(world.approve().minutes(4), 1);
    }

    @ParameterizedTest
    @EnumSource
    void aVantageThatVotesDownAndThenDiesDuringAHoldDoesNotStopTheFailover(Layout layout) {
        var world = new RegionWorld(layout).override(Kind.HOLD, 20);
        world.offsets.put(layout.vantages().getLast().name(), 25);
        world.minutes(1).seconds(26).begin(PRIMARY_DEAD).minutes(4).begin(REGION_DEAD).minutes(14);
        assertMoved(world, 0);
        assertMoved(world.minutes(8), 1);
    }

    @Test
    void withoutKafkaRoute53MovesOnceAndEvenkeelAdoptsThat() {
        var world = new RegionWorld(TWO_REGIONS).begin(KAFKA_GONE, RUN_DEAD).minutes(1).end(RUN_DEAD);
        world.begin(PRIMARY_DEAD).minutes(10).end(PRIMARY_DEAD).minutes(30);
        assertThat(world.search().moves).isEqualTo(1);
        assertMoved(world.end(KAFKA_GONE).minutes(10), 1);
    }

    @Test
    void withoutEvenkeelRoute53MovesThereAndBack() {
        var world = new RegionWorld(TWO_REGIONS).begin(RUN_DEAD, PRIMARY_DEAD).minutes(10);
        assertMoved(world.end(PRIMARY_DEAD).minutes(10).end(RUN_DEAD).minutes(10), 2);
    }

    @Test
    void oneZeroByHandKeepsRoute53FromMovingBack() {
        var world = new RegionWorld(TWO_REGIONS).begin(RUN_DEAD, PRIMARY_DEAD).minutes(10).switchDirectly(STANDBY);
        assertMoved(world.end(PRIMARY_DEAD).minutes(60).end(RUN_DEAD).minutes(10), 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 70, 130, 200, 900, 20_000})
    void aRestartMovesNothingOnEitherSide(int seconds) {
        var onPrimary = new RegionWorld(TWO_REGIONS).begin(RUN_DEAD).seconds(seconds).end(RUN_DEAD).minutes(15);
        assertMoved(onPrimary, 0);
        assertThat(steering(onPrimary)).isEqualTo(Steering.ACTIVE);
        assertMoved(failedOver().begin(RUN_DEAD, STANDBY_RED).seconds(seconds).end(RUN_DEAD).minutes(15), 1);
    }

    @Test
    void aRunThatReturnsWhileRoute53MovesTrafficDoesNotMoveItBack() {
        for (int seconds = 0; seconds < 300; seconds += 37) {
            var world = new RegionWorld(TWO_REGIONS).begin(RUN_DEAD).minutes(5).begin(PRIMARY_DEAD).seconds(seconds);
            assertMoved(world.end(RUN_DEAD).minutes(10), 1);
        }
    }

    @Test
    void anOldRunThatWakesUpAndPublishesItsOneMovesNothing() {
        for (int seconds = 0; seconds < 60; seconds += 19) {
            var world = failedOver().seconds(seconds);
            world.search().publish(PRIMARY);
            assertMoved(world.minutes(15), 1);
        }
    }

    @Test
    void onEmptyTopicsTheSideComesFromTheMetricAndTheName() {
        var world = failedOver().loseTopics().seconds(1);
        assertThat(world.search().status()).isEmpty();
        assertMoved(world.minutes(15), 1);
    }

    @Test
    void aHoldKeepsTrafficOnADeadPrimary() {
        assertMoved(new RegionWorld(TWO_REGIONS).override(Kind.HOLD, 60).begin(PRIMARY_DEAD).minutes(30), 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"HOLD", "DISARM"})
    void eachOverrideThatStopsAFailoverSaysWhetherRoute53MayStillMoveTraffic(Kind kind) {
        var override = kind.with(new OperatorOverride.Terms("1", Subject.everything(), Author.verified("ann"), "test",
                DecisionWorld.T0, Expiry.never()));
        for (boolean route53Checks : List.of(true, false)) {
            var service = new DecisionPolicy.Service(new ServiceId("search"), PRIMARY, STANDBY, null, Placement.UNKNOWN,
                    new MetricPolicy("us-west-2", MetricPolicy.PERIOD, route53Checks));
            var scope = OverrideScope.of(override, List.of(PRIMARY, STANDBY), List.of(service));
            assertThat(route53Checks ? scope.possible() : scope.stopped())
                    .anyMatch(line -> line.startsWith("Route 53"));
        }
    }

    @Test
    void inDryRunEvenkeelPublishesNothingAndFollowsRoute53() {
        var world = new RegionWorld(TWO_REGIONS, 1, false, true).begin(PRIMARY_DEAD).minutes(10);
        assertMoved(world, 1);
        assertMoved(world.end(PRIMARY_DEAD).minutes(15), 2);
        assertThat(world.search().hasPublished()).isFalse();
        assertThat(steering(world).decidedBy()).isEqualTo("route53");
    }

    @Test
    void aServiceThatIsDisarmedAfterItsFailoverStaysOnTheStandby() {
        assertMoved(failedOver().override(Kind.DISARM, 600).minutes(60), 1);
    }

    @Test
    void aBlindEvenkeelPagesAndLetsRoute53Move() {
        var world = new RegionWorld(TWO_REGIONS).begin(AGENTS_DEAD).minutes(10);
        assertThat(world.pages()).contains("Route53Decides");
        assertMoved(world.begin(PRIMARY_DEAD).minutes(5).end(PRIMARY_DEAD, AGENTS_DEAD).minutes(20), 1);
    }

    @Test
    void aDeadBalancerMovesTrafficOnce() {
        assertMoved(new RegionWorld(TWO_REGIONS).begin(BALANCER_DEAD).minutes(6).end(BALANCER_DEAD).minutes(20), 1);
    }

    @Test
    void aRedPrimaryKeepsItsTrafficWithEvenkeelAndWhenTheRegionOfTheStandbyDies() {
        var world = new RegionWorld(TWO_REGIONS).begin(PRIMARY_RED).minutes(10);
        assertMoved(world, 0);
        assertMoved(world.begin(STANDBY_REGION_DEAD).minutes(20), 0);
    }

    @Test
    void withoutRoute53ChecksOnlyEvenkeelMovesTraffic() {
        var world = new RegionWorld(TWO_REGIONS, 1, true, false).begin(RUN_DEAD, PRIMARY_DEAD).minutes(20);
        assertMoved(world, 0);
        assertMoved(world.end(RUN_DEAD).minutes(6), 1);
    }

    @Test
    void theLatchDoesNotUndoAFailbackEvenIfKafkaDiesSoonAfterIt() {
        for (int seconds = 0; seconds < 60; seconds += 19) {
            assertMoved(failedOver().seconds(seconds).switchTo(PRIMARY).minutes(20), 2);
            var world = failedOver().seconds(seconds).switchTo(PRIMARY).seconds(70).begin(KAFKA_GONE).minutes(20);
            assertMoved(world.end(KAFKA_GONE).minutes(10), 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDirectSwitchIsAdoptedInBothDirections(boolean withKafka) {
        for (int seconds = 0; seconds < 60; seconds += 19) {
            var world = new RegionWorld(TWO_REGIONS).seconds(seconds);
            int moves = 0;
            for (var side : List.of(STANDBY, PRIMARY)) {
                if (!withKafka) {
                    world.begin(KAFKA_GONE).minutes(5);
                }
                assertMoved(world.switchDirectly(side).minutes(5).end(KAFKA_GONE).minutes(15), ++moves);
            }
        }
    }
}
