package io.evenkeel.lab.command;

import io.evenkeel.cli.OutputOption;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Report;
import io.evenkeel.lab.bench.kafka.CompareBench;
import io.evenkeel.lab.bench.kafka.DetectionBench;
import io.evenkeel.lab.bench.kafka.FollowingBench;
import io.evenkeel.lab.bench.kafka.GrowthBench;
import io.evenkeel.lab.bench.kafka.IdleBench;
import io.evenkeel.lab.bench.kafka.InterfacesBench;
import io.evenkeel.lab.bench.kafka.LogsBench;
import io.evenkeel.lab.bench.kafka.ReplicationBench;
import io.evenkeel.lab.bench.kafka.TakeoverBench;
import io.evenkeel.lab.bench.kafka.TopologyBench;
import io.evenkeel.lab.bench.kafka.WritesBench;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "bench", header = "Benchmark Evenkeel on this host, and compare with the goals", description = """
        With --check, it fails if a result is wrong, or a figure is 1.5 times worse than documented.""", footer = """
        evenkeel bench detection --quick
        evenkeel bench writes --check""")
public final class BenchCommand implements Callable<Integer> {

    private static final List<Bench> BENCHES = List.of(new DetectionBench(), new TopologyBench(), new TakeoverBench(),
            new WritesBench(), new CompareBench(), new ReplicationBench(), new GrowthBench(), new LogsBench(),
            new FollowingBench(), new IdleBench("idle", 1, Duration.ofMinutes(10)),
            new IdleBench("services", 20, Duration.ofMinutes(2)), new InterfacesBench());

    @Spec
    private CommandSpec spec;
    @Parameters(paramLabel = "NAME", description = "what to measure: ${COMPLETION-CANDIDATES}",
            completionCandidates = Names.class)
    private String name = "";
    @Option(names = "--rounds", paramLabel = "N", defaultValue = "0",
            description = "number of measurements; default: depends on the bench")
    private int rounds;
    @Option(names = "--quick", description = "a short run that shows that the bench works, not how fast Evenkeel is")
    private boolean quick;
    @Option(names = "--check", description = "exit with 1 if a goal is missed")
    private boolean check;
    @Mixin
    private OutputOption output = new OutputOption();

    /** Names for the help. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return BENCHES.stream().map(Bench::name).iterator();
        }
    }

    @Override
    public Integer call() throws Exception {
        var bench = BENCHES.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "there is no bench '" + name
                        + "'. There are: " + BENCHES.stream().map(Bench::name).collect(Collectors.joining(", "))));
        var err = spec.commandLine().getErr();
        var options = new BenchOptions(rounds, quick, line -> {
            err.println(line);
            err.flush();
        }, OwnCommandLine.serverWords());
        var report = new Report(name, quick, bench.measure(options));
        var out = spec.commandLine().getOut();
        if (output.isJson()) {
            output.printJson(report.json());
        } else {
            report.lines().forEach(out::println);
        }
        out.flush();
        return check && !report.isReached() ? 1 : 0;
    }
}
