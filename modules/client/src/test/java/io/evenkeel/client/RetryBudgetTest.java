package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RetryBudgetTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration TIME_LEFT = Duration.ofSeconds(10);

    private final RetryBudget budget = new RetryBudget();

    @Test
    void allowsOneJitteredRetryForTenCallsAfterItsReserve() {
        var pauses = new ArrayList<Duration>();
        for (int call = 0; call <= 1000; call++) {
            budget.onCall();
            budget.acquire(1, null, TIME_LEFT, T0).ifPresent(pauses::add);
        }

        assertThat(pauses).hasSize(110);
        assertThat(Set.copyOf(pauses)).hasSizeGreaterThan(10);
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "'Thu, 01 Jan 2026 00:00:05 GMT', 5", "'Wed, 31 Dec 2025 00:00:00 GMT', 0", "soon, 0"})
    void waitsAsLongAsRetryAfterSays(String header, long seconds) {
        assertThat(budget.acquire(1, header, TIME_LEFT, T0).map(Duration::toSeconds)).contains(seconds);
    }
}
