package io.evenkeel.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Only tags select tests, so a wrong tag would leave a test out without any error. CONTRIBUTING.md has the rules. */
final class TagsTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"([^\"]*)\"\\)");

    /** The sources of all other tests, by file. */
    private static final Map<Path, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        try (var modules = Files.list(ROOT.resolve("modules"))) {
            for (var directory : modules.map(module -> module.resolve("src/test/java"))
                    .filter(Files::exists)
                    .toList()) {
                try (var files = Files.walk(directory)) {
                    for (var file : files.filter(Files::isRegularFile)
                            .filter(each -> !each.endsWith("TagsTest.java"))
                            .toList()) {
                        SOURCES.put(file, Files.readString(file));
                    }
                }
            }
        }
    }

    private static List<Path> filesWith(String regex) {
        var pattern = Pattern.compile(regex);
        return SOURCES.keySet().stream().filter(file -> pattern.matcher(SOURCES.get(file)).find()).toList();
    }

    @Test
    void theScriptsSelectExactlyTheTagsThatTestsHave() throws IOException {
        String scripts =
                Files.readString(ROOT.resolve(".ci/parts.sh")) + Files.readString(ROOT.resolve("deploy/verify.sh"));
        var selected = Pattern.compile("tagged ('[^']+'|[a-z0-9-]+)")
                .matcher(scripts)
                .results()
                .flatMap(call -> Stream.of(call.group(1).split("[^a-z0-9-]+", -1)))
                .filter(tag -> !tag.isEmpty());
        var used = SOURCES.values().stream().flatMap(source -> TAG.matcher(source).results()).map(tag -> tag.group(1));

        assertThat(used.distinct()).isNotEmpty().hasSameElementsAs(selected.toList());
    }

    @Test
    void theTagLongIsFollowedByThePartThatRunsTheTest() {
        assertThat(filesWith("@Tag\\(\"long\"\\)(?!\\s+@Tag\\(\"(?!slow|on-))")).isEmpty();
    }

    @Test
    void aTestOfFaultsOrOfOtherProgramsStaysOutOfTheDefaultBuild() {
        assertThat(filesWith("class \\w+(Fault|Client)IT ")).isSubsetOf(filesWith("(?m)^@Tag\\(\"(slow|long)\""));
    }

    @Test
    void noVariableOrPropertyTurnsATestOff() {
        assertThat(filesWith("@(Enabled|Disabled)")).isEmpty();
    }
}
