package io.evenkeel.lab.command;

import io.evenkeel.cli.OutputOption;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabDirectory;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "lab", header = "Start the pipeline and two clusters on this host",
        description = """
                Runs Kafka, a schema registry, Elasticsearch, an AWS endpoint and a name server on loopback. Ctrl-C stops all of \
                it.""",
        subcommands = {LabStatusCommand.class, LabStopCommand.class, LabEnvCommand.class, LabMeasureCommand.class},
        footer = """
                evenkeel lab
                evenkeel lab --scenario kill-data-node
                evenkeel lab --engine opensearch-3 --scenario kill-primary
                evenkeel lab --background
                eval "$(evenkeel lab env)\"""")
public final class LabCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;
    @Option(names = "--scenario", paramLabel = "NAME",
            description = "run one or more comma-separated scenarios and exit: ${COMPLETION-CANDIDATES}",
            completionCandidates = ScenarioNames.class)
    private List<String> scenarios = new ArrayList<>();
    @Option(names = "--background", description = "return when the lab is up")
    private boolean background;
    @Mixin
    private LabFlags flags = new LabFlags();
    @Mixin
    private OutputOption output = new OutputOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!scenarios.isEmpty()) {
            return new ScenarioRun(spec, flags, output.isJson()).play(scenarios);
        }
        var running = RunningLab.find();
        if (running.isPresent()) {
            throw new LabException("a lab is already running (pid " + running.get().addresses().pid()
                    + "). To stop it: evenkeel lab stop");
        }
        return background ? new BackgroundLab(spec, flags).start() : foreground();
    }

    private int foreground() throws IOException, InterruptedException {
        var out = spec.commandLine().getOut();
        var up = new AtomicBoolean();
        Consumer<String> log = line -> {
            if (up.get()) {
                flushed(out).accept(line);
            }
        };
        var directory = LabDirectory.create();
        try (var signal = new ShutdownSignal();
                var file = flags.openLog(directory);
                var lab = flags.start(directory, flushed(out), log.andThen(file::add))) {
            try {
                lab.startDashboard();
            } catch (LabException failed) {
                lab.keepLogs();
                throw failed;
            }
            RunningLab.remember(lab.addresses());
            describe(out, lab);
            up.set(true);
            signal.await();
            flushed(out).accept("stopping the lab");
            RunningLab.forget();
        }
        return 0;
    }

    /** Flushes each line, so that it is seen at once through a pipe. */
    static Consumer<String> flushed(PrintWriter writer) {
        return line -> {
            writer.println(line);
            writer.flush();
        };
    }

    private static void describe(PrintWriter out, Lab lab) {
        var addresses = lab.addresses();
        out.println();
        addresses.environment().forEach((name, value) -> out.println("  %-30s %s".formatted(name, value)));
        out.println();
        out.println("  configuration, ARMED: " + addresses.config());
        out.println("  data nodes by instance id, with the pid to kill:");
        lab.instances()
                .forEach((id, node) -> out.println("    %s  %-28s  pid %s".formatted(id, node.url(),
                        node.serverPid().isPresent() ? node.serverPid().getAsLong() : "unknown")));
        lab.masters()
                .forEach(node -> out.println("    %-19s  %-28s  pid %s".formatted(node.spec().name(), node.url(),
                        node.serverPid().isPresent() ? node.serverPid().getAsLong() : "unknown")));
        out.println();
        out.println("  try: kill -9 one of these pids; curl " + addresses.primaryUrls().getFirst() + "/_cat/nodes;");
        out.println("       in another terminal: eval \"$(./evenkeel lab env)\"; ./evenkeel drill run switch-and-back");
        out.println("       aws --endpoint-url " + addresses.awsEndpointUrl()
                + " --region us-east-1 autoscaling describe-auto-scaling-groups");
        out.println();
        out.println("open the dashboard: " + addresses.dashboardUrl());
        out.println("live log; Ctrl-C stops the lab");
        out.flush();
    }
}
