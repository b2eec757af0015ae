package io.evenkeel.cli.writer;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.server.writer.WriterProcess;
import io.evenkeel.server.writer.WriterSetup;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(name = "writer", header = "Apply queued writes to the primary and the standby", description = """
        Consumes the topic of each queued index, and writes to each cluster at its own pace. \
        Several processes share the partitions. Serves /metrics and /ready on port 9466.""", footer = """
        evenkeel writer --config evenkeel.yaml""")
public final class WriterCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        var read = config.read();
        var settings = WriterSetup.forWriter(read);
        if (settings.ownCopies().isEmpty()) {
            throw new ParameterException(spec.commandLine(), config.file()
                    + ": a service must list a queued index without groups, such as indices: [{name: products, filledBy: queue}]");
        }
        WriterProcess.run(read, settings);
        return 0;
    }
}
