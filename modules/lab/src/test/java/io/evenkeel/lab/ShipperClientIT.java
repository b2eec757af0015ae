package io.evenkeel.lab;

import static io.evenkeel.lab.StandaloneSite.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * rsyslog, with its default settings, ships numbered lines into a data stream that rolls over. It needs root, to reset
 * connections.
 */
@Tag("long")
@Tag("shipper")
final class ShipperClientIT {

    private static final String STREAM = "shop-logs";
    private static final Pattern LINE = Pattern.compile("line-(\\d+)");
    private static final Pattern STATUS = Pattern.compile("^HTTP/1.1 (\\d+)");

    @AutoClose
    private final StandaloneSite site = new StandaloneSite("shop*", null, Engine.OPENSEARCH_3);

    /** It stands for the DNS name, which rsyslog cannot resolve, and sees what the clusters answer. */
    @AutoClose
    private final ServerSocket relay = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService application = Executors.newSingleThreadScheduledExecutor();

    /** The cluster that has acknowledged each line. */
    private final Map<String, ElasticsearchNode> acknowledged = new ConcurrentHashMap<>();
    private final Set<String> forbidden = ConcurrentHashMap.newKeySet();

    ShipperClientIT() throws IOException {}

    @Test
    void bothClustersHaveEveryAcknowledgedLineAfterASwitchAFailbackAHangAndAKill() throws Exception {
        Indices.call(site.primary.url(), "PUT", "/_index_template/" + STREAM,
                """
                        {"index_patterns": ["%s"], "data_stream": {}, "template": {"settings": {"auto_expand_replicas": "0-1"}}}"""
                        .formatted(STREAM));
        site.start();
        site.resetConnections(site.primary, site.standby);
        site.resetConnections(site.standby, site.primary);
        startShipper();
        site.succeed("arm shop failover --reason test");
        site.awaitProtected("primary");
        assertThat(site.succeed("switch shop --to standby --reason test --dry-run")).contains("Writers to shop*");

        switchTo(site.standby);
        switchTo(site.primary);
        failOver(site.primary::pause, site.primary::resume);
        switchTo(site.primary);
        failOver(site.primary::kill9, site.primary::start);

        application.shutdownNow();
        patiently().untilAsserted(() -> {
            var inStandby = readLines(site.standby);
            assertThat(inStandby).doesNotHaveDuplicates().containsAll(acknowledged.keySet());
            assertThat(readLines(site.primary)).isEqualTo(inStandby);
        });
        assertThat(forbidden).isEmpty();
        System.out.println(acknowledged.size() + " lines were acknowledged");
    }

    private void switchTo(ElasticsearchNode node) {
        rollOver();
        site.succeed("switch shop --to " + node.spec().name() + " --reason test");
        awaitShipperOn(node);
        site.succeed("switch shop --unblock --reason test");
        awaitRewound();
    }

    private void failOver(Runnable fault, Runnable repair) {
        site.awaitProtected("primary");
        rollOver();
        fault.run();
        var page = site.awaitAlert(AlertName.CLUSTER_FAILED, alert -> alert.command().startsWith("evenkeel approve"));
        site.succeed("approve " + page.incident() + " --reason test");
        awaitShipperOn(site.standby);
        rollOver();
        repair.run();
        awaitRewound();
    }

