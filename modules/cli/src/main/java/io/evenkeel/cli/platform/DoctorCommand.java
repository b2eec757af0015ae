package io.evenkeel.cli.platform;

import io.evenkeel.cli.AuthOptions;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.doctor.Doctor;
import io.evenkeel.server.doctor.Finding;
import io.evenkeel.server.doctor.Finding.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(name = "doctor", header = "Check the whole installation, and suggest fixes", description = """
        Runs all checks in parallel, and prints a fix for each problem that it finds. It changes nothing. \
        With an edited configuration, it says which service a restart would leave unprotected. \
        With the credentials of an application, it also checks that both clusters of its service would serve it.""",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:nothing failed", " 1:a check failed, or could not run because a component did not respond",
                " 2:wrong command line or configuration"},
        footer = """
                evenkeel doctor
                evenkeel doctor --before      before the first start
                evenkeel doctor --user shop   also with the credentials of an application""")
public final class DoctorCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Mixin
    private OutputOption output = new OutputOption();
    @Option(names = "--before", description = "skip checks that need running processes; use before the first start")
    private boolean before;
    @Option(names = "--timeout", paramLabel = "DURATION", defaultValue = "9s",
            description = "time limit for all checks together; default: ${DEFAULT-VALUE}")
    private Duration timeout = Duration.ZERO;

    @Mixin
    private AuthOptions auth = new AuthOptions();
    @Option(names = "--service", paramLabel = "NAME",
            description = "the service that the application uses; needed only if there are several")
    private @Nullable String service;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        var read = config.read();
        var doctor =
                new Doctor(read, before, timeout, auth.isGiven() || service != null ? findApplication(read) : null);
        long start = System.nanoTime();
        var results = doctor.check();
        var seconds = (System.nanoTime() - start) / 1e9;
        if (output.isJson()) {
            output.printJson(results);
        } else {
            print(results, seconds);
        }
        return count(results, Level.FAILED) + count(results, Level.UNKNOWN) > 0 ? 1 : 0;
    }

    private Doctor.Application findApplication(EvenkeelConfig read) {
        var matching =
                read.services().stream().filter(each -> service == null || each.id().value().equals(service)).toList();
        if (matching.size() != 1) {
            throw new ParameterException(spec.commandLine(), "name the application's service with --service. "
                    + config.file() + " has: " + read.services().stream().map(EvenkeelConfig.Service::id).toList());
        }
        var used = matching.getFirst();
        var clusters = read.clusters().stream().filter(cluster -> used.uses(cluster.id())).toList();
        var credentials = auth.credentials(clusters, cluster -> cluster.id().equals(used.standby()));
        // Prompt for passwords now, and not on the threads of the checks.
        var byCluster = clusters.stream().collect(Collectors.toMap(EvenkeelConfig.Cluster::id, credentials));
        return new Doctor.Application(used, byCluster);
    }

    private void print(Map<String, List<Finding>> results, double seconds) {
        var out = spec.commandLine().getOut();
        int width = results.keySet().stream().mapToInt(String::length).max().orElse(0);
        results.forEach((group, findings) -> {
            var wrong = findings.stream().filter(finding -> finding.level() != Level.OK).toList();
            out.printf("%-4s  %s  %s%n", word(findings), group + " ".repeat(width - group.length()),
                    wrong.isEmpty()
                            ? findings.size() + (findings.size() == 1 ? " check" : " checks") + details(findings)
                            : wrong.size() + " of " + findings.size());
            for (var finding : wrong) {
                out.println("      " + finding.text());
                if (finding.fix() != null) {
                    out.println("      fix: " + finding.fix());
                }
            }
        });
        out.printf("%n%d failed, %d unknown, %d warnings, %d skipped, %d passed in %.1f s. Nothing was changed.%n",
                count(results, Level.FAILED), count(results, Level.UNKNOWN), count(results, Level.WARNING),
                count(results, Level.SKIPPED), count(results, Level.OK), seconds);
    }

    private static String details(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.text() != null)
                .map(finding -> ", " + finding.text())
                .collect(Collectors.joining());
    }

    private static String word(List<Finding> findings) {
        return switch (findings.stream().map(Finding::level).max(Level::compareTo).orElse(Level.OK)) {
            case OK -> "ok";
            case SKIPPED -> "skip";
            case WARNING -> "warn";
            case UNKNOWN -> "?";
            case FAILED -> "FAIL";
        };
    }

    private static long count(Map<String, List<Finding>> results, Level level) {
        return results.values().stream().flatMap(List::stream).filter(finding -> finding.level() == level).count();
    }
}
