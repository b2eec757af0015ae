package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.acl.AclGrant;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.command.OwnCommandLine;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.InstancesWithoutProcess;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.elasticsearch.SecuredPair;
import io.evenkeel.testkit.kafka.SecuredKafka;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.receiver.LabReceiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the code blocks of docs/start/protect.md, in their order, against two secured clusters, and then those of
 * distributed.md, which moves that installation to its own Kafka. A second test runs those of the last section of
 * docs/operate/standalone.md. It replaces the example addresses, and plays the part of systemd. It needs
 * .ci/install.sh.
 */
@Tag("long")
@Tag("protect")
final class ProtectGuideClientIT {

    private static final Path PAGES = Path.of("../../docs/start");
    private static final Pattern BLOCK = Pattern.compile("^```(\\w*)\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Duration LIMIT = Duration.ofMinutes(12);
    private static final String PYTHON = System.getProperty("user.home") + "/.cache/evenkeel/client-8/bin/python";
    private static final String APPLICATION_PASSWORD = "Password-of-the-application-1";
    private static final String DOCTOR = "AWS_REGION=us-east-1 evenkeel doctor --timeout 1m";
    /** The directory of each host in {@link #home}, with its zone. */
    private static final Map<String, String> ZONES =
            new TreeMap<>(Map.of(".", "us-east-1a", "second", "us-east-1b", "third", "us-east-1c"));
    /** One machine stands in for three. */
    private static final String SHELL = """
            sudo() { while [[ $1 == *=* ]]; do export "$1" && shift; done; "$@"; }
            evenkeel() { "${JAVA[@]}" io.evenkeel.cli.Evenkeel "$@"; }
            apt-get() { :; }
            install() { cp "${@:3}"; }
            ssh() { local words=("${@:2}"); "${words[@]/#$PWD\\/etc/$PWD/$1/etc}"; }
            kafka-configs.sh() { "${JAVA[@]}" kafka.admin.ConfigCommand "$@"; }
            kafka-acls.sh() { "${JAVA[@]}" io.evenkeel.lab.KafkaAclsTool "$@"; }
            systemctl() { for unit in "${@:2}"; do [ $unit = --now ] || echo "$1 ${unit#evenkeel-}"; done >>units; }
            """;
    private static final String DJANGO = """
            import django, django.conf
            django.conf.settings.configure(INSTALLED_APPS=INSTALLED_APPS, ELASTICSEARCH_DSL=ELASTICSEARCH_DSL,
                DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}})
            django.setup()
            from elasticsearch.dsl import Search
            from evenkeel_client import source_of
            found = Search(index="shop-items").query("match", name="anchor").execute()
            print(len(found), "hits from", source_of(found).cluster)
            """;
    /** Saves and deletes rows, and prints each change that has raised no error. */
    private static final String WRITES = """
            import itertools, time
            from django.db import connection, models
            from django_elasticsearch_dsl import Document
            from django_elasticsearch_dsl.registries import registry
            from evenkeel_client import WriteBlockedError
            class Item(models.Model):
                class Meta: app_label = "evenkeel"
            @registry.register_document
            class ItemDocument(Document):
                class Index: name = "shop-items"
                class Django: model, fields = Item, ["id"]
            with connection.schema_editor() as editor:
                editor.create_model(Item)
            rows = [Item.objects.create(id=number) for number in range(1000, 1020)]
            for number in itertools.count(2000, 2):
                try:
                    Item.objects.create(id=number)
                    print("saved", number, flush=True)
                    rows.append(Item.objects.create(id=number + 1))
                except WriteBlockedError:
                    pass
                try:
                    if rows:
                        deleted = rows[-1].id
                        rows.pop().delete()
                        print("deleted", deleted, flush=True)
                except WriteBlockedError:
                    pass
                time.sleep(0.5)
            """;

    @AutoClose
    private LabProcesses processes;
    @AutoClose
    private SecuredKafka kafka;
    @AutoClose
    private SchemaRegistry registry;
    @AutoClose
    private final AwsEndpoint aws = AwsEndpoint.start(AwsEndpointSettings.defaults(), new InstancesWithoutProcess());
    @AutoClose
    private final DnsServer dns = DnsServer.start(aws.publishedZones(), 0);
    @AutoClose
    private final LabReceiver receiver = new LabReceiver();

    private final Map<String, String> replacements = new LinkedHashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, ChildProcess> services = new HashMap<>();
    private Path home;
    private SecuredPair clusters;
    private String application = "";
    private int commands;

    @ParameterizedTest
    @EnumSource(value = Engine.class, names = {"ELASTICSEARCH_8", "OPENSEARCH_2_SECURED"})
    void thePagesLeadToAPassedDrillAndThenToThreeHosts(Engine engine) throws Exception {
        startWhatTheReaderHas(engine);
        String copy = "";
        String printed = "";
        ChildProcess writing = null;
        for (var block : readBlocks("protect.md")) {
            String text = adapted(block.group(2));
            // Elastic's client refuses OpenSearch.
            if (text.contains("evenkeel drill") && !engine.isOpenSearch()) {
                writing = start("application",
                        "exec " + PYTHON + " -B " + Files.writeString(home.resolve("writes.py"), application + WRITES));
            }
            switch (block.group(1)) {
                case "yaml" -> writeConfig(text);
                case "python" -> application = "INSTALLED_APPS = []\n" + text + DJANGO;
                default -> printed = runBlock(text);
            }
            if (text.contains("evenkeel replicate")) {
                copy = uuidOfTheCopy();
            }
        }

        assertThat(printed).contains("PASSED", "rejected writes from");
        assertThat(uuidOfTheCopy()).as("the pipeline has continued the copy of replicate").isEqualTo(copy);
        if (writing != null) {
            assertThat(writing.isAlive()).as(Files.readString(writing.log())).isTrue();
            writing.kill9();
            assertAllChanges(writing, "saved", 200);
            assertAllChanges(writing, "deleted", 404);
        }
        moveToThreeHosts();
        assertThat(uuidOfTheCopy()).isEqualTo(copy);
        if (writing != null) {
            assertThat(search()).contains("1 hits from primary");
            await().atMost(LIMIT)
                    .until(() -> Indices.send(clusters.standby().url(), "GET", "/evenkeel-readable-shop/_count", "")
                            .statusCode() == 200);
            clusters.primary().kill9();
            assertThat(search()).contains("1 hits from standby");
        }
    }

    /** The guide supplies the installation, with a DNS name that exists beforehand. */
    @ParameterizedTest
    @EnumSource(value = Engine.class, names = {"ELASTICSEARCH_8", "OPENSEARCH_2_SECURED"})
    void theRoutineChangesKeepTheServiceProtected(Engine engine) throws IOException {
        startWhatTheReaderHas(engine);
        String ofOtherEngine = engine.isOpenSearch() ? "/_security/user" : "/_plugins/";
        var blocks = readBlocksFrom("../operate/standalone.md", "## Change or remove an installation").stream()
                .map(block -> block.group(2))
                .filter(text -> !text.contains(ofOtherEngine))
                .toList();
        installWithExistingName(find(blocks, "create-health-check"));
        Indices.call(clusters.primary().url(), "PUT", "/blog-posts/_doc/1?refresh=true", "{}");

        run(adapted(find(blocks, "sed -i")));
        assertThat(run(adapted("evenkeel doctor --config /etc/evenkeel/next.yaml --timeout 1m || true"))).contains(
                "shop can neither fail over nor fall back until standby has synced blog-posts", "evenkeel prepare");
        assertThat(run(adapted(find(blocks, "--index 'blog-*'")))).contains("standby already has copies of blog-*");
        var restartedAt = Instant.now();
        runAndStartServices(adapted(find(blocks, "systemctl restart")));
        Indices.call(clusters.primary().url(), "PUT", "/blog-posts/_doc/2", "{}");
        await().atMost(LIMIT)
                .until(() -> Indices.send(clusters.standby().url(), "GET", "/blog-posts/_doc/2", "")
                        .statusCode() == 200);
        awaitReady();
        System.out.println("ready again after " + Duration.between(restartedAt, Instant.now()));
        assertThat(run("evenkeel config check")).doesNotContainIgnoringCase("dry");
        assertThatAUserWhoExistsOnlyInThePrimaryAlertsAndBlocksNothing();

        String es = adapted(find(blocks, "es() {")).replace("elastic:", NodeCredentials.USER + ":");
        String old = Files.readString(home.resolve("etc/primary-agent.password"));
        run(es + adapted(find(blocks, "new=$(openssl rand")));
        assertThat(home.resolve("etc/primary-agent.password")).content().isNotEqualTo(old);
        runBlock(find(blocks, "evenkeel doctor --timeout"));

        for (String text : blocks.subList(blocks.indexOf(find(blocks, "systemctl disable")), blocks.size())) {
            runAndStartServices(es + adapted(text));
        }
        for (var node : clusters.both()) {
            assertThat(Indices.call(node.url(), "GET", "/_alias?expand_wildcards=all", "")).contains("blog-posts")
                    .doesNotContain("evenkeel");
            assertThat(Indices.call(node.url(), "GET", clusters.rolePath(""), "")).doesNotContain("\"evenkeel-");
        }
    }

    private void assertThatAUserWhoExistsOnlyInThePrimaryAlertsAndBlocksNothing() throws IOException {
        Indices.call(clusters.primary().url(), "PUT", clusters.userPath("ann"),
                "{\"password\": \"not-a-Secret-1\", \"%s\": [\"staff\"]}"
                        .formatted(clusters.userPath("").contains("_plugins") ? "backend_roles" : "roles"));
        await().atMost(LIMIT).until(() -> run("evenkeel alerts || true").contains("have different users or roles"));
        assertThat(run("evenkeel status --output json || true")).contains("\"AT_RISK\"", "it needs your approval");
    }

    private static String find(List<String> blocks, String part) {
        return blocks.stream().filter(text -> text.contains(part)).findFirst().orElseThrow();
    }

    /** Follows the guide until Evenkeel runs, and arms it. */
    private void installWithExistingName(String replaceRecord) throws IOException {
        run(adapted(
                """
                        aws route53 change-resource-record-sets --hosted-zone-id Z0123456789EXAMPLE --change-batch '{"Changes": [
                          {"Action": "CREATE", "ResourceRecordSet": {"Name": "search.example.com", "Type": "CNAME", "TTL": 300,
                           "ResourceRecords": [{"Value": "primary.example.com"}]}}]}'"""));
        for (var block : readBlocks("protect.md")) {
            String text = adapted(block.group(2).contains("create-health-check") ? replaceRecord : block.group(2));
            if (block.group(1).equals("yaml")) {
                writeConfig(text);
                continue;
            }
            runBlock(text);
            if (text.contains("evenkeel doctor")) {
                break;
            }
        }
        run("evenkeel arm shop failover --reason test");
        awaitReady();
    }

    /** A single host always needs an approval, so that is the best that its status can say. */
    private void awaitReady() {
        await().atMost(LIMIT).until(() -> run("evenkeel status --output json || true").contains("\"NEEDS_APPROVAL\""));
    }

    private void assertAllChanges(ChildProcess application, String kind, int status) throws IOException {
        assertThat(Files.readAllLines(application.log())).filteredOn(line -> line.startsWith(kind + " "))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(Indices.send(clusters.primary().url(), "GET",
                        "/shop-items/_doc/" + line.substring(kind.length() + 1), "").statusCode()).as(line)
                        .isEqualTo(status));
    }

