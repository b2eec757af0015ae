package io.evenkeel.server.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.server.config.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CancellationException;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataDirectoryTest {

    @TempDir
    private Path path;

    private DataDirectory lock() {
        return DataDirectory.lock(new Standalone(path, Vantage.THIS_HOST, true, null));
    }

    @Test
    void aDirectoryOfAnotherProgramIsLeftAlone() throws IOException {
        var own = Files.createDirectory(path.resolve("streams"));

        assertThatThrownBy(this::lock).hasMessageContaining("has files of another program");
        assertThat(own).exists();
    }

    @Test
    void aFirstStartThatWasKilledIsRepeatedButALaterLossIsDamage() throws IOException {
        lock().close();
        try (var directory = lock()) {
            directory.prepare(path.resolve("streams"));
            assertThat(directory.isEmpty()).isTrue();

            var orders = Files.createDirectories(path.resolve("kafka/orders-0"));
            Files.createFile(path.resolve("kafka/meta.properties"));
            Files.createFile(path.resolve("schemas.json"));
            directory.markInitialized();
            directory.prepare(path.resolve("streams"));

            Files.move(orders, path.resolve("kafka/orders-0.1f-stray"));
            assertThatThrownBy(directory::requireComplete).hasMessageContaining("has lost kafka/orders-0");
            Files.createDirectory(orders);

            assertThatThrownBy(() -> directory.prepare(path.resolve("streams")))
                    .isInstanceOf(UnusableDirectoryException.class)
                    .hasMessageContaining("is damaged");
        }
    }

    @Test
    void aStartThatTimesOutIsNoDamageAndMayBeRepeated() throws IOException {
        try (var directory = lock()) {
            var frozen = directory.explainFailedStart(new KafkaException(new CancellationException()));
            var unreadable = directory.explainFailedStart(new IOException("Input/output error"));

            assertThat(frozen).isNotInstanceOf(UnusableDirectoryException.class)
                    .hasMessageContaining("not started in time");
            assertThat(unreadable).isInstanceOf(UnusableDirectoryException.class)
                    .hasMessageContaining("Input/output error")
                    .hasMessageNotContaining("damaged");
        }
    }

    @Test
    void theTokenOfTheDashboardIsPrivateAndSurvivesARestart() throws IOException {
        String token;
        try (var directory = lock()) {
            token = Files.readString(directory.dashboardToken());
        }
        try (var directory = lock()) {
            assertThat(directory.dashboardToken()).hasContent(token);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.dashboardToken())))
                    .isEqualTo("rw-------");
        }
    }
}
