package io.evenkeel.lab.scenario;

import io.evenkeel.cli.TextTable;
import io.evenkeel.client.KafkaService;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.ServiceAccess;
import io.evenkeel.drills.load.WriteKind;
import io.evenkeel.drills.report.ClientFigures;
import io.evenkeel.drills.stage.StageRunner;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.LabAddresses;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Three applications that search and write during a failover. One has the official client and the service's name. Two
 * have Evenkeel's Java client: one writes directly, and one queues its writes.
 */
public final class Applications implements AutoCloseable {

    /** The first calls are slow, and so is the first replication. That would exaggerate the loss of direct writes. */
    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final Duration WITHIN = Duration.ofMinutes(2);

    private final Stage stage;
    private final String index;
    private final Duration within;
    /** These waits are not stages of the scenario, so they print nothing. */
    private final StageRunner quietly = new StageRunner(_ -> {}, Duration.ofMillis(200), () -> {});
    private final DrillClient plain;
    private final DrillClient direct;
    private final DrillClient queued;
    /** Before this time, a busy host can stall both new clusters at once, which no client can hide. */
    private Instant warmedUpAt = Instant.MIN;

    /** @param kind of the direct writes */
    Applications(Stage stage, WriteKind kind) {
        index = kind == WriteKind.EXTERNAL ? Indices.ORDERS_INDEX : Indices.DRILL_INDEX;
        this.stage = stage;
        var lab = stage.lab();
        within = lab.pace().scale(WITHIN);
        lab.awaitReadableStandby();
        var access = access(lab.addresses());
        var url = lab.addresses().serviceUrl();
        long run = System.currentTimeMillis();
        plain = new DrillClient(new DrillClient.Plan("plain", url, false, kind, index, false), access, "plain" + run);
        direct = new DrillClient(new DrillClient.Plan("Evenkeel's", url, true, kind, index, true), access,
                "direct" + run);
        queued = withQueue(lab.addresses());
    }

    private List<DrillClient> all() {
        return List.of(plain, direct, queued);
    }

    /** Starts the application that queues its writes. */
    static DrillClient withQueue(LabAddresses lab) {
        return new DrillClient(new DrillClient.Plan("Evenkeel's", lab.serviceUrl(), true, WriteKind.QUEUED,
                Indices.QUEUED_DRILL_INDEX, true), access(lab), "queued" + System.currentTimeMillis());
    }

    static ServiceAccess access(LabAddresses lab) {
        return access(lab, lab.dns());
    }

    /** @param resolver the name server, as {@code host:port} */
    public static ServiceAccess access(LabAddresses lab, String resolver) {
        return new ServiceAccess(
                new ServiceAccess.ClusterUrl(LabPlan.PRIMARY.value(), lab.primaryEndpoint(), NodeCredentials.tls()),
                new ServiceAccess.ClusterUrl(LabPlan.STANDBY.value(), URI.create(lab.standbyUrls().getFirst()),
                        NodeCredentials.tls()),
                resolver, () -> Optional.of(NodeCredentials.HEADER),
                new KafkaService(LabPlan.SERVICE.value(), Map.of("bootstrap.servers", lab.bootstrapServers())),
                Indices.TIME_FIELD, Optional.empty());
    }

    /** Waits until the active cluster serves all, and the standby has their first writes. That ends the warm-up. */
    void awaitServed() throws InterruptedException {
        awaitServed(all());
        long written = countDocuments(stage.lab().primaryUrl());
        quietly.await("the standby has the first " + written + " writes",
                () -> countDocuments(stage.lab().standby().url()) >= written, within);
        warmedUpAt = Instant.now();
    }

    private long countDocuments(URI cluster) {
        return Json.tree(Indices.call(cluster, "GET", "/" + index + "/_count", "")).required("count").asLong();
    }

    private void awaitServed(List<DrillClient> clients) throws InterruptedException {
        quietly.awaitNone("the applications are served",
                () -> clients.stream().flatMap(client -> client.whyNotServed(WARM_UP).stream()).findFirst(), within);
    }

    /** Stops them, looks for each acknowledged write in the standby, and reports what they saw. */
    void judge() throws InterruptedException {
        // Without resets, the plain client never leaves a cluster that hangs. It needs new connections to read its
        // writes back.
        awaitServed(List.of(direct, queued));
        all().reversed().forEach(DrillClient::stop);
        plain.restart();
        Indices.call(stage.lab().standby().url(), "POST", "/" + index + "/_refresh", "");
        readBack(plain, Duration.ZERO);
        readBack(direct, Duration.ZERO);
        readBack(queued, within.dividedBy(2));
        var failures = Stream.of(direct, queued)
                .flatMap(client -> client.describeLastFailedSearch().stream())
                .map("Last failed search of Evenkeel's client, at "::concat);
        stage.summarize(Stream.concat(table().stream(), failures).toList());
        stage.require("no search of Evenkeel's client failed after the warm-up",
                () -> Stream.of(direct, queued)
                        .flatMap(client -> client.rounds().stream())
                        .noneMatch(round -> round.endedAt().isAfter(warmedUpAt) && round.answer().isEmpty()));
        stage.require("no queued write failed or was lost",
                () -> queued.writes().failed() == 0 && Objects.equals(queued.writes().lost(), 0));
    }

    /** @param patience for writes that may still be on their way */
    private void readBack(DrillClient client, Duration patience) throws InterruptedException {
        var readBack = client.readBack();
        var givenUpAt = Instant.now().plus(patience);
        quietly.await("the writes of the " + client.plan().name() + " client are read back",
                () -> (readBack.search() || Instant.now().isAfter(givenUpAt)) && readBack.finish(), within);
    }

    private List<String> table() {
        var table = new TextTable("CLIENT", "SEARCHES", "FAILED", "FELL BACK", "LONGEST PAUSE", "WRITES OK",
                "WRITES FAILED", "LOST");
        for (var client : all()) {
            var reads = ClientFigures.Reads.of(client.rounds());
            var writes = client.writes();
            String name = client.plan().name() + (client.equals(queued) ? ", queued" : "");
            table.row(name, Integer.toString(reads.total()), Integer.toString(reads.failed()),
                    Integer.toString(reads.fallback()), ReportTimes.seconds(reads.longestPause()),
                    Integer.toString(writes.acknowledged()), Integer.toString(writes.failed()), writes.describeLost());
        }
        var text = new StringWriter();
        text.write("Three applications each sent five searches and five writes per second:\n");
        table.print(new PrintWriter(text));
        text.write("LOST writes were acknowledged, but not yet replicated. Only queued writes must all arrive.\n");
        text.write("The lab's timers are short. With the defaults, a failover takes about two minutes.\n");
        if (plain.rounds().getLast().answer().isEmpty()) {
            text.write("The plain client was still failing when the scenario ended.\n");
        }
        return text.toString().lines().toList();
    }

    @Override
    public void close() {
        all().forEach(DrillClient::close);
    }
}
