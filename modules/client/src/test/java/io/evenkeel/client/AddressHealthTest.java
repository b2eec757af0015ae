package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.client.AddressHealth.State;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressHealthTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final AddressHealth health = new AddressHealth(T0);
    private Instant now = T0;

    @ParameterizedTest
    @CsvSource({"299, false, false", "300, false, true", "300, true, false"})
    void aWaitingCallStartsAProbeUnlessASearchWasAnswered(int millis, boolean isSearch, boolean isProbed) {
        now = T0.plusMillis(millis);
        health.onCall(Contact.ANSWERED, isSearch, now);
        health.onWaiting(T0, now);

        assertThat(health.startProbe(now).isPresent()).isEqualTo(isProbed);
    }

    @Test
    void failedCallsAndOneFailedProbeTakeNothingDown() {
        for (int call = 0; call < 100; call++) {
            health.onCall(Contact.NONE, true, now);
        }
        probe(Contact.NONE);
        probe(Contact.ANSWERED);

        assertThat(health.state()).isEqualTo(State.UP);
        assertThat(health.startProbe(now)).isEmpty();
    }

    @Test
    void onlyOneProbeIsInFlightAndItsTimeoutGrowsWithTheRoundTrip() {
        for (int check = 0; check < 5; check++) {
            health.onRoundTrip(Duration.ofMillis(100));
        }
        health.suspect();

        assertThat(health.startProbe(now)).contains(Duration.ofMillis(900));
        health.suspect();
        assertThat(health.startProbe(now)).isEmpty();
    }

    @Test
    void oneSlowAnswerHardlyDelaysTheNextVerdict() {
        health.onRoundTrip(Duration.ofSeconds(2));
        health.suspect();

        assertThat(health.startProbe(now).orElseThrow()).isLessThan(Duration.ofMillis(600));
    }

    @Test
    void aSearchThatIsAnsweredBetweenFailedProbesShowsADistantCluster() {
        health.suspect();
        probe(Contact.NONE);
        health.onCall(Contact.ANSWERED, true, now);
        probe(Contact.NONE);

        assertThat(health.state()).isEqualTo(State.UP);
        assertThat(health.startProbe(now).orElseThrow()).isGreaterThan(Duration.ofMillis(1500));
    }

    @Test
    void eachRelapseDoublesTheRecoveryUpToAMinute() {
        assertThat(Stream.generate(this::secondsToRecover).limit(6)).containsExactly(5, 10, 20, 40, 60, 60);

        now = now.plusSeconds(600);
        assertThat(secondsToRecover()).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"NONE, 9, false", "NONE, 10, true", "UNAVAILABLE, 10, false"})
    void silenceCountsFromTheFirstProbeWithoutAnyAnswer(Contact contact, int probes, boolean isSilent) {
        now = now.plusSeconds(3600);
        health.suspect();
        for (int i = 0; i < probes; i++) {
            probe(contact);
        }

        assertThat(health.state()).isEqualTo(State.DOWN);
        assertThat(health.isSilentFor(DEADLINE, now)).isEqualTo(isSilent);
    }

    @Test
    void anAddressThatHasAnsweredOnceHasNotOnlyFailed() {
        assertThat(health.hasOnlyFailedSince(T0)).isFalse();
        health.onCall(Contact.UNAVAILABLE, true, now);
        assertThat(health.hasOnlyFailedSince(T0)).isTrue();

        probe(Contact.ANSWERED);
        health.onCall(Contact.NONE, true, now);

        assertThat(health.hasOnlyFailedSince(T0)).isFalse();
    }

    @Test
    void aWriteCountsForMetadataRequestsUntilALaterProbeFails() {
        health.suspect();
        probe(Contact.NONE);
        assertThat(health.startProbe(now)).isPresent();

        health.onWriteSucceeded();
        health.onProbe(Contact.NONE, now.minusSeconds(1), now);

        assertThat(health.stateFor(RequestKind.METADATA)).isEqualTo(State.UP);
        assertThat(health.stateFor(RequestKind.SEARCH)).isEqualTo(State.DOWN);
        probe(Contact.NONE);
        assertThat(health.stateFor(RequestKind.METADATA)).isEqualTo(State.DOWN);
    }

    private int secondsToRecover() {
        health.suspect();
        probe(Contact.NONE);
        probe(Contact.NONE);
        assertThat(health.state()).isEqualTo(State.DOWN);
        probe(Contact.ANSWERED);
        int seconds = 0;
        for (; health.state() == State.RECOVERING; seconds++) {
            probe(Contact.ANSWERED);
        }
        return seconds;
    }

    private void probe(Contact contact) {
        assertThat(health.startProbe(now)).isPresent();
        health.onProbe(contact, now, now);
        now = now.plusSeconds(1);
    }
}