    /** Returns the code blocks of the steps. The rehearsal would start a second lab. */
    private static List<MatchResult> readBlocks(String page) throws IOException {
        return BLOCK.matcher(Files.readString(PAGES.resolve(page)).split("## Rehearse", 2)[0]).results().toList();
    }

    /** Returns the code blocks from the heading to the end of the page. */
    private static List<MatchResult> readBlocksFrom(String page, String heading) throws IOException {
        String text = Files.readString(PAGES.resolve(page));
        assertThat(text).contains(heading);
        return BLOCK.matcher(text.substring(text.indexOf(heading))).results().toList();
    }

    private void moveToThreeHosts() throws Exception {
        write("before-the-move");
        long copied = awaitCopied("before-the-move");
        startKafkaAndTwoHosts();
        var file = home.resolve("etc/evenkeel.yaml");
        for (var block : readBlocks("distributed.md")) {
            String text = adapted(block.group(2));
            if (block.group(1).equals("yaml")) {
                write("during-the-move");
                Files.writeString(file, Files.readString(file).replaceAll("(?m)^(standalone|agent): .*\\n", "") + text
                        .replace("kafka:\n",
                                "kafka:\n  replicationFactor: 1\n  stateDirectory: " + home.resolve("etc-state") + "\n")
                        .replace("agent: {", "agent: {metrics: {port: 0}, "));
            } else if (text.contains("systemctl enable")) {
                for (String host : text.contains("evenkeel-agent") ? ZONES.keySet() : List.of(".", "second")) {
                    runAndStartServices(host, text.replace("us-east-1a", ZONES.get(host)));
                }
            } else {
                runBlock(text);
            }
        }
        assertThat(awaitCopied("during-the-move")).as("no document is copied again").isEqualTo(copied + 1);
        assertThat(run(DOCTOR)).containsPattern("(?m)^ok +authentication").containsPattern("(?m)^ok +signatures");
        assertThatEachHostHasOnlyItsOwnSecrets();
        assertThatOthersCannotMoveTraffic();
    }

