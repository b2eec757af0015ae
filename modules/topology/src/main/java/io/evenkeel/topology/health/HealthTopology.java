package io.evenkeel.topology.health;

import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Topics;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.Sinks;
import io.evenkeel.topology.decode.AdmissionProcessor;
import io.evenkeel.topology.decode.DecodeProcessor;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.topology.policy.PolicySource;
import io.evenkeel.topology.position.PositionedSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.streams.Topology;

/**
 * The topology of HEALTH, which evaluates probe results and publishes the states of nodes, clusters and vantage points.
 * All records of a cluster are in one partition. A result that arrives in the wrong partition is rerouted once.
 *
 * <pre>
 * probe-results, targets -> admit -> decode -> judge (store cluster-health)
 *   -> node-, cluster- and vantage-transitions, node- and cluster-states, cluster-history, health-progress
 * </pre>
 *
 * @param partitioning the partitioning of {@code probe-results} and {@code targets}
 */
public record HealthTopology(Topics topics, EventSerdes serdes, PolicySource policies, TopologyMeters meters,
        Partitioning partitioning, AdmissionProcessor.Checks checks) implements Supplier<Topology> {

    static final String NODE_TRANSITIONS = "write-node-transitions";
    static final String NODE_STATES = "write-node-states";
    static final String CLUSTER_TRANSITIONS = "write-cluster-transitions";
    static final String CLUSTER_STATES = "write-cluster-states";
    static final String CLUSTER_HISTORY = "write-cluster-history";
    static final String VANTAGE_TRANSITIONS = "write-vantage-transitions";
    static final String PROGRESS = "write-health-progress";
    private static final String READ = "read-results-and-targets";
    private static final String ADMIT = "admit";
    private static final String DECODE = "decode";
    private static final String JUDGE = "judge-health";
    private static final String REROUTE = "reroute-probe-results";

    /** Creates a topology for an installation without signing keys. */
    public HealthTopology(Topics topics, EventSerdes serdes, PolicySource policies, TopologyMeters meters) {
        this(topics, serdes, policies, meters, Partitioning.SPREAD, AdmissionProcessor.Checks.NONE);
    }

    /** Creates a topology without metrics. */
    public HealthTopology(Topics topics, EventSerdes serdes, PolicySource policies) {
        this(topics, serdes, policies, TopologyMeters.unread());
    }

    @Override
    public Topology get() {
        var topology = new Topology();
        var source =
                new PositionedSource(READ, List.of(topics.probeResults(), topics.targets()), HealthProcessor.STORE);
        source.addTo(topology, topics, serdes, ADMIT);
        var results = Optional.of(new DecodeProcessor.Results(REROUTE, meters, partitioning));
        topology.addProcessor(ADMIT, checks.supplier(serdes), source.output());
        topology.addProcessor(DECODE, new DecodeProcessor.Wiring(topics, serdes, JUDGE, results).supplier(), ADMIT);
        topology.addProcessor(JUDGE, new HealthProcessor.Supplier(policies, meters.health()), DECODE);
        source.connect(topology);
        Sinks.events(topology, NODE_TRANSITIONS, topics.nodeTransitions(), serdes, JUDGE);
        Sinks.events(topology, NODE_STATES, topics.nodeStates(), serdes, JUDGE);
        Sinks.events(topology, CLUSTER_TRANSITIONS, topics.clusterTransitions(), serdes, JUDGE);
        Sinks.events(topology, CLUSTER_STATES, topics.clusterStates(), serdes, JUDGE);
        Sinks.events(topology, CLUSTER_HISTORY, topics.clusterHistory(), serdes, JUDGE);
        Sinks.events(topology, VANTAGE_TRANSITIONS, topics.vantageTransitions(), serdes, JUDGE);
        Sinks.events(topology, PROGRESS, topics.healthProgress(), serdes, JUDGE);
        Sinks.bytes(topology, REROUTE, topics.probeResults(), DECODE);
        return topology;
    }
}
