package io.evenkeel.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class TickTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    @Test
    void theFirstPolicyOfARecreatedTopicIsNewerThanAllOfTheOldTopic() {
        assertThat(Tick.PolicyPointer.of("new", T0.plusSeconds(1), 0).version())
                .isGreaterThan(Tick.PolicyPointer.of("old", T0, 2).version());
    }

    @Test
    void ofTwoPoliciesInOneMillisecondTheSecondIsNewer() {
        assertThat(Tick.PolicyPointer.of("b", T0, 3).version())
                .isGreaterThan(Tick.PolicyPointer.of("a", T0, 2).version());
    }

    @Test
    void onlyANewerPolicyReplacesTheOneInForce() {
        var first = Tick.PolicyPointer.of("a", T0, 2);
        var second = Tick.PolicyPointer.of("b", T0, 3);

        assertThat(new Tick("w", 1, first).policyAfter(null)).contains(first);
        assertThat(new Tick("w", 1, second).policyAfter(first)).contains(second);
        assertThat(new Tick("w", 1, first).policyAfter(first)).isEmpty();
        assertThat(new Tick("w", 1, first).policyAfter(second)).isEmpty();
        assertThat(new Tick("w", 1).policyAfter(first)).isEmpty();
    }
}
