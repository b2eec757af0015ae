package io.evenkeel.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** Readers can copy every example of a configuration from {@code docs/} into their file. */
class DocumentedConfigTest {

    private static final Path DOCS = Path.of("../../docs");
    private static final Pattern EXAMPLE =
            Pattern.compile("^ *```yaml\n(.*?)^ *```", Pattern.DOTALL | Pattern.MULTILINE);
    /** The file that an example without the required keys is added to. */
    private static final Path COMPLETE = DOCS.resolve("start/first-steps.md");

    static List<Arguments> examples() throws IOException {
        try (var pages = Files.walk(DOCS)) {
            return pages.filter(page -> page.toString().endsWith(".md"))
                    .sorted()
                    .flatMap(page -> examples(page)
                            .map(example -> Arguments.of(DOCS.relativize(page).toString(), example)))
                    .toList();
        }
    }

    private static Stream<String> examples(Path page) {
        try {
            return EXAMPLE.matcher(Files.readString(page, UTF_8)).results().map(match -> match.group(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Object merged(Object complete, Object example) {
        if (!(complete instanceof Map<?, ?> before && example instanceof Map<?, ?> after)) {
            return example;
        }
        var both = new LinkedHashMap<Object, Object>(before);
        both.putAll(after);
        return both;
    }

    @Test
    void theFileOfComposeIsAccepted() {
        var config = ConfigFile.read(Path.of("../../deploy/compose/evenkeel.yaml"), name -> Optional.of("value"));
        assertThat(config.api().tokens()).hasSize(1);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void everyExampleIsAccepted(String page, String example) {
        var yaml = new Yaml();
        var file = new LinkedHashMap<String, Object>(
                yaml.<Map<String, Object>>load(examples(COMPLETE).findFirst().orElseThrow()));
        yaml.<Map<String, Object>>load(example)
                .forEach((key, value) -> file.merge(key, value, DocumentedConfigTest::merged));
        assertThatNoException().isThrownBy(() -> ConfigFile.parse(page, yaml.dump(file), name -> Optional.of("value")));
    }
}
