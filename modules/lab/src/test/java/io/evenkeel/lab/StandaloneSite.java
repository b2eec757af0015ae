package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.status.AlertRow;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.command.OwnCommandLine;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNodeSpec;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.receiver.LabPager;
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
import org.assertj.core.api.Assertions;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * Two clusters, a simulated AWS, a pager and one {@code evenkeel standalone} that a test can kill. The service
 * {@code shop} replicates the index {@code shop}. Commands of this version run in this JVM.
 */
final class StandaloneSite implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(3);

    private static final String FAST = "probe: {interval: 4s, timeout: 3500ms}, health: {minimumHealthy: 2s}";

    private final StandaloneInstallation installation;

    final LabProcesses processes;
    final AwsEndpoint aws;
    final Path directory;
    final int apiPort;
    final ElasticsearchNode primary;
    final ElasticsearchNode standby;

    /** The command of another build of Evenkeel, which then runs the process and the commands. */
    private @Nullable List<String> program;
    private @Nullable SchemaRegistry registry;
    private ChildProcess process;
    private int starts;
    private int commands;

    StandaloneSite() throws IOException {
        this("shop");
    }

    /** @param indices the pattern of the replicated indices, which must select {@code shop} */
    StandaloneSite(String indices) throws IOException {
        this(indices, null);
    }

    /** @param jars as for {@link #use} */
    StandaloneSite(String indices, @Nullable Path jars) throws IOException {
        this(indices, jars, Engine.ELASTICSEARCH_9);
    }

    StandaloneSite(String indices, @Nullable Path jars, Engine engine) throws IOException {
        installation = new StandaloneInstallation(ElasticsearchNodeSpec.DEFAULT_HEAP_MB, engine);
        processes = installation.processes();
        aws = installation.aws();
        directory = processes.directory().resolve("data");
        apiPort = installation.apiPort();
        primary = installation.primary();
        standby = installation.standby();
        use(jars);
        processes.keepLogs();
        installation.addService("shop", "shop", indices);
        installation.configure(FAST, "failOverAfter: 6s, standbyHealthyFor: 5s, failOverCoolDown: 0s");
        succeed("prepare --yes");
    }

    /** Chooses the version for later starts and commands: the directory of its jars, or null for this version. */
    void use(@Nullable Path jars) {
        program = jars == null ? null : OwnCommandLine.wordsWith(jars);
    }

    /** Like {@link #use}, for the launcher of an installed release. */
    void useLauncher(Path launcher) {
        program = List.of(launcher.toString());
    }

    /** Starts a broker and a registry, and names them in the configuration. The process must be started afterwards. */
    KafkaBroker addOwnKafka() throws IOException {
        var broker = new KafkaBroker(processes);
        broker.start();
        registry = new SchemaRegistry(processes.directory().resolve("schemas.json"));
        registry.start();
        Files.writeString(file(), Files.readString(file()) + """
                kafka: {bootstrapServers: "%s", replicationFactor: 1, stateDirectory: "%s/state"}
                schemaRegistry: {url: "%s", autoRegister: true}
                """.formatted(broker.bootstrapServers(), processes.directory(), registry.url()));
        return broker;
    }

    /** Lists the outside vantage point {@code office}. Call this after {@link #addOwnKafka}. */
    void addOutsideVantage() throws IOException {
        edit("standalone: {", "vantages: [{name: office, zone: us-east-1b}]\nstandalone: {zone: us-east-1a, ");
    }

    /** Adds the queued index {@code products} to the service. Call this after {@link #addOwnKafka}. */
    void addQueuedProducts() throws IOException {
        edit("indices: [", "indices: [{name: products, syncedBy: queue}, ");
        for (var node : List.of(primary, standby)) {
            Indices.call(node.url(), "PUT", "/products", """
                    {"settings": {"auto_expand_replicas": "0-1"},
                     "mappings": {"properties": {"name": {"type": "keyword"}}}}""");
        }
    }

    void edit(String text, String replacement) throws IOException {
        assertThat(file()).content().contains(text);
        Files.writeString(file(), Files.readString(file()).replace(text, replacement));
    }

    /** Starts another process than {@code standalone}, such as an agent. */
    ChildProcess launch(String name, String... arguments) {
        return installation.launch(name, Stream.concat(evenkeel().stream(), Stream.of(arguments)).toList(), Map.of());
    }

    /** What an application needs to find the service and its clusters. */
    Map<String, String> variables() {
        return Map.of("SEARCH_URL", "http://" + LabPlan.DNS_NAME + ":" + primary.url().getPort(), "SEARCH_PRIMARY_URL",
                primary.url().toString(), "SEARCH_STANDBY_URL", standby.url().toString(), "EVENKEEL_DNS",
                installation.resolver(), "KAFKA_SERVERS", ConfigFile.read(file()).kafka().bootstrapServers());
    }

    /** Waits for the page that asks for an approval, gives it, and waits until the DNS name leads to the standby. */
    void approveFailover() {
        var page = awaitAlert(AlertName.CLUSTER_FAILED, alert -> alert.command().startsWith("evenkeel approve"));
        assertThat(routed()).as("before the approval").isEqualTo(primary);
        succeed("approve " + page.incident() + " --reason checked");
        patiently().until(() -> routed().equals(standby));
    }

    private List<String> evenkeel() {
        return program == null ? OwnCommandLine.words() : program;
    }

    /** Starts the process. It does not wait until the process is ready. */
    ChildProcess start() {
        process = launch(List.of());
        return process;
    }

    /** @param wrapper a command that runs its further arguments */
    ChildProcess launch(List<String> wrapper) {
        var words = Stream.of(wrapper, evenkeel(), List.of("standalone")).flatMap(List::stream).toList();
        // The product's own log configuration records each action, which the one for tests would hide.
        return installation.launch("standalone-" + ++starts, words,
                Map.of("JDK_JAVA_OPTIONS", "-Dlogback.configurationFile=logback.xml"));
    }

    /** Starts another process with the same configuration, but with its own data directory and port. */
    ChildProcess launchSecondHost() throws IOException {
        var file = Files.writeString(processes.directory().resolve("second.yaml"),
                Files.readString(file())
                        .replace(directory.toString(), directory + "-second")
                        .replace("api: {port: " + apiPort, "api: {port: " + FreePorts.find()));
        var words = Stream.concat(evenkeel().stream(), Stream.of("standalone")).toList();
        return installation.launch("second-host", words, Map.of(), file);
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
        if (program != null) {
            var words = Stream.concat(evenkeel().stream(), Stream.of(line.split(" ", -1))).toList();
            var command = installation.launch("command-" + ++commands, words, Map.of());
            return new CommandResult(command.onExit().join(), Assertions.contentOf(command.log().toFile()));
        }
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        String[] words = (line + " --config " + installation.file()).split(" ", -1);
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
        try (var session = installation.openSession()) {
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

    List<Decision> decisions(String incident) {
        try (var session = installation.openSession()) {
            return session.history().decisions(incident);
        }
    }

    List<LabPager.Page> pages() {
        return installation.pager().pages();
    }

    Path file() {
        return installation.file();
    }

    /** Waits until the pager has received a page with this text. */
    void awaitPage(String text) {
        patiently().untilAsserted(() -> assertThat(installation.pager().pages())
                .anyMatch(page -> page.payload().toString().contains(text)));
    }

    /** Waits for a page with this text, and returns the newest link to an incident of the primary. */
    String awaitLink(String text) {
        awaitPage(text);
        return installation.pager()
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
            try (var session = installation.openSession()) {
                assertThat(session.fleet().alerts()).flatMap(Alert::lines).anyMatch(line -> line.contains(text));
            }
        });
    }

    /** The cluster that the DNS name leads to. */
    ElasticsearchNode routed() {
        String address =
                new LabResolver(installation.dns().address()).resolve(LabPlan.DNS_NAME).getFirst().getHostAddress();
        return address.equals(StandaloneInstallation.HOSTS.getFirst()) ? primary : standby;
    }

    /** Starts what the guide runs on each node, so that clients leave a cluster that has lost the traffic. */
    void resetConnections(ElasticsearchNode node, ElasticsearchNode other) {
        var words = Stream.concat(evenkeel().stream(),
                Stream.of("reset-connections", LabPlan.DNS_NAME, "--http", node.url().getAuthority(), "--this",
                        node.spec().host(), "--other", other.spec().host(), "--ttl", "1s", "--resolver",
                        installation.resolver()));
        String name = "reset-" + node.spec().name();
        processes.start(new ChildCommand(name, words.toList(), Map.of(), processes.directory(), processes.log(name)));
    }

    /** Moves the traffic without Evenkeel. */
    void route(ElasticsearchNode node) {
        try (var route53 =
                AwsProvision.client(Route53Client.builder().httpClientBuilder(UrlConnectionHttpClient.builder()),
                        aws.uri(), LabPlan.REGION)) {
            route53.updateHealthCheck(
                    request -> request.healthCheckId(installation.healthCheck()).inverted(node.equals(standby)));
        }
    }

    /** The ids in the index {@code shop}. */
    static Set<String> ids(ElasticsearchNode node) {
        Indices.call(node.url(), "POST", "/shop/_refresh", "");
        return Set.copyOf(Json.tree(Indices.call(node.url(), "GET", "/shop/_search?size=10000&_source=false", ""))
                .findValuesAsText("_id"));
    }

    /** The number of documents that were written to the index {@code shop} since the node has started. */
    static long countWrites(ElasticsearchNode node) {
        return Json.tree(Indices.call(node.url(), "GET", "/shop/_stats/indexing", ""))
                .at("/_all/primaries/indexing/index_total")
                .asLong();
    }

    @Override
    public void close() {
        installation.close();
        if (registry != null) {
            registry.close();
        }
    }
}
