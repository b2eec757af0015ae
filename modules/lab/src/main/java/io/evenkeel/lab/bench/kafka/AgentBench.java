package io.evenkeel.lab.bench.kafka;

import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.lab.bench.Bench;
import io.evenkeel.lab.bench.BenchOptions;
import io.evenkeel.lab.bench.Figure;
import io.evenkeel.lab.bench.Goal;
import io.evenkeel.lab.bench.Rounds;
import io.evenkeel.lab.bench.node.FarmTls;
import io.evenkeel.testkit.process.ChildProcess;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Measures one {@code evenkeel agent} with many targets: CPU for each probe, lateness, false failures and memory. The
 * reference is blackbox_exporter with as many targets and the same interval. Rounds alternate. Prometheus is paused
 * while the agent is measured.
 */
public final class AgentBench implements Bench {

    private static final double BASELINE_MIB = 220;
    /** The goal for memory applies up to this number of targets. */
    private static final int SMALL = 1_000;

    /** With more targets, blackbox_exporter alone needs more than two cores. */
    private static final int MOST_BESIDE = 5_000;

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** The first probes of 20,000 https targets take 200 s. */
    private static final Duration START = Duration.ofMinutes(6);
    /** Rarely, since each scrape costs the agent CPU. */
    private static final Duration SAMPLE = Duration.ofMillis(2_500);

    private final List<Double> agentMicros = new ArrayList<>();
    private final List<Double> blackboxMicros = new ArrayList<>();
    private final List<Double> bothMicros = new ArrayList<>();
    private final List<Double> lateness = new ArrayList<>();
    /** Failed probes by reason. All are false, since no node fails. */
    private final Map<String, Integer> failures = new ConcurrentSkipListMap<>();
    private double skipped;
    private double memory;

    @Override
    public String name() {
        return "agent";
    }

    @Override
    public List<Figure> measure(BenchOptions options) throws Exception {
        int rounds = options.roundsOr(5, 1);
        int targets = options.targetsOr(2_000, 200);
        var missing = targets > MOST_BESIDE
                ? Optional.of("no reference beside more than %,d targets".formatted(MOST_BESIDE))
                : Prometheus.missing();
        missing.ifPresent(options::log);
        try (var world = KafkaWorld.start(options);
                var http = HttpClient.newHttpClient();
                var _ = world.read(KafkaWorld.TOPICS.probeResults(), this::count)) {
            options.log("%,d targets%s, an agent%s".formatted(targets, options.tls() ? " over https" : "",
                    missing.isEmpty() ? ", Prometheus" : ""));
            var tls = options.tls()
                    ? Optional.of(FarmTls.make(world.folder().resolve("tls"), targets))
                    : Optional.<FarmTls>empty();
            var farm = NodeFarms.start(world, "farm", targets, tls);
            var agent = WatchingAgent.start(world, http, farm, INTERVAL, TIMEOUT);
            var reference = missing.isEmpty()
                    ? Optional.of(Reference.start(world, NodeFarms.start(world, "farm-of-reference", targets, tls)))
                    : Optional.<Reference>empty();
            Traffic.await(START, "two probes of each target", () -> agent.counted("probes") >= 2L * targets);
            for (int round = 0; round < rounds; round++) {
                agent(agent);
                String beside = "";
                if (reference.isPresent()) {
                    reference.get().measure(INTERVAL, blackboxMicros, bothMicros);
                    beside = ", blackbox_exporter %.0f us".formatted(blackboxMicros.getLast());
                }
                options.log("  round %d: %.0f us of CPU for each probe%s".formatted(round + 1, agentMicros.getLast(),
                        beside));
            }
            memory = ProcessUse.residentMebibytes(agent.process());
            missing.ifPresent(options::log);
            failures.forEach((reason, count) -> options.log("  %,d false failures: %s".formatted(count, reason)));
            return figures(targets, options.tls(), missing.isEmpty());
        }
    }

    private void count(TopicReader.Entry<Object> entry) {
        if (entry.value() instanceof NodeProbed probed && probed.outcome() instanceof Outcome.Failure(var reason, _)) {
            failures.merge(reason + (probed.source().doubt().isEmpty() ? "" : ", doubted"), 1, Integer::sum);
        }
    }

    private void agent(WatchingAgent agent) throws Exception {
        double probes = agent.counted("probes");
        double skippedBefore = agent.counted("skipped");
        var cpu = ProcessUse.cpu(agent.process());
        long end = System.nanoTime() + INTERVAL.multipliedBy(2).toNanos();
        while (System.nanoTime() < end) {
            Thread.sleep(SAMPLE);
            lateness.add(agent.latenessMillis());
        }
        double made = agent.counted("probes") - probes;
        agentMicros.add(ProcessUse.cpu(agent.process()).minus(cpu).toNanos() / 1e3 / made);
        skipped += agent.counted("skipped") - skippedBefore;
    }

    private List<Figure> figures(int targets, boolean tls, boolean beside) {
        String what = "CPU for each probe, %,d targets at 10 s, %swith Kafka".formatted(targets, tls ? "https, " : "");
        double micros = Rounds.median(agentMicros);
        var figures = new ArrayList<Figure>();
        if (beside) {
            figures.add(Figure.beside(what, "us", micros, Rounds.median(blackboxMicros)));
            figures.add(Figure.beside("  the same beside Prometheus with blackbox_exporter", "us", micros,
                    Rounds.median(bothMicros)));
        } else {
            figures.add(Figure.of(what, "us", micros));
        }
        figures.add(Figure.of("lateness p99 of 1,024 probes, median", "ms", Rounds.median(lateness)));
        figures.add(Figure.of("lateness p99 of 1,024 probes, worst", "ms", Rounds.quantile(lateness, 1)));
        figures.add(Figure.of("false failures, from the first probe on", "probes",
                failures.values().stream().mapToInt(Integer::intValue).sum(), Goal.atMost(0)));
        figures.add(Figure.of("skipped probes", "probes", skipped, Goal.atMost(0)));
        figures.add(new Figure("resident memory of the agent", "MiB", memory, OptionalDouble.empty(),
                targets <= SMALL ? List.of(Goal.keepLow(BASELINE_MIB)) : List.of()));
        return figures;
    }

    /** Prometheus, blackbox_exporter and their own targets. */
    private record Reference(Prometheus programs, NodeFarms farm) {

        static Reference start(KafkaWorld world, NodeFarms farm) throws Exception {
            var reference = new Reference(Prometheus.watching(world, farm, INTERVAL, TIMEOUT), farm);
            Traffic.await(START, "two probes of Prometheus", () -> farm.asked() >= 2L * farm.nodes());
            reference.programs().server().pause();
            return reference;
        }

        private ChildProcess server() {
            return programs.server();
        }

        /**
         * Measures two intervals after a warm-up. Microseconds for each probe, of blackbox_exporter alone and of both.
         */
        void measure(Duration interval, List<Double> blackbox, List<Double> both) throws Exception {
            server().resume();
            Thread.sleep(interval);
            long before = farm.asked();
            var ofBlackbox = ProcessUse.cpu(programs.blackbox());
            var ofServer = ProcessUse.cpu(server());
            Thread.sleep(interval.multipliedBy(2));
            double made = farm.asked() - before;
            double micros = ProcessUse.cpu(programs.blackbox()).minus(ofBlackbox).toNanos() / 1e3;
            blackbox.add(micros / made);
            both.add((micros + ProcessUse.cpu(server()).minus(ofServer).toNanos() / 1e3) / made);
            server().pause();
        }
    }
}
