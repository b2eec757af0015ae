package io.evenkeel.drills;

import static io.evenkeel.core.drill.DrillRun.Status.ABORTED;
import static io.evenkeel.core.drill.DrillRun.Status.FAILED;
import static io.evenkeel.core.drill.DrillRun.Status.PASSED;
import static io.evenkeel.core.drill.DrillRun.Status.REFUSED;
import static io.evenkeel.drills.TestService.PRIMARY;
import static io.evenkeel.drills.TestService.STANDBY;
import static io.evenkeel.drills.TestService.node;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.drills.report.Report;
import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Drills of a node, with a real shell and a real client. The fault and its undo each add a line to a file. */
@Tag("slow")
class DrillRunnerIT {

    private static final String BEFORE_FAULT = "the clients are served";
    private static final String AFTER_FAULT = "the fault command has exited";

    private final TestService shop = new TestService();
    /** What happens when the drill prints the name of a stage. */
    private final Map<String, Runnable> events = new HashMap<>();
    private final List<Map<String, ?>> documents = new ArrayList<>();
    private HttpServer cluster;
    private Path commands;
    private String fault = "true";
    private String undo = "true";
    private BooleanSupplier stopped = () -> false;
    private Duration patience = Duration.ZERO;
    private volatile int clusterStatus = 200;

