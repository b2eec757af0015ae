package io.evenkeel.writer.apply;

import static io.evenkeel.writer.TestCopies.PRODUCTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.bulk.RecordFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class CopyStatusTest {

    private static final WriteFailure DOWN = WriteFailure.Kind.UNAVAILABLE.because("down");

    private Instant now = Instant.EPOCH;
    private final CopyStatus status = new CopyStatus(PRODUCTS.copies().getFirst(), () -> now);

    @Test
    void aNewProcessResolvesNothingAndKnowsNoLag() {
        assertThat(status.alerts()).isEmpty();
        assertThat(status.lag()).isEmpty();
    }

    @Test
    void anOutageAlertsAfterFiveMinutes() {
        status.setFailure(DOWN);
        assertThat(status.alerts()).isEmpty();

        now = now.plus(Duration.ofMinutes(5));
        status.setFailure(DOWN);
        assertThat(status.alerts()).containsEntry(AlertName.WRITES_LAGGING, Optional.of("down"));
    }

    @Test
    void anIndexStillNeedsARestoreWhileItsClusterIsDown() {
        status.setFailure(WriteFailure.Kind.NEEDS_RESTORE.because("empty"));
        status.setFailure(DOWN);

        assertThat(status.needsRestore()).isTrue();
    }

    @Test
    void aDeadLetterAlertsForTenMinutes() {
        var record = new ConsumerRecord<>("writes", 0, 7, new byte[0], new byte[0]);
        status.count(new WriteBatch(new RecordFormat(PRODUCTS), List.of(record)).evaluate(List.of()));
        status.clearFailure();
        assertThat(status.alerts().get(AlertName.WRITES_REJECTED)).get().asString().contains("offset 7");

        now = now.plus(Duration.ofMinutes(10));
        assertThat(status.alerts()).containsEntry(AlertName.WRITES_REJECTED, Optional.empty());
    }

    @ParameterizedTest
    @EnumSource(names = {"STALLED", "REFUSED"})
    void aStallPagesAfterAMinuteInWhichTheClusterAnswers(WriteFailure.Kind kind) {
        status.setFailure(DOWN);
        now = now.plus(Duration.ofHours(1));
        status.setFailure(kind.because("document 42 waits"));
        assertThat(status.alerts()).doesNotContainKey(AlertName.WRITES_STOPPED);

        now = now.plus(Duration.ofMinutes(1));
        status.setFailure(kind.because("document 42 waits"));
        assertThat(status.alerts()).containsEntry(AlertName.WRITES_STOPPED, Optional.of("document 42 waits"));
    }
}
