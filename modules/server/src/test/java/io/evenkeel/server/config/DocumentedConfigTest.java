package io.evenkeel.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Readers can copy every example of a configuration from {@code docs/} into their file. */
class DocumentedConfigTest {

    @Test
    void theFileOfComposeIsAccepted() {
        var config = ConfigFile.read(Path.of("../../deploy/compose/evenkeel.yaml"), name -> Optional.of("value"));
        assertThat(config.api().tokens()).hasSize(1);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("io.evenkeel.server.config.DocumentedConfigs#all")
    void everyExampleIsAccepted(DocumentedConfigs.Example example) {
        assertThatNoException()
                .isThrownBy(() -> ConfigFile.parse(example.page(), example.file(), name -> Optional.of("value")));
    }
}
