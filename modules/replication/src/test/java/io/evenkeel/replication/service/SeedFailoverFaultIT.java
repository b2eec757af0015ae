package io.evenkeel.replication.service;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rewind.WriteRecovery;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The source dies while a service seeds its copy. The test plays DECISION. */
@Tag("long")
@Tag("seeding")
@Tag("on-opensearch-3")
final class SeedFailoverFaultIT extends ShopFixture {

    @AutoClose
    private final FaultyProxy primary = new FaultyProxy(shop.source);
    @AutoClose
    private final FaultyProxy standby = new FaultyProxy(shop.target);
    @AutoClose
    private ReplicatedService service;
    @AutoClose
    private Direction direction;
    private volatile ServiceStatus status;

    SeedFailoverFaultIT() throws IOException {}

    @BeforeEach
    void fillThePrimary() {
        shop.createRepositories();
        replication.useRepository(true);
        shop.create("@", 2, "");
        shop.write("@", IntStream.range(0, 100), 1);
        shop.source = primary.url();
        shop.target = standby.url();
        service = new ReplicatedService(
                new DecisionPolicy.Service(new ServiceId(shop.name), PRIMARY, STANDBY,
                        DirectIndices.of(DirectIndex.replicated(shop.name + "*", DecisionPolicy.MAX_LAG))),
                Map.of(PRIMARY, new ReplicatedCluster(replication.connectToSource(), replication.ownSettings(PRIMARY)),
                        STANDBY,
                        new ReplicatedCluster(replication.connectToTarget(), replication.ownSettings(STANDBY))),
                Map.of(), Map.of(), new Pace(4, Duration.ofMillis(300), -1));
    }

    private void replicateFrom(ClusterId active) {
        status = new ServiceStatus(service.id(), active, new ServicePhase.Stable(), Instant.now(), 1)
                .with(RewindPermit.AUTOMATIC);
        if (direction != null) {
            status = status.withMove(new TrafficMove(Instant.now(), false));
            direction.close();
        }
        direction = new Direction(service, status, () -> Optional.of(status), Duration.ofSeconds(1),
                InstantSource.system());
    }

    private ReplicationReading runUntil(Predicate<ReplicationReading> condition) {
        return await().atMost(Shop.LIMIT).pollInSameThread().until(() -> {
            direction.advance();
            return service.read(service.service().other(status.active()), InstantSource.system());
        }, condition);
    }

    /** The primary takes three more changes when the restore begins, and then responds no more. */
    private void dieAtTheRestore(Runnable then) {
        standby.fault = (path, _) -> {
            if (path.endsWith("/_restore")) {
                shop.change(PRIMARY, "1=2 2= 100=2");
                primary.fault = (_, _) -> FaultyProxy.DROP;
                then.run();
            }
            return 0;
        };
    }

    private boolean isHandedOver() {
        return shop.get(STANDBY, "/evenkeel-replication/_source/registry").findPath("targetUuid").isTextual();
    }

    @Test
    void aRestoredCopyIsUnusableUntilItHasCaughtUp() {
        dieAtTheRestore(() -> {});
        replicateFrom(PRIMARY);
        runUntil(_ -> isHandedOver());
        var end = Instant.now().plusSeconds(2);
        var reading = runUntil(_ -> Instant.now().isAfter(end));
        assertThat(reading.data().flaws()).map(ReplicatedData.Flaw::cause).contains(ReplicatedData.Cause.INITIAL_SYNC);
        assertThat(shop.changes(STANDBY, 100)).isEmpty();

        primary.fault = FaultyProxy.NONE;
        runUntil(now -> now.data().flaws().isEmpty() && service.readCaughtUp(PRIMARY) instanceof CallResult.Done);
        assertThat(shop.changes(STANDBY, 100)).isEqualTo("1=2 100=2 2=");
    }

    @Test
    void aForcedFailoverFinishesTheRestoreAndTheRewindIsExact() throws Exception {
        // The writer gets no further than the start of the restore.
        dieAtTheRestore(() -> standby.answers.put("/_cluster/state/version,blocks,routing_table",
                new FaultyProxy.Answer(503, "{}")));
        replicateFrom(PRIMARY);
        runUntil(_ -> shop.get(STANDBY, "/@/_settings").findPath("write").asBoolean());
        replicateFrom(STANDBY);
        standby.answers.clear();

        await().atMost(Shop.LIMIT).until(this::isHandedOver);
        shop.change(STANDBY, "3=3");
        assertThat(shop.snapshots(PRIMARY)).hasSize(1);

        primary.fault = FaultyProxy.NONE;
        runUntil(_ -> service.readCaughtUp(STANDBY) instanceof CallResult.Done && shop.snapshots(PRIMARY).isEmpty());
        assertThat(shop.changes(PRIMARY, 100)).isEqualTo("3=3");
        assertThat(replication.recover(WriteRecovery.Mode.LIST)).isEqualTo("100:MISSING 1:PENDING 2:PENDING");
    }
}
