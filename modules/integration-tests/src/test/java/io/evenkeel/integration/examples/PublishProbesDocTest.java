package io.evenkeel.integration.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** docs/reference/topics.md points to the examples that the tests run. */
class PublishProbesDocTest {

    private static final Path PAGE = Path.of("../../docs/reference/topics.md");

    @ParameterizedTest
    @ValueSource(strings = {"publish_probe.py", "probe-result.json", "cluster-result.json"})
    void thePageLinksToTheFile(String file) throws IOException {
        assertThat(Files.readString(PAGE, UTF_8)).contains("](examples/" + file + ")");
    }

    @Test
    void thePageNamesTheJavaExample() throws IOException {
        assertThat(Files.readString(PAGE, UTF_8)).contains("`" + ProbePublisher.class.getSimpleName() + "`");
    }
}
