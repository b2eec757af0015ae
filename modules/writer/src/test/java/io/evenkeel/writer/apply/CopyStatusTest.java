package io.evenkeel.writer.apply;

import static io.evenkeel.writer.TestCopies.PRODUCTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.writer.Obstacle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

final class CopyStatusTest {

    private static final Obstacle DOWN = Obstacle.Kind.UNAVAILABLE.because("down");

    private Instant now = Instant.EPOCH;
    private final CopyStatus status = new CopyStatus(PRODUCTS.copies().getFirst(), () -> now);

    @Test
    void aNewProcessResolvesNothingAndKnowsNoLag() {
        assertThat(status.alerts()).isEmpty();
        assertThat(status.lag()).isEmpty();
    }

    @Test
    void anOutageAlertsAfterFiveMinutes() {
        status.setObstacle(DOWN);
        assertThat(status.alerts()).isEmpty();

        now = now.plus(Duration.ofMinutes(5));
        status.setObstacle(DOWN);
        assertThat(status.alerts()).containsEntry(AlertName.WRITES_DELAYED, Optional.of("down"));
    }

    @Test
    void anIndexStillNeedsARestoreWhileItsClusterIsDown() {
        status.setObstacle(Obstacle.Kind.NEEDS_RESTORE.because("empty"));
        status.setObstacle(DOWN);

        assertThat(status.needsRestore()).isTrue();
    }

    @Test
    void aDeadLetterAlertsForAnHour() {
        var record = new ConsumerRecord<>("writes", 0, 7, new byte[0], new byte[0]);
        status.count(new Batch(PRODUCTS, List.of(record), 1).rejectAll());
        status.clearObstacle();
        assertThat(status.alerts().get(AlertName.WRITES_REJECTED)).get().asString().contains("offset 7");

        now = now.plus(Duration.ofHours(1));
        assertThat(status.alerts()).containsEntry(AlertName.WRITES_REJECTED, Optional.empty());
    }
}
