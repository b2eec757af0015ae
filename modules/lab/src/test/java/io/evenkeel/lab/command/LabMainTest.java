package io.evenkeel.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.cli.PrintedCommands;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class LabMainTest {

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(Stream.of(command),
                command.getSubcommands().values().stream().flatMap(LabMainTest::withSubcommands));
    }

    private static Stream<CommandLine> commands() {
        return withSubcommands(LabMain.commandLine()).skip(1);
    }

    private static void assertUnderstood(String line) {
        assertThat(LabMain.commandLine().parseArgs(PrintedCommands.words(line).toArray(String[]::new)).subcommand())
                .isNotNull();
    }

    @Test
    void everyHelpFits80ColumnsAndHasExamplesThatAreUnderstood() {
        assertThat(commands()).allSatisfy(command -> {
            assertThat(command.getUsageMessage().lines()).allMatch(line -> line.length() <= 80)
                    .anyMatch(line -> line.contains("--help"))
                    .contains("Examples:");
            var usage = command.getCommandSpec().usageMessage();
            assertThat(usage.header()).hasSize(1);
            assertThat(PrintedCommands.in(String.join("\n", usage.footer()))).isNotEmpty()
                    .allSatisfy(LabMainTest::assertUnderstood);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"lab --scenario hold --dns-strategy cloudwatch-alarm", "lab status", "bench topology"})
    void aFormatIsTextOrJson(String line) {
        assertUnderstood(line + " --output JSON");
        var errors = new StringWriter();
        LabMain.commandLine().setErr(new PrintWriter(errors)).execute((line + " --output xml").split(" ", -1));
        assertThat(errors.toString()).contains("--output", "[TEXT, JSON]", "'xml'");
    }
}
