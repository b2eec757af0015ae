package io.evenkeel.server.agent;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.kafka.CompressionLibraries;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.probe.ProbeAgent;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AccessWatch;
import io.evenkeel.server.process.AgentSetup;
import io.evenkeel.server.process.AwsScalingGroups;
import io.evenkeel.server.process.MetricsEndpoint;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.server.process.Schemas;
import io.evenkeel.server.process.ShutdownSignal;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The process of {@code evenkeel agent}: a {@link ProbeAgent} for one vantage point, with its metrics and readiness
 * endpoint. It waits for the topics and the schemas before it starts to probe.
 */
public final class AgentProcess {

    private AgentProcess() {}

    /**
     * Runs the agent until the signal is raised.
     *
     * @param healthEndpoint null to serve no health endpoint, as on a host without a node
     */
    public static void run(EvenkeelConfig config, Vantage own, @Nullable HealthEndpointSettings healthEndpoint,
            ShutdownSignal signal) throws InterruptedException {
        run(config, own, healthEndpoint, signal, new ProcessReadiness());
    }

    /** Like the other {@code run}, but the caller can see when the agent has started. */
    public static void run(EvenkeelConfig config, Vantage own, @Nullable HealthEndpointSettings healthEndpoint,
            ShutdownSignal signal, ProcessReadiness readiness) throws InterruptedException {
        var topics = new Topics(config.kafka().topicPrefix());
        var kafka = new KafkaSettings(config.kafka().clientSettings());
        var used = List.of(topics.targets(), topics.probeResults(), topics.dataComparisons(), topics.clusterFacts());
        CompressionLibraries.load();
        try (var serdes = new EventSerdes(config.registry().settings(), config.signingKeys().ofVantage(own.name()));
                var groups = AwsScalingGroups.of(config);
                var agent =
                        new ProbeAgent(AgentSetup.agent(config, own, healthEndpoint), kafka, serdes, topics, groups);
                var report = new AgentReport(agent::status);
                var access = new AccessWatch(kafka, RequiredAcls.ofAgent(own.name(), topics),
                        used.stream().map(TopicSpec::name).toList(), List.of(topics.agentGroup(own.name())),
                        readiness)) {
            var metrics = metrics(config, report, readiness);
            agent.listen();
            access.start();
            awaitTopics(kafka, used, config, readiness);
            Schemas.await(config, serdes, topics, used, readiness);
            agent.start();
            readiness.started();
            if (agent.healthEndpointPort() > 0) {
                LoggerFactory.getLogger(AgentProcess.class)
                        .atInfo()
                        .addKeyValue("port", agent.healthEndpointPort())
                        .log("health endpoint listens");
            }
            report.start();
            signal.await();
            metrics.ifPresent(MetricsEndpoint::close);
        }
    }

    /** Waits for the topics, without a time limit. */
    private static void awaitTopics(KafkaSettings kafka, List<TopicSpec<?>> used, EvenkeelConfig config,
            ProcessReadiness readiness) throws InterruptedException {
        try (var admin = Admin.create(kafka.admin("evenkeel-agent-bootstrap"))) {
            TopicBootstrap.ensure(admin, used, (short) config.kafka().replicationFactor(), TopicBootstrap.NO_LIMIT,
                    line -> readiness.set("topics", line));
        }
        readiness.clear("topics");
    }

    private static Optional<MetricsEndpoint> metrics(EvenkeelConfig config, AgentReport report,
            ProcessReadiness readiness) {
        var settings = config.agent().metrics();
        if (!settings.enabled()) {
            return Optional.empty();
        }
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        report.measuredBy(registry);
        return MetricsEndpoint.open(settings, registry, readiness);
    }
}
