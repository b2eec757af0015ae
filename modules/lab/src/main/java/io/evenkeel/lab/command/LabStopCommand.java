package io.evenkeel.lab.command;

import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(name = "stop", header = "Stop the running lab and all its processes",
        description = "Also removes its clusters and their data.", footer = """
                evenkeel lab stop""")
final class LabStopCommand implements Callable<Integer> {

    private static final Duration ENDS_WITHIN = Duration.ofSeconds(60);

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var process = RunningLab.require()
                .process()
                .orElseThrow(() -> new LabException("the lab has just stopped by itself"));
        process.destroy();
        try {
            process.onExit().get(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException notYet) {
            throw new LabException("the lab (pid " + process.pid() + ") did not stop within " + ENDS_WITHIN.toSeconds()
                    + " s. To kill it and its processes: kill -9 " + process.pid(), notYet);
        }
        RunningLab.forget();
        spec.commandLine().getOut().println("the lab has stopped");
        return 0;
    }
}
