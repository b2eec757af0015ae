package io.evenkeel.cli;

import io.evenkeel.server.process.AdminSessions;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Commands in texts that people read and paste. */
public final class PrintedCommands {

    /**
     * Behind a prompt, a backtick, variables or {@code $(}; up to a comment, a pipe, the next command, the end of a
     * string in JSON, or the end of the line.
     */
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)(?:^|[ `(])(?:\\./)?evenkeel +([a-z-][^`|<\\n]*?)(?= *(?:[`|<\\n)]| # | && | {3,}|\"]?,$|$))");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|[^ '\"]+");

    private PrintedCommands() {}

    /** The commands in a text, each without {@code evenkeel}. */
    public static Stream<String> in(String text) {
        return COMMAND.matcher(text.replace("\\\n", " ")).results().map(command -> command.group(1).strip());
    }

    /** The words of a command, as a shell passes them on. */
    public static List<String> words(String command) {
        return WORD.matcher(command).results().map(word -> word.group().replaceAll("^(['\"])(.*)\\1$", "$2")).toList();
    }

    /** @throws CommandLine.ParameterException if it would be refused */
    static ParseResult parsed(String command) {
        var words = words(command).toArray(String[]::new);
        return Evenkeel.commandLine(words, AdminSessions::open).parseArgs(words);
    }
}
