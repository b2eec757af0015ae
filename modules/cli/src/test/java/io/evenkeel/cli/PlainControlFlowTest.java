package io.evenkeel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the safety rules readable from top to bottom. It reads the sources, because ArchUnit cannot see a lambda. */
class PlainControlFlowTest {

    /** Matches {@code .filter(_ -> condition)} and {@code .or(() -> next)}. */
    private static final Pattern OPTIONAL_AS_IF = Pattern.compile("\\.(filter\\(\\s*_|or\\(\\s*\\(\\))\\s*->");

    @ParameterizedTest
    @ValueSource(strings = {"core/src/main/java/io/evenkeel/core/decision", "core/src/main/java/io/evenkeel/core/data",
            "core/src/main/java/io/evenkeel/core/health", "replication/src/main/java"})
    void safetyRulesDoNotUseOptionalAsControlFlow(String directory) throws IOException {
        var offenders = new ArrayList<Path>();
        try (var files = Files.walk(Path.of("..", directory))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (OPTIONAL_AS_IF.matcher(Files.readString(file)).find()) {
                    offenders.add(file);
                }
            }
        }
        assertThat(offenders).as("files that must use if instead of .filter(_ -> ...) or .or(() -> ...)").isEmpty();
    }
}
