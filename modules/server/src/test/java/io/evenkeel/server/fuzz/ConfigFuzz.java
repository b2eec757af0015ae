package io.evenkeel.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.DocumentedConfigs;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any text is a configuration, or is refused with a list of errors. */
class ConfigFuzz {

    static Stream<Arguments> samples() throws IOException {
        return DocumentedConfigs.all().stream().map(example -> Arguments.of((Object) example.file().getBytes(UTF_8)));
    }

    @MethodSource("samples")
    @FuzzTest
    void textIsAConfigurationOrAListOfErrors(byte @NotNull [] text) {
        try {
            ConfigFile.parse("evenkeel.yaml", new String(text, UTF_8), _ -> Optional.of("value"));
        } catch (ConfigException refused) {
            assertThat(refused).hasMessageContaining("evenkeel.yaml");
        }
    }
}
