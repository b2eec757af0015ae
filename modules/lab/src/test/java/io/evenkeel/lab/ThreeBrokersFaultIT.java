package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.events.Topics;
import io.evenkeel.testkit.aws.CallJournal;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.Firewall;
import io.evenkeel.testkit.receiver.LabPager;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/**
 * The primary dies while Evenkeel loses parts of itself. Each case prints its times. It fails only at twice the aims,
 * because nine JVMs share the cores of a test machine. {@code -Dcases=REGEX} chooses cases.
 */
@Tag("slow")
final class ThreeBrokersFaultIT {

    private static final Duration PAGE_AIM = Duration.ofSeconds(45);
    private static final Duration MOVE_AIM = Deployment.FAIL_OVER_AFTER.plusSeconds(45);

    private enum Loss {
        KILLED, FROZEN, CUT_OFF
    }

    /** From the death of the primary. */
    private record Times(Duration page, Duration move) {

        @Override
        public String toString() {
            return "page %3d s, Route 53 %3d s".formatted(page.toSeconds(), move.toSeconds());
        }
    }

    @TempDir
    static Path directory;
    private static Deployment lab;
    private static Subscriber subscriber;
    private static @Nullable Times undisturbed;
    private static int deaths;

    @BeforeAll
    static void start() throws IOException {
        lab = new Deployment(directory.resolve("three-brokers"));
        lab.startMissing();
        lab.awaitSuccess("arm * --reason new-topics");
        subscriber = new Subscriber(lab.kafka.bootstrapServers(), new Topics().clusterTransitions().name());
    }

    @AfterAll
    static void stop() {
        subscriber.close();
        lab.close();
    }

    @TestFactory
    @Tag("long")
    @Tag("three-brokers")
    @Tag("on-kafka-3-9")
    Stream<DynamicTest> theFirstZoneOrTheRegistryIsLost() {
        var cases = zoneLosses(0);
        cases.put("doctor", _ -> doctorAcceptsTheBrokers());
        cases.put("start without the registry", ThreeBrokersFaultIT::processesStartWithoutTheRegistry);
        return toTests(cases);
    }

    @TestFactory
    @Tag("long")
    @Tag("three-brokers-more")
    Stream<DynamicTest> anotherZoneIsLostOrKafkaIsDisturbed() {
        var cases = zoneLosses(1, 2);
        cases.put("rolling restart", ThreeBrokersFaultIT::aRollingRestartPagesNobody);
        cases.put("slow commits", ThreeBrokersFaultIT::slowCommitsDelayThePipelineAndLoseNoTransaction);
        cases.put("other DNS settings", _ -> processesWithDifferentDnsSettingsAreNotBothReady());
        cases.put("cloudwatch-alarm, zone 1 FROZEN", ThreeBrokersFaultIT::theMetricMovesTraffic);
        return toTests(cases);
    }

    /** Begins with the undisturbed cases, which are the reference for the others. */
    private static Map<String, ThrowingConsumer<String>> zoneLosses(int... zones) {
        var cases = new LinkedHashMap<String, ThrowingConsumer<String>>();
        cases.put("nothing is lost", name -> undisturbed = failOver(name, () -> {}));
        cases.put("a healthy day", _ -> aHealthyDayIsQuiet());
        for (int zone : zones) {
            for (var loss : Loss.values()) {
                cases.put("zone " + (zone + 1) + " " + loss, name -> failOver(name, lose(zone, loss)));
            }
        }
        return cases;
    }

    private static Stream<DynamicTest> toTests(Map<String, ThrowingConsumer<String>> cases) {
        cases.put("subscriber", _ -> theSubscriberHasSeenEachChangeOnce());
        return cases.entrySet()
                .stream()
                .filter(each -> each.getKey().matches(System.getProperty("cases", ".*")))
                .map(each -> DynamicTest.dynamicTest(each.getKey(), () -> {
                    lab.awaitReady("direct");
                    each.getValue().accept(each.getKey());
                }));
    }

    /** Loses a broker, an agent, the oldest {@code run} and the registry. Closing the result repairs them. */
    private static AutoCloseable lose(int zone, Loss loss) {
        var broker = lab.kafka.brokers().get(zone);
        var run = lab.runs.getFirst();
        var others = List.of(run.process(), lab.agents.get(zone));
        if (loss == Loss.KILLED) {
            others.forEach(ChildProcess::kill9);
            broker.kill9();
            lab.registry.stop();
            return lab.registry::start;
        }
        var firewall = loss == Loss.CUT_OFF
                ? Optional.of(Firewall.drop(lab.processes, "127.0.0.1", broker.ports()))
                : Optional.<ChildProcess>empty();
        broker.pause();
        others.forEach(ChildProcess::pause);
        lab.registryHangs.set(true);
        return () -> {
            firewall.ifPresent(ChildProcess::kill9Group);
            lab.registryHangs.set(false);
            broker.resume();
            others.forEach(ChildProcess::resume);
            lab.runs.add(lab.runs.removeFirst());
        };
    }

