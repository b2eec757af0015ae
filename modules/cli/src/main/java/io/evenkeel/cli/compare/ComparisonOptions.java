package io.evenkeel.cli.compare;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.ProgressBar;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.writer.QueuedIndex;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options and steps that {@code compare} and {@code queue repair} share: they select indices, and print a report.
 */
public final class ComparisonOptions {

    /** How long closing the search contexts may take after Ctrl-C. */
    private static final Duration STOP_WITHIN = Duration.ofSeconds(5);

    /** The work of a command, which results in its report. */
    @FunctionalInterface
    public interface Comparison {
        CompareReport run(Progress progress) throws ClusterException, InterruptedException;
    }

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Mixin
    private OutputOption output = new OutputOption();
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    public ConfigOption config() {
        return config;
    }

    /** Runs the comparison with a progress bar, prints its report, and returns the exit code. */
    public int run(Comparison comparison) throws JsonProcessingException {
        try (var signal = new ShutdownSignal(STOP_WITHIN)) {
            // From this call on, Ctrl-C waits until the search contexts are closed.
            var _ = signal.isRaised();
            var bar = new ProgressBar(spec.commandLine());
            Progress progress = (task, done, total) -> {
                if (signal.isRaised()) {
                    throw new InterruptedException("interrupted");
                }
                bar.report(task, done, total);
            };
            var report = comparison.run(progress);
            if (output.isJson()) {
                output.printJson(report);
            } else {
                report.print(spec.commandLine().getOut());
            }
            return report.verdict().exitCode();
        } catch (ParameterException | ConfigException wrong) {
            throw wrong;
        } catch (ClusterException | InterruptedException | RuntimeException failed) {
            // Other commands exit with 1 after an error, but here 1 means that the clusters differ.
            LoggerFactory.getLogger(ComparisonOptions.class).atDebug().setCause(failed).log("command failed");
            spec.commandLine()
                    .getErr()
                    .println("Could not compare: "
                            + (failed instanceof ClusterException ? failed.getMessage() : KafkaFailures.text(failed)));
            return CompareReport.Verdict.UNKNOWN.exitCode();
        }
    }

    /** Throws a usage error with this message unless the condition holds. */
    public void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }

    /**
     * Returns the service with this name, or throws a usage error that lists the configured ones.
     *
     * @param name null for the only service
     */
    public Service selectService(EvenkeelConfig read, @Nullable String name) {
        var services = read.policies().decision().services();
        var selected = services.stream().filter(service -> name == null || name.equals(service.id().value())).toList();
        require(selected.size() == 1,
                "name one service of " + config.file() + ". It has: " + (services.isEmpty()
                        ? "none"
                        : services.stream().map(service -> service.id().value()).collect(Collectors.joining(", "))));
        return selected.getFirst();
    }

    /**
     * Returns the service's index entries that {@code --index} selects. The option can also narrow a direct entry down
     * to one of its indices.
     */
    public List<String> selectIndices(Service service, List<String> indices) {
        require(service.checksData(),
                service.id() + " lists no indices. Add them to the service, or compare the URLs of its clusters");
        var selected = new LinkedHashSet<String>();
        var entries = service.indexNames().stream().map(IndexPattern::parse).toList();
        for (String expression : indices.isEmpty() ? List.of("*") : indices) {
            var wanted = IndexPattern.parse(expression);
            var whole = entries.stream()
                    .filter(entry -> wanted.selects(entry.inclusion(), List.of()))
                    .map(entry -> entry.withExclusionsOf(wanted))
                    .toList();
            var narrowed = entries.stream()
                    .filter(entry -> entry.selects(wanted.inclusion(), List.of()))
                    .map(wanted::withExclusionsOf)
                    .toList();
            require(!whole.isEmpty() || !narrowed.isEmpty(), service.id() + " has no index '" + expression
                    + "'. It has: " + String.join(", ", service.indexNames()));
            (whole.isEmpty() ? narrowed : whole).forEach(pattern -> selected.add(pattern.expression()));
        }
        return List.copyOf(selected);
    }

    /** Returns the queued indices among these index entries of the service. */
    public static List<QueuedIndex> findQueued(EvenkeelConfig read, Service service, List<String> names) {
        return read.writes()
                .indices()
                .stream()
                .filter(index -> index.service().equals(service.id()) && names.contains(index.name()))
                .toList();
    }
}
