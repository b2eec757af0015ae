package io.evenkeel.cli.agent;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.ShutdownSignal;
import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.cli.process.AccessWatch;
import io.evenkeel.cli.process.AgentSetup;
import io.evenkeel.cli.process.Groups;
import io.evenkeel.cli.process.MetricsEndpoint;
import io.evenkeel.cli.process.Readiness;
import io.evenkeel.cli.process.Schemas;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.rights.Rights;
import io.evenkeel.events.rights.Role;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.probe.ProbeAgent;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(name = "agent", header = "Probe the clusters from one vantage", description = """
        Agents of one vantage share its targets. Restart it after a change of the configuration file. \
        The agent also serves /health/live for an Auto Scaling group, and /health, /health/ready and /health/cluster. \
        The options for them override agent.health of the file.""", footer = """
        evenkeel agent --config evenkeel.yaml --vantage us-east-1a""")
public final class AgentCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Spec
    private CommandSpec spec;
    @Option(names = "--vantage", paramLabel = "NAME", required = true, defaultValue = "${env:EVENKEEL_VANTAGE}",
            description = "name of a vantage in the configuration; default: $EVENKEEL_VANTAGE")
    private String vantage = "";
    @Mixin
    private HealthOptions health = new HealthOptions();

    @Override
    public Integer call() throws InterruptedException {
        var read = config.read();
        var own = read.vantages()
                .stream()
                .filter(candidate -> candidate.name().equals(vantage))
                .findFirst()
                .orElseThrow(() -> new ParameterException(spec.commandLine(),
                        "there is no vantage '" + vantage + "' in " + config.file() + ". There are: "
                                + String.join(", ", read.vantages().stream().map(Vantage::name).toList())));
        var topics = new Topics(read.kafka().topicPrefix());
        var kafka = new KafkaSettings(read.kafka().clientSettings());
        var used = List.of(topics.targets(), topics.probeResults(), topics.dataComparisons(), topics.clusterFacts());
        var readiness = new Readiness();
        try (var signal = new ShutdownSignal();
                var serdes = new EventSerdes(read.registry().settings());
                var groups = Groups.of(read);
                var agent = new ProbeAgent(AgentSetup.agent(read, own, healthEndpoint(read)), kafka, serdes, topics,
                        groups);
                var report = new AgentReport(agent::status);
                var access = new AccessWatch(kafka, Rights.of(Role.AGENT, topics),
                        used.stream().map(TopicSpec::name).toList(), List.of(topics.prefix() + "agents." + own.name()),
                        readiness)) {
            var metrics = metrics(read, report, readiness);
            agent.listen();
            access.start();
            awaitTopics(kafka, used, read, readiness);
            Schemas.await(read, serdes, topics, used, readiness);
            agent.start();
            readiness.started();
            if (agent.healthEndpointPort() > 0) {
                LoggerFactory.getLogger(AgentCommand.class)
                        .atInfo()
                        .addKeyValue("port", agent.healthEndpointPort())
                        .log("health endpoint listens");
            }
            report.start();
            signal.await();
            metrics.ifPresent(MetricsEndpoint::close);
        }
        return 0;
    }

    /** Waits as long as it takes. */
    private static void awaitTopics(KafkaSettings kafka, List<TopicSpec> used, EvenkeelConfig read, Readiness readiness)
            throws InterruptedException {
        try (var admin = Admin.create(kafka.admin("evenkeel-agent-bootstrap"))) {
            TopicBootstrap.ensure(admin, used, (short) read.kafka().replicationFactor(), TopicBootstrap.NO_LIMIT,
                    line -> readiness.set("topics", line));
        }
        readiness.clear("topics");
    }

    private static Optional<MetricsEndpoint> metrics(EvenkeelConfig read, AgentReport report, Readiness readiness) {
        var settings = read.agent().metrics();
        if (!settings.enabled()) {
            return Optional.empty();
        }
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        report.measuredBy(registry);
        return MetricsEndpoint.open(settings, registry, readiness);
    }

    private @Nullable HealthEndpointSettings healthEndpoint(EvenkeelConfig read) {
        var agent = read.agent();
        return health.localNode()
                .or(agent::localNode)
                .map(node -> health.settings(agent.healthHost(), agent.healthPort(), node,
                        AgentSetup.accessTo(node, read)))
                .orElse(null);
    }
}