    private void startKafkaAndTwoHosts() throws Exception {
        kafka = new SecuredKafka(processes, 1);
        kafka.users()
                .addUser("admin", "secret", new AclGrant(ResourceType.CLUSTER, List.of(Resource.CLUSTER_NAME), false,
                        Set.of(AclOperation.ALL)).acls("admin"));
        var admin = new Properties();
        admin.putAll(kafka.listener().clientSettings("admin", "secret"));
        try (var file = Files.newBufferedWriter(home.resolve("admin.properties"))) {
            admin.store(file, null);
        }
        Files.copy(kafka.listener().certificate(), home.resolve("kafka-ca.pem"));
        // This registry has only one account.
        registry = new SchemaRegistry(processes.directory().resolve("registry.json"), null, "evenkeel:secret");
        registry.start();
        Files.writeString(home.resolve("registry-write.credentials"), "evenkeel:secret");
        Files.writeString(home.resolve("registry-read.credentials"), "evenkeel:secret");
        Files.createDirectories(home.resolve("second/etc"));
        Files.createDirectories(home.resolve("third/etc"));
        replacements.putAll(Map.of("kafka.example.com:9094", kafka.listener().bootstrapServers(),
                "https://schemas.example.com", registry.url().toString(), "SCRAM-SHA-512", "SCRAM-SHA-256"));
    }

