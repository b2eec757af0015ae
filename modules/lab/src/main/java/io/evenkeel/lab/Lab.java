package io.evenkeel.lab;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.Attribution;
import io.evenkeel.admin.CommandRejectedException;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.aws.AutoScalingGroupSpec;
import io.evenkeel.testkit.aws.AutoScalingInstance;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.process.LogTail;
import io.evenkeel.testkit.receiver.LabReceiver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/**
 * A complete Evenkeel installation on one host: Kafka, a schema registry, a primary and a standby cluster, a simulated
 * AWS with a name server, and Evenkeel's own parts. Scenarios use it to inject faults and to observe the results.
 *
 * <p>
 * {@link #start} returns when Evenkeel reports both clusters as HEALTHY and searches can fall back. {@link #close}
 * stops every process and deletes the lab's directory. All ports are on loopback.
 */
public final class Lab implements AutoCloseable {

    static final String STANDBY_NAME = "lab-standby";
    private static final Duration GREEN_WITHIN = Duration.ofMinutes(5);
    private static final Duration HEALTHY_WITHIN = Duration.ofMinutes(5);

    private final LabOptions options;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Path directory;
    private final LabProcesses processes;
    private final PrimaryCluster.Ports ports;
    private final PrimaryCluster primary;
    private final ElasticsearchNode standby;
    private final SchemaRegistry registry;
    private final LabReceiver receiver;
    private final AwsEndpoint aws;
    private final DnsServer dns;
    private final EventSerdes serdes;
    private final LabEvents events;
    private final AwsProvision provision;
    private final AwsProvision.Made made;
    private final Path config;
    private final EvenkeelProcesses own;
    private final EvenkeelParts parts;
    private final LabPace pace;
    private final PipelineStatus status;
    private final LabView view;
    private final LoadBalancer balancer;
    private final LabRegions regions;
    private final LabKafka kafka;
    private final LabDashboard dashboard = LabDashboard.choose();
    private volatile boolean healthBroken;

    private Lab(LabOptions options) {
        this.options = options;
        directory = options.directory();
        pace = LabPace.choose(HostLoad.measureFreeCores(), options.isDemanding());
        if (!options.times().areReal()) {
            pace.explain().ifPresent(options.progress());
        }
        processes = LabProcesses.over(directory);
        started.push(processes::kill9);
        boolean complete = false;
        Supplier<String> diagnosis = () -> "\n  " + pace.describeLoad();
        try {
            options.progress().accept("starting Kafka, a simulated AWS, and two clusters of " + options.engine());
            var distribution = ElasticsearchDistribution.unpack(directory, options.engine(), LabPlan.certifiedHosts());
            var access = new ClusterAccess(distribution, directory);
            ports = PrimaryCluster.Ports.free(options.layout());
            var network = started(new PrimaryNetwork(ports));
            primary = new PrimaryCluster(distribution, processes, ports, options.size(), pace);
            standby = new ElasticsearchNode(standbySpec(), distribution, processes);
            primary.masters().forEach(ElasticsearchNode::start);
            standby.start();
            registry = started(new SchemaRegistry(directory.resolve("schema-registry.json")));
            registry.start();
            receiver = started(new LabReceiver());
            aws = started(AwsEndpoint.start(awsSettings(), primary));
            dns = started(DnsServer.start(aws.publishedZones(), 0));
            int dataNodes = options.size().dataNodes();
            var instances = aws.defineGroup(new AutoScalingGroupSpec(LabPlan.DATA_GROUP, dataNodes, 4, dataNodes,
                    LabPlan.ZONES.subList(0, 2), Duration.ZERO, Map.of("evenkeel-cluster", LabPlan.PRIMARY.value())));
            // All nodes start in the background, while this thread starts the rest.
            kafka = started(new LabKafka(processes, options.secured(), pace));
            provision = new AwsProvision(aws.uri(), options.layout().home(), ports.health(), options.times());
            made = provision.make(options.strategy(), receiver.snsEndpoint());
            balancer =
                    started(new LoadBalancer(LabPlan.balancerHost(), ports.http(), this::livingUrls, network::drops));
            config = writeConfig(access);
            own = new EvenkeelProcesses(options.evenkeel(), processes, config, aws.uri(), options.layout().home());
            var settings = ConfigFile.read(config);
            parts = options.sharesJvm() ? started(new EvenkeelThreads(settings, config)) : own;
            regions = new LabRegions(options.layout(), primary, network, own, aws.faults());
            boolean startsLate = access.isSecured() || usesAlarm();
            if (!startsLate) {
                parts.startPipeline();
            }
            awaitGreen(instances);
            if (access.isSecured()) {
                // The pipeline needs its credentials, and only a running cluster can create them.
                access.createCredentials(config);
            }
            if (usesAlarm() || options.times().areReal()) {
                serveHealth(network);
            }
            if (startsLate) {
                parts.startPipeline();
            }
            if (options.times().areReal()) {
                addPlainName();
            }
            started(new LabFaults(primary, regions, processes));
            serdes = started(new EventSerdes(Map.of("schema.registry.url", registry.url().toString())));
            events = started(kafka.followEvents(serdes, this::log));
            view = new LabView(events);
            var session = started(AdminSessions.open(settings));
            status = new PipelineStatus(session.fleet(), events, pace);
            diagnosis = status::diagnose;
            startAgents();
            parts.startWriter();
            Indices.takeSnapshot(primaryUrl());
            await("the pipeline could not be armed", HEALTHY_WITHIN, () -> arm(session));
            options.progress().accept("Evenkeel is armed; waiting for its agents in three zones, and for replication");
            awaitAllHealthy();
            awaitReadableStandby();
            complete = true;
        } catch (LabException failed) {
            throw new LabException(failed.getMessage() + diagnosis.get(), failed);
        } catch (IOException failed) {
            throw new LabException("can't write below " + directory + ": " + failed.getMessage(), failed);
        } finally {
            if (!complete) {
                keepLogs();
                close();
            }
        }
    }