    @BeforeEach
    void startCluster(@TempDir Path directory) throws IOException {
        commands = Files.createFile(directory.resolve("commands"));
        cluster = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
        cluster.start();
        shop.url = URI.create("http://127.0.0.1:" + cluster.getAddress().getPort());
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestURI().getPath().endsWith("_doc")) {
                documents
                        .add(Map.of("_source", Json.tree(new String(exchange.getRequestBody().readAllBytes(), UTF_8))));
            }
            exchange.sendResponseHeaders(clusterStatus, 0);
            exchange.getResponseBody().write(Json.bytes(Map.of("hits", Map.of("hits", documents))));
        }
    }

    @AfterEach
    void stopCluster() {
        cluster.stop(0);
    }

    private Report run() throws InterruptedException {
        String note = " $NODE_NAME >>'" + commands + "'; ";
        var gates = shop.gates(
                new DrillFault.Shell(DrillRun.Scope.NODE, "echo fault" + note + fault, "echo undo" + note + undo));
        var allowed = (DrillGates.Clearance.Allowed) gates.check(Subject.parse("d1"), null);
        Consumer<String> out = line -> events.getOrDefault(line.replaceFirst("^ *[0-9.]+ s +", ""), () -> {}).run();
        return new DrillRunner(gates, allowed.target(), patience, out, () -> stopped.getAsBoolean()).run();
    }

    private void assertEnds(DrillRun.Status verdict, String reason) throws InterruptedException {
        var report = run();
        assertThat(String.join("\n", report.reasons())).contains(reason);
        assertThat(report.verdict()).as("%s", report.reasons()).isEqualTo(verdict);
    }

    private void assertUndone() {
        assertThat(commands).hasContent("fault d1\nundo d1");
        assertThat(stored().undo()).isNull();
    }

    private DrillRun stored() {
        return shop.log.view().drills().getFirst();
    }

    private void nodeFailsAndReturns() {
        events.put(AFTER_FAULT, () -> shop.set(node(PRIMARY, "d1"), NodeState.DOWN));
        events.put("detected", () -> shop.set(node(PRIMARY, "d1"), NodeState.UP));
    }

    @Test
    void aDrillThatPassesUndoesItsFaultOnce() throws Exception {
        shop.lasts = Optional.of(Duration.ZERO);
        nodeFailsAndReturns();

        assertEnds(PASSED, "");
        assertUndone();
    }

    @Test
    void thePlainClientIsRestartedAfterTheRecoveryAndItsWritesAreReadBack() throws Exception {
        shop.lasts = Optional.of(Duration.ZERO);
        nodeFailsAndReturns();

        var report = run();

        assertThat(report.course().timeline()).anyMatch(entry -> entry.text().startsWith("restarted: plain"));
        assertThat(report.clients().getFirst().writes().lost()).isZero();
    }

    @Test
    void beforeTheFaultADrillWaitsForRecentData() throws Exception {
        patience = Duration.ofMinutes(1);
        shop.lasts = Optional.of(Duration.ZERO);
        nodeFailsAndReturns();
        lagUntilTheThirdLook(new AtomicInteger());

        assertEnds(PASSED, "");
        assertUndone();
    }

    @Test
    void afterTheUndoADrillWaitsForRecentData() throws Exception {
        shop.lasts = Optional.of(Duration.ZERO);
        nodeFailsAndReturns();
        var looks = new AtomicInteger();
        events.put("the fault is undone", () -> lagUntilTheThirdLook(looks));

        assertEnds(PASSED, "");
        assertThat(looks).hasValueGreaterThanOrEqualTo(3);
    }

    private void lagUntilTheThirdLook(AtomicInteger looks) {
        stopped = () -> {
            int look = looks.incrementAndGet();
            if (look == 1) {
                shop.now = shop.now.plusSeconds(11);
            } else if (look == 3) {
                shop.pass(Duration.ZERO);
            }
            return false;
        };
    }

    static Stream<Arguments> aborts() {
        return Stream.of(abort("has set a hold", shop -> shop.hold("shop")),
                abort("a real failure has begun", shop -> shop.fire(AlertName.NODE_DOWN)),
                abort("is being moved", shop -> shop.runsOn(STANDBY, new ServicePhase.Stable())),
                abort("no recent data", shop -> shop.now = shop.now.plusSeconds(11)), abort("a bug", _ -> {
                    throw new IllegalStateException("a bug");
                }));
    }

    private static Arguments abort(String reason, Consumer<TestService> event) {
        return arguments(reason, event);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("aborts")
    void anAbortUndoesTheFault(String reason, Consumer<TestService> event) throws Exception {
        events.put(AFTER_FAULT, () -> event.accept(shop));

        assertEnds(ABORTED, reason);
        assertUndone();
        assertThat(stored().status()).isEqualTo(ABORTED);
    }

    @Test
    void aCommandThatFailsIsUndone() throws Exception {
        fault = "exit 3";

        assertEnds(FAILED, "exit code 3");
        assertUndone();
    }

    @Test
    void aCommandThatAPersonStopsIsUndone() throws Exception {
        fault = "sleep 600";
        stopped = () -> commands.toFile().length() > 0;

        assertEnds(ABORTED, "an operator has stopped");
        assertUndone();
    }

    @Test
    void aFailedRecoveryUndoesTheFault() throws Exception {
        nodeFailsAndReturns();

        assertEnds(FAILED, "the instance was replaced");
        assertUndone();
    }

    @Test
    void anOutageOfAClientUndoesTheFault() throws Exception {
        shop.abort = new Drill.Abort(shop.abort.after(), Duration.ZERO);
        events.put(AFTER_FAULT, () -> clusterStatus = 403);

        assertEnds(ABORTED, "was not served");
        assertUndone();
    }

    @Test
    void anInterruptOfTheThreadUndoesTheFault() {
        events.put(AFTER_FAULT, Thread.currentThread()::interrupt);

        assertThatThrownBy(this::run).isInstanceOf(InterruptedException.class);
        assertUndone();
    }

    @Test
    void theUndoDoesNotNeedKafka() throws Exception {
        events.put(AFTER_FAULT, () -> {
            shop.log.setReadable(false);
            shop.log.failWrites(new KafkaException("no broker"));
        });

        assertEnds(ABORTED, "no broker");
        assertThat(commands).hasContent("fault d1\nundo d1");
    }

    @Test
    void anUndoThatFailsStaysOpen() throws Exception {
        fault = "exit 3";
        undo = "exit 4";

        assertEnds(FAILED, "The fault is not undone");
        assertThat(stored().undo()).isEqualTo("stop");
    }

    @Test
    void aDrillThatAnotherProcessEndsDoesNotContinueAfterItsOwnUndo() throws Exception {
        shop.lasts = Optional.of(Duration.ZERO);
        nodeFailsAndReturns();
        events.put(AFTER_FAULT, () -> {
            shop.set(node(PRIMARY, "d1"), NodeState.DOWN);
            shop.log.store(stored().withUndo(null).withStatus(ABORTED));
        });

        assertEnds(ABORTED, "an operator has stopped");
        assertUndone();
    }

    @Test
    void noFaultIsCausedUnlessKafkaHasItsUndo() throws Exception {
        events.put(BEFORE_FAULT, () -> shop.log.failWrites(new KafkaException("no broker")));

        assertEnds(ABORTED, "no broker");
        assertThat(commands).content().doesNotContain("fault");
    }

    @Test
    void aNodeThatIsSuspectForOneProbeOnlyDelaysTheFault() throws Exception {
        assertOnlyDelaysTheFault(() -> shop.set(node(PRIMARY, "d2"), NodeState.SUSPECT),
                () -> shop.set(node(PRIMARY, "d2"), NodeState.UP));
    }

    @Test
    void aPauseOfThePipelineOnlyDelaysTheFault() throws Exception {
        assertOnlyDelaysTheFault(() -> shop.hasDecidedUpTo(shop.now.minusSeconds(11)),
                () -> shop.hasDecidedUpTo(shop.now));
    }

    private void assertOnlyDelaysTheFault(Runnable begin, Runnable end) throws InterruptedException {
        patience = Duration.ofMinutes(1);
        shop.lasts = Optional.of(Duration.ZERO);
        nodeFailsAndReturns();
        var reads = new AtomicInteger();
        events.put(BEFORE_FAULT, () -> {
            begin.run();
            stopped = () -> {
                if (reads.incrementAndGet() == 2) {
                    end.run();
                }
                return false;
            };
        });

        assertEnds(PASSED, "");
    }

    @Test
    void noFaultIsCausedIfTheGatesNoLongerPass() throws Exception {
        events.put(BEFORE_FAULT, () -> shop.hasLastCopiesOn("d1"));

        assertEnds(REFUSED, "could not afford to lose d1");
        assertThat(commands).isEmptyFile();
    }

    @Test
    void noFaultIsCausedAfterTheTimeLimit() throws Exception {
        shop.abort = new Drill.Abort(Duration.ZERO, shop.abort.outage());

        assertEnds(ABORTED, "has taken longer than");
        assertThat(commands).isEmptyFile();
    }
}
