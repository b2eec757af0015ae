package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MarkTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

    private final Mark mark = new Mark(T0);

    @Test
    void aNewProcessTrustsItsFirstCheckForLessThanFiveSeconds() {
        assertThat(mark.isReadable(T0)).isFalse();

        mark.onAnswer(true, T0, at(2));

        assertThat(mark.isReadable(at(3))).isTrue();
        assertThat(mark.isReadable(at(5))).isFalse();
    }

    @Test
    void aBusyClusterKeepsItsMarkUntilThatExpiresAndItsTrustAfterwards() {
        mark.onAnswer(true, T0, T0);
        mark.onContact(at(1));
        assertThat(mark.isReadable(at(1))).isTrue();
        mark.onContact(at(9));
        assertThat(mark.isReadable(at(9))).isFalse();

        mark.onAnswer(true, at(15), at(15));

        assertThat(mark.isReadable(at(15))).isTrue();
    }

    @Test
    void aLateAnswerDoesNotBringARemovedMarkBack() {
        mark.onAnswer(false, at(1), at(1));
        mark.onAnswer(true, T0, at(2));

        assertThat(mark.isReadable(at(2))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "11, 41"})
    void afterTenSecondsWithoutContactItCountsOnlyAfterThirtyMore(int back, int trusted) {
        mark.onAnswer(true, T0, T0);

        for (int second = back; second <= trusted; second++) {
            mark.onAnswer(true, at(second), at(second));
            assertThat(mark.isReadable(at(second))).isEqualTo(second == trusted);
        }
    }

    private static Instant at(int second) {
        return T0.plusSeconds(second);
    }
}
