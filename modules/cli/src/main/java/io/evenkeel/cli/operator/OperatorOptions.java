package io.evenkeel.cli.operator;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.Attribution;
import io.evenkeel.cli.AuthorOption;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.decision.OverrideScope;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options and helpers shared by all commands that publish an override or an operator command. */
final class OperatorOptions {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;
    @Mixin
    private AuthorOption by = new AuthorOption();

    Author by() {
        return by.author();
    }

    boolean has(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    EvenkeelConfig read() {
        return config.read();
    }

    AdminSession openSession(EvenkeelConfig read) {
        return config.openSession(read);
    }

    ParameterException refused(String why) {
        return new ParameterException(spec.commandLine(), why);
    }

    Attribution attribution(String reason) {
        return new Attribution(by.author(), reason);
    }

    void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    void warn(String text) {
        spec.commandLine().getErr().println("warning: " + text);
    }

    /** Prints what the override stops, what it does not stop, and how to end it. */
    void printScope(EvenkeelConfig read, OperatorOverride override) {
        var scope = OverrideScope.of(override, read.clusterIds(), read.policies().decision().services());
        printAll("Stopped", scope.stopped());
        printAll("Not stopped", scope.possible());
        print("To end it: " + CommandLine.of(Remedy.ending(override)));
    }

    private void printAll(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            print(title + ": " + String.join(", ", lines));
        }
    }
}
