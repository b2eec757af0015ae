package io.evenkeel.core.simulator.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExcuseTest {

    @ParameterizedTest
    @EnumSource
    void theKnownLimitsListEachException(Excuse excuse) throws IOException {
        assertThat(Files.readString(Path.of("../../docs/understand/limits.md"))).contains("`" + excuse.label() + "`");
    }
}