    private void awaitRewound() {
        String passive = site.routed().equals(site.primary) ? "standby" : "primary";
        await().atMost(Duration.ofMinutes(8)).pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> {
            var plan = site.run("switch shop --to " + passive + " --reason test --dry-run");
            assertThat(plan.exitCode()).as(plan.output()).isZero();
            assertThat(site.run("rewind shop").output()).contains("Nothing to rewind");
        });
    }

    private void rollOver() {
        Indices.call(site.routed().url(), "POST", "/" + STREAM + "/_rollover", "");
        awaitShipperOn(site.routed());
    }

    private void awaitShipperOn(ElasticsearchNode node) {
        long before = countAcknowledged(node);
        patiently().until(() -> countAcknowledged(node) > before + 10);
    }

    private long countAcknowledged(ElasticsearchNode node) {
        return acknowledged.values().stream().filter(node::equals).count();
    }

    private static List<String> readLines(ElasticsearchNode node) {
        Indices.call(node.url(), "POST", "/" + STREAM + "/_refresh", "");
        var lines = new ArrayList<String>();
        for (var page =
                Json.tree(Indices.call(node.url(), "GET", "/" + STREAM + "/_search?size=5000&scroll=1m", "")); !page
                        .at("/hits/hits")
                        .isEmpty(); page =
                                Json.tree(Indices.call(node.url(), "POST", "/_search/scroll?scroll=1m",
                                        "{\"scroll_id\": " + page.path("_scroll_id") + "}"))) {
            page.at("/hits/hits")
                    .forEach(hit -> lines.add(hit.at("/_source/message").asText() + " " + hit.path("_id").asText()));
        }
        Collections.sort(lines);
        return lines;
    }

    private void startShipper() throws IOException {
        var directory = site.processes.directory();
        var file = Files.createFile(directory.resolve("application.log"));
        var config = Files.writeString(directory.resolve("rsyslog.conf"), """
                global(workDirectory="%s")
                module(load="imfile")
                module(load="omelasticsearch")
                input(type="imfile" file="%s" tag="application")
                template(name="json" type="list" option.jsonf="on") {
                  property(outname="@timestamp" name="timereported" dateFormat="rfc3339" format="jsonf")
                  property(outname="message" name="msg" format="jsonf")
                }
                if $inputname == "imfile" then action(type="omelasticsearch" server="127.0.0.1" serverport="%d"
                  searchIndex="%s" searchType="_doc" template="json")
                """.formatted(directory, file, relay.getLocalPort(), STREAM));
        Thread.ofVirtual().start(this::accept);
        // On Ubuntu, AppArmor keeps the installed program out of temporary directories. Its profile goes by the path.
        var program = Files.copy(Path.of("/usr/sbin/rsyslogd"), directory.resolve("rsyslogd"));
        site.processes
                .start(new ChildCommand("rsyslog", List.of(program.toString(), "-n", "-iNONE", "-f", config.toString()),
                        Map.of(), directory, site.processes.log("rsyslog")));
        var numbers = new AtomicInteger();
        var _ = application.scheduleAtFixedRate(() -> {
            try {
                Files.writeString(file, "line-" + numbers.incrementAndGet() + "\n", StandardOpenOption.APPEND);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void accept() {
        while (!relay.isClosed()) {
            try {
                var client = relay.accept();
                Thread.ofVirtual().start(() -> forward(client, site.routed()));
            } catch (IOException _) {
                // The test has ended.
            }
        }
    }

    /** rsyslog sends one line per request, and waits for the response. */
    private void forward(Socket client, ElasticsearchNode node) {
        var line = new AtomicReference<String>();
        var response = new StringBuilder();
        try (client; var upstream = new Socket(node.url().getHost(), node.url().getPort())) {
            Thread.ofVirtual()
                    .start(() -> pump(client, upstream,
                            text -> LINE.matcher(text).results().forEach(found -> line.set(found.group()))));
            pump(upstream, client, text -> {
                var status = STATUS.matcher(text);
                if (status.find()) {
                    response.setLength(0);
                    if (status.group(1).equals("403")) {
                        forbidden.add(line.get());
                    }
                }
                String all = response.append(text).toString();
                var body = Json.tree(all.substring(Math.max(0, all.indexOf('{'))));
                if (body.path("result").asText().equals("created")) {
                    acknowledged.put(line.get() + " " + body.path("_id").asText(), node);
                }
            });
        } catch (IOException _) {
            // The cluster is down, and the client sees a closed connection.
        }
    }

    private static void pump(Socket from, Socket to, Consumer<String> listener) {
        byte[] buffer = new byte[8_192];
        try (to) {
            for (int read = from.getInputStream().read(buffer); read > 0; read = from.getInputStream().read(buffer)) {
                listener.accept(new String(buffer, 0, read, UTF_8));
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException _) {
            // A reset on one side closes the other one too.
        }
    }
}
