package io.evenkeel.cli.platform;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.cli.platform.Finding.Level;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "doctor", header = "Check the whole installation, and print how to repair it", description = """
        Checks run at the same time. Nothing is changed.""", exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:nothing failed", " 1:a check failed", " 2:wrong command line or configuration"},
        footer = """
                evenkeel doctor
                evenkeel doctor --before   before the first start""")
public final class DoctorCommand implements Callable<Integer> {

    private static final String KAFKA = "kafka";

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Mixin
    private OutputOption output = new OutputOption();
    @Option(names = "--before", description = "skip checks that need running processes")
    private boolean before;
    @Option(names = "--timeout", paramLabel = "DURATION", defaultValue = "9s",
            description = "for all checks together; default: ${DEFAULT-VALUE}")
    private Duration timeout = Duration.ZERO;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        long start = System.nanoTime();
        var results = new LinkedHashMap<String, List<Finding>>();
        var running = new LinkedHashMap<String, CompletableFuture<List<Finding>>>();
        var read = config.read();
        groups(read).forEach((name, check) -> running.put(name, started(check)));
        for (var group : running.entrySet()) {
            results.put(group.getKey(),
                    result(read, group.getKey(), group.getValue(), timeout.toNanos() - (System.nanoTime() - start)));
        }
        var seconds = (System.nanoTime() - start) / 1e9;
        if (output.isJson()) {
            output.printJson(results);
        } else {
            print(results, seconds);
        }
        return count(results, Level.FAILED) > 0 ? 1 : 0;
    }

    private Map<String, Callable<List<Finding>>> groups(EvenkeelConfig read) {
        var topics = new Topics(read.kafka().topicPrefix());
        var kafka = new KafkaSettings(read.kafka().clientSettings());
        var platform = new KafkaChecks(read, topics, kafka);
        var pipeline = new PipelineChecks(read, topics, kafka);
        var outside = new ClusterChecks(read);
        var groups = new LinkedHashMap<String, Callable<List<Finding>>>();
        groups.put("configuration", () -> List.of(Finding.OK));
        groups.put(KAFKA, platform::brokers);
        groups.put("schema registry", platform::registry);
        if (!before) {
            groups.put("pipeline", () -> pipeline.pipeline(Instant.now()));
            groups.put("vantages", pipeline::vantages);
            groups.put("failovers", pipeline::failovers);
            groups.put("replacements", pipeline::replacements);
            groups.put("orders", () -> pipeline.orders(Instant.now()));
            groups.put("deliveries", () -> pipeline.deliveries(Instant.now()));
            groups.putAll(new WriterChecks(read).groups());
        }
        groups.put("clusters", outside::clusters);
        groups.put("auto scaling", outside::groups);
        groups.put("route 53", outside::traffic);
        groups.put("regions", new RegionChecks(read)::services);
        groups.put("alerts", outside::alerts);
        return groups;
    }

    private static CompletableFuture<List<Finding>> started(Callable<List<Finding>> check) {
        var result = new CompletableFuture<List<Finding>>();
        // A daemon, since the command ends at its limit.
        Thread.ofPlatform().daemon().start(() -> {
            try {
                result.complete(check.call());
            } catch (Exception | Error failed) {
                result.completeExceptionally(failed);
            }
        });
        return result;
    }

    /** What can't be checked is unknown, not well. */
    private List<Finding> result(EvenkeelConfig read, String group, CompletableFuture<List<Finding>> running,
            long nanos) throws InterruptedException {
        try {
            return running.get(Math.max(1, nanos), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            String text = "no answer within " + timeout.toSeconds() + " s";
            // Everything else needs Kafka, so its silence is the failure to repair.
            return List.of(group.equals(KAFKA)
                    ? Finding.failed("Kafka at " + read.kafka().bootstrapServers() + ": " + text,
                            "correct kafka.bootstrapServers, or start Kafka. On a busy machine, add: --timeout 1m")
                    : Finding.skipped(text));
        } catch (ExecutionException failed) {
            return List.of(Finding.skipped(KafkaFailures.text(failed.getCause() == null ? failed : failed.getCause())));
        }
    }

    private void print(Map<String, List<Finding>> results, double seconds) {
        var out = spec.commandLine().getOut();
        results.forEach((group, findings) -> {
            var wrong = findings.stream().filter(finding -> finding.level() != Level.OK).toList();
            out.printf("%-4s  %-16s %s%n", word(findings), group,
                    wrong.isEmpty()
                            ? findings.size() + (findings.size() == 1 ? " check" : " checks") + details(findings)
                            : wrong.size() + " of " + findings.size());
            for (var finding : wrong) {
                out.println("      " + finding.text());
                if (!finding.fix().isEmpty()) {
                    out.println("      fix: " + finding.fix());
                }
            }
        });
        out.printf("%n%d failed, %d warnings, %d skipped, %d passed in %.1f s. Nothing was changed.%n",
                count(results, Level.FAILED), count(results, Level.WARNING), count(results, Level.SKIPPED),
                count(results, Level.OK), seconds);
    }

    private static String details(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> !finding.text().isEmpty())
                .map(finding -> ", " + finding.text())
                .collect(Collectors.joining());
    }

    private static String word(List<Finding> findings) {
        return switch (findings.stream().map(Finding::level).max(Level::compareTo).orElse(Level.OK)) {
            case OK -> "ok";
            case SKIPPED -> "skip";
            case WARNING -> "warn";
            case FAILED -> "FAIL";
        };
    }

    private static long count(Map<String, List<Finding>> results, Level level) {
        return results.values().stream().flatMap(List::stream).filter(finding -> finding.level() == level).count();
    }
}
