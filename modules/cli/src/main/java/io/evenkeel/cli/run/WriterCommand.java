package io.evenkeel.cli.run;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.writer.WriterProcess;
import io.evenkeel.server.writer.WriterSetup;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(name = "writer", header = "Apply queued writes, and replicate indices", description = """
        Consumes the topic of each queued index, and writes to each cluster independently. It also copies each \
        replicated index from the active cluster to the passive cluster. Several writer processes share the work. \
        Serves /metrics and /ready on port 9466.""", footer = """
        evenkeel writer --config evenkeel.yaml""")
public final class WriterCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        var read = config.readDistributed();
        var settings = WriterSetup.forWriter(read);
        if (settings.copies().isEmpty() && WriterSetup.replicated(read).isEmpty()) {
            throw new ParameterException(spec.commandLine(), config.file()
                    + ": a service must list a replicated or a queued index, such as indices: [{name: products, syncedBy: replication}]");
        }
        try (var signal = new ShutdownSignal()) {
            WriterProcess.run(read, settings, signal);
        }
        return 0;
    }
}