    /** One broker at a time stands still. Each write of a commit needs all three, so a commit takes seconds. */
    private static AutoCloseable starveBrokers() {
        var starving = new AtomicBoolean(true);
        var thread = Thread.ofPlatform().start(() -> {
            while (starving.get()) {
                for (var broker : lab.kafka.brokers()) {
                    broker.pause();
                    LockSupport.parkNanos(Duration.ofMillis(150).toNanos());
                    broker.resume();
                }
            }
        });

        return () -> {
            starving.set(false);
            thread.join();
        };
    }

    private static Times failOver(String name, AutoCloseable fault) throws Exception {
        var diedAt = Instant.now();
        try (fault) {
            lab.directPrimary.close();
            deaths++;
            var moved = awaitTime(diedAt,
                    () -> lab.aws.journal().calls("UpdateHealthCheck").stream().map(CallJournal.Call::time));
            return report(name, diedAt, new Times(awaitPage(diedAt, "direct-primary"), moved));
        } finally {
            lab.directPrimary.revive();
            lab.startMissing();
            lab.kafka.rebalance();
            lab.awaitSuccess("switch direct --to direct-primary --yes --reason test");
        }
    }

    private static Duration awaitPage(Instant since, String cluster) {
        return awaitTime(since,
                () -> pages(since).filter(page -> reportsFailure(page, cluster)).map(LabPager.Page::receivedAt));
    }

    private static boolean reportsFailure(LabPager.Page page, String cluster) {
        var mostUrgent = page.payload().at("/custom_details/alerts/0");
        return mostUrgent.at("/labels/name").asText().equals(AlertName.CLUSTER_FAILED.label())
                && mostUrgent.at("/labels/cluster").asText().equals(cluster);
    }

    private static Stream<LabPager.Page> pages(Instant since) {
        return lab.receiver.pager()
                .pages()
                .stream()
                .filter(page -> page.receivedAt().isAfter(since)
                        && page.payload().path("severity").asText().equals("critical"));
    }

    private static Duration awaitTime(Instant since, Supplier<Stream<Instant>> events) {
        return Duration.between(since,
                await().atMost(Deployment.LIMIT)
                        .pollInterval(Duration.ofMillis(500))
                        .until(() -> events.get().filter(since::isBefore).findFirst(), Optional::isPresent)
                        .orElseThrow());
    }

    private static Times report(String name, Instant diedAt, Times times) {
        boolean misses = times.page().compareTo(PAGE_AIM) > 0 || times.move().compareTo(MOVE_AIM) > 0;
        System.out.printf("times: %-32s %s%s%s%n", name, times,
                undisturbed == null ? "" : "; without the loss: " + undisturbed, misses ? "; MISSES ITS AIM" : "");
        pages(diedAt).forEach(
                page -> System.out.printf("died at %s, page at %s: %s%n", diedAt, page.receivedAt(), page.summary()));
        assertThat(times.page()).isLessThan(PAGE_AIM.multipliedBy(2));
        assertThat(times.move()).isBetween(Deployment.FAIL_OVER_AFTER, MOVE_AIM.multipliedBy(2));
        return times;
    }

    private static void doctorAcceptsTheBrokers() throws Exception {
        // The check of Route 53 must not call the real AWS.
        System.setProperty("aws.endpointUrl", lab.aws.uri().toString());
        try {
            var report = lab.call("doctor --timeout 1m --output json").json();
            for (String group : List.of("kafka", "pipeline", "vantages")) {
                assertThat(report.path(group).findValuesAsText("level")).as("%s in %s", group, report)
                        .containsOnly("OK");
            }
        } finally {
            System.clearProperty("aws.endpointUrl");
        }
    }

    private static void aHealthyDayIsQuiet() throws Exception {
        var run = lab.runs.getFirst();
        Callable<Long> noise = () -> countLines(List.of(run.process(), lab.agents.getFirst()),
                "Kafka version:|Kafka ACLs were checked");
        long before = noise.call();

        assertThat(before).as("new clients and checks of ACLs").isPositive();
        await().during(Duration.ofSeconds(35))
                .atMost(Duration.ofSeconds(45))
                .pollInterval(Duration.ofSeconds(5))
                .until(noise, count -> count == before);
        assertThat(run.read("/metrics")).contains("evenkeel_service_can_fail_over{service=\"direct\"} 1",
                "evenkeel_service_can_fall_back{service=\"direct\"} 0",
                "evenkeel_cluster_state{cluster=\"direct-primary\",state=\"HEALTHY\"} 1",
                "evenkeel_service_active{cluster=\"direct-primary\",service=\"direct\",side=\"primary\"} 1");
    }

