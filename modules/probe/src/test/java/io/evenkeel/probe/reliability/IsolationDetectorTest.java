package io.evenkeel.probe.reliability;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class IsolationDetectorTest {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private long now = Long.MAX_VALUE - 5_000_000_000L;
    private final IsolationDetector isolation = new IsolationDetector(now);

    @Test
    void resultsAreUnreliableWhenAllTargetsOfTwoClustersFail() {
        fail("a/n1", "a");
        fail("b/n1", "b");
        fail("b/n2", "b");
        fail("b/n3", "b");

        assertThat(isolation.reason("a")).isEqualTo("3 of 3 targets of other clusters fail");
        assertThat(isolation.reason("b")).as("one target is no proof").isNull();
    }

    @Test
    void oneResponseMakesTheAgentReliableAgain() {
        fail("a/n1", "a");
        fail("b/n1", "b");
        fail("b/n2", "b");
        assertThat(isolation.reason("a")).isNotEmpty();

        answer("b/n2", "b");
        assertThat(isolation.reason("a")).isNull();

        fail("b/n2", "b");
        answer("a/n2", "a");
        assertThat(isolation.reason("a")).as("a neighbour's answer came over the same network").isNull();
    }

    @Test
    void aDeadClusterIsNotUnreliableWhileAnotherResponds() {
        answer("a/n1", "a");
        for (int i = 0; i < 40; i++) {
            fail("b/n" + i, "b");
        }

        assertThat(isolation.reason("b")).isNull();
        assertThat(isolation.reason("a")).isNull();
    }

    @Test
    void withOneClusterOnlyReferencesCanProveIsolation() {
        fail("a/n1", "a");
        fail("a/n2", "a");
        fail("a/n3", "a");
        assertThat(isolation.reason("a")).isNull();

        fail("http://r1", null);
        assertThat(isolation.reason("a")).isNull();
        fail("http://r2", null);
        assertThat(isolation.reason("a")).isEqualTo("2 of 2 targets of other clusters fail");

        answer("http://r1", null);
        assertThat(isolation.reason("a")).isNull();
    }

    @Test
    void theNewestResultOfATargetCountsOnce() {
        fail("a/n1", "a");
        fail("b/n1", "b");
        fail("b/n1", "b");
        fail("b/n1", "b");

        assertThat(isolation.reason("a")).isNull();
    }

    @Test
    void removedTargetsAreForgotten() {
        answer("b/gone", "b");
        pass(Duration.ofSeconds(20));
        fail("a/n1", "a");
        fail("b/n1", "b");
        fail("b/n2", "b");
        assertThat(isolation.reason("a")).isNull();

        pass(Duration.ofSeconds(11));
        fail("a/n1", "a");

        assertThat(isolation.reason("a")).isEqualTo("2 of 2 targets of other clusters fail");
    }

    @Test
    void withoutAnyTargetTheAgentIsReliable() {
        assertThat(isolation.reason("a")).isNull();
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private void fail(String target, @Nullable String cluster) {
        isolation.record(target, cluster, true, INTERVAL, now);
    }

    private void answer(String target, @Nullable String cluster) {
        isolation.record(target, cluster, false, INTERVAL, now);
    }
}
