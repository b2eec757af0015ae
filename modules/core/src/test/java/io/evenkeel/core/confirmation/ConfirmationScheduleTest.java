package io.evenkeel.core.confirmation;

import static io.evenkeel.core.probe.FailureReason.CONNECT_REFUSED;
import static io.evenkeel.core.probe.FailureReason.READ_TIMEOUT;
import static io.evenkeel.core.probe.FailureReason.RESET;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ConfirmationScheduleTest {

    private final ConfirmationSchedule episode = new ConfirmationSchedule();

    @Test
    void anEpisodeHasOneRound() {
        assertThat(episode.failed(CONNECT_REFUSED)).isTrue();
        episode.roundEnded(false);

        assertThat(episode.failed(CONNECT_REFUSED)).isFalse();
        assertThat(episode.failed(READ_TIMEOUT)).isFalse();
        assertThat(episode.dropped()).isFalse();
    }

    @Test
    void anEpisodeEndsWithASuccessfulScheduledProbeNotWithAConfirmation() {
        assertThat(episode.failed(RESET)).isTrue();
        episode.roundEnded(true);
        assertThat(episode.failed(RESET)).isFalse();

        episode.succeeded();

        assertThat(episode.failed(RESET)).isTrue();
    }

    @Test
    void aRefusedConnectionAfterATimeoutStartsAnotherRound() {
        assertThat(episode.failed(READ_TIMEOUT)).isTrue();
        episode.confirmed(Cadence.RELAXED);
        episode.roundEnded(false);
        assertThat(episode.failed(READ_TIMEOUT)).isFalse();

        assertThat(episode.failed(CONNECT_REFUSED)).isTrue();
    }

    @Test
    void roundsDoNotOverlap() {
        assertThat(episode.dropped()).isTrue();

        assertThat(episode.failed(CONNECT_REFUSED)).isFalse();
        assertThat(episode.dropped()).isFalse();
    }

    @Test
    void afterAFalseAlarmAFailureStillStartsARound() {
        assertThat(episode.dropped()).isTrue();
        episode.roundEnded(true);

        assertThat(episode.failed(CONNECT_REFUSED)).isTrue();
    }

    @Test
    void aDroppedConnectionAfterTimeoutsStartsARound() {
        assertThat(episode.failed(READ_TIMEOUT)).isTrue();
        episode.roundEnded(false);

        assertThat(episode.dropped()).isTrue();
    }

    @Test
    void aDroppedConnectionAfterASuccessfulConfirmationStartsARound() {
        assertThat(episode.failed(RESET)).isTrue();
        episode.confirmed(Cadence.PROMPT);
        episode.roundEnded(true);

        assertThat(episode.dropped()).isTrue();
    }

    @Test
    void aSuccessfulScheduledProbeEndsTheFailure() {
        assertThat(episode.failed(RESET)).isTrue();
        assertThat(episode.failing()).isTrue();

        episode.succeeded();

        assertThat(episode.failing()).isFalse();
    }
}
