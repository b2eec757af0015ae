package io.evenkeel.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.cli.PrintedCommands;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.lab.command.LabMain;
import io.evenkeel.lab.scenario.Scenario;
import io.evenkeel.server.process.AdminSessions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The README and docs/ match the code. */
class DocumentationTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern CODE_BLOCK = Pattern.compile("^ *```.*?^ *```$", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern TEST = Pattern.compile("`(\\w+(?:IT|Test))\\.(\\w+)`");
    private static final Pattern SCENARIO = Pattern.compile("scenario `([a-z-]+)`");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]+[A-Za-z]*)`");

    static List<Path> pages() throws IOException {
        try (var docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream
                    .concat(Stream
                            .of("README.md", "CONTRIBUTING.md", "CHANGELOG.md", "SECURITY.md", "schemas/README.md",
                                    "deploy/README.md")
                            .map(ROOT::resolve), docs.filter(file -> file.toString().endsWith(".md")))
                    .sorted()
                    .toList();
        }
    }

    private static String text(Path page) {
        try {
            return Files.readString(page, UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyAlertHasARunbook(AlertName alert) {
        assertThat(text(ROOT.resolve("docs/operate/alerts.md")).lines()).contains("## " + alert.label());
    }

    @ParameterizedTest
    @MethodSource("pages")
    void everyLinkLeadsToAPageAndAHeading(Path page) {
        assertThat(links(page).filter(link -> !link.matches("[a-z]+:.*"))).allSatisfy(link -> {
            String[] parts = link.split("#", 2);
            var target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
            assertThat(target).exists();
            if (parts.length > 1) {
                assertThat(anchors(target)).contains(parts[1]);
            }
        });
    }

    /** In code blocks and in running text, and in every alert; what is only the name of a command must exist. */
    @ParameterizedTest
    @MethodSource("pagesForUsers")
    void everyCommandIsAccepted(Path page) {
        assertThat(PrintedCommands.in(text(page)).filter(command -> !isAccepted(command))).isEmpty();
    }

    static List<Path> pagesForUsers() throws IOException {
        var messages = Stream.of("core/src/test/resources/nights.txt",
                "channels/src/test/resources/golden/text/every-name.txt");
        return Stream.concat(pages().stream(), messages.map(ROOT.resolve("modules")::resolve)).toList();
    }

    static boolean isAccepted(String command) {
        try {
            var words = PrintedCommands.words(command).toArray(String[]::new);
            var commands = command.matches("(lab|bench)\\b.*")
                    ? LabMain.commandLine()
                    : Evenkeel.commandLine(words, AdminSessions::open);
            var parsed = commands.parseArgs(words);
            return parsed.hasSubcommand() || parsed.isUsageHelpRequested() || parsed.hasMatchedOption("--help-all");
        } catch (CommandLine.MissingParameterException missing) {
            return missing.getCommandLine().getCommandSpec().qualifiedName().equals("evenkeel " + command);
        } catch (CommandLine.ParameterException refused) {
            return false;
        }
    }

    private static Stream<String> links(Path page) {
        return LINK.matcher(withoutCode(page)).results().map(link -> link.group(1));
    }

    private static String withoutCode(Path page) {
        return CODE_BLOCK.matcher(text(page)).replaceAll("");
    }

    /** Anchors as GitHub derives them from headings. */
    private static Set<String> anchors(Path page) {
        return HEADING.matcher(withoutCode(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    @Test
    void everyPromiseHasATest() {
        var rows = text(ROOT.resolve("docs/understand/architecture.md")).lines()
                .dropWhile(line -> !line.equals("## Promises"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| ") && !line.matches("\\| (Promise|---).*"))
                .map(line -> line.split("\\|", -1)[2])
                .toList();
        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            assertThat(TEST.matcher(row).results().count() + SCENARIO.matcher(row).results().count()).isPositive();
            assertThat(SCENARIO.matcher(row).results().map(scenario -> scenario.group(1)))
                    .isSubsetOf(Scenario.titles());
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/understand/architecture.md", "SECURITY.md"})
    void everyTestThatIsNamedExists(String page) throws IOException {
        try (var sources = Files.walk(ROOT.resolve("modules"))) {
            var tests = sources.filter(file -> file.toString().matches(".*(IT|Test)\\.java"))
                    .collect(Collectors.toMap(file -> file.getFileName().toString(), DocumentationTest::text,
                            String::concat));
            assertThat(TEST.matcher(text(ROOT.resolve(page))).results()).isNotEmpty()
                    .allSatisfy(
                            test -> assertThat(tests.get(test.group(1) + ".java")).contains(" " + test.group(2) + "("));
        }
    }

    @Test
    void everyClassThatTheArchitectureNamesExists() throws IOException {
        Set<String> classes;
        try (var sources = Files.walk(ROOT.resolve("modules"))) {
            classes = sources.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".java"))
                    .map(name -> name.replace(".java", ""))
                    .collect(Collectors.toSet());
        }
        assertThat(CLASS.matcher(text(ROOT.resolve("docs/understand/architecture.md")))
                .results()
                .map(name -> name.group(1))).isNotEmpty().isSubsetOf(classes);
    }
}
