package io.evenkeel.cli.alerts;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.events.json.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(name = "route-test", header = "Show where an alert with these labels would be sent",
        description = """
                Reads only the configuration, and sends nothing. The default severity is page, and the default service is that of \
                the cluster.""",
        exitCodeListHeading = "%nExit codes:%n", exitCodeList = {" 0:it would be sent",
                " 1:it would not be sent to any channel", " 2:wrong command line or configuration"},
        footer = """
                evenkeel alerts route-test name=ClusterFailed cluster=primary
                evenkeel alerts route-test severity=warn --at 2026-03-07T03:00:00+01:00""")
public final class RouteTestCommand implements Callable<Integer> {

    @ParentCommand
    private AlertsCommand parent = new AlertsCommand();
    @Spec
    private CommandSpec spec;
    @Parameters(paramLabel = "LABEL=VALUE", arity = "0..*",
            description = "a label and its value: name, severity, cluster, service, zone, node, vantage or channel")
    private List<String> labels = new ArrayList<>();
    @Option(names = "--at", paramLabel = "TIME",
            description = "when it would fire, such as 2026-03-07T03:00:00Z; default: now")
    private String at = "";

    @Override
    public Integer call() throws JsonProcessingException {
        var alerts = parent.config().read().alerts();
        var test = new RoutePreview(alerts, sample(alerts.policy()));
        if (parent.isJson()) {
            spec.commandLine().getOut().println(Json.pretty(test.fields()));
        } else {
            new RouteReport(spec.commandLine().getOut()).print(test);
        }
        return test.isSent() ? 0 : 1;
    }

    private Alert sample(NotificationPolicy policy) {
        try {
            var sample = SampleAlert.of(labels, time());
            return sample.label(Labels.SERVICE).isEmpty() ? policy.withServices(sample) : sample;
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
        }
    }

    private Instant time() {
        try {
            return at.isEmpty() ? Instant.now().truncatedTo(ChronoUnit.SECONDS) : OffsetDateTime.parse(at).toInstant();
        } catch (DateTimeException notATime) {
            throw new ParameterException(spec.commandLine(),
                    "--at must be a time with a zone, such as 2026-03-07T03:00:00Z, was '" + at + "'", notATime);
        }
    }
}
