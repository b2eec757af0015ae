package io.evenkeel.probe;

import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.endpoint.HealthEndpoint;
import io.evenkeel.probe.reliability.IsolationDetector;
import io.evenkeel.probe.reliability.PauseDetector;
import io.evenkeel.probe.schedule.ProbeSchedule;
import io.evenkeel.probe.schedule.ResultOutbox;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent that probes nodes and clusters from one vantage point (a network location, usually a zone).
 *
 * <p>
 * The agent consumes the targets of its clusters and splits them with the other agents of the same vantage point. It
 * probes its own share and publishes the results to {@code probe-results}. It also publishes cluster facts and data
 * comparisons, and can serve a health endpoint for the node on its host. The HEALTH application evaluates the results.
 *
 * <p>
 * While Kafka is down, the agent keeps probing, but the results are lost. The topics must already exist (see
 * {@link io.evenkeel.events.kafka.TopicBootstrap}). An instance can be started only once.
 */
public final class ProbeAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ProbeAgent.class);
    private static final int OUTBOX_CAPACITY = 20_000;

    private final AgentSettings settings;
    private final AgentBus bus;
    private final ProbeSchedule schedule;
    /**
     * Schedules the probes of reference addresses and of the local node, so that the statistics of the main schedule
     * cover only the nodes and clusters in {@code targets}.
     */
    private final ProbeSchedule extraSchedule;
    private final Thread heartbeat;
    private final ReferenceProbes references;
    private final List<LocalNodeReports> localNodes = new ArrayList<>();
    private final ResultOutbox outbox;
    private final ResultReporter reporter;
    private final ProbedTargets targets;
    private volatile @Nullable HealthEndpoint endpoint;

    /**
     * Creates an agent. It does not connect until {@link #start} is called.
     *
     * @param serdes must stay open until {@link #close}
     * @param groups used for clusters that have Auto Scaling groups configured
     * @throws IllegalArgumentException if a configured CA file cannot be used
     */
    public ProbeAgent(AgentSettings settings, KafkaSettings kafka, EventSerdes serdes, Topics topics,
            AutoScalingGroups groups) {
        this(settings, new KafkaBus(kafka, serdes, topics, settings.vantage().name()), groups);
    }

    ProbeAgent(AgentSettings settings, AgentBus bus, AutoScalingGroups groups) {
        this.settings = settings;
        this.bus = bus;
        this.schedule = ProbeSchedule.start(settings.vantage().name());
        this.outbox = new ResultOutbox(bus, OUTBOX_CAPACITY, System::nanoTime);
        this.extraSchedule = ProbeSchedule.start(settings.vantage().name());
        var pauses = new PauseDetector(System.nanoTime());
        this.heartbeat = pauses.start();
        var isolation = new IsolationDetector(System.nanoTime());
        this.references = new ReferenceProbes(settings, isolation);
        this.reporter =
                new ResultReporter(settings.vantage(), settings.agent(), outbox, isolation, pauses, System::nanoTime);
        this.targets = new ProbedTargets(settings, groups, bus, schedule, reporter);
    }

    /**
     * Starts the health endpoint, if one is configured. The endpoint works without Kafka, because an Auto Scaling group
     * must not replace a node just because Kafka is down.
     *
     * @throws java.io.UncheckedIOException if the address cannot be bound
     */
    public void listen() {
        if (settings.healthEndpoint() != null && endpoint == null) {
            endpoint = HealthEndpoint.start(settings.healthEndpoint());
        }
    }

    /** Starts probing. Also starts the health endpoint, unless {@link #listen} has already done so. */
    public void start() {
        listen();
        reportLocalNode();
        references.start(extraSchedule);
        outbox.start();
        targets.start();
        bus.start(targets::targetChanged, targets::sharesChanged);
        LOG.atInfo()
                .setMessage("agent started")
                .addKeyValue("vantage", settings.vantage().name())
                .addKeyValue("zone", settings.vantage().zone())
                .addKeyValue("agent", settings.agent())
                .addKeyValue("bootId", reporter.bootId())
                .addKeyValue("clusters", settings.clusters().size())
                .log();
    }

    /** Returns the current counters. May be called from any thread. */
    public AgentStatus status() {
        return new AgentStatus(settings.vantage().name(), settings.agent(), reporter.bootId(), schedule.size(),
                targets.shares().numbers().size(), reporter.probes(), reporter.failures(), outbox.sent(),
                outbox.dropped(), outbox.undelivered(), schedule.skipped(), schedule.lateness(),
                targets.idleConnections());
    }

    /** Returns the port of the health endpoint, or 0 if it is not running. */
    public int healthEndpointPort() {
        var serving = endpoint;
        return serving == null ? 0 : serving.port();
    }

    @Override
    public void close() {
        var serving = endpoint;
        if (serving != null) {
            serving.close();
        }
        schedule.close();
        extraSchedule.close();
        heartbeat.interrupt();
        localNodes.forEach(LocalNodeReports::close);
        references.close();
        outbox.close();
        targets.close();
        bus.close();
        LOG.atInfo().setMessage("agent stopped").addKeyValue("agent", settings.agent()).log();
    }

    /**
     * Schedules reports about the Elasticsearch node on this host. If several clusters are configured, those without a
     * cluster name get no reports, because only that name shows which cluster the node belongs to.
     */
    private void reportLocalNode() {
        var local = settings.healthEndpoint();
        for (var cluster : settings.clusters()) {
            if (local != null && (settings.clusters().size() == 1 || cluster.clusterName() != null)) {
                var reports = new LocalNodeReports(cluster, local, targets.book(), reporter);
                localNodes.add(reports);
                extraSchedule.put("local node of " + cluster.cluster(), cluster.pace().interval(), reports::report);
            }
        }
    }
}
