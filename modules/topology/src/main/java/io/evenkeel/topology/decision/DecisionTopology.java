package io.evenkeel.topology.decision;

import io.evenkeel.events.Topics;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.Sinks;
import io.evenkeel.topology.copy.CopyTopology;
import io.evenkeel.topology.decode.AdmissionProcessor;
import io.evenkeel.topology.decode.DecodeProcessor;
import io.evenkeel.topology.policy.PolicySource;
import io.evenkeel.topology.position.PositionedSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.streams.Topology;

/**
 * The topology of DECISION, which decides on replacements and failovers. It first {@linkplain CopyTopology copies all
 * inputs} into one partition, so the rules see them in one total order.
 *
 * <pre>
 * decision-inputs -> decode -> decide (store decision-state)
 *   -> decisions, action-requests, failover-transitions, service-states
 * </pre>
 */
public record DecisionTopology(Topics topics, EventSerdes serdes, PolicySource policies,
        AdmissionProcessor.Checks checks) implements Supplier<Topology> {

    /** The application id is the topic prefix followed by this name. */
    public static final String NAME = Topics.DECISION;
    static final String STORE = "decision-state";
    static final String DECISIONS = "write-decisions";
    static final String REQUESTS = "write-action-requests";
    static final String FAILOVER_TRANSITIONS = "write-failover-transitions";
    static final String SERVICE_STATES = "write-service-states";

    private static final String READ_INPUTS = "read-decision-inputs";
    private static final String DECODE = "decode";
    private static final String DECIDE = "decide";

    /** Creates a topology for an installation without signing keys. */
    public DecisionTopology(Topics topics, EventSerdes serdes, PolicySource policies) {
        this(topics, serdes, policies, AdmissionProcessor.Checks.NONE);
    }

    @Override
    public Topology get() {
        var topology = new Topology();
        var source = new PositionedSource(READ_INPUTS, List.of(topics.decisionInputs()), STORE);
        source.addTo(topology, topics, serdes, DECODE);
        topology.addProcessor(DECODE, new DecodeProcessor.Wiring(topics, serdes, DECIDE, Optional.empty()).supplier(),
                source.output());
        topology.addProcessor(DECIDE, new DecisionProcessor.Supplier(policies), DECODE);
        source.connect(topology);
        Sinks.events(topology, DECISIONS, topics.decisions(), serdes, DECIDE);
        Sinks.events(topology, REQUESTS, topics.actionRequests(), serdes, DECIDE);
        Sinks.events(topology, FAILOVER_TRANSITIONS, topics.failoverTransitions(), serdes, DECIDE);
        Sinks.events(topology, SERVICE_STATES, topics.serviceStates(), serdes, DECIDE);

        CopyTopology.addTo(topology, topics, serdes, checks.supplier(serdes));
        return topology;
    }
}
