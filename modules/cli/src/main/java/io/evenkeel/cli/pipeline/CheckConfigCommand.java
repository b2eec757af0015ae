package io.evenkeel.cli.pipeline;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.config.EvenkeelConfig;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "check-config", header = "Check a configuration file and list all its errors", description = """
        Each error names the file, the line, the key and the rule.""", footer = """
        evenkeel check-config --config evenkeel.yaml
        evenkeel check-config --live""")
public final class CheckConfigCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Option(names = "--live", description = "also check on AWS whether each service could fail over; changes nothing")
    private boolean live;
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        var read = config.read();
        spec.commandLine().getOut().println(config.file() + " is valid: revision " + read.policies().revision() + ", "
                + read.clusters().size() + " clusters, " + read.services().size() + " services, "
                + read.vantages().size() + " vantages, " + (read.policies().decision().armed() ? "ARMED" : "dry-run"));
        return !live || areReady(read) ? 0 : 1;
    }

    private boolean areReady(EvenkeelConfig read) throws InterruptedException {
        var out = spec.commandLine().getOut();
        var checks = OneTimeRehearsal.of(read);
        for (var check : checks) {
            out.println(check.service() + ": " + (check.problems().isEmpty()
                    ? "could fail over, it is on " + check.record()
                    : "could not fail over"));
            check.problems().forEach(problem -> out.println("  problem: " + problem));
            check.notChecked().forEach(part -> out.println("  not checked: " + part));
        }
        return checks.stream().allMatch(check -> check.problems().isEmpty());
    }
}