    /**
     * Starts everything; takes about a minute.
     *
     * @throws LabException with a first line that names the remedy
     */
    public static Lab start(LabOptions options) {
        return new Lab(options);
    }

    private <T extends AutoCloseable> T started(T part) {
        started.push(part);
        return part;
    }

    private ElasticsearchNodeSpec standbySpec() {
        var spec = ElasticsearchNodeSpec.alone("standby-1", STANDBY_NAME, LabPlan.standbyHost(), ports.http(),
                ports.transport(), "us-west-2a");
        return pace.isSlowHost() ? spec.patient() : spec;
    }

    /**
     * Does what {@code evenkeel arm '*'} does. On empty topics Evenkeel starts in dry run, whatever its file says.
     *
     * @return why that is not possible yet
     */
    private static List<String> arm(AdminSession session) throws InterruptedException {
        try {
            var _ = session.operatorActions()
                    .confirmOverrides(new Attribution(Author.typed("lab"), "the lab has started"));
            return List.of();
        } catch (CommandRejectedException | ReadFailedException | KafkaException notYet) {
            return List.of(String.valueOf(notYet.getMessage()));
        }
    }

    private AwsEndpointSettings awsSettings() {
        var settings = AwsEndpointSettings.defaults().withListener(line -> log("aws", line));
        return options.times().areReal() ? settings.withHealthCheckSpeedup(1) : settings;
    }

    private boolean usesAlarm() {
        return options.strategy() == LabDnsStrategy.CLOUDWATCH_ALARM;
    }

    /**
     * Serves {@code /health}, and waits until the primary passes Route 53's check. Until then the DNS name may point to
     * the standby, and {@code run} would adopt that.
     */
    private void serveHealth(PrimaryNetwork network) throws IOException {
        started(new BalancerHealth(primaryEndpoint(), ports.health(), _ -> healthBroken || network.dropsAll()));
        started(new BalancerHealth(standby.url(), ports.health(), _ -> false));
        await("Route 53 did not see the primary healthy", HEALTHY_WITHIN,
                () -> isPrimaryEndpointHealthy() ? List.of() : List.of("/health fails"));
    }

    private URI primaryEndpoint() {
        return URI.create(options.engine().scheme() + "://" + LabPlan.balancerHost() + ":" + ports.http());
    }

    private void addPlainName() {
        started(LoadBalancer.onTheNodes(LabPlan.plainBalancerHost(), ports.http(), this::livingUrls));
        provision.addPlainName(made, options.times());
        // Replicate in one direction only, as cross-cluster replication does.
        own.startCommand(List.of("replicate", primaryEndpoint().toString(), standby.url().toString(), "--index",
                Indices.COMPARED_DRILL_INDEX));
    }

    /**
     * Starts the agents. Each serves the health of the master in its zone, or of the standby if the zone has no master.
     */
    private void startAgents() {
        for (var vantage : options.layout().vantages()) {
            var local =
                    primary.masters().stream().filter(node -> node.spec().zone().equals(vantage.zone())).findFirst();
            parts.startAgent(vantage, local.orElse(standby).url());
        }
    }

