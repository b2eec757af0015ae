package io.evenkeel.core.simulator.world;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.ServiceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The true state of everything that is probed: clusters in three zones, and services on pairs of them. */
public final class World {

    private final EventQueue timeline = new EventQueue();
    private final BrokerClocks clocks = new BrokerClocks(timeline);
    private final Chance chance;
    private final Network network;
    private final List<Cluster> clusters = new ArrayList<>();
    private final List<Service> services = new ArrayList<>();
    private final Map<NodeId, Node> nodes = new HashMap<>();
    private final Map<ClusterId, Cluster> byId = new HashMap<>();
    private final Map<ClusterId, Shards> shards = new HashMap<>();
    private final Map<ServiceId, ServiceData> data = new HashMap<>();

    /** A service and its two sides. */
    public record Service(ServiceId id, Cluster primary, Cluster standby) {}

    /**
     * @param clusters at least 2
     * @param lost share of probes that are lost although nothing is broken, 0 to 1
     * @param allOnEc2 if false, the nodes of every third cluster have no instance id
     */
    public World(long seed, int clusters, double lost, boolean allOnEc2) {
        chance = new Chance(seed);
        network = new Network(lost);
        for (int i = 0; i < clusters; i++) {
            // Every fifth cluster has only two vantages, which must agree.
            add(new Cluster(new ClusterId("c" + i), Zones.vantages(i % 5 == 4 ? 2 : 3), i % 4 == 3, 3 + chance.below(3),
                    allOnEc2 || i % 3 != 1));
        }
        for (int i = 0; i + 1 < clusters; i += 2) {
            var service = new Service(new ServiceId("s" + i / 2), this.clusters.get(i), this.clusters.get(i + 1));
            var kinds = ServiceData.Kind.values();
            services.add(service);
            // The kinds must not depend on the mode of the world, which repeats every eight seeds.
            data.put(service.id(),
                    new ServiceData(this, service, kinds[Math.floorMod(i / 2 + seed / 3, kinds.length)]));
        }
    }

    private void add(Cluster cluster) {
        clusters.add(cluster);
        byId.put(cluster.id(), cluster);
        shards.put(cluster.id(), new Shards(cluster, timeline, chance, clusters.size() % 3 == 2));
        cluster.nodes().forEach(node -> nodes.put(node.id(), node));
    }

    public EventQueue timeline() {
        return timeline;
    }

    public BrokerClocks clocks() {
        return clocks;
    }

    public long now() {
        return timeline.now();
    }

    public Chance chance() {
        return chance;
    }

    public Network network() {
        return network;
    }

    public List<Cluster> clusters() {
        return clusters;
    }

    public List<Service> services() {
        return services;
    }

    public int targets() {
        return nodes.size();
    }

    /** @throws IllegalArgumentException when there is no such node or cluster */
    public Node node(NodeId id) {
        return known(nodes.get(id), id);
    }

    /** @throws IllegalArgumentException when there is no such node or cluster */
    public Cluster cluster(ClusterId id) {
        return known(byId.get(id), id);
    }

    /** @throws IllegalArgumentException when there is no such cluster */
    public Shards shards(ClusterId id) {
        return known(shards.get(id), id);
    }

    /** @throws IllegalArgumentException when there is no such service */
    public ServiceData data(ServiceId id) {
        return known(data.get(id), id);
    }

    private static <T> T known(@Nullable T found, Object id) {
        if (found == null) {
            throw new IllegalArgumentException("unknown id " + id);
        }
        return found;
    }

    /** Runs a task again and again, at random times with this mean rate. */
    public void recurring(double perHour, Runnable task) {
        timeline.in(chance.untilNext(perHour), () -> {
            task.run();
            recurring(perHour, task);
        });
    }

    /** Changes a node and updates its cluster. */
    public void change(Node node, Consumer<Node> change) {
        change.accept(node);
        cluster(node.id().cluster()).changed(now());
        shards(node.id().cluster()).changed(node);
    }
}
