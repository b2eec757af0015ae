package io.evenkeel.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.text.Product;
import io.evenkeel.server.process.AdminSessions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class CommandsTest {

    /** A word of a shell, with or without quotes. */
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S+)");
    private static final int WIDTH = 80;

    /** All commands and subcommands. */
    private static List<CommandLine> all() {
        var commands = new ArrayList<CommandLine>();
        collect(Evenkeel.commandLine(), commands);
        return commands;
    }

    private static void collect(CommandLine command, List<CommandLine> commands) {
        commands.add(command);
        command.getSubcommands().values().forEach(each -> collect(each, commands));
    }

    private static Stream<String> examples() {
        return all().stream().flatMap(command -> HelpLayout.examples(command.getCommandSpec()).stream());
    }

    private static List<String> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> word.group(1) != null
                        ? word.group(1)
                        : word.group(2) != null ? word.group(2) : word.group())
                .toList();
    }

    private record Answer(int code, String output, String errors) {}

    private static Answer call(String line) {
        var output = new StringWriter();
        var errors = new StringWriter();
        int code = Evenkeel.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(errors))
                .execute(words(line).toArray(String[]::new));
        return new Answer(code, output.toString(), errors.toString());
    }

    @Test
    void everyHelpFits80ColumnsAndHasExamples() {
        for (var command : all()) {
            String name = command.getCommandSpec().qualifiedName();
            var lines = command.getUsageMessage().lines().toList();
            assertThat(lines).as(name)
                    .allMatch(line -> line.length() <= WIDTH)
                    .anyMatch(line -> line.contains("--help"))
                    .contains("Examples:");
            assertThat(HelpLayout.examples(command.getCommandSpec())).as(name)
                    .isNotEmpty()
                    .allMatch(line -> line.length() <= WIDTH - 2);
            assertThat(command.getCommandSpec().usageMessage().header()).as(name).hasSize(1);
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void examplesAreUnderstood(String example) {
        String line = example.replaceFirst("^(eval \"\\$\\(|EVENKEEL_\\w+=\\S+ )", "")
                .replaceFirst(" *(&& |\\)\"| {3}).*$", "");
        if (line.startsWith("evenkeel ")) {
            var words = words(line).stream().skip(1).toArray(String[]::new);
            assertThatCode(() -> Evenkeel.commandLine(words, AdminSessions::open).parseArgs(words)).as(example)
                    .doesNotThrowAnyException();
        } else {
            assertThat(line).startsWith("curl ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "writer", "serve"})
    void aProcessOfADistributedInstallationRefusesAFileWithoutKafkaAndNamesItself(String command,
            @TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("evenkeel.yaml"), "clusters: [{id: a, endpoint: 'http://a'}]");

        assertThat(call(command + " --config " + file).errors()).contains("For 'evenkeel " + command + "', add kafka");
    }

    @Test
    void theHelpListsTheMainCommandsAndSaysHowToListTheRest() {
        String help = call("--help").output();
        var names = Evenkeel.commandLine().getSubcommands().keySet();

        assertThat(help.lines().map(line -> line.replaceFirst("^  (\\S+) .*", "$1")).filter(names::contains))
                .containsExactlyElementsOf(CommandGroup.MAIN);
        assertThat(help).contains("evenkeel --help-all");
    }

    @Test
    void theFullHelpListsEachCommandOnceOnALineOfItsOwn() {
        var lines = call("--help-all").output().lines().toList();
        assertThat(lines).allMatch(line -> line.length() <= WIDTH);
        Evenkeel.commandLine()
                .getSubcommands()
                .forEach((name, command) -> assertThat(lines).filteredOn(line -> line.startsWith("  " + name + " "))
                        .singleElement()
                        .asString()
                        .endsWith(command.getCommandSpec().usageMessage().header()[0]));
    }

    @Test
    void anOptionMeansTheSameEverywhere() {
        var known = new HashMap<String, OptionSpec>();
        for (var command : all()) {
            for (var option : command.getCommandSpec().options()) {
                // The checks before arming are not gates, so this --force names none.
                if (List.of("arm", "publish").contains(command.getCommandName())
                        && option.longestName().equals("--force")) {
                    continue;
                }
                var same = known.computeIfAbsent(option.longestName(), _ -> option);
                assertThat(option.names()).as(command.getCommandSpec().qualifiedName()).containsExactly(same.names());
                assertThat(option.paramLabel()).as(option.longestName()).isEqualTo(same.paramLabel());
                // Only 'why' has a further format.
                if (!option.type().isEnum() || !command.getCommandName().equals("why")) {
                    assertThat(option.type()).as(option.longestName()).isEqualTo(same.type());
                }
            }
        }
    }

    /** {@code alerts --config FILE silence} must not read another file than it was given. */
    @Test
    void anOptionBeforeASubcommandIsRefused() {
        var answer = call("alerts --config x.yaml silence primary --reason r");
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.errors()).contains("write --config after 'silence'");
    }

    @ParameterizedTest
    @CsvSource({"config, config check", "kafka, kafka topics", "target, target accept", "queue, queue dead-letters",
            "rewind, rewind shop"})
    void aGroupWithoutItsSubcommandIsAnsweredWithAnExample(String group, String example) {
        var answer = call(group);
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.errors()).contains("Example: evenkeel " + example);
    }

    @Test
    void onlyAnIncidentHasAReportInHtml() {
        assertThat(call("why primary --output html").errors()).contains("--output html needs the id of an incident");
        assertThat(call("why primary --output xml").errors()).contains("--output", "[TEXT, JSON, HTML]", "'xml'");
        assertThat(call("status --output html").errors()).contains("[TEXT, JSON]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hold primary/d1 --silence --reason r", "alerts silence primary/d1 --reason r --for 8h",
            "alerts --output json", "status --output json", "arm * --reason r",
            "arm primary replace --reason r --by ann", "disarm primary failover", "hold * --for forever --reason r",
            "replace primary/d1 --force hold --reason r", "release * --by ann --reason r",
            "alerts unsilence cluster=quiet"})
    void otherCallsAreUnderstood(String line) {
        assertThat(Evenkeel.commandLine().parseArgs(line.split(" ", -1)).subcommand()).isNotNull();
    }

    @Test
    void aServiceMayHaveTheNameOfASubcommand() {
        var rewind = Evenkeel.commandLine().parseArgs("rewind", "--", "recover").subcommand();
        assertThat(rewind.matchedPositionalValue(0, "")).isEqualTo("recover");
    }

    @ParameterizedTest
    @ValueSource(strings = {"approve primary/d1@1", "alerts acknowledge primary/d1@1", "arm primary", "hold primary",
            "alerts silence primary", "hold *"})
    void anInterventionNeedsAReason(String line) {
        assertThatThrownBy(() -> Evenkeel.commandLine().parseArgs(line.split(" ", -1)))
                .isInstanceOf(CommandLine.MissingParameterException.class)
                .hasMessageContaining("--reason");
    }

    @ParameterizedTest
    @CsvSource({"release, SUBJECT", "hold * --for ever --reason r, --for",
            "arm * --id a --for 1h --reason r, either --id or --for"})
    void anIncompleteCommandChangesNothing(String line, String error) {
        var answer = call(line);
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.errors()).contains(error);
    }

    @ParameterizedTest
    @CsvSource({"--user ann, --user needs", "--credentials-file a --credentials-secret b, not both",
            "--credentials-file a, credentials require --local-node", "--cloudwatch i-0abc, must be CLUSTER/ID",
            "--health-listen 8080, must be HOST:PORT", "--health-listen a:65536, must be HOST:PORT",
            "--local-node localhost:9200, must be an http://", "--local-node http://a:65536, 65535",
            "--local-node https://ann:hidden^@a:9200, without user and password",
            "--local-node https://ann:hidden@a:9200, without user and password"})
    void nodeHealthRefusesWrongOptions(String options, String error) {
        var answer = call("node-health " + options);
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.errors()).contains(error).doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:9300, transport port", "0.0.0.0:9200, one address", "127.0.0.1:0, one address"})
    void resetConnectionsRefusesANodeThatCouldMatchOtherConnections(String node, String error) {
        var answer = call("reset-connections s --this a --other b --http " + node);
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.errors()).contains(error);
    }

    @ParameterizedTest
    @CsvSource({"hodl primary, hold", "stauts, status", "aproove x, approve", "alert, alerts", "STATUS, status",
            "alerts acknowledged x, alerts acknowledge", "queue restor primary, queue restore",
            "rewind recovr search, rewind recover", "silence primary --reason r, alerts silence",
            "ack x, alerts acknowledge", "restore primary, queue restore",
            "failover search --to standby, switch or evenkeel status --failover", "undisarm, arm", "unpause, release",
            "replay, why", "lost, rewind recover", "can-failover, status --failover",
            "can-fail-over, status --failover", "overrides, status", "unhold primary, release",
            "writes swap a b, queue or evenkeel rewind recover", "help, --help"})
    void anUnknownCommandIsAnsweredWithTheRightOneAndIsNotRun(String line, String meant) {
        var answer = call(line);
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.output()).isEmpty();
        assertThat(answer.errors().lines()).hasSize(3).contains("Did you mean: evenkeel " + meant + "?");
    }

    @Test
    void aWordThatResemblesNoCommandGetsNoSuggestion() {
        assertThat(call("banana").errors().lines()).containsExactly("unknown command 'banana'",
                "Help: evenkeel --help");
    }

    @ParameterizedTest
    @CsvSource({"hold primary --raeson r, --reason", "status --ouput json, --output"})
    void aWrongOptionIsAnsweredWithTheRightOne(String line, String meant) {
        var answer = call(line);
        assertThat(answer.code()).isEqualTo(2);
        assertThat(answer.output()).isEmpty();
        assertThat(answer.errors()).containsPattern("(Possible solutions|Missing required option): .*" + meant);
        assertThat(answer.errors().lines()).as("short enough to be read").hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void aMissingWordIsAnsweredWithAnExample() {
        assertThat(call("hold primary").errors()).contains("--reason", "Example: evenkeel hold primary --reason ",
                "evenkeel hold --help");
    }

    @ParameterizedTest
    @ValueSource(strings = {"what-if primary", "status --failover", "status", "config check"})
    void aFormatIsTextOrJson(String line) {
        assertThat(Evenkeel.commandLine().parseArgs((line + " --output JSON").split(" ", -1)).subcommand()).isNotNull();
        assertThat(call(line + " --output xml").errors()).contains("--output", "[TEXT, JSON]", "'xml'");
    }

    @Test
    void theInstalledFileNeverReplacesOneThatWasNamed(@TempDir Path directory) throws IOException {
        var installed = Files.createFile(directory.resolve("evenkeel.yaml"));
        assertThat(CommandLine.populateCommand(new ConfigOption(), "--config", "evenkeel.yaml").file(installed))
                .isEqualTo(Path.of("evenkeel.yaml"));
        assertThat(CommandLine.populateCommand(new ConfigOption()).file(installed)).isEqualTo(installed);
    }

    @Test
    void aReasonThatBeginsWithAnAtSignIsNotReadFromAFile() {
        var hold = Evenkeel.commandLine().parseArgs("hold", "primary", "--reason", "@pom.xml").subcommand();
        assertThat(hold.matchedOptionValue("--reason", "")).isEqualTo("@pom.xml");
    }

    @Test
    void aTableShowsNoControlCharacters() {
        var printed = new StringWriter();
        new TextTable("REASON").row("one\ntwo\033[2J").print(new PrintWriter(printed));
        assertThat(printed.toString().lines()).containsExactly("REASON", "one two [2J");
    }

    @Test
    void jsonThatCannotBeWrittenIsAFailure() {
        var closed = new PrintWriter(new StringWriter());
        closed.close();
        var check = Evenkeel.commandLine().setOut(closed).getSubcommands().get("doctor");
        var output = (OutputOption) Objects.requireNonNull(Objects.requireNonNull(check).getMixins().get("output"));
        assertThatIllegalStateException().isThrownBy(() -> output.printJson("text"));
    }

    @Test
    void theProgramAndBothClientsHaveOneVersion() {
        assertThat(Path.of("../../pom.xml")).content().contains("\n  <version>" + Product.VERSION + "</version>");
        assertThat(Path.of("../client-python/pyproject.toml")).content()
                .contains("\nversion = \"" + Product.VERSION.replace("-SNAPSHOT", ".dev0") + '"');
    }
}