    private void assertThatEachHostHasOnlyItsOwnSecrets() throws IOException {
        assertThat(home.resolve("third/etc").toFile().list()).containsExactlyInAnyOrder("evenkeel.yaml", "ca.pem",
                "kafka-ca.pem", "kafka.user", "kafka.password", "registry.credentials", "us-east-1c.key",
                "primary-agent.password", "standby-agent.password");
        assertThat(home.resolve("second/etc/drill.password")).doesNotExist();
        assertThat(run("cat {.,second,third}/etc/kafka.password | sort -u | wc -l").strip()).isEqualTo("3");
    }

    private void assertThatOthersCannotMoveTraffic() throws IOException {
        Files.writeString(home.resolve("anonymous.yaml"),
                Files.readString(home.resolve("etc/evenkeel.yaml")).replace("SASL_SSL", "SSL"));
        String move = "! evenkeel switch shop --to standby --reason test --config ";

        assertThat(run(move + "anonymous.yaml")).contains("security.protocol");
        assertThat(run(move + configOf("third"))).contains("evenkeel kafka acls");
        // A hold reads nothing first, so the broker rejects the write itself.
        assertThat(run("! evenkeel hold '*' --reason test --config " + configOf("third")))
                .contains("evenkeel kafka acls");
        assertThat(run(DOCTOR + " --output json")).contains("shop is on primary");
    }

    /** Returns the configuration that the host has, with the paths of its own directory. */
    private Path configOf(String host) throws IOException {
        var file = home.resolve(host).resolve("etc/evenkeel.yaml");
        return host.equals(".")
                ? file.normalize()
                : Files.writeString(Files.createTempFile(home, host, ".yaml"),
                        Files.readString(file).replace(home.resolve("etc").toString(), file.getParent().toString()));
    }

