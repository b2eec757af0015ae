package io.evenkeel.actions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HoldFileTest {

    @Test
    void theFileStopsTheHostWhileItIsThere(@TempDir Path home) throws IOException {
        var hold = HoldFile.in(home);
        assertThat(hold.refusal()).isEmpty();
        var file = Files.createFile(home.resolve("HOLD"));
        assertThat(hold.refusal())
                .hasValueSatisfying(refusal -> assertThat(refusal).startsWith("hold: the file " + file));
        Files.delete(file);
        assertThat(hold.refusal()).isEmpty();
    }
}
