package io.evenkeel.lab;

import io.evenkeel.testkit.aws.InstanceLauncher;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lab's primary cluster: dedicated masters, one per zone, and the data nodes that the Auto Scaling group launches.
 * Each instance is an Elasticsearch process whose node name is its instance id. In {@link LabSize#SINGLE}, the only
 * master also has the data. Thread-safe.
 */
final class PrimaryCluster implements InstanceLauncher {

    static final String NAME = "lab-primary";
    private static final Duration ANSWERS_WITHIN = Duration.ofMinutes(3);

    private final ElasticsearchDistribution distribution;
    private final LabProcesses processes;
    private final Ports ports;
    private final LabSize size;
    private final LabPace pace;
    private final List<ElasticsearchNode> masters;
    private final Map<String, ElasticsearchNode> instances = new LinkedHashMap<>();
    private final Set<String> takenHosts = new HashSet<>();
    private volatile boolean capacity = true;

    /**
     * The same ports at every address.
     *
     * @param http what nodes publish, and clients use
     * @param nodeHttp where the primary's nodes listen; differs from {@code http} if {@link PrimaryNetwork} relays
     * @param health of {@link BalancerHealth}
     */
    record Ports(int http, int nodeHttp, int transport, int health) {

        static Ports free(LabLayout layout) {
            var ports = Stream.generate(() -> FreePorts.find(LabPlan.allHosts())).distinct().limit(4).toList();
            return new Ports(ports.get(0), ports.get(layout == LabLayout.ONE_REGION ? 0 : 1), ports.get(2),
                    ports.get(3));
        }
    }

    PrimaryCluster(ElasticsearchDistribution distribution, LabProcesses processes, Ports ports, LabSize size,
            LabPace pace) {
        this.distribution = distribution;
        this.processes = processes;
        this.ports = ports;
        this.size = size;
        this.pace = pace;
        this.masters = IntStream.rangeClosed(1, size.masters()).mapToObj(this::master).toList();
    }

    private ElasticsearchNode master(int number) {
        return node(LabPlan.masterName(number), LabPlan.masterHost(number), size.masterRoles(),
                LabPlan.ZONES.get(number - 1), true);
    }

    private ElasticsearchNode node(String name, String host, List<String> roles, String zone, boolean initialMaster) {
        var seeds = IntStream.rangeClosed(1, size.masters())
                .mapToObj(i -> LabPlan.masterHost(i) + ":" + ports.transport())
                .toList();
        var initial = IntStream.rangeClosed(1, size.masters()).mapToObj(LabPlan::masterName).toList();
        var spec = new ElasticsearchNodeSpec(name, NAME, host, ports.nodeHttp(), ports.transport(), roles, zone,
                Map.of(), seeds, initialMaster ? initial : List.of(), ElasticsearchNodeSpec.DEFAULT_HEAP_MB,
                Map.of("cluster.routing.allocation.awareness.attributes", "zone", "http.publish_port",
                        Integer.toString(ports.http())));
        return new ElasticsearchNode(pace.isSlowHost() ? spec.patient() : spec, distribution, processes);
    }

    List<ElasticsearchNode> masters() {
        return masters;
    }

    synchronized Map<String, ElasticsearchNode> instances() {
        return Map.copyOf(instances);
    }

    synchronized List<ElasticsearchNode> all() {
        var all = new ArrayList<>(masters);
        all.addAll(instances.values());
        return all;
    }

    /** @param there false if AWS has no capacity left, so that every launch fails */
    void haveCapacity(boolean there) {
        capacity = there;
    }

    @Override
    public void launch(String instanceId, String groupName, String availabilityZone) {
        if (!capacity) {
            throw new LabException("We currently do not have sufficient m6g.large capacity in the Availability Zone you"
                    + " requested (" + availabilityZone + "). Launching EC2 instance failed.");
        }
        var node = node(instanceId, takeHost(availabilityZone), List.of("data", "ingest"), availabilityZone, false);
        synchronized (this) {
            instances.put(instanceId, node);
        }
        node.start();
        try {
            awaitAnswer(node);
        } catch (LabException failed) {
            terminate(instanceId);
            throw failed;
        }
    }

    private synchronized String takeHost(String zone) {
        return LabPlan.dataHosts(zone)
                .stream()
                .filter(takenHosts::add)
                .findFirst()
                .orElseThrow(() -> new LabException("no address is left for another data node in " + zone));
    }

    private static void awaitAnswer(ElasticsearchNode node) {
        long deadline = System.nanoTime() + ANSWERS_WITHIN.toNanos();
        while (!answers(node)) {
            if (!node.isAlive() || System.nanoTime() > deadline) {
                throw new LabException("instance " + node.spec().name() + " did not start; see " + node.log());
            }
            try {
                Thread.sleep(Duration.ofMillis(200));
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new LabException("interrupted while instance " + node.spec().name() + " started", interrupted);
            }
        }
    }

    private static boolean answers(ElasticsearchNode node) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.spec().host(), node.spec().httpPort()), 500);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public void terminate(String instanceId) {
        Optional<ElasticsearchNode> node;
        synchronized (this) {
            node = Optional.ofNullable(instances.remove(instanceId));
        }
        node.ifPresent(gone -> {
            gone.kill9();
            synchronized (this) {
                takenHosts.remove(gone.spec().host());
            }
        });
    }
}
