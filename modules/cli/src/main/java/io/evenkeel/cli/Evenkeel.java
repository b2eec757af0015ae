package io.evenkeel.cli;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.OrderRefusedException;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.text.Product;
import io.evenkeel.core.time.Durations;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AdminSessions;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The executable. */
@Command(name = "evenkeel", version = Product.NAME_AND_VERSION, scope = ScopeType.INHERIT,
        header = "Automatic failover for Elasticsearch on AWS", description = """
                Watches clusters from several zones, replaces failed nodes, and moves clients to a standby cluster.""",
        synopsisHeading = "%nUsage: ", descriptionHeading = "%n", parameterListHeading = "%n", optionListHeading = "%n",
        synopsisSubcommandLabel = "COMMAND", exitCodeListHeading = "%nExit codes:%n", exitCodeList = {" 0:done",
                " 1:failed", " 2:wrong command line or configuration", " 3:something is missing on this machine"},
        footer = """
                evenkeel watch http://localhost:9200   see your own cluster
                evenkeel status                        show what needs attention
                evenkeel hold '*' --reason "upgrade"   stop all actions""")
public final class Evenkeel implements Runnable {

    @Spec
    private CommandSpec spec;
    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT,
            description = "show this help and exit")
    @SuppressWarnings("unused") // picocli acts on the option itself.
    private boolean help;
    @Option(names = {"-V", "--version"}, versionHelp = true, description = "show the version and exit")
    @SuppressWarnings("unused") // picocli acts on the option itself.
    private boolean version;

    private final Function<EvenkeelConfig, AdminSession> sessions;

    private Evenkeel(Function<EvenkeelConfig, AdminSession> sessions) {
        this.sessions = sessions;
    }

    public static void main(String[] arguments) {
        // The JDK otherwise sends no password to a proxy for HTTPS.
        System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
        // The JDK would print the message of the exception without the escaping of the log.
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> LoggerFactory.getLogger(Evenkeel.class)
                .atError()
                .setCause(error)
                .addKeyValue("thread", thread.getName())
                .log("thread failed"));
        System.exit(commandLine(arguments, AdminSessions::open).execute(arguments));
    }

    /**
     * The command line for these arguments. It loads only the command that they name.
     *
     * @param sessions connects a command to the installation that its configuration describes
     */
    public static CommandLine commandLine(String[] arguments, Function<EvenkeelConfig, AdminSession> sessions) {
        var all = CommandGroup.all();
        boolean isNamed = arguments.length > 0 && all.contains(arguments[0]);
        return commandLine(isNamed ? List.of(arguments[0]) : all, sessions);
    }

    /** The command line with all commands. */
    public static CommandLine commandLine() {
        return commandLine(CommandGroup.all(), AdminSessions::open);
    }

    /** A command line with other commands, and with the help and the errors of Evenkeel. */
    public static CommandLine commandLineOf(List<Class<?>> commands) {
        return configured(commands, AdminSessions::open);
    }

    private static CommandLine commandLine(List<String> names, Function<EvenkeelConfig, AdminSession> sessions) {
        return configured(names.stream().<Class<?>>map(CommandGroup::type).toList(), sessions);
    }

    private static CommandLine configured(List<Class<?>> commands, Function<EvenkeelConfig, AdminSession> sessions) {
        var evenkeel = new CommandLine(new Evenkeel(sessions));
        commands.forEach(evenkeel::addSubcommand);
        return HelpLayout.of(evenkeel)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false)
                .registerConverter(Duration.class, Evenkeel::duration)
                .registerConverter(Subject.class, Subject::parse)
                .registerConverter(Author.class, Author::typed)
                .setExecutionStrategy(Evenkeel::execute)
                .setParameterExceptionHandler(Evenkeel::correct)
                .setExecutionExceptionHandler(Evenkeel::explain);
    }

    AdminSession openSession(EvenkeelConfig config) {
        return sessions.apply(config);
    }

    /** A subcommand does not see the options before its name, so it could read another file than it was given. */
    private static int execute(CommandLine.ParseResult parsed) {
        var command = parsed.subcommand();
        if (command != null && command.hasSubcommand() && !command.isUsageHelpRequested()
                && !command.matchedOptions().isEmpty()) {
            var last = command.subcommand().commandSpec();
            throw new ParameterException(last.commandLine(),
                    "write " + command.matchedOptions().getFirst().longestName() + " after '" + last.name() + "'");
        }
        // The help has colours, and no text from outside.
        if (command != null && parsed.asCommandLineList().stream().noneMatch(CommandLine::isUsageHelpRequested)) {
            var last = parsed.asCommandLineList().getLast();
            last.setOut(new TerminalWriter(last.getOut())).setErr(new TerminalWriter(last.getErr()));
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static Duration duration(String text) {
        return Durations.parse(text)
                .orElseThrow(() -> new TypeConversionException(
                        "must be a duration such as 30s, 10m or 2h, was '" + text + "'"));
    }

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    /** Says what is wrong and what to type instead. The whole help would hide the error. */
    private static int correct(ParameterException wrong, String[] arguments) {
        var command = wrong.getCommandLine();
        var err = command.getErr();
        if (wrong instanceof UnmatchedArgumentException unmatched) {
            String word = unmatched.getUnmatched().getFirst();
            String positional = command.getSubcommands().isEmpty() ? "argument" : "command";
            String kind = word.startsWith("-") ? "option" : positional;
            err.println("unknown " + kind + " '" + word + "'");
            UnmatchedArgumentException.printSuggestions(wrong, err);
        } else {
            err.println(wrong.getMessage());
            // A refused order was well-formed, so the example could be the command that has just failed.
            if (!(wrong.getCause() instanceof OrderRefusedException)) {
                err.println("Example: " + HelpLayout.examples(command.getCommandSpec()).getFirst());
            }
        }
        err.println("Help: " + command.getCommandSpec().qualifiedName() + " --help");
        err.flush();
        return 2;
    }

    /** Prints one line that says what to do. The stack trace is logged with {@code EVENKEEL_LOG_LEVEL=DEBUG}. */
    private static int explain(Exception error, CommandLine command, CommandLine.ParseResult parsed) {
        if (error instanceof OrderRefusedException) {
            return correct(new ParameterException(command, error.getMessage(), error), new String[0]);
        }
        LoggerFactory.getLogger(Evenkeel.class).atDebug().setCause(error).log("command failed");
        String message = error.getMessage() == null ? error.getClass().getSimpleName() : error.getMessage();
        command.getErr()
                .println(error instanceof KafkaException || KafkaFailures.isRefusal(error)
                        ? KafkaFailures.text(error)
                        : message);
        return error instanceof ConfigException ? 2 : 1;
    }
}