    private Path writeConfig(ClusterAccess access) throws IOException {
        return new LabConfig(kafka.clientSettings(), kafka.replicas(), registry.url(), ports.http(), options.strategy(),
                options.layout(), options.size(), made, dns.address().getHostString() + ":" + dns.address().getPort(),
                receiver, directory, access, dashboard, aws.uri(), options.times(), options.external(), pace,
                options.released()).write();
    }

    private void awaitGreen(CompletableFuture<Void> instances) {
        try {
            instances.get(greenWithin().toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException failed) {
            throw new LabException(
                    "the data nodes did not start within " + greenWithin().toSeconds() + " s; see " + logs(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted", interrupted);
        }
        ElasticsearchHealth.awaitGreen(primary.all(), greenWithin(), _ -> {});
        ElasticsearchHealth.awaitGreen(List.of(standby), greenWithin(), _ -> {});
        options.progress()
                .accept("both clusters are green. Nodes: " + primary.all().size()
                        + " in the primary, 1 in the standby");
        Map.of(primaryUrl(), Math.max(0, options.size().dataNodes() - 1), standby.url(), 0)
                .entrySet()
                .parallelStream()
                .forEach(cluster -> Indices.fill(cluster.getKey(), cluster.getValue()));
        Indices.call(primaryUrl(), "PUT", "/" + LabPlan.REPLICATED_INDEX, "{\"settings\": {\"number_of_shards\": 2}}");
    }

    private Duration greenWithin() {
        return pace.scale(GREEN_WITHIN);
    }

    private void log(LabEvents.Seen seen) {
        if (!EventLine.isRoutine(seen)) {
            options.log().accept(EventLine.of(seen));
        }
    }

    /** Waits until every node is UP, both clusters are HEALTHY and compared, and no alert fires. */
    private void awaitAllHealthy() {
        await("the pipeline did not report the lab as healthy", HEALTHY_WITHIN,
                () -> view.troubles(primary.all(), standby));
        var healthyAt = Instant.now();
        await("the agents did not compare the data of the clusters", HEALTHY_WITHIN,
                () -> view.comparisonTroubles(healthyAt));
    }

    /**
     * Waits until a fault would get an incident of its own, at once: the pipeline has caught up, and no earlier
     * incident is open.
     *
     * @param allowsAlerts whether alerts may fire, because the scenario has prepared the lab in a way that causes them
     */
    public void awaitReadyForFault(boolean allowsAlerts) {
        await("the lab did not become ready for a fault", HEALTHY_WITHIN, () -> {
            // The lag comes first. Only the view of a pipeline that has caught up shows the present.
            var troubles = status.troubles();
            return troubles.isEmpty() && !allowsAlerts ? view.troubles(primary.all(), standby) : troubles;
        });
    }

    /** Returns indented lines to append to a failure: see {@link PipelineStatus#diagnose}. */
    public String diagnose() {
        return status.diagnose();
    }

    public LabPace pace() {
        return pace;
    }

    /** Waits until Evenkeel has set the fallback alias, which lets searches fall back to the standby. */
    public void awaitReadableStandby() {
        await("Evenkeel did not set the fallback alias on the standby", HEALTHY_WITHIN,
                () -> Indices.call(standby.url(), "GET", "/" + Indices.CANARY_INDEX + "/_alias", "")
                        .contains("evenkeel-readable-") ? List.of() : List.of("'evenkeel status' has the reason"));
    }

    /** Lists what is still missing. A wait ends when the list is empty. */
    @FunctionalInterface
    private interface Lacking {
        List<String> get() throws InterruptedException;
    }

    private void await(String failure, Duration usualLimit, Lacking lacking) {
        var limit = pace.scale(usualLimit);
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            for (var still = lacking.get(); !still.isEmpty(); still = lacking.get()) {
                parts.requireAlive();
                if (System.nanoTime() > deadline) {
                    throw new LabException(failure + " within " + limit.toSeconds() + " s: " + String.join(", ", still)
                            + "; see " + logs());
                }
                Thread.sleep(Duration.ofMillis(200));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted", interrupted);
        }
    }

    private void log(String kind, String text) {
        options.log().accept(EventLine.line(Instant.now(), kind, text));
    }

    /**
     * Repairs what a scenario has broken: restarts killed processes, switches back to the primary, discards
     * unreplicated writes, and waits until everything is healthy. The group of data nodes keeps the size that it has,
     * and its indices their copies.
     *
     * @throws LabException if that takes too long
     */
    public void restore() {
        switchBack();
        if (view.isFiring(AlertName.UNREPLICATED_WRITES)) {
            awaitCommand("rewind", "recover", LabPlan.SERVICE.value(), "--discard", "--yes");
        }
        // No alert fires while the standby is rewound.
        awaitCommand("switch", LabPlan.SERVICE.value(), "--to=" + LabPlan.STANDBY, "--dry-run", "--reason=lab");
        awaitAllHealthy();
    }

    /** The first half of {@link #restore}. It keeps the unreplicated writes. */
    public void switchBack() {
        restartPrimary();
        if (!standby.isAlive()) {
            standby.start();
            ElasticsearchHealth.awaitGreen(List.of(standby), greenWithin(), _ -> {});
        }
        if (isOnStandby()) {
            awaitCommand("switch", LabPlan.SERVICE.value(), "--to=" + LabPlan.PRIMARY, "--reason=lab");
            awaitCommand("switch", LabPlan.SERVICE.value(), "--unblock", "--reason=lab");
        }
    }

    /** Restarts all killed processes but the standby, resumes frozen nodes, and waits until the primary is healthy. */
    public void restartPrimary() {
        var dead = primary.all().stream().filter(node -> !node.isAlive()).toList();
        primary.all().stream().filter(ElasticsearchNode::isAlive).forEach(ElasticsearchNode::resume);
        dead.forEach(ElasticsearchNode::start);
        own.startMissing();
        balancer.restartIfClosed();
        ElasticsearchHealth.awaitGreen(primary.all(), greenWithin(), _ -> {});
        // Wait for the primary first: if the standby is healthy and the primary is not, traffic fails over.
        await("the pipeline did not see the primary healthy", HEALTHY_WITHIN,
                () -> view.clusterTroubles(LabPlan.PRIMARY));
    }

    /** Routes traffic to the primary directly in Route 53, bypassing Evenkeel. Only for the health-check strategy. */
    public void leadToPrimary() {
        provision.leadToPrimary(made);
    }

    private boolean isOnStandby() {
        return new LabResolver(dns.address()).resolve(LabPlan.DNS_NAME)
                .stream()
                .anyMatch(address -> address.getHostAddress().equals(LabPlan.standbyHost()));
    }

    /**
     * Repeats the command while a gate blocks it. After a failover with caveats about the data, it also confirms the
     * rewind, as an operator must.
     */
    private void awaitCommand(String... words) {
        await("evenkeel " + String.join(" ", words) + " did not succeed", HEALTHY_WITHIN, () -> {
            var result = own.run(List.of(words));
            if (result.exitCode() != 0
                    && view.advises(AlertName.REPLICATION_STOPPED, new Remedy.Rewind(LabPlan.SERVICE))) {
                log("rewind", own.run(List.of("rewind", LabPlan.SERVICE.value(), "--yes")).output().strip());
            }
            return result.exitCode() == 0 ? List.of() : List.of(result.output());
        });
    }

    /** Waits for the next 1 that {@code run} publishes. Only for the strategy cloudwatch-alarm. */
    public void awaitMetricOnPrimary() {
        var since = Instant.now();
        await("run did not steer the traffic", HEALTHY_WITHIN,
                () -> AlarmSwitch.wasPublished(aws.journal(), 1, since) ? List.of() : List.of("no 1 in the metric"));
    }

    /** The status of Route 53's own check. Only for the strategy cloudwatch-alarm. */
    public boolean isPrimaryEndpointHealthy() {
        return aws.publishedZones().healthy(made.healthCheckId());
    }

    public LabRegions regions() {
        return regions;
    }

    /** Returns the single broker, which does not run in a lab with a secured Kafka. */
    public KafkaBroker broker() {
        return kafka.broker();
    }

    /** @param there false if AWS cannot launch any data node from now on */
    public void haveCapacity(boolean there) {
        primary.haveCapacity(there);
    }

    /**
     * Grows the group to this number of data nodes and waits until the cluster is green. It never shrinks the group.
     *
     * @throws LabException if that takes too long
     */
    public void haveDataNodes(int number) {
        if (primary.instances().size() < number) {
            new DataGroup(aws.uri()).setDesiredCapacity(number);
            await("the data nodes did not start", GREEN_WITHIN,
                    () -> inService() < number ? List.of(inService() + " of " + number + " in service") : List.of());
        }
        ElasticsearchHealth.awaitGreen(primary.all(), greenWithin(), _ -> {});
        awaitAllHealthy();
    }

    private int inService() {
        return (int) aws.instances(LabPlan.DATA_GROUP)
                .stream()
                .filter(instance -> instance.lifecycle() == AutoScalingInstance.Lifecycle.IN_SERVICE)
                .count();
    }

    /** The events that the pipeline publishes. */
    public LabEvents events() {
        return events;
    }

    public AwsEndpoint aws() {
        return aws;
    }

    /** While it is broken, the primary's {@code /health} does not respond to Route 53. */
    public void setHealthBroken(boolean broken) {
        healthBroken = broken;
    }

    /** The endpoint of the primary. */
    public LoadBalancer balancer() {
        return balancer;
    }

    /** @throws LabException if no node of the primary is alive */
    public URI primaryUrl() {
        return livingUrls().stream().findFirst().orElseThrow(() -> new LabException("no node of the primary is alive"));
    }

    private List<URI> livingUrls() {
        return primary.all().stream().filter(ElasticsearchNode::isAlive).map(ElasticsearchNode::url).toList();
    }

    public DnsServer dns() {
        return dns;
    }

    public LabReceiver receiver() {
        return receiver;
    }

    public List<ElasticsearchNode> masters() {
        return primary.masters();
    }

    /** Data nodes by instance id. */
    public Map<String, ElasticsearchNode> instances() {
        return primary.instances();
    }

    public List<ElasticsearchNode> primaryNodes() {
        return primary.all();
    }

    public ElasticsearchNode standby() {
        return standby;
    }

    public Engine engine() {
        return options.engine();
    }

    /** Starts {@code evenkeel serve}, and returns when it listens. Scenarios do not need it. */
    public void startDashboard() {
        var serve = own.startServe();
        await("the dashboard did not start", HEALTHY_WITHIN,
                () -> FreePorts.isListening(dashboard.port()) ? List.of() : List.of(LogTail.of(serve.log())));
    }

    public int httpPort() {
        return ports.http();
    }

    /** The call to AWS that a failover makes with the strategy in use. */
    public String failoverCall() {
        return switch (options.strategy()) {
            case HEALTH_CHECK -> "UpdateHealthCheck";
            case CLOUDWATCH_ALARM -> "PutMetricData";
        };
    }

    public EvenkeelProcesses processes() {
        return own;
    }

    public ChildProcess agent(String vantage) {
        return own.agent(vantage);
    }

    public ChildProcess pipeline() {
        return own.pipeline();
    }

    public ChildProcess writer() {
        return own.writer();
    }

    /** Starts another {@code run} process after the previous one has exited. */
    public void startPipeline() {
        own.startPipeline();
    }

    /** Runs an {@code evenkeel} command and waits until it exits. */
    public CommandResult command(List<String> arguments) {
        return own.run(arguments);
    }

    /** Starts an {@code evenkeel} command, and returns at once. */
    public ChildProcess startCommand(List<String> arguments) {
        return own.startCommand(arguments);
    }

    /** Starts another program, which the lab stops with its own processes. */
    public void startProgram(String name, List<String> command, Map<String, String> environment) {
        processes.start(new ChildCommand(name, command, environment, directory, processes.log(name)));
    }

    /** The addresses of all parts, also as environment variables. */
    public LabAddresses addresses() {
        return new LabAddresses(ProcessHandle.current().pid(), directory.toString(), kafka.bootstrapServers(),
                registry.url().toString(), primary.masters().stream().map(node -> node.url().toString()).toList(),
                primaryEndpoint(), List.of(standby.url().toString()), aws.uri().toString(),
                "127.0.0.1:" + dns.address().getPort(), LabPlan.DNS_NAME + ":" + ports.http(), own.healthUrls(),
                config.toString(), dashboard.signInUrl());
    }

    /** The directory with the log of each process. */
    public Path logs() {
        return LabProcesses.logs(directory);
    }

    /** Lets {@link #logs} outlive the lab, and prints where they are. */
    public void keepLogs() {
        processes.keepLogs();
        options.progress().accept("the logs are kept in " + logs() + ". Begin with lab.log");
    }

    @Override
    public void close() {
        while (!started.isEmpty()) {
            var part = started.pop();
            try {
                part.close();
            } catch (Exception failed) {
                options.progress().accept("did not stop cleanly: " + failed);
            }
        }
    }
}
