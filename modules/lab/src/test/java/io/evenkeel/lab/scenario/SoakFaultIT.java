package io.evenkeel.lab.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.operator.DurationLimits;
import io.evenkeel.drills.report.ClientFigures;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.command.OwnCommandLine;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.receiver.LabPager;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A long bad day, under load. Each round breaks a part of Elasticsearch and a part of the pipeline together, and then
 * lets the lab recover. {@code .ci/full soak} runs it. The seed repeats the faults, but not their exact timing.
 */
@Tag("long")
@Tag("soak")
final class SoakFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final Pattern LIVE_BYTES = Pattern.compile("Total +\\d+ +(\\d+)");

    private final Random random = new Random(Long.parseLong(System.getProperty("soak.seed")));
    private final Map<String, List<Long>> heaps = new TreeMap<>();
    @AutoClose
    private Lab lab;
    private Stage stage;

    @Test
    void noWriteIsLostNoActionIsWrongAndMemoryDoesNotGrow() throws Exception {
        var length = DurationLimits.of(System.getProperty("soak.for"));
        lab = TestLab.start(OwnCommandLine.words());
        stage = new Stage(lab, line -> System.out.println("soak: " + line));
        // In an empty index, the writes that one failover loses would be most of its documents. That pages.
        new ReplicationScenario(stage).fill(1_000);
        var begin = Instant.now();
        // The only broker stays down for up to 25 s, and then needs about as long to start.
        try (var products = new ProductClient(lab, LIMIT); var application = Applications.withQueue(lab.addresses())) {
            var writes = new SteadyWrites(products, 5);
            try (writes) {
                for (int round = 0; round < HeapGrowth.LEAST_ROUNDS
                        || Instant.now().isBefore(begin.plus(length)); round++) {
                    playRound(Instant.now().isAfter(begin.plus(length.dividedBy(2))));
                    stage.await("the application is served",
                            () -> application.whyNotServed(Duration.ofSeconds(2)).isEmpty(), LIMIT);
                    stage.print(ClientFigures.Reads.of(application.rounds()).toString());
                    for (var process : lab.processes().all()) {
                        heaps.computeIfAbsent(process.name(), _ -> new ArrayList<>()).add(liveHeap(process) >> 20);
                    }
                }
            }
            application.stop();
            writes.awaitApplied(stage);
            stage.await("the application finds each of its writes", application.readBack()::search, LIMIT);
        }
        heaps.forEach(this::checkMemory);
    }

    private void playRound(boolean isSecondHalf) throws InterruptedException {
        var cluster = SoakFault.ofElasticsearch(lab, random);
        var pipeline = SoakFault.ofPipeline(lab, random, isSecondHalf);
        var since = Instant.now();
        var items = new ItemClient(new OperatorScenarios(stage)::resolve);
        try (items) {
            stage.await("replicated items are written", () -> items.acknowledged() >= 20, LIMIT);
            stage.fault(cluster.name(), cluster.begin());
            Thread.sleep(random.nextLong(10_000));
            stage.act(pipeline.name(), pipeline.begin());
            Thread.sleep(random.nextLong(3_000, 25_000));
            stage.act("the pipeline returns", pipeline.end());
            awaitAction(cluster);
        }
        cluster.end().run();
        stage.act("traffic is on the primary", lab::switchBack);
        var replication = new ReplicationScenario(stage);
        replication.requireNoLoss(items, replication.recover().keySet());
        stage.act("the lab is restored", lab::restore);
        replication.awaitEqual(LabPlan.REPLICATED_INDEX);
        lab.awaitReadableStandby();

        var calls = lab.aws().journal().calls().stream().filter(call -> !call.time().isBefore(since)).toList();
        assertThat(calls).as("failovers after: %s", cluster.name())
                .filteredOn(TestLab::isFailover)
                .hasSize(cluster.needsFailover() ? 1 : 0);
        assertThat(calls).filteredOn(call -> call.action().equals("SetInstanceHealth"))
                .extracting(call -> call.parameters().get("InstanceId"))
                .as("replacements after: %s", cluster.name())
                .containsExactlyElementsOf(Stream.ofNullable(cluster.instance()).toList());
    }

    /** A fault lasts until Evenkeel has answered it. If it needs no answer, Evenkeel gets the time for a wrong one. */
    private void awaitAction(SoakFault fault) throws InterruptedException {
        if (fault.needsFailover()) {
            stage.await("traffic has moved", FailoverTransition.class, move -> move.isStableOn(LabPlan.STANDBY),
                    FailoverTransition::reason, LIMIT);
            stage.await("a person was paged", () -> stage.pages().stream().anyMatch(LabPager.Page::isUrgent), LIMIT);
        } else if (fault.instance() != null) {
            stage.await("the node is replaced", OperationProgress.class,
                    step -> step.subject().endsWith(fault.instance()) && step.status() == OperationProgress.Status.DONE,
                    OperationProgress::reason, LIMIT);
        } else {
            Thread.sleep(LabPlan.REPLACE_AFTER.multipliedBy(3));
        }
    }

    private void checkMemory(String process, List<Long> mebibytes) {
        stage.print("live heap of " + process + " after each round, in MiB: " + mebibytes);
        HeapGrowth.assertLevel(process, mebibytes);
    }

    /** The histogram collects the garbage first. */
    private static long liveHeap(ChildProcess process) throws IOException {
        var jcmd = new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd", Long.toString(process.pid()),
                "GC.class_histogram").redirectErrorStream(true).start();
        String output = new String(jcmd.getInputStream().readAllBytes(), UTF_8);
        var total = LIVE_BYTES.matcher(output);
        assertThat(total.find()).as("%s", output).isTrue();
        return Long.parseLong(total.group(1));
    }
}
