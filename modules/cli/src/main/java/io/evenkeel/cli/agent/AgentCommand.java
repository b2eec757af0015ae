package io.evenkeel.cli.agent;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.evenkeel.server.agent.AgentProcess;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AgentSetup;
import io.evenkeel.server.process.ShutdownSignal;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "agent", header = "Probe the clusters from one vantage point", description = """
        Runs an agent, which probes the clusters from one location (its vantage point) and publishes the results to \
        Kafka. Agents with the same vantage point share its targets. Restart the agent after you change the \
        configuration file. The agent also serves /health/live for an Auto Scaling group, and /health, /health/ready \
        and /health/cluster. --health-listen and --local-node override agent.health in the configuration.""",
        footer = """
                evenkeel agent --config evenkeel.yaml --vantage us-east-1a""")
public final class AgentCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Option(names = "--vantage", paramLabel = "NAME", required = true, defaultValue = "${env:EVENKEEL_VANTAGE}",
            description = "name of a vantage point in the configuration; default: $EVENKEEL_VANTAGE")
    private String vantage = "";
    @Mixin
    private HealthOptions health = new HealthOptions();

    @Override
    public Integer call() throws InterruptedException {
        var read = config.read();
        if (read.standalone().isPresent() && (read.vantages().size() == 1 || vantage.equals(Vantage.THIS_HOST))) {
            throw new ConfigException(List.of(config.file() + " is for 'evenkeel standalone', which probes by itself."
                    + " Another agent needs kafka, schemaRegistry, and its own entry in vantages"));
        }
        var own = config.vantage(read, vantage);
        var endpoint = healthEndpoint(read);
        try (var signal = new ShutdownSignal()) {
            AgentProcess.run(read, own, endpoint, signal);
        }
        return 0;
    }

    private @Nullable HealthEndpointSettings healthEndpoint(EvenkeelConfig read) {
        var agent = read.agent();
        if (!agent.servesHealth() && health.localNode().isEmpty()) {
            return null;
        }
        var named = health.localNode().or(agent::localNode);
        var node = named.orElse(URI.create(HealthEndpointSettings.NODE_URL));
        return health.settings(agent.healthHost(), agent.healthPort(), node, AgentSetup.accessToLocalNode(named, read));
    }
}
