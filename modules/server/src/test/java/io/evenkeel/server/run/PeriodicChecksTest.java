package io.evenkeel.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.log.ReadFailedException;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PeriodicChecksTest {

    static Stream<RuntimeException> outages() {
        var timeout = new TimeoutException("no response");
        return Stream.of(timeout, new ReadFailedException(timeout), new CompletionException(timeout));
    }

    /** DECISION would otherwise start without its tripped circuit breaker. */
    @ParameterizedTest
    @MethodSource("outages")
    void theStateOfDecisionIsRestoredAgainAfterKafkaHasFailed(RuntimeException outage) {
        assertThat(PeriodicChecks.attemptToRestore(() -> {
            throw outage;
        })).isFalse();
    }

    @Test
    void anUnreadableStateDoesNotDelayTheStartForever() {
        assertThat(PeriodicChecks.attemptToRestore(() -> {
            throw new IllegalArgumentException("not JSON");
        })).isTrue();
    }
}
