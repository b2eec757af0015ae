package io.evenkeel.lab.command;

import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Starts a lab in the background and waits until it is up. */
final class BackgroundLab {

    private static final Duration UP_WITHIN = Duration.ofMinutes(10);

    private final CommandSpec spec;
    private final LabFlags flags;

    BackgroundLab(CommandSpec spec, LabFlags flags) {
        this.spec = spec;
        this.flags = flags;
    }

    int start() throws IOException, InterruptedException {
        var log = Files.createTempFile("evenkeel-lab-", ".log");
        // nohup, since the lab must outlive its terminal.
        var command = new ArrayList<>(List.of("nohup"));
        command.addAll(OwnCommandLine.labWords());
        command.add("lab");
        command.addAll(flags.words());
        var process = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .start();
        long deadline = System.nanoTime() + UP_WITHIN.toNanos();
        int shown = 0;
        while (RunningLab.find().isEmpty()) {
            boolean hasEnded = !process.isAlive();
            shown = show(log, shown);
            if (hasEnded) {
                throw new LabException("the lab did not start; see its log: " + log);
            }
            if (System.nanoTime() > deadline) {
                process.destroy();
                throw new LabException(
                        "the lab was not up within " + UP_WITHIN.toMinutes() + " min; see its log: " + log);
            }
            Thread.sleep(Duration.ofMillis(200));
        }
        show(log, shown);
        spec.commandLine().getOut().println("open the dashboard: " + RunningLab.require().addresses().dashboardUrl());
        spec.commandLine().getOut().println("log: " + log + ". Next: evenkeel lab status, env or stop");
        return 0;
    }

    /** Prints new lines of progress, which begin with the seconds so far. */
    private int show(Path log, int shown) throws IOException {
        var lines = Files.readAllLines(log);
        lines.stream().skip(shown).filter(line -> line.startsWith("[")).forEach(spec.commandLine().getOut()::println);
        spec.commandLine().getOut().flush();
        return lines.size();
    }
}
