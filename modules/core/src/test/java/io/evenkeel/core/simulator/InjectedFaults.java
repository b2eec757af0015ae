package io.evenkeel.core.simulator;

import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.simulator.world.Chance;
import io.evenkeel.core.simulator.world.Cluster;
import io.evenkeel.core.simulator.world.Node;
import io.evenkeel.core.simulator.world.Node.Condition;
import io.evenkeel.core.simulator.world.World;
import io.evenkeel.core.simulator.world.Zones;
import java.util.List;
import java.util.function.Consumer;

/**
 * Injects random faults into the clusters, and into the agents and networks that watch them. Durations are
 * milliseconds.
 */
final class InjectedFaults {

    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;

    private final Simulation simulation;
    private final World world;
    private final Chance chance;
    private boolean zoneOut;

    InjectedFaults(Simulation simulation, World world) {
        this.simulation = simulation;
        this.world = world;
        this.chance = world.chance();
    }

    /**
     * Plans the first fault of each kind; each fault plans the next one. Some worlds have many more faults than others.
     */
    void plan() {
        double rate = 0.3 + 1.7 * chance.below(1_000) / 1_000;
        double clusters = world.clusters().size() * rate;
        world.recurring(0.25 * clusters, () -> end(anyNode(), Condition.KILLED, shortOrLong()));
        world.recurring(0.20 * clusters, () -> end(anyNode(), Condition.FROZEN, shortOrLong()));
        world.recurring(0.08 * clusters, () -> end(anyNode(), Condition.HOST_GONE, shortOrLong()));
        world.recurring(0.10 * clusters, () -> overload(anyNode(), chance.between(MINUTE, 20 * MINUTE)));
        world.recurring(0.05 * clusters, () -> comeAndGo(anyNode(), chance.between(2, 6)));
        world.recurring(0.05 * clusters, this::retire);
        world.recurring(0.05 * clusters, this::breakCanary);
        world.recurring(0.05 * clusters, this::renewCertificates);
        world.recurring(0.05 * clusters, this::rejectSearches);
        world.recurring(0.02 * clusters, this::fillDisks);
        world.recurring(0.02 * clusters, this::suspendGroup);
        world.recurring(0.10 * clusters, this::failLaunches);
        world.recurring(0.25 * clusters, this::hideFacts);
        world.recurring(0.04 * clusters, this::twoAtOnce);
        world.recurring(0.02 * clusters, () -> clusterOut(anyCluster()));
        world.recurring(0.10 * rate, this::zoneOut);
        world.recurring(0.03 * clusters, () -> dieInSteps(anyCluster()));
        world.recurring(0.02 * clusters, () -> crashLoop(anyCluster()));
        new DataFaults(world, this::kill).plan();
        new GrayFaults(world, simulation.cloud()).plan(clusters);
        planObservers(rate);
    }

    private void planObservers(double rate) {
        world.recurring(0.5 * rate, () -> anyAgent().crash(chance.between(5 * SECOND, 5 * MINUTE)));
        world.recurring(0.6 * rate, () -> anyAgent().pause(chance.between(SECOND / 2, 3 * MINUTE)));
        world.recurring(0.3 * rate, () -> anyAgent().starve(chance.between(10 * SECOND, 10 * MINUTE)));
        world.recurring(0.3 * rate, () -> anyAgent().mute(chance.between(5 * SECOND, 5 * MINUTE)));
        world.recurring(0.2 * rate, () -> anyAgent().loseNames(chance.between(10 * SECOND, 10 * MINUTE)));
        world.recurring(0.2 * rate, () -> anyAgent().loseTrust(chance.between(10 * SECOND, 30 * MINUTE)));
        world.recurring(0.5 * rate, this::cut);
        world.recurring(0.3 * rate, this::burst);
    }

    private Cluster anyCluster() {
        return chance.oneOf(world.clusters());
    }

    private Node anyNode() {
        return chance.oneOf(anyCluster().nodes());
    }

    private Agent anyAgent() {
        return chance.oneOf(simulation.agents());
    }

    private long shortOrLong() {
        return chance.happens(0.4) ? chance.between(3 * SECOND, 70 * SECOND) : chance.between(2 * MINUTE, 40 * MINUTE);
    }

