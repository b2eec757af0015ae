package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.status.AlertRow;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.command.OwnCommandLine;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.InstancesWithoutProcess;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.ElasticsearchHealth;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.receiver.LabPager;
import io.evenkeel.testkit.receiver.LabReceiver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.core.ConditionFactory;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.RRType;

/**
 * Two clusters, a simulated AWS, a pager and one {@code evenkeel standalone} that a test can kill. The service
 * {@code search} replicates the index {@code shop}. Commands run in this JVM.
 */
final class StandaloneSite implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(3);

    private static final List<String> HOSTS = List.of("127.79.4.1", "127.79.4.2");
    private static final String CONFIG =
            """
                    standalone: {directory: "%1$s/data"}
                    clusters:
                      - {id: primary, endpoint: "%2$s", %4$s}
                      - {id: standby, endpoint: "%3$s", %4$s}
                    services:
                      - name: search
                        primary: primary
                        standby: standby
                        indices: [{name: '%11$s', filledBy: replication, maxLag: 5m}]
                        dns: {strategy: health-check, healthCheckId: %5$s, hostedZoneId: %6$s, recordName: %7$s, resolver: "%8$s"}
                    decision: {failOverAfter: 6s, standbyHealthyFor: 5s, failOverCoolDown: 0s}
                    actions: {lease: 12s, callTimeout: 4s}
                    alerts:
                      channels: {pager: {type: pagerduty, url: "%9$s", routingKey: {file: "%1$s/pager.key"}}}
                      route: {channels: [pager]}
                      links: [{text: Dashboard, url: "http://127.0.0.1:%10$d/ui/#/incident/{incident}"}]
                    metrics: {port: 0}
                    agent: {metrics: {port: 0}}
                    writer: {metrics: {port: 0}}
                    api: {port: %10$d}
                    """;
    private static final String FAST = "probe: {interval: 4s, timeout: 3500ms}, health: {minimumHealthy: 2s}";

    final LabProcesses processes = LabProcesses.over(Files.createTempDirectory("evenkeel-standalone-"));
    final AwsEndpoint aws = AwsEndpoint.start(AwsEndpointSettings.defaults(), new InstancesWithoutProcess());
    final Path directory = processes.directory().resolve("data");
    final int apiPort = FreePorts.find();
    final ElasticsearchNode primary;
    final ElasticsearchNode standby;

    private final DnsServer dns = DnsServer.start(aws.publishedZones(), 0);
    private final LabReceiver receiver = new LabReceiver();
    private final Path file = processes.directory().resolve("evenkeel.yaml");
    private final String healthCheck;
    private ChildProcess process;
    private int starts;

    StandaloneSite() throws IOException {
        this("shop");
    }

    /** @param indices the pattern of the replicated indices, which must select {@code shop} */
    StandaloneSite(String indices) throws IOException {
        processes.keepLogs();
        var distribution = ElasticsearchDistribution.unpack(processes.directory());
        int http = FreePorts.find(HOSTS);
        int transport = FreePorts.find(HOSTS);
        primary = new ElasticsearchNode(
                ElasticsearchNodeSpec.alone("primary", "primary", HOSTS.getFirst(), http, transport, "a"), distribution,
                processes);
        standby = new ElasticsearchNode(
                ElasticsearchNodeSpec.alone("standby", "standby", HOSTS.getLast(), http, transport, "a"), distribution,
                processes);
        Stream.of(primary, standby).forEach(ElasticsearchNode::start);
        var made = new AwsProvision(aws.uri(), RRType.A, List.of(HOSTS.getFirst()), HOSTS.getLast())
                .make(LabDnsStrategy.HEALTH_CHECK, receiver.snsEndpoint());
        healthCheck = made.healthCheckId();
        LabConfig.secret(processes.directory().resolve("pager.key"), LabPager.ROUTING_KEY);
        Files.writeString(file,
                CONFIG.formatted(processes.directory(), primary.url(), standby.url(), FAST, healthCheck,
                        made.hostedZoneId(), LabPlan.DNS_NAME, "127.0.0.1:" + dns.address().getPort(),
                        receiver.pagerUrl(), apiPort, indices));
        Stream.of(primary, standby).forEach(StandaloneSite::awaitStarted);
        Indices.call(primary.url(), "PUT", "/shop", "{\"settings\": {\"auto_expand_replicas\": \"0-1\"}}");
        Indices.call(primary.url(), "PUT", "/shop/_doc/first", "{}");
        succeed("prepare --yes");
    }

    static void awaitStarted(ElasticsearchNode node) {
        ElasticsearchHealth.awaitGreen(List.of(node), LIMIT, _ -> {});
    }

    /** Starts the process. It does not wait until the process is ready. */
    ChildProcess start() {
        process = launch(List.of());
        return process;
    }

    /** @param wrapper a command that runs its further arguments */
    ChildProcess launch(List<String> wrapper) {
        String name = "standalone-" + ++starts;
        var words = Stream.of(wrapper, OwnCommandLine.words(), List.of("standalone", "--config", file.toString()));
        // The product's own log configuration records each action, which the one for tests would hide.
        var environment = Map.of("AWS_ENDPOINT_URL", aws.uri().toString(), "AWS_ACCESS_KEY_ID", "lab",
                "AWS_SECRET_ACCESS_KEY", "lab", "AWS_REGION", LabPlan.REGION, "JDK_JAVA_OPTIONS",
                "-Dlogback.configurationFile=logback.xml");
        return processes.start(new ChildCommand(name, words.flatMap(List::stream).toList(), environment,
                processes.directory(), processes.log(name)));
    }

    /** The process of the last {@link #start}. */
    ChildProcess process() {
        return process;
    }

    void kill() {
        process.kill9();
    }

    /** Kills the process, and deletes its data directory. */
    void loseDirectory() throws IOException {
        kill();
        Utils.delete(directory.toFile());
    }

    /** @param line separated by spaces, without {@code evenkeel} */
    CommandResult run(String line) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        String[] words = (line + " --config " + file).split(" ", -1);
        int exitCode = Evenkeel.commandLine(words, AdminSessions::open).setOut(writer).setErr(writer).execute(words);
        return new CommandResult(exitCode, output.toString());
    }

    /** Repeats the command until it succeeds, as an operator does while the process starts. */
    String succeed(String line) {
        return patiently().until(() -> run(line), result -> result.exitCode() == 0).output();
    }

    static ConditionFactory patiently() {
        return await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreExceptions();
    }

    /** Waits for a status that this start of the process has computed, and that meets the condition. */
    FleetStatus awaitStatus(Predicate<FleetStatus> condition) {
        var began = Instant.now();
        return patiently().until(this::status,
                status -> status.age().asOf() != null && status.age().asOf().isAfter(began) && condition.test(status));
    }

    FleetStatus status() {
        try (var session = AdminSessions.open(ConfigFile.read(file))) {
            return FleetStatus.read(session.fleet());
        }
    }

    /** Waits until the service is armed, runs on this cluster, and lacks only an approval to fail over. */
    void awaitProtected(String active) {
        awaitStatus(status -> status.services().getFirst().active().equals(active)
                && status.services().getFirst().canFailOver() && status.services().getFirst().canFallBack());
    }

    /** Waits for an alert of this kind that meets the condition. */
    AlertRow awaitAlert(AlertName name, Predicate<AlertRow> condition) {
        Predicate<AlertRow> wanted =
                alert -> alert.runbook().endsWith(name.label().toLowerCase(Locale.ROOT)) && condition.test(alert);
        return awaitStatus(status -> status.alerts().stream().anyMatch(wanted)).alerts()
                .stream()
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    /** Waits until the pager has received a page with this text. */
    void awaitPage(String text) {
        patiently().untilAsserted(
                () -> assertThat(receiver.pager().pages()).anyMatch(page -> page.payload().toString().contains(text)));
    }

    /** Waits for a page with this text, and returns the newest link to an incident of the primary. */
    String awaitLink(String text) {
        awaitPage(text);
        return receiver.pager()
                .links()
                .reversed()
                .stream()
                .filter(link -> link.contains("/ui/#/incident/primary"))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until an alert has this line. */
    void awaitLine(String text) {
        patiently().untilAsserted(() -> {
            try (var session = AdminSessions.open(ConfigFile.read(file))) {
                assertThat(session.fleet().alerts()).flatMap(Alert::lines).anyMatch(line -> line.contains(text));
            }
        });
    }

    /** The cluster that the DNS name leads to. */
    ElasticsearchNode routed() {
        String address = new LabResolver(dns.address()).resolve(LabPlan.DNS_NAME).getFirst().getHostAddress();
        return address.equals(HOSTS.getFirst()) ? primary : standby;
    }

    /** Moves the traffic without Evenkeel. */
    void route(ElasticsearchNode node) {
        try (var route53 =
                AwsProvision.client(Route53Client.builder().httpClientBuilder(UrlConnectionHttpClient.builder()),
                        aws.uri(), LabPlan.REGION)) {
            route53.updateHealthCheck(request -> request.healthCheckId(healthCheck).inverted(node.equals(standby)));
        }
    }

    /** The ids in the index {@code shop}. */
    static Set<String> ids(ElasticsearchNode node) {
        Indices.call(node.url(), "POST", "/shop/_refresh", "");
        return Set.copyOf(Json.tree(Indices.call(node.url(), "GET", "/shop/_search?size=10000&_source=false", ""))
                .findValuesAsText("_id"));
    }

    @Override
    public void close() {
        try (aws; dns; receiver) {
            processes.close();
        }
    }
}
