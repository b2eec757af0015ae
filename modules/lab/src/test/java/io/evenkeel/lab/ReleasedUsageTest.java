package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.DrillFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Today's code accepts the configurations, drills, command lines and options that a released version documents. */
final class ReleasedUsageTest {

    private static final Path BASELINES = Path.of("../server/src/test/resources/baseline");

    /**
     * What no longer works on purpose, each with the beginning of its upgrade step in the changelog. A key is the name
     * of a file, or a line of {@code commands.txt} or {@code options.txt}.
     */
    private static final Map<String, String> INTENDED_BREAKS = Map.of();

    static List<Path> releases() throws IOException {
        return list(BASELINES).stream().map(release -> release.resolve("documented")).filter(Files::exists).toList();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyConfigurationIsAccepted(Path documented) throws IOException {
        assertFilesAreRead(documented.resolve("configurations"),
                file -> ConfigFile.parse(file.toString(), Files.readString(file), _ -> Optional.of("value")));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyDrillIsAccepted(Path documented) throws IOException {
        assertFilesAreRead(documented.resolve("drills"), file -> DrillFile.read(file.toString()));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyCommandLineIsAccepted(Path documented) throws IOException {
        assertLinesAreAccepted(documented.resolve("commands.txt"), DocumentationTest::isAccepted);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void everyOptionOfTheHelpExists(Path documented) throws IOException {
        var evenkeel = Evenkeel.commandLine();
        assertLinesAreAccepted(documented.resolve("options.txt"), line -> hasOption(evenkeel, line));
    }

    @Test
    void everyIntendedBreakHasAnUpgradeStep() throws IOException {
        String changelog = Files.readString(Path.of("../../CHANGELOG.md"));
        assertThat(INTENDED_BREAKS).allSatisfy((_, step) -> assertThat(changelog).contains(step));
    }

    /** A line names a command and then one of its options, such as {@code rewind recover --apply}. */
    private static boolean hasOption(CommandLine command, String line) {
        String[] words = line.split(" ", 2);
        if (words.length == 1) {
            return command.getCommandSpec().optionsMap().containsKey(line);
        }
        var subcommand = command.getSubcommands().get(words[0]);
        return subcommand != null && hasOption(subcommand, words[1]);
    }

    private static void assertLinesAreAccepted(Path file, Predicate<String> isAccepted) throws IOException {
        var lines = Files.readAllLines(file);
        assertThat(lines).isNotEmpty();
        assertThat(lines.stream().filter(isAccepted.negate()))
                .containsExactlyElementsOf(lines.stream().filter(INTENDED_BREAKS::containsKey).toList());
    }

    private static void assertFilesAreRead(Path directory, FileReader reader) throws IOException {
        var files = list(directory);
        var refused = new ArrayList<Path>();
        var errors = new ArrayList<String>();
        for (var file : files) {
            try {
                reader.read(file);
            } catch (ConfigException error) {
                refused.add(file);
                errors.add(error.getMessage());
            }
        }
        assertThat(files).isNotEmpty();
        assertThat(refused).as("%s", errors)
                .isEqualTo(files.stream()
                        .filter(file -> INTENDED_BREAKS.containsKey(file.getFileName().toString()))
                        .toList());
    }

    @FunctionalInterface
    private interface FileReader {
        void read(Path file) throws IOException;
    }
}
