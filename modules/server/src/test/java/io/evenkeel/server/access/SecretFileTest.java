package io.evenkeel.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {

    @TempDir
    private Path directory;

    @Test
    void missingDirectoriesAreCreated() throws Exception {
        var file = directory.resolve("secrets/primary/agent");
        SecretFile.write(file, () -> "new");

        assertThat(file).hasContent("new");
    }

    @Test
    void aFileThatAppearsMeanwhileStays() throws Exception {
        var file = Files.writeString(directory.resolve("agent"), "old");

        assertThatThrownBy(() -> SecretFile.write(file, () -> "new")).hasMessageContaining("Run this again");
        assertThat(file).hasContent("old");
        assertThat(directory.toFile().list()).containsExactly("agent");
    }
}