    private void end(Node node, Condition how, long millis) {
        if (node.process() != Condition.RUNNING) {
            return;
        }
        String instance = node.instance();
        world.timeline().note("FAULT " + node + " is " + how + " for " + millis + " ms");
        world.change(node, it -> it.process(how, world.now()));
        if (how == Condition.KILLED) {
            simulation.connectionsDrop(node);
        }
        world.timeline().in(millis, () -> {
            if (node.instance().equals(instance) && node.process() == how) {
                world.timeline().note(node + " runs again");
                world.change(node, it -> it.process(Condition.RUNNING, world.now()));
            }
        });
    }

    private void overload(Node node, long millis) {
        if (node.isOverloaded()) {
            return;
        }
        String instance = node.instance();
        world.timeline().note("FAULT " + node + " is overloaded for " + millis + " ms");
        world.change(node, it -> it.overloaded(true, world.now()));
        world.timeline().in(millis, () -> {
            if (node.instance().equals(instance) && node.isOverloaded()) {
                world.change(node, it -> it.overloaded(false, world.now()));
            }
        });
    }

    private void comeAndGo(Node node, long times) {
        if (times > 0) {
            end(node, Condition.KILLED, chance.between(SECOND, 90 * SECOND));
            world.timeline().in(chance.between(100 * SECOND, 240 * SECOND), () -> comeAndGo(node, times - 1));
        }
    }

    private void retire() {
        var node = anyNode();
        if (!node.isMaster() && node.group() != null && node.process() == Condition.RUNNING && !node.isCutOff()) {
            world.timeline().note(node + " is retired as planned");
            simulation.cloud().retire(node);
        }
    }

    private void breakCanary() {
        var cluster = anyCluster();
        if (!cluster.isCanaryBroken()) {
            world.timeline().note("FAULT searches fail in " + cluster);
            cluster.canaryBroken(true, world.now());
            world.timeline().in(chance.between(MINUTE, 20 * MINUTE), () -> cluster.canaryBroken(false, world.now()));
        }
    }

    /** All agents stop trusting the cluster, and its clients do not notice. */
    private void renewCertificates() {
        var cluster = anyCluster();
        if (!cluster.isCertificateUnknown()) {
            world.timeline().note("FAULT no agent knows the new certificates of " + cluster);
            cluster.certificateUnknown(true);
            world.timeline().in(chance.between(MINUTE, 30 * MINUTE), () -> cluster.certificateUnknown(false));
        }
    }

    private void rejectSearches() {
        var cluster = anyCluster();
        if (!cluster.isRejecting()) {
            world.timeline().note("FAULT " + cluster + " rejects all searches");
            cluster.rejecting(true);
            world.timeline().in(chance.between(MINUTE, 20 * MINUTE), () -> cluster.rejecting(false));
        }
    }

    private void fillDisks() {
        var cluster = anyCluster();
        if (!cluster.areDisksFull()) {
            world.timeline().note("FAULT disks are full in " + cluster);
            cluster.disksFull(true);
            world.timeline().in(chance.between(MINUTE, 30 * MINUTE), () -> cluster.disksFull(false));
        }
    }

    private void suspendGroup() {
        var cluster = anyCluster();
        if (!cluster.isGroupSuspended()) {
            world.timeline().note("an operator suspends the group of " + cluster);
            cluster.groupSuspended(true);
            world.timeline().in(chance.between(MINUTE, 30 * MINUTE), () -> cluster.groupSuspended(false));
        }
    }

    private void failLaunches() {
        var cluster = anyCluster();
        if (!cluster.isLaunchFailing()) {
            world.timeline().note("FAULT the group of " + cluster + " cannot launch");
            cluster.launchFailing(true);
            world.timeline().in(chance.between(5 * MINUTE, 60 * MINUTE), () -> cluster.launchFailing(false));
        }
    }

    /** No agent can read one group of a cluster's facts, for example because a privilege is missing. */
    private void hideFacts() {
        var cluster = anyCluster();
        var group = chance.oneOf(List.of(FactGroup.values()));
        if (cluster.hidden().add(group)) {
            world.timeline().note("FAULT " + group + " of " + cluster + " can't be read");
            world.timeline().in(chance.between(2 * MINUTE, 30 * MINUTE), () -> cluster.hidden().remove(group));
        }
    }

