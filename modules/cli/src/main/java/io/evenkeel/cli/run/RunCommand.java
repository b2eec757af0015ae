package io.evenkeel.cli.run;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.run.Pipeline;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs HEALTH, DECISION, ALERT, ACTIONS and CHANNELS in one process. */
@Command(name = "run", header = "Run the pipeline: evaluate health, decide, act, send alerts", description = """
        Start it on two or more hosts: if one fails, the others take over. The AWS SDK finds its endpoint, Region and \
        credentials in the usual places (AWS_REGION, profile, role).""", footer = """
        evenkeel run --config evenkeel.yaml""")
public final class RunCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Override
    public Integer call() throws InterruptedException {
        var read = config.read();
        try (var signal = new ShutdownSignal()) {
            while (true) {
                try (var pipeline = new Pipeline(read, config.file(), signal)) {
                    pipeline.start();
                    while (!pipeline.mustRestart()) {
                        if (signal.await(Duration.ofSeconds(1))) {
                            return pipeline.exitCode();
                        }
                    }
                }
            }
        }
    }
}
