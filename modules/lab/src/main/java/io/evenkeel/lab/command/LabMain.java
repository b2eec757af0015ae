package io.evenkeel.lab.command;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.testkit.process.LabException;
import java.util.List;
import picocli.CommandLine;

/** The executable for {@code ./evenkeel lab} and {@code ./evenkeel bench}, which only a checkout has. */
public final class LabMain {

    private static final int SOMETHING_IS_MISSING = 3;

    private LabMain() {}

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    /** The command line with both commands. */
    public static CommandLine commandLine() {
        var commands = Evenkeel.commandLineOf(List.of(LabCommand.class, BenchCommand.class));
        var explain = commands.getExecutionExceptionHandler();
        return commands.setExecutionExceptionHandler((error, command, parsed) -> {
            int code = explain.handleExecutionException(error, command, parsed);
            return error instanceof LabException ? SOMETHING_IS_MISSING : code;
        });
    }
}
