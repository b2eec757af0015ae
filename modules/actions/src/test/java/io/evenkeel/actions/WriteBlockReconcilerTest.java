package io.evenkeel.actions;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.BlockState;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.events.kafka.TopicReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a {@code run} process does about the write block of the primary. */
class WriteBlockReconcilerTest {

    private static final Instant T0 = Instant.parse("2027-01-01T00:00:00Z");
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final ClusterId STANDBY = new ClusterId("standby");
    private static final Service SHOP = new Service(new ServiceId("shop"), PRIMARY, STANDBY,
            DirectIndices.of(DirectIndex.replicated("orders", Duration.ofMinutes(2)),
                    new DirectIndex("logs", "@timestamp", Duration.ofMinutes(2))));

    private static final class Route53 implements TrafficSwitch {

        /** Null while Route 53 cannot be read. */
        private ClusterId selected = STANDBY;
        private int reads;

        @Override
        public Position position(ClusterId to) {
            reads++;
            if (selected == null) {
                return new Position.Unclear("no response");
            }
            return to.equals(selected) ? new Position.OnTarget("yes") : new Position.Elsewhere("no");
        }

        @Override
        public Switching switchTo(ClusterId to) {
            throw new AssertionError("it moves no traffic");
        }

        @Override
        public DnsRouting route(Runnable turn) {
            throw new AssertionError("only the switch counts");
        }
    }

    private final InMemoryWriteBlock cluster = new InMemoryWriteBlock();
    private final Route53 route53 = new Route53();
    private final ServiceStates states = new ServiceStates();
    private Instant now = T0;
    private final StopSignals signals = new StopSignals(this::nanos);
    private boolean kafkaIsUp = true;
    private ServiceStatus status = on(STANDBY, 1, BlockState.FENCE);
    /** A state that the process reads only when it catches up. */
    private ServiceStatus unread;
    private WriteBlockReconciler reconciler;

    @TempDir
    Path home;

    @BeforeEach
    void start() {
        reconciler = new WriteBlockReconciler(SHOP, PRIMARY, cluster, route53, new WriteBlockReconciler.Inputs(states,
                this::catchUp, signals, HoldFile.in(home), this::nanos, Duration.ofSeconds(10)));
    }

    private static ServiceStatus on(ClusterId active, long version, BlockState block) {
        return new ServiceStatus(SHOP.id(), active, new ServicePhase.Stable(), T0, version).withWriteBlock(block);
    }

    private long nanos() {
        return Duration.between(T0, now).toNanos();
    }

    private boolean catchUp() {
        if (unread != null) {
            status = unread;
            publish();
        }
        return kafkaIsUp;
    }

    private void publish() {
        states.read(new TopicReader.Entry<>("shop", status, 0, now));
    }

    private void seconds(int count) {
        for (int second = 0; second < count; second++) {
            now = now.plusSeconds(1);
            if (kafkaIsUp) {
                signals.tick(now);
                signals.overridesComplete(nanos());
                publish();
            }
            reconciler.keep();
        }
    }

    @Test
    void itFencesTheReplicatedIndicesAtItsFirstContact() {
        cluster.failure = new CallResult.NoResponse("it hangs");
        seconds(3600);
        assertThat(route53.reads).isZero();
        assertThat(reconciler.problem()).isEqualTo(RunProblems.writeBlockWorks(SHOP.id(), PRIMARY));

        cluster.failure = null;
        seconds(1);

        assertThat(cluster.blocked).containsExactly("orders");
    }

    @Test
    void noOtherReadOfASilentClusterDelaysTheFence() {
        cluster.failure = new CallResult.NoResponse("it hangs");

        seconds(60);

        assertThat(cluster.reads).isEqualTo(60);
    }

    @Test
    void itRenewsTheBlockOfAPlannedSwitch() {
        status = on(STANDBY, 1, BlockState.SWITCH);
        seconds(5);
        cluster.blocked.clear();

        seconds(1);

        assertThat(cluster.blocked).containsExactly("logs", "orders");
    }

    @Test
    void itSetsNoneUnlessTheSwitchSelectsTheOtherClusterAndSaysSo() {
        for (var selected : new ClusterId[]{PRIMARY, null}) {
            route53.selected = selected;
            seconds(60);
            assertThat(cluster.blocked).isEmpty();
        }

        assertThat(route53.reads).as("Route 53 has a rate limit").isLessThan(20);
        assertThat(reconciler.problem().toString()).contains("cannot confirm that its switch in AWS selects standby");
    }

    @Test
    void itSetsNoneWhileAHoldFileExistsOrTheStateForbidsIt() throws IOException {
        var hold = Files.createFile(home.resolve("HOLD"));
        seconds(20);
        Files.delete(hold);
        status = on(STANDBY, 1, BlockState.PAUSED);
        seconds(20);

        assertThat(cluster.blocked).isEmpty();
    }

    @Test
    void itDoesNotRenewAFenceThatIsBeingLifted() {
        unread = on(STANDBY, 1, null);

        seconds(20);

        assertThat(cluster.blocked).isEmpty();
    }

    @Test
    void itRemovesAFenceThatASlowProcessHasSetOnTheActiveCluster() {
        status = on(PRIMARY, 2, BlockState.FENCE);
        seconds(5);
        cluster.blocked.add("orders");

        seconds(10);

        assertThat(cluster.blocked).isEmpty();
    }

    @Test
    void anOutdatedReadOfTheSwitchRightAfterAMoveRemovesNoBlock() {
        status = on(STANDBY, 1, BlockState.SWITCH);
        cluster.blocked.addAll(List.of("logs", "orders"));
        route53.selected = PRIMARY;

        seconds(5);

        assertThat(cluster.blocked).containsExactly("logs", "orders");
    }

    @Test
    void itLeavesTheBlockOfASwitchThatItHadNotHeardOf() {
        status = on(PRIMARY, 2, BlockState.NONE);
        unread = new ServiceStatus(SHOP.id(), PRIMARY, new ServicePhase.Switching(STANDBY), T0, 3)
                .withWriteBlock(BlockState.NONE);
        cluster.blocked.add("orders");

        seconds(20);

        assertThat(cluster.blocked).containsExactly("orders");
    }

    @Test
    void aMoveBackByHandEndsTheFenceEvenWithoutKafkaButNoLaterBlock() {
        seconds(5);
        kafkaIsUp = false;
        seconds(60);
        assertThat(cluster.blocked).containsExactly("orders");

        route53.selected = PRIMARY;
        seconds(20);
        assertThat(cluster.blocked).isEmpty();

        cluster.blocked.add("orders");
        seconds(60);
        assertThat(cluster.blocked).containsExactly("orders");
    }

    @Test
    void aMoveBackByHandCausesNoAlertUntilEvenkeelFollowsIt() {
        seconds(5);
        route53.selected = PRIMARY;

        seconds(180);

        assertThat(cluster.blocked).isEmpty();
        assertThat(reconciler.problem()).isEqualTo(RunProblems.writeBlockWorks(SHOP.id(), PRIMARY));
    }

    @Test
    void aFenceThatCannotBeRemovedFromTheClusterWithTheTrafficPages() {
        seconds(5);
        route53.selected = PRIMARY;
        cluster.refusal = new CallResult.Denied("403");

        seconds(45);

        assertThat(reconciler.problem()).isEqualTo(RunProblems.cannotUnblock(SHOP.id(), PRIMARY, "403"));
    }
}
