package io.evenkeel.cli.alerts;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.events.json.Json;
import io.evenkeel.server.run.ChannelAdapters;
import java.util.LinkedHashMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Sends a test message to a channel, without Kafka, retries or failover. */
@Command(name = "send-test", header = "Send a test message to a channel", description = """
        Sends the message directly from this host, without Kafka, and prints the channel's response. For a heartbeat \
        channel, it sends one heartbeat.""", exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:accepted", " 1:not accepted", " 2:wrong command line or configuration"}, footer = """
                evenkeel alerts send-test pager""")
final class SendTestCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Mixin
    private OutputOption output = new OutputOption();
    @Spec
    private CommandSpec spec;
    @Parameters(paramLabel = "CHANNEL", description = "name of a channel under alerts.channels")
    private String channel = "";

    @Override
    public Integer call() throws JsonProcessingException {
        var channels = config.read().alerts().channels();
        var found = channels.get(channel);
        if (found == null) {
            throw new ParameterException(spec.commandLine(),
                    "there is no channel '" + channel + "' in the configuration. There are: "
                            + (channels.isEmpty() ? "none" : String.join(", ", channels.keySet())));
        }
        return report(ChannelAdapters.sendTest(channel, found.config()));
    }

    private int report(Receipt receipt) throws JsonProcessingException {
        var report = new LinkedHashMap<String, Object>();
        report.put("channel", channel);
        int code = switch (receipt) {
            case Receipt.Accepted(var id) -> {
                report.put("outcome", "accepted");
                report.put("detail", id == null ? "" : "receipt " + id);
                yield 0;
            }
            case Receipt.RetryLater(var detail, var wait) -> {
                report.put("outcome", "deferred");
                report.put("detail", detail + wait.map(time -> ", retry after " + time.toSeconds() + " s").orElse(""));
                yield 1;
            }
            case Receipt.Unconfirmed(var detail) -> {
                report.put("outcome", "unconfirmed");
                report.put("detail", detail);
                yield 1;
            }
            case Receipt.Rejected(var detail) -> {
                report.put("outcome", "rejected");
                report.put("detail", detail);
                yield 1;
            }
        };
        var out = spec.commandLine().getOut();
        if (output.isJson()) {
            out.println(Json.pretty(report));
        } else {
            String detail = String.valueOf(report.get("detail"));
            out.println(channel + ": " + report.get("outcome") + (detail.isEmpty() ? "" : ", " + detail));
        }
        return code;
    }
}
