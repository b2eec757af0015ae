package io.evenkeel.lab.command;

import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.LabDirectory;
import io.evenkeel.lab.LabTimes;
import io.evenkeel.lab.measure.RecoveryMeasurement;
import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "measure", header = "Measure how long four applications pause in a fault", description = """
        Starts a lab, and prints the figures as JSON. It needs root and HAProxy. deploy/comparison/run.sh repeats \
        it, and prints a table.""", footer = "evenkeel lab measure hang --fast")
final class LabMeasureCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;
    @Parameters(paramLabel = "FAULT", description = "kill, hang, or incomplete: a kill while the standby lacks data")
    private RecoveryMeasurement.Fault fault = RecoveryMeasurement.Fault.KILL;
    @Option(names = "--fast", description = "use failOverAfter: 15s, probe.timeout: 1s and a TTL of 10 s")
    private boolean fast;
    @Option(names = "--haproxy-config", paramLabel = "FILE", description = "default: ${DEFAULT-VALUE}")
    private Path haproxyConfig = Path.of("deploy/haproxy/haproxy.cfg");

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!Files.exists(haproxyConfig)) {
            throw new LabException(haproxyConfig + " does not exist. Run this in the root of the checkout");
        }
        var times = fast ? LabTimes.FAST : LabTimes.DEFAULT;
        var flags = LabFlags.forMeasurement(times);
        var progress = LabCommand.flushed(spec.commandLine().getErr());
        var directory = LabDirectory.create();
        try (var log = flags.openLog(directory); var lab = flags.start(directory, progress, log::add)) {
            try {
                var result = new RecoveryMeasurement(lab, times, haproxyConfig, progress).measure(fault);
                LabCommand.flushed(spec.commandLine().getOut()).accept(Json.pretty(result));
                return 0;
            } catch (StageFailure | LabException failed) {
                progress.accept("FAILED: " + failed.getMessage() + lab.diagnose());
                lab.keepLogs();
                return 1;
            }
        }
    }
}