    private void twoAtOnce() {
        var nodes = anyCluster().nodes();
        for (var how : List.of(Condition.KILLED, Condition.FROZEN)) {
            var node = chance.oneOf(nodes);
            world.timeline().in(chance.between(0, 20 * SECOND), () -> end(node, how, shortOrLong()));
        }
    }

    private void kill(Cluster cluster) {
        chance.oneOf(List.<Consumer<Cluster>>of(this::clusterOut, this::crashLoop, this::dieInSteps)).accept(cluster);
    }

    private void clusterOut(Cluster cluster) {
        long millis = chance.between(MINUTE, 30 * MINUTE);
        var how = chance.oneOf(List.of(Condition.KILLED, Condition.FROZEN, Condition.HOST_GONE));
        cluster.nodes().forEach(node -> end(node, how, millis + chance.between(0, MINUTE)));
    }

    private void crashLoop(Cluster cluster) {
        var nodes = cluster.nodes();
        long delay = 0;
        for (long crashes = chance.between(2, 8); crashes > 0; crashes--) {
            long down = crashes == 1 ? 10 * MINUTE : chance.between(10 * SECOND, 80 * SECOND);
            world.timeline().in(delay, () -> nodes.forEach(node -> end(node, Condition.KILLED, down)));
            delay += down + chance.between(5 * SECOND, MINUTE);
        }
    }

    /** Either the masters or the data nodes die first. */
    private void dieInSteps(Cluster cluster) {
        var nodes = cluster.nodes();
        long delay = 0;
        for (var node : chance.happens(0.5) ? nodes : nodes.reversed()) {
            var how = chance.oneOf(List.of(Condition.KILLED, Condition.FROZEN));
            long lasts = 20 * MINUTE - delay;
            world.timeline().in(delay, () -> end(node, how, lasts));
            delay += chance.between(0, 2 * MINUTE);
        }
    }

    private void zoneOut() {
        if (zoneOut) {
            return;
        }
        zoneOut = true;
        int zone = chance.below(Zones.COUNT);
        long millis = chance.between(2 * MINUTE, 25 * MINUTE);
        world.timeline().note("FAULT " + Zones.name(zone) + " is out for " + millis + " ms");
        cutOff(zone, true);
        simulation.agents().get(zone).crash(millis);
        world.timeline().in(millis, () -> {
            world.timeline().note(Zones.name(zone) + " is back");
            zoneOut = false;
            cutOff(zone, false);
        });
    }

    private void cutOff(int zone, boolean out) {
        for (var cluster : world.clusters()) {
            for (var node : cluster.nodes()) {
                if (node.zone() == zone) {
                    world.change(node, it -> it.cutOff(out, world.now()));
                }
            }
        }
    }

    /** A vantage loses its connection to one zone or to all. The clusters stay healthy. */
    private void cut() {
        int vantage = chance.below(Zones.COUNT);
        boolean all = chance.happens(0.3);
        int one = chance.below(Zones.COUNT);
        long millis = chance.between(10 * SECOND, 15 * MINUTE);
        world.timeline()
                .note("FAULT vantage " + vantage + " is cut off from " + (all ? "all zones" : Zones.name(one)) + " for "
                        + millis + " ms");
        var network = world.network();
        network.troubled(vantage).begin(world.now());
        for (int zone = 0; zone < Zones.COUNT; zone++) {
            if (all || zone == one) {
                network.cut(vantage, zone);
            }
        }
        world.timeline().in(millis, () -> {
            for (int zone = 0; zone < Zones.COUNT; zone++) {
                if (all || zone == one) {
                    network.heal(vantage, zone);
                }
            }
            network.troubled(vantage).end(world.now());
        });
    }

    private void burst() {
        int vantage = chance.below(Zones.COUNT);
        int zone = chance.below(Zones.COUNT);
        long millis = chance.between(30 * SECOND, 10 * MINUTE);
        double share = 0.1 + 0.5 * chance.below(100) / 100;
        world.timeline()
                .note("FAULT vantage " + vantage + " loses " + share + " of its probes to " + Zones.name(zone) + " for "
                        + millis + " ms");
        world.network().troubled(vantage).begin(world.now());
        world.network().burst(vantage, zone, share);
        world.timeline().in(millis, () -> {
            world.network().burst(vantage, zone, 0);
            world.network().troubled(vantage).end(world.now());
        });
    }
}
