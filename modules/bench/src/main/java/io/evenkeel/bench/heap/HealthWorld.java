package io.evenkeel.bench.heap;

import io.evenkeel.bench.Fleet;
import io.evenkeel.bench.SampleRecords;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.health.PartitionHealth;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Topics;
import java.time.Instant;

/** The state of HEALTH for a fleet, without Kafka: the rules and their inputs. */
final class HealthWorld {

    private static final Topics TOPICS = new Topics();
    private static final HealthPolicy POLICY = HealthPolicy.defaults("bench");

    private final PartitionHealth partition = new PartitionHealth(_ -> POLICY);
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    /** All nodes are expected, probed three times from each vantage, and UP. */
    static HealthWorld healthy(Fleet fleet, SampleRecords wire) {
        var world = new HealthWorld();
        // One cluster after the other: a million nodes that come up at once would need gigabytes for a moment.
        for (int cluster = 0; cluster < fleet.clusters(); cluster++) {
            world.expect(fleet, cluster, wire);
            for (int round = 1; round <= 3; round++) {
                world.advance(1);
                world.probeAll(fleet, cluster, round, wire);
            }
        }
        world.requireAllUp(fleet);
        return world;
    }

    private void expect(Fleet fleet, int cluster, SampleRecords wire) {
        partition.apply(wire.overTheWire(TOPICS.targets(), Fleet.expected(cluster), ClusterExpected.class), now);
        for (int node = 0; node < fleet.nodes(); node++) {
            partition.apply(new HealthInput.NodeExpected(
                    wire.overTheWire(TOPICS.targets(), Fleet.target(cluster, node), NodeTarget.class)), now);
        }
    }

    private void probeAll(Fleet fleet, int cluster, long counter, SampleRecords wire) {
        for (int vantage = 0; vantage < Fleet.vantages(); vantage++) {
            probed(copy(wire, Fleet.healthyCluster(cluster, vantage, counter)));
            for (int node = 0; node < fleet.nodes(); node++) {
                probed(copy(wire, Fleet.healthy(cluster, node, vantage, counter)));
            }
        }
    }

    private static ProbeResult copy(SampleRecords wire, ProbeResult result) {
        return wire.overTheWire(TOPICS.probeResults(), result, ProbeResult.class);
    }

    private void requireAllUp(Fleet fleet) {
        long up = partition.clusters()
                .stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(node -> node.state() == NodeState.UP)
                .count();
        if (up != fleet.targets()) {
            throw new IllegalStateException("all " + fleet.targets() + " targets should be UP, but " + up + " are");
        }
    }

    /** Moves the broker's clock, and applies a tick. */
    void advance(long millis) {
        now = now.plusMillis(millis);
        partition.apply(new HealthInput.Ticked(), now);
    }

    void probed(ProbeResult result) {
        if (partition.apply(new HealthInput.Probed(result), now).isEmpty()) {
            throw new IllegalStateException("a result of " + result.cluster() + " was not expected");
        }
    }
}
