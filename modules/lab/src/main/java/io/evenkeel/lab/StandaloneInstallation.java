package io.evenkeel.lab;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.InstancesWithoutProcess;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.receiver.LabPager;
import io.evenkeel.testkit.receiver.LabReceiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awssdk.services.route53.model.RRType;

/**
 * What {@code evenkeel standalone} needs around it: two clusters of one node each, a simulated AWS, a pager and a
 * configuration file. The caller starts the process.
 */
public final class StandaloneInstallation implements AutoCloseable {

    static final List<String> HOSTS = List.of("127.79.4.1", "127.79.4.2");

    private static final Duration NODES_START_WITHIN = Duration.ofMinutes(3);

    private final LabProcesses processes = LabProcesses.over(Files.createTempDirectory("evenkeel-standalone-"));
    private final AwsEndpoint aws = AwsEndpoint.start(AwsEndpointSettings.defaults(), new InstancesWithoutProcess());
    private final DnsServer dns = DnsServer.start(aws.publishedZones(), 0);
    private final LabReceiver receiver = new LabReceiver();
    private final int apiPort = FreePorts.find();
    private final AwsProvision provision = new AwsProvision(aws.uri(), RRType.A, HOSTS.subList(0, 1), HOSTS.getLast());
    private final AwsProvision.Made made = provision.make(LabDnsStrategy.HEALTH_CHECK, receiver.snsEndpoint());
    private final List<String> services = new ArrayList<>();
    private final ElasticsearchNode primary;
    private final ElasticsearchNode standby;

    /** Starts both clusters, and waits until they are green. */
    public StandaloneInstallation() throws IOException {
        this(ElasticsearchNodeSpec.DEFAULT_HEAP_MB);
    }

    /** Like {@link #StandaloneInstallation()}, with this heap for each node, in MiB. */
    public StandaloneInstallation(int heapMb) throws IOException {
        this(heapMb, Engine.ELASTICSEARCH_9);
    }

    StandaloneInstallation(int heapMb, Engine engine) throws IOException {
        var distribution = ElasticsearchDistribution.unpack(processes.directory(), engine, List.of());
        int http = FreePorts.find(HOSTS);
        int transport = FreePorts.find(HOSTS);
        primary = new ElasticsearchNode(
                ElasticsearchNodeSpec.alone("primary", "primary", HOSTS.getFirst(), http, transport, "a")
                        .withHeap(heapMb),
                distribution, processes);
        standby = new ElasticsearchNode(
                ElasticsearchNodeSpec.alone("standby", "standby", HOSTS.getLast(), http, transport, "a")
                        .withHeap(heapMb),
                distribution, processes);
        Stream.of(primary, standby).forEach(ElasticsearchNode::start);
        Stream.of(primary, standby).forEach(StandaloneInstallation::awaitStarted);
    }

    static void awaitStarted(ElasticsearchNode node) {
        ElasticsearchHealth.awaitGreen(List.of(node), NODES_START_WITHIN, _ -> {});
    }

    /**
     * Adds a service, and creates its index with one document in the primary. The first service gets the DNS name
     * {@link LabPlan#DNS_NAME}.
     *
     * @param pattern the replicated indices, which must include {@code index}
     */
    public void addService(String name, String index, String pattern) {
        String dnsName = services.isEmpty() ? LabPlan.DNS_NAME : name + "." + LabPlan.DNS_ZONE;
        String check = services.isEmpty() ? made.healthCheckId() : provision.addName(made, dnsName);
        services.add("""
                  - name: %s
                    primary: primary
                    standby: standby
                    indices: [{name: '%s', syncedBy: replication, maxLag: 5m}]
                    dns: {strategy: health-check, healthCheckId: %s, hostedZoneId: %s, recordName: %s, resolver: "%s"}
                """.formatted(name, pattern, check, made.hostedZoneId(), dnsName, resolver()));
        Indices.call(primary.url(), "PUT", "/" + index, "{\"settings\": {\"auto_expand_replicas\": \"0-1\"}}");
        Indices.call(primary.url(), "PUT", "/" + index + "/_doc/first", "{}");
    }

    /**
     * Writes the configuration file.
     *
     * @param cluster more keys of each cluster, in YAML's flow style
     * @param decision the keys of the section {@code decision}, in the same style
     */
    public void configure(String cluster, String decision) throws IOException {
        LabConfig.secret(processes.directory().resolve("pager.key"), LabPager.ROUTING_KEY);
        Files.writeString(file(), """
                standalone: {directory: "%1$s/data"}
                clusters:
                  - {id: primary, endpoint: "%2$s", %4$s}
                  - {id: standby, endpoint: "%3$s", %4$s}
                services:
                %5$s
                decision: {%6$s}
                actions: {lease: 12s, callTimeout: 4s}
                alerts:
                  channels: {pager: {type: pagerduty, url: "%7$s", routingKey: {file: "%1$s/pager.key"}}}
                  route: {channels: [pager]}
                  links: [{text: Dashboard, url: "http://127.0.0.1:%8$d/ui/#/incident/{incident}"}]
                metrics: {port: 0}
                agent: {metrics: {port: 0}}
                writer: {metrics: {port: 0}}
                api: {port: %8$d}
                """.formatted(processes.directory(), primary.url(), standby.url(), cluster, String.join("", services),
                decision, receiver.pagerUrl(), apiPort));
    }

    /**
     * Starts a command of Evenkeel with the configuration file, and with access to the simulated AWS.
     *
     * @param name of the process and of its log
     * @param words the program and its arguments, without {@code --config}
     */
    public ChildProcess launch(String name, List<String> words, Map<String, String> moreEnvironment) {
        return launch(name, words, moreEnvironment, file());
    }

    ChildProcess launch(String name, List<String> words, Map<String, String> moreEnvironment, Path config) {
        var environment = new HashMap<>(moreEnvironment);
        environment.putAll(Map.of("AWS_ENDPOINT_URL", aws.uri().toString(), "AWS_ACCESS_KEY_ID", "lab",
                "AWS_SECRET_ACCESS_KEY", "lab", "AWS_REGION", LabPlan.REGION));
        var command = new ArrayList<>(words);
        command.addAll(List.of("--config", config.toString()));
        return processes
                .start(new ChildCommand(name, command, environment, processes.directory(), processes.log(name)));
    }

    /** Connects to the running process, as a command does. */
    public AdminSession openSession() {
        return AdminSessions.open(ConfigFile.read(file()));
    }

    public Path file() {
        return processes.directory().resolve("evenkeel.yaml");
    }

    public ElasticsearchNode primary() {
        return primary;
    }

    public ElasticsearchNode standby() {
        return standby;
    }

    public AwsEndpoint aws() {
        return aws;
    }

    LabProcesses processes() {
        return processes;
    }

    DnsServer dns() {
        return dns;
    }

    LabPager pager() {
        return receiver.pager();
    }

    /** The name server that knows the DNS names of the services, as {@code host:port}. */
    public String resolver() {
        return "127.0.0.1:" + dns.address().getPort();
    }

    public int apiPort() {
        return apiPort;
    }

    /** Reads the token that {@code standalone} has created at its first start. */
    public String readApiToken() throws IOException {
        return Files.readString(processes.directory().resolve("data/dashboard.token")).strip();
    }

    /** The health check that controls the DNS name of the first service. */
    String healthCheck() {
        return made.healthCheckId();
    }

    @Override
    public void close() {
        try (aws; dns; receiver) {
            processes.close();
        }
    }
}
