package io.evenkeel.probe;

import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.probe.discovery.AutoScalingGroups;
import io.evenkeel.probe.doubt.Pauses;
import io.evenkeel.probe.doubt.SelfDoubt;
import io.evenkeel.probe.endpoint.HealthEndpoint;
import io.evenkeel.probe.schedule.ProbeSchedule;
import io.evenkeel.probe.schedule.ResultOutbox;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent of one vantage. It reads the targets of its clusters, shares them with the other agents of the vantage,
 * probes its own and publishes the results on {@code probe-results}. While Kafka is down it continues to probe, and
 * results are lost. The topics must exist, see {@link io.evenkeel.events.kafka.TopicBootstrap}. Can be started once.
 */
public final class ProbeAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ProbeAgent.class);
    private static final int OUTBOX_CAPACITY = 20_000;

    private final AgentSettings settings;
    private final AgentBus bus;
    private final ProbeSchedule schedule;
    /** For references and the local node, so that the counters of the other one are about targets only. */
    private final ProbeSchedule extraSchedule;
    private final Thread heartbeat;
    private final ReferenceProbes references;
    private final List<LocalNodeReports> localNodes = new ArrayList<>();
    private final ResultOutbox outbox;
    private final ResultReporter reporter;
    private final ProbedTargets targets;
    private volatile @Nullable HealthEndpoint endpoint;

    /**
     * Connects with {@link #start}.
     *
     * @param serdes must stay open until {@link #close}
     * @param groups used for clusters with configured Auto Scaling groups
     * @throws IllegalArgumentException when a configured CA file can't be used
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
        var pauses = new Pauses(System.nanoTime());
        this.heartbeat = pauses.start();
        var selfDoubt = new SelfDoubt(System.nanoTime());
        this.references = new ReferenceProbes(settings, selfDoubt);
        this.reporter =
                new ResultReporter(settings.vantage(), settings.agent(), outbox, selfDoubt, pauses, System::nanoTime);
        this.targets = new ProbedTargets(settings, groups, bus, schedule, reporter);
    }

    /**
     * Serves the health endpoint, which needs no Kafka: an Auto Scaling group must not replace a node because Kafka is
     * down.
     *
     * @throws java.io.UncheckedIOException when its address can't be bound
     */
    public void listen() {
        if (settings.healthEndpoint() != null && endpoint == null) {
            endpoint = HealthEndpoint.start(settings.healthEndpoint());
        }
    }

    /** Starts to probe, and to listen if it does not yet. */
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

    /** For many threads. */
    public AgentStatus status() {
        return new AgentStatus(settings.vantage().name(), settings.agent(), reporter.bootId(), schedule.size(),
                targets.shares().numbers().size(), reporter.probes(), reporter.failures(), outbox.sent(),
                outbox.dropped(), outbox.undelivered(), schedule.skipped(), schedule.lateness(),
                targets.idleConnections());
    }

    /** 0 when there is none. */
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

    /** With several clusters, only those with a configured name can be recognized. */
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
