package io.evenkeel.cli.simulate;

import io.evenkeel.cli.OutputOption;
import io.evenkeel.simulator.SeedReport;
import io.evenkeel.simulator.Simulation;
import io.evenkeel.simulator.SimulationOptions;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(name = "simulate", header = "Test the rules against simulated failures",
        description = """
                Simulates hours in seconds and checks the safety rules after every event. Needs no Kafka. A seed that breaks a rule \
                is printed, and always gives the same history.""",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:every rule held", " 1:a rule was broken", " 2:wrong command line"}, footer = """
                evenkeel simulate --duration 2m
                evenkeel simulate --seeds 42 --threads 4 --reference
                evenkeel simulate --seed 9 --hours 6 --trace c8/data-3""")
public final class SimulateCommand implements Callable<Integer> {

    private static final int FAILURES_SHOWN = 3;
    private static final int MOST_THREADS = 256;
    /** Random seeds are short enough to type. */
    private static final long SEED_LIMIT = 1_000_000_000;

    @Spec
    private CommandSpec spec;
    @Option(names = "--seed", paramLabel = "SEED", description = "first seed; default: 0, with --duration a random one")
    private @Nullable Long seed;
    @Option(names = "--seeds", paramLabel = "N",
            description = "how many seeds; default: 10, with --seed 1, with --duration as many as there is time for")
    private @Nullable Integer seeds;
    @Option(names = "--hours", paramLabel = "H", defaultValue = "24",
            description = "simulated hours for each seed; default: ${DEFAULT-VALUE}")
    private double hours;
    @Option(names = "--clusters", paramLabel = "N", defaultValue = "" + SimulationOptions.CLUSTERS,
            description = "number of clusters, 2 to 1000; default: ${DEFAULT-VALUE}")
    private int clusters;
    @Option(names = "--lost", paramLabel = "SHARE", defaultValue = "" + SimulationOptions.LOST_PROBES,
            description = "share of probes that fail although the node is healthy; default: ${DEFAULT-VALUE}")
    private double lost;
    @Option(names = "--duration", paramLabel = "DURATION",
            description = "start no new seed after this time, such as 2m")
    private @Nullable Duration limit;
    @Option(names = "--threads", paramLabel = "N", defaultValue = "1",
            description = "seeds to run at the same time; default: ${DEFAULT-VALUE}")
    private int threads = 1;
    @Option(names = "--reference", description = "compare with plain thresholds, as Route 53 health checks use them")
    private boolean reference;
    @Option(names = "--trace", paramLabel = "TEXT",
            description = "with --seed: print the events that contain this text; an empty text prints all")
    private @Nullable String trace;
    @Mixin
    private OutputOption output = new OutputOption();

    @Override
    public Integer call() throws Exception {
        var options = options();
        var summary = new Summary();
        long began = System.nanoTime();
        long first = first();
        int most = mostSeeds();
        runAll(first, most, began, options, summary);
        var took = Duration.ofNanos(System.nanoTime() - began);
        var out = spec.commandLine().getOut();
        if (output.isJson()) {
            output.printJson(summary.json(options, first, took, reference));
        } else {
            summary.lines(options, first, took, reference).forEach(out::println);
        }
        out.flush();
        return summary.failures().isEmpty() ? 0 : 1;
    }

    /** Reports results in the order of seeds, no matter which is ready first. */
    private void runAll(long first, int most, long began, SimulationOptions options, Summary summary)
            throws InterruptedException, ExecutionException {
        try (var workers = Executors.newFixedThreadPool(threads)) {
            var running = new ArrayDeque<Future<SeedReport>>();
            int started = 0;
            while (true) {
                while (running.size() < threads && started < most && (started == 0 || !isOver(began))) {
                    long which = first + started++;
                    running.add(workers.submit(() -> run(which, options)));
                }
                var next = running.poll();
                if (next == null) {
                    return;
                }
                summary.add(next.get());
                print(next.get(), summary);
            }
        }
    }

    private SimulationOptions options() {
        if (threads < 1 || threads > MOST_THREADS) {
            throw new ParameterException(spec.commandLine(),
                    "--threads must be 1 to " + MOST_THREADS + ", was " + threads);
        }
        if (trace != null && (seed == null || seeds != null || limit != null)) {
            throw new ParameterException(spec.commandLine(), "--trace needs --seed, and no --seeds or --duration");
        }
        if (seeds != null && seeds < 1) {
            throw new ParameterException(spec.commandLine(), "--seeds must be 1 or more, was " + seeds);
        }
        try {
            return new SimulationOptions(clusters, hours, lost);
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
        }
    }

    private long first() {
        if (seed != null) {
            return seed;
        }
        return limit == null ? 0 : ThreadLocalRandom.current().nextLong(SEED_LIMIT);
    }

    private boolean isOver(long began) {
        return limit != null && System.nanoTime() - began > limit.toNanos();
    }

    private SeedReport run(long which, SimulationOptions options) {
        String wanted = trace;
        if (wanted == null) {
            return Simulation.run(which, options);
        }
        var err = spec.commandLine().getErr();
        return Simulation.run(which, options, line -> {
            if (line.contains(wanted)) {
                err.println(line);
            }
        });
    }

    private void print(SeedReport report, Summary summary) {
        PrintWriter err = spec.commandLine().getErr();
        if (report.failure().isPresent() && summary.failures().size() <= FAILURES_SHOWN) {
            report.failureLines().forEach(err::println);
        }
        long falseDowns = report.counted().falseDowns();
        err.printf("seed %d: %.0f cluster-hours, %d events, hash %016x, %s%s%n", report.seed(), report.clusterHours(),
                report.events(), report.hash(), report.failure().isPresent() ? "BROKEN" : "ok",
                falseDowns == 0 ? "" : ", " + falseDowns + " false DOWN");
        err.flush();
    }

    private int mostSeeds() {
        if (seeds != null) {
            return seeds;
        }
        if (limit != null) {
            return Integer.MAX_VALUE;
        }
        return seed == null ? 10 : 1;
    }
}
