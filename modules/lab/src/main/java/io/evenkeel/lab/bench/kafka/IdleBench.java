package io.evenkeel.lab.bench.kafka;

import io.evenkeel.admin.FleetView;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.lab.StandaloneInstallation;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.lab.bench.Rounds;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures what an idle {@code evenkeel standalone} costs, how long {@code evenkeel status} takes, and how far DECISION
 * is behind its input. It then kills the primary, and measures the time from the deciding probe result to the first
 * call that changes Route 53, so that a cheaper idle cannot hide a slower reaction.
 *
 * <p>
 * Probes keep their defaults.
 *
 * @param services how many services the two clusters have, each with one replicated index
 * @param warmUp the time from the start of the process to the measurement, in which the JVM compiles its code
 */
public record IdleBench(String name, int services, Duration warmUp) implements Bench {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final Duration QUICK_WINDOW = Duration.ofSeconds(5);
    private static final Duration SAMPLE_EVERY = Duration.ofMillis(730);
    private static final ClusterId PRIMARY = new ClusterId("primary");

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        options.log("starting two clusters");
        try (var installation = new StandaloneInstallation()) {
            for (int service = 1; service <= services; service++) {
                installation.addService("shop-" + service, "products-" + service, "products-" + service);
            }
            var commands = new StandaloneCommands(installation);
            var process = commands.start();
            var warm = Instant.now().plus(options.quick() ? Duration.ZERO : warmUp);
            commands.arm();
            options.log("waiting until " + warm.truncatedTo(ChronoUnit.SECONDS) + ", for process " + process.pid());
            Thread.sleep(Duration.between(Instant.now(), warm));

            var figures = new ArrayList<>(measureCost(process, options.quick() ? QUICK_WINDOW : WINDOW));
            figures.add(measureStatus(commands, options.roundsOr(7, 1)));
            try (var session = installation.openSession()) {
                figures.addAll(measureLag(session.fleet(), options.roundsOr(40, 3)));
                figures.add(measureReaction(installation, session.fleet()));
            }
            return figures;
        }
    }

    private List<Figure> measureCost(ChildProcess process, Duration window) throws Exception {
        var cpu = cpu(process);
        long written = procValue(process, "io", "write_bytes");
        Thread.sleep(window);
        double seconds = window.toSeconds();
        double bytesPerSecond = (procValue(process, "io", "write_bytes") - written) / seconds;
        return List.of(Figure.of("CPU", "cores", cpu(process).minus(cpu).toMillis() / 1e3 / seconds, goal(0.11, 0.43)),
                Figure.of("disk writes", "GB/day", bytesPerSecond * Duration.ofDays(1).toSeconds() / 1e9, goal(16, 18)),
                Figure.of("resident memory", "MiB", procValue(process, "status", "VmRSS") / 1024.0),
                Figure.of("threads", "threads", (double) procValue(process, "status", "Threads")));
    }

    /** Chooses one of the two figures in docs/reference/performance.md. */
    private Goal goal(double withOneService, double withTwenty) {
        return Goal.keepLow(services == 1 ? withOneService : withTwenty);
    }

    private static Duration cpu(ChildProcess process) {
        return ProcessHandle.of(process.pid()).orElseThrow().info().totalCpuDuration().orElseThrow();
    }

    /** Reads a line such as {@code VmRSS: 1024 kB} from a file of the process in {@code /proc}. */
    private static long procValue(ChildProcess process, String file, String key) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), file))) {
            if (line.startsWith(key + ":")) {
                return Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        throw new IOException("/proc/" + process.pid() + "/" + file + " has no " + key);
    }

    private Figure measureStatus(StandaloneCommands commands, int rounds) {
        var seconds = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            long began = System.nanoTime();
            commands.launch("status").onExit().join();
            seconds.add((System.nanoTime() - began) / 1e9);
        }
        return Figure.of("evenkeel status, p50, n = " + rounds, "s", Rounds.median(seconds), goal(1.6, 3.1));
    }

    /** Samples how much older than the newest input the last input is that DECISION has committed. */
    private static List<Figure> measureLag(FleetView fleet, int rounds) throws Exception {
        var millis = new ArrayList<Double>();
        for (int round = 0; round < rounds; round++) {
            Thread.sleep(SAMPLE_EVERY);
            var newest = fleet.newestInputAt().orElseThrow();
            millis.add((double) Math.max(0, Duration.between(fleet.decision().asOf(), newest).toMillis()));
        }
        return List.of(
                Figure.of("DECISION behind its newest input, p50, n = " + rounds, "ms", Rounds.median(millis),
                        Goal.keepLow(1_000)),
                Figure.of("DECISION behind its newest input, max", "ms", Rounds.quantile(millis, 1)));
    }

    /** A cluster is FAILED since the append time of the probe result that decided it. */
    private static Figure measureReaction(StandaloneInstallation installation, FleetView fleet) throws Exception {
        var journal = installation.aws().journal();
        installation.primary().kill9();
        Traffic.await(LIMIT, "the call to Route 53", () -> !journal.calls("UpdateHealthCheck").isEmpty());
        var failedAt = fleet.cluster(PRIMARY).orElseThrow().since();
        var calledAt = journal.calls("UpdateHealthCheck").getFirst().time();
        return Figure.of("deciding probe result to the call to Route 53", "ms",
                (double) Duration.between(failedAt, calledAt).toMillis());
    }
}
