package io.evenkeel.cli.run;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.standalone.StandaloneProcess;
import io.evenkeel.server.standalone.UnusableDirectoryException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(name = "standalone", header = "Run all of Evenkeel in one process", description = """
        Runs the pipeline, one agent, the writer (replication) and the dashboard. Without kafka and schemaRegistry in \
        the configuration, it starts an embedded Kafka, and stores its data in standalone.directory, by default \
        /var/lib/evenkeel/standalone. To use your own Kafka, name both beside a standalone section. A single host \
        cannot distinguish a dead cluster from a failure of its own network, so failovers and replacements wait for \
        your approval by default.""", exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 1:a component has failed, or another process uses the data directory",
                " 2:wrong command line or configuration", "74:the data directory is damaged, or its disk is full"},
        footer = """
                evenkeel standalone --config evenkeel.yaml""")
public final class StandaloneCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException, IOException {
        var read = config.read();
        if (read.standalone().isEmpty()) {
            throw new ConfigException(List
                    .of(config.file() + " names your own Kafka, but has no section standalone. Add 'standalone: {}',"
                            + " or start 'evenkeel run' and the other processes separately"));
        }
        try (var signal = new ShutdownSignal()) {
            return StandaloneProcess.run(read, config.file(), signal);
        } catch (UnusableDirectoryException unusable) {
            spec.commandLine().getErr().println(unusable.getMessage());
            return UnusableDirectoryException.EXIT_CODE;
        }
    }
}
