package io.evenkeel.core.decision.state;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RuleClockTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    private static final ClusterId CLUSTER = new ClusterId("primary");

    private DecisionState state = new DecisionState(_ -> 0);

    private static Instant at(long second) {
        return T0.plusSeconds(second);
    }

    private Instant tick(long second) {
        return new DecisionInput.Ticked().advance(state.clock(), at(second));
    }

    private void progress(int partition, long healthSecond, long second) {
        new DecisionInput.HealthProgressed(new HealthProgress(partition, at(healthSecond))).advance(state.clock(),
                at(second));
    }

    /** Keeps only what was stored. */
    private void restart() {
        var next = new DecisionState(_ -> 0);
        var restored = next.tables().all().iterator();
        for (var table : state.tables().all()) {
            var target = restored.next();
            table.takeChanges().stream().filter(table::contains).forEach(key -> target.restore(key, table.get(key)));
        }
        state = next;
    }

    @Test
    void aRestartDoesNotTurnTheTimeBack() {
        progress(0, 180, 180);
        tick(180);
        restart();

        assertThat(tick(1)).isEqualTo(at(180));
        assertThat(state.clock().fault()).isPresent();
    }

    @Test
    void aJumpDuringARestartIsAGap() {
        tick(0);
        restart();
        tick(180);

        assertThat(state.clock().gaps().between(T0, at(180))).isEqualTo(ofSeconds(1));
    }

    @Test
    void anOutageOfOnePartitionOfHealthIsAGapEvenIfDecisionRestartsInIt() {
        progress(0, 0, 0);
        tick(1);
        restart();
        IntStream.rangeClosed(2, 180).forEach(this::tick);
        progress(0, 180, 180);

        assertThat(state.clock().gaps(CLUSTER).between(T0, at(180))).isEqualTo(ofSeconds(1));
    }

    @Test
    void theCorrectionOfALateBrokerDuringARestartIsAGapOfItsClustersOnly() {
        progress(0, -180, 0);
        restart();
        progress(0, 1, 1);

        assertThat(state.clock().gaps(CLUSTER).between(at(-180), at(1))).isEqualTo(ofSeconds(1));
        assertThat(state.clock().gaps().periods()).isEmpty();
    }

    @Test
    void healthIsAheadUntilKafkaReachesItsNewestTimeEvenIfItRestarts() {
        progress(3, 180, 0);
        progress(3, 1, 1);
        assertThat(state.clock().fault()).map(ClockFault::rulesTime).contains(at(180));

        tick(180);
        assertThat(state.clock().fault()).isEmpty();
    }

    @Test
    void onlyTheNewestGapsAreKept() {
        IntStream.range(0, 150).forEach(number -> tick(10L * number));

        assertThat(state.clock().gaps().periods()).hasSize(100).last().isEqualTo(new Gaps.Gap(at(1481), at(1490)));
    }

    @Test
    void gapsThatOverlapCountOnce() {
        var gaps = new Gaps(List.of(new Gaps.Gap(at(20), at(40)), new Gaps.Gap(at(10), at(30)),
                new Gaps.Gap(at(22), at(24)), new Gaps.Gap(at(100), at(200))));

        assertThat(gaps.between(T0, at(50))).isEqualTo(ofSeconds(20));
        assertThat(gaps.between(at(15), at(35))).isZero();
        assertThat(gaps.after(T0, ofSeconds(20))).isEqualTo(at(50));
        assertThat(gaps.after(T0, ofSeconds(10))).isEqualTo(at(10));
        assertThat(gaps.before(at(50), ofSeconds(20))).isEqualTo(T0);
    }
}