    /**
     * The test ends the fault after the page, because the gate input-lag blocks a failover while commits are slow.
     */
    private static void slowCommitsDelayThePipelineAndLoseNoTransaction(String name) throws Exception {
        long aborted = countAborts();
        var starved = starveBrokers();
        var diedAt = Instant.now().plusSeconds(45);
        try (var thread = Executors.newSingleThreadExecutor()) {
            var untilThePage = thread.submit(() -> {
                try (starved) {
                    awaitPage(diedAt, "direct-primary");
                    return countAborts();
                }
            });
            await().atMost(Deployment.LIMIT).until(() -> Instant.now().isAfter(diedAt));
            failOver(name + ", until the page", () -> assertThat(untilThePage.get()).isEqualTo(aborted));
        }
    }

    private static long countAborts() throws IOException {
        return countLines(lab.runs.stream().map(Deployment.Run::process).toList(), "the thread is being fenced");
    }

    private static long countLines(List<ChildProcess> processes, String pattern) throws IOException {
        long lines = 0;
        for (var process : processes) {
            lines += Pattern.compile(pattern).matcher(Files.readString(process.log())).results().count();
        }
        return lines;
    }

    private static void aRollingRestartPagesNobody(String name) throws Exception {
        var began = Instant.now();
        // Without this pause, HEALTH can stay behind for a minute, which is a reason to page.
        lab.kafka.restart(() -> lab.awaitReady("direct"));
        assertThat(pages(began)).isEmpty();

        try (var thread = Executors.newSingleThreadExecutor()) {
            failOver(name, thread.submit(() -> {
                lab.kafka.restart();
                return "done";
            })::get);
        }
    }

    private static void processesStartWithoutTheRegistry(String name) throws Exception {
        lab.registry.stop();
        lab.runs.forEach(run -> run.process().kill9());
        lab.agents.forEach(ChildProcess::kill9);
        lab.startMissing();
        lab.awaitReady("direct");
        await().atMost(Deployment.LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(
                        lab.call("status --output json").json().path("alerts").findValuesAsText("incident"))
                        .anyMatch(incident -> incident.startsWith(AlertName.REGISTRY_DOWN.label() + "/")));

        failOver(name, lab.registry::start);
    }

    private static void processesWithDifferentDnsSettingsAreNotBothReady() throws Exception {
        var stale = lab.startRun(Files.writeString(directory.resolve("stale.yaml"), Files.readString(lab.config)
                .replaceFirst("healthCheckId: [^,]+", "healthCheckId: " + UUID.randomUUID())));
        try {
            await().atMost(Deployment.LIMIT).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
                assertThat(lab.runs.getFirst().read("/ready")).contains("the dns of direct");
                var check = lab.call("status --failover direct");
                assertThat(check.exitCode()).isNotZero();
                assertThat(check.toString()).contains("differs from the policy in force");
            });
        } finally {
            stale.process().stop(Duration.ofSeconds(40));
            lab.awaitSuccess("config publish");
        }
    }

    private static void theMetricMovesTraffic(String name) throws Exception {
        var began = Instant.now();
        awaitTime(began, () -> published(1));
        lab.awaitReady("shop");
        try (var _ = lose(0, Loss.FROZEN)) {
            var diedAt = Instant.now();
            lab.searchPrimary.close();
            var moved = awaitTime(diedAt, () -> published(0));
            report(name, diedAt, new Times(awaitPage(diedAt, "primary"), moved));
            await().atMost(Deployment.LIMIT)
                    .until(() -> new LabResolver(lab.dns.address()).resolve(LabPlan.DNS_NAME),
                            List.of(InetAddress.ofLiteral(LabPlan.standbyHost()))::equals);
        }
    }

    private static Stream<Instant> published(double value) {
        return lab.aws.journal()
                .calls("PutMetricData")
                .stream()
                .filter(call -> "UsePrimary".equals(call.parameters().get("MetricData.1.MetricName"))
                        && Double.parseDouble(call.parameters().getOrDefault("MetricData.1.Value", "NaN")) == value)
                .map(CallJournal.Call::time);
    }

    private static void theSubscriberHasSeenEachChangeOnce() {
        await().atMost(Deployment.LIMIT).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> {
            var changes = subscriber.read("direct-primary", lab.registry.url());
            assertThat(changes).filteredOn(change -> change.get("to").toString().equals("FAILED")
                    && !change.get("from").toString().equals("FAILED")).hasSize(deaths);
            for (int i = 1; i < changes.size(); i++) {
                assertThat(changes.get(i).get("previousVersion")).isEqualTo(changes.get(i - 1).get("version"));
            }
        });
    }
}
