package io.evenkeel.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.admin.status.ClusterRow;
import io.evenkeel.admin.status.FleetStatus;
import io.evenkeel.admin.status.Headline;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.TerminalWriter;
import io.evenkeel.events.json.Json;
import io.evenkeel.server.config.EvenkeelConfig;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "status", header = "Show what needs attention, and what Evenkeel is doing", description = """
        By default, lists only what is abnormal: incidents, services, actions in progress, overrides and clusters.""",
        exitCodeListHeading = "%nExit codes:%n", exitCodeList = {" 0:nothing needs attention",
                " 1:something needs attention, or the state is unknown", " 2:wrong command line or configuration"},
        footer = """
                evenkeel status
                evenkeel status primary
                evenkeel status --all --watch
                evenkeel status --output json""")
public final class StatusCommand implements Callable<Integer> {
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Mixin
    private OutputOption output = new OutputOption();

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "CLUSTER", description = "only this cluster, with its nodes")
    private @Nullable String cluster;

    @Option(names = "--all", description = "also list the services and clusters that are normal")
    private boolean all;

    @Option(names = "--watch",
            description = "refresh every 2 s until Ctrl-C; with JSON output, print one line per refresh")
    private boolean watch;

    @Override
    public Integer call() throws InterruptedException, JsonProcessingException {
        var settings = config.read();
        try (var session = config.openSession(settings)) {
            if (watch) {
                watch(session.fleet(), settings);
                return 1;
            }
            var status = read(session.fleet());
            if (output.isJson()) {
                output.printJson(status);
            } else {
                out().print(text(status));
                out().flush();
            }
            return status.headline().verdict() == Headline.Verdict.OK ? 0 : 1;
        }
    }

    /** Prints the status repeatedly. Returns when the output is closed, for example by {@code head}. */
    private void watch(FleetView fleet, EvenkeelConfig settings) throws InterruptedException, JsonProcessingException {
        String clear = Ansi.AUTO.enabled() && !output.isJson() ? CLEAR_SCREEN : "";
        while (true) {
            String frame = frame(fleet, settings);
            TerminalWriter.control(out(), clear);
            out().println(frame);
            if (output.isClosed()) {
                return;
            }
            Thread.sleep(WATCH_INTERVAL);
        }
    }

    /** Renders one update. A Kafka outage is shown in place of the status, and does not end the watch. */
    private String frame(FleetView fleet, EvenkeelConfig settings) throws JsonProcessingException {
        try {
            var status = read(fleet);
            return output.isJson() ? jsonLine(status) : text(status);
        } catch (ReadFailedException failed) {
            var unknown = new Headline(Headline.Verdict.UNKNOWN,
                    "UNKNOWN: " + settings.explain(failed).orElse(failed.getMessage()));
            return output.isJson() ? jsonLine(Map.of("headline", unknown)) : unknown.text();
        }
    }

    private FleetStatus read(FleetView fleet) {
        var status = FleetStatus.read(fleet);
        if (cluster == null) {
            return status;
        }
        String known = status.clusters().stream().map(ClusterRow::name).collect(Collectors.joining(", "));
        return status.narrowTo(cluster)
                .orElseThrow(() -> new ParameterException(spec.commandLine(),
                        "there is no cluster '" + cluster + "'. There are: " + known));
    }

    private String text(FleetStatus status) {
        var detail = all ? StatusReport.Detail.ALL : StatusReport.Detail.PROBLEMS;
        return StatusReport.render(status, cluster == null ? detail : StatusReport.Detail.NODES);
    }

    private static String jsonLine(Object value) throws JsonProcessingException {
        return new String(Json.bytes(value), UTF_8);
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