    private void write(String id) {
        Indices.call(clusters.primary().url(), "PUT", "/shop-items/_doc/" + id, "{}");
    }

    /** Returns how many writes the copy has got in total. */
    private long awaitCopied(String id) {
        var standby = clusters.standby().url();
        await().atMost(LIMIT)
                .until(() -> Indices.send(standby, "GET", "/shop-items/_doc/" + id, "").statusCode() == 200);
        return Json.tree(Indices.call(standby, "GET", "/shop-items/_stats/indexing", ""))
                .at("/_all/primaries/indexing/index_total")
                .asLong();
    }

    private void startWhatTheReaderHas(Engine engine) throws IOException {
        processes = LabProcesses.over(Files.createTempDirectory("evenkeel-protect-"));
        processes.keepLogs();
        home = Files.createDirectory(processes.directory().resolve("home"));
        clusters = SecuredPair.start(processes, engine, "127.79.3");
        clusters.both().forEach(this::addApplication);
        Indices.call(clusters.primary().url(), "PUT", "/shop-items/_doc/1?refresh=true", "{\"name\": \"anchor\"}");
        Files.copy(clusters.certificate(), home.resolve("ca.pem"));
        var etc = Files.createDirectory(home.resolve("etc"));
        LabConfig.secret(home.resolve("slack.url"), receiver.chatUrl().toString());
        environment.putAll(Map.of("AWS_ENDPOINT_URL", aws.uri().toString(), "AWS_ACCESS_KEY_ID", "lab",
                "AWS_SECRET_ACCESS_KEY", "lab", "AWS_DEFAULT_REGION", "us-east-1", "EVENKEEL_PASSWORD",
                NodeCredentials.PASSWORD, "EVENKEEL_STANDBY_PASSWORD", NodeCredentials.PASSWORD, "EVENKEEL_DNS",
                resolver(), "EVENKEEL_LOG_LEVEL", "WARN", "SEARCH_PASSWORD", APPLICATION_PASSWORD));
        // Older versions of the AWS CLI do not read the variable.
        replacements.put("aws route53", "aws --endpoint-url " + aws.uri() + " route53");
        replacements.put("Z0123456789EXAMPLE",
                run(adapted("aws route53 create-hosted-zone --name example.com "
                        + "--caller-reference test --query HostedZone.Id --output text")).strip()
                        .replace("/hostedzone/", ""));
        replacements.putAll(Map.of("primary.example.com", clusters.primary().spec().host(), "standby.example.com",
                clusters.standby().spec().host(), "\"CNAME\"", "\"A\"", ":9200",
                ":" + clusters.primary().url().getPort(), "-user elastic", "-user " + NodeCredentials.USER,
                "/etc/evenkeel", etc.toString(), "/etc/default/evenkeel", home.resolve("default").toString()));
    }

    private void addApplication(ElasticsearchNode node) {
        // A single node cannot hold a replica.
        Indices.call(node.url(), "PUT", "/_index_template/single",
                """
                        {"index_patterns": ["shop-*", "blog-*", "evenkeel-drill"], "template": {"settings": {"auto_expand_replicas": "0-1"}}}""");
        if (node.engine().isOpenSearch()) {
            Indices.call(node.url(), "PUT", clusters.rolePath("shop"),
                    "{\"index_permissions\": [{\"index_patterns\": [\"shop-*\"], \"allowed_actions\": [\"crud\"]}]}");
            Indices.call(node.url(), "PUT", clusters.userPath("shop"),
                    "{\"password\": \"" + APPLICATION_PASSWORD + "\", \"opendistro_security_roles\": [\"shop\"]}");
        } else {
            Indices.call(node.url(), "PUT", clusters.rolePath("shop"),
                    "{\"indices\": [{\"names\": [\"shop-*\"], \"privileges\": [\"all\"]}]}");
            Indices.call(node.url(), "PUT", clusters.userPath("shop"),
                    "{\"password\": \"" + APPLICATION_PASSWORD + "\", \"roles\": [\"shop\"]}");
        }
    }

