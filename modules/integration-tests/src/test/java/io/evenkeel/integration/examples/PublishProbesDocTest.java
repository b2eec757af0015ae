package io.evenkeel.integration.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** docs/reference/topics.md contains the code that the tests run. */
class PublishProbesDocTest {

    private static final Path ROOT = Path.of("../..");

    private static String text(String file) throws IOException {
        return Files.readString(ROOT.resolve(file), UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"java, modules/integration-tests/src/test/java/io/evenkeel/integration/examples/ProbePublisher.java",
            "python, docs/reference/examples/publish_probe.py", "json, docs/reference/examples/probe-result.json",
            "json, docs/reference/examples/cluster-result.json"})
    void theCodeBlockEqualsTheFile(String language, String file) throws IOException {
        var blocks = Pattern.compile("^```" + language + "\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE)
                .matcher(text("docs/reference/topics.md"))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).contains(text(file));
    }
}
