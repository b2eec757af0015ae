package io.evenkeel.probe;

import static io.evenkeel.probe.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.probe.Proof;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A second takes a millisecond here. */
class ClusterConfirmationTest {

    private static final int MINUTE = 60;

    private final AtomicInteger probes = new AtomicInteger();
    private volatile Proof proof = Proof.GONE;
    private final ClusterConfirmation confirmation = new ClusterConfirmation(() -> {
        probes.incrementAndGet();
        return proof;
    }, Duration.ofMillis(1));

    @AfterEach
    void close() {
        confirmation.close();
    }

    private void awaitEnd() {
        await().until(confirmation::isIdle);
    }

    @Test
    void aDeadClusterIsProbedForAMinuteAndNotAgainUntilItAnswers() {
        confirmation.start();
        awaitEnd();
        assertThat(probes).hasValueBetween(1, MINUTE);

        int before = probes.get();
        confirmation.start();
        confirmation.afterScheduledProbe(Proof.GONE);
        assertThat(confirmation.isIdle()).isTrue();
        assertThat(probes).hasValue(before);

        confirmation.afterScheduledProbe(Proof.SERVED);
        confirmation.start();
        await().untilAsserted(() -> assertThat(probes).hasValueGreaterThan(before));
    }

    @Test
    void aClusterThatAnswersIsOnlyProbedAFewTimes() {
        proof = Proof.SERVED;
        confirmation.start();
        awaitEnd();
        assertThat(probes).hasValueBetween(1, 5);
    }

    @Test
    void aScheduledProbeThatFindsAllNodesGoneStartsIt() {
        confirmation.afterScheduledProbe(Proof.SILENT);
        assertThat(confirmation.isIdle()).isTrue();
        confirmation.afterScheduledProbe(Proof.GONE);
        await().untilAsserted(() -> assertThat(probes).hasPositiveValue());
    }
}