    private String resolver() {
        return dns.address().getHostString() + ":" + dns.address().getPort();
    }

    private String adapted(String text) {
        String result = text;
        for (var replacement : replacements.entrySet()) {
            result = result.replace(replacement.getKey(), replacement.getValue());
        }
        return result;
    }

    /** With free ports, its own data directory, and the name server of the simulated AWS. */
    private void writeConfig(String text) throws IOException {
        var file = home.resolve("etc/evenkeel.yaml");
        environment.put("EVENKEEL_CONFIG", file.toString());
        Files.writeString(file,
                text.replace("      strategy:", "      resolver: " + resolver() + "\n      strategy:") + """
                        standalone: {directory: %s}
                        metrics: {port: 0}
                        agent: {metrics: {port: 0}}
                        writer: {metrics: {port: 0}}
                        api: {port: 0}
                        """.formatted(home.resolve("data")));
    }

    private String runBlock(String text) throws IOException {
        if (text.contains("evenkeel doctor") && text.contains("--user shop")) {
            String printed = run("export EVENKEEL_PASSWORD=$SEARCH_PASSWORD; unset EVENKEEL_STANDBY_PASSWORD; " + text);
            assertThat(printed).containsPattern("(?m)^(ok|skip) +application").doesNotContain("give its credentials");
            return printed;
        }
        if (text.contains("evenkeel doctor")) {
            // The page asks for some minutes of patience.
            return run("for _ in {1..20}; do " + String.join(" && ", text.lines().toList())
                    + " && exit; sleep 10; done; exit 1");
        }
        String printed = runAndStartServices(text);
        if (text.contains("create-health-check")) {
            replacements.put("11111111-2222-3333-4444-555555555555", printed.lines().toList().getLast());
        }
        return printed;
    }

    private String runAndStartServices(String text) throws IOException {
        return runAndStartServices(".", text);
    }

    private String runAndStartServices(String host, String text) throws IOException {
        var units = Files.writeString(home.resolve("units"), "");
        var defaults = home.resolve(host).resolve("default");
        String printed = run(text.replace(home.resolve("default").toString(), defaults.toString()));
        for (String line : Files.readAllLines(units)) {
            String service = line.substring(line.indexOf(' ') + 1);
            if (!line.startsWith("enable")) {
                services.get(host + service).stop(LIMIT);
            }
            if (!line.startsWith("disable")) {
                // Read the file now, because the next block may change it before the process has started.
                String variables = Files.readString(defaults) + "EVENKEEL_CONFIG=" + configOf(host) + "\n";
                services.put(host + service, start(service,
                        "set -a; EVENKEEL_LOG_LEVEL=INFO\n" + variables + "exec " + evenkeel() + " " + service));
            }
        }
        return printed;
    }

    private static String evenkeel() {
        return java() + " io.evenkeel.cli.Evenkeel";
    }

    /** Returns the command that runs a class of these tests, whose name follows. */
    private static String java() {
        var words = OwnCommandLine.words();
        return words.subList(0, words.size() - 1)
                .stream()
                .map(word -> "'" + word + "'")
                .collect(Collectors.joining(" "));
    }

    private String search() throws IOException {
        return run(PYTHON + " -B " + Files.writeString(home.resolve("application.py"), application));
    }

    private String run(String script) throws IOException {
        var process = start("command", "JAVA=(" + java() + ")\n" + SHELL + script);
        boolean hasEnded = process.await(LIMIT);
        String printed = Files.readString(process.log());
        System.out.println("$ " + script + printed);
        assertThat(hasEnded && process.onExit().join() == 0).as("%s%s", script, printed).isTrue();
        return printed;
    }

    private ChildProcess start(String kind, String script) {
        String name = kind + "-" + ++commands;
        return processes
                .start(new ChildCommand(name, List.of("bash", "-ec", script), environment, home, processes.log(name)));
    }

    private String uuidOfTheCopy() {
        return Json.tree(Indices.call(clusters.standby().url(), "GET", "/shop-items/_settings", ""))
                .at("/shop-items/settings/index/uuid")
                .asText();
    }
}
