package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.client.FallbackAliasState.Alias;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FallbackAliasStateTest {

    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

    private final FallbackAliasState alias = new FallbackAliasState(T0);

    @Test
    void aNewProcessTrustsItsFirstCheck() {
        assertThat(alias.isKnown(T0) || alias.isReadable(T0)).isFalse();

        alias.onAnswer(Alias.VALID, false, T0, at(2));

        assertThat(alias.isReadable(at(2))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, 5", "true, 60"})
    void anAliasOutlastsChecksThatOnlyTimeOut(boolean isOnlySlow, int expiresAfter) {
        alias.onAnswer(Alias.VALID, false, T0, T0);

        for (int second = 1; second <= expiresAfter; second++) {
            alias.onNoAnswer(isOnlySlow, at(second), at(second));
            assertThat(alias.isReadable(at(second))).isEqualTo(second < expiresAfter);
        }
    }

    @Test
    void aLateAnswerDoesNotBringARemovedAliasBack() {
        alias.onAnswer(Alias.MISSING, false, at(1), at(1));
        alias.onAnswer(Alias.VALID, false, T0, at(2));

        assertThat(alias.isReadable(at(2))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 10, 10", "false, 0, 11, 41", "true, 0, 60, 60", "true, 0, 61, 91", "true, 59, 100, 100"})
    void afterALossOfContactItCountsOnlyAfterThirtySeconds(boolean isOnlySlow, int searchedUntil, int back,
            int trusted) {
        alias.onAnswer(Alias.VALID, false, T0, T0);
        for (int second = 1; second < back; second++) {
            alias.onNoAnswer(isOnlySlow, at(second), at(second));
            if (second <= searchedUntil) {
                alias.onContact(at(second));
            }
        }

        for (int second = back; second <= trusted; second++) {
            alias.onAnswer(Alias.VALID, false, at(second), at(second));
            assertThat(alias.isReadable(at(second))).isEqualTo(second == trusted);
        }
    }

    @Test
    void aProcessThatWasFrozenForgetsTheFallbackAliasAndTrustsItsNextCheck() {
        alias.onAnswer(Alias.VALID, false, T0, T0);

        alias.onAnswer(Alias.VALID, false, at(1), at(12));
        assertThat(alias.isKnown(at(12)) || alias.isReadable(at(12))).isFalse();

        alias.onAnswer(Alias.VALID, false, at(12), at(12));
        assertThat(alias.isReadable(at(12))).isTrue();
    }

    private boolean isReadableAfter(Alias found, boolean isOtherDown, int second) {
        alias.onAwake(at(second));
        alias.onAnswer(found, isOtherDown, at(second), at(second));
        return alias.isReadable(at(second));
    }

    @Test
    void anAliasThatExpiresDuringAnOutageIsKeptUntilTheOutageEnds() {
        assertThat(isReadableAfter(Alias.EXPIRED, true, 0)).as("a new process").isFalse();
        assertThat(isReadableAfter(Alias.VALID, true, 1)).isTrue();
        assertThat(isReadableAfter(Alias.EXPIRED, true, 2)).isTrue();
        assertThat(isReadableAfter(Alias.EXPIRED, true, 12)).as("after a short suspension").isTrue();
        assertThat(isReadableAfter(Alias.EXPIRED, false, 13)).isFalse();
        assertThat(isReadableAfter(Alias.EXPIRED, true, 14)).as("the next outage").isFalse();
    }

    @ParameterizedTest
    @CsvSource({"MISSING, 1", "EXPIRED, 61"})
    void aRemovalOrALongSuspensionEndsAnAliasThatWasKept(Alias found, int second) {
        assertThat(isReadableAfter(Alias.VALID, true, 0)).isTrue();

        assertThat(isReadableAfter(found, true, second)).isFalse();
        assertThat(isReadableAfter(Alias.EXPIRED, true, second + 1)).isFalse();
    }

    private static Instant at(int second) {
        return T0.plusSeconds(second);
    }
}
