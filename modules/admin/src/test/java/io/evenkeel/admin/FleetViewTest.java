package io.evenkeel.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.decision.DecisionWorld;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.testing.SampleAlerts;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetViewTest {
    private static final Topics TOPICS = new Topics();

    private Instant now = SampleAlerts.T0;
    private final InMemoryLog log = new InMemoryLog(() -> now);
    private final FleetView fleet = log.view("primary");

    @Test
    void aViewReadsEachRecordOnce() {
        log.publish(TOPICS.alerts(), SampleAlerts.down(Alert.Status.FIRING));
        assertThat(fleet.alerts()).hasSize(1);

        log.publish(TOPICS.alerts(), SampleAlerts.down(Alert.Status.RESOLVED));

        assertThat(fleet.alerts()).isEmpty();
        assertThat(log.recordsRead()).isEqualTo(2);
    }

    @Test
    void aViewThatMayHaveMissedTombstonesStartsAgain() {
        log.publish(TOPICS.alerts(), SampleAlerts.failed());
        assertThat(fleet.alerts()).hasSize(1);

        now = now.plus(Duration.ofDays(1));

        assertThat(fleet.alerts()).hasSize(1);
        assertThat(log.recordsRead()).isEqualTo(2);
    }

    /** A node that is restarted begins again in JOINING. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JOINING UP SUSPECT UP DOWN       | DOWN
            UP DOWN RECOVERING UP SUSPECT UP | DOWN UP
            UP DOWN JOINING UP               | DOWN UP
            UP DOWN UNREACHABLE JOINING UP   | DOWN UNREACHABLE UP
            UP DRAINING JOINING UP           | DRAINING UP
            RECOVERING UP                    | UP
            """)
    void theChangesOfANodeShowEachFailureAndItsEnd(String history, String listed) {
        var states = Stream.of(history.split(" ")).map(NodeState::valueOf).toList();
        for (int i = 1; i < states.size(); i++) {
            now = now.plusSeconds(1);
            log.publish(TOPICS.nodeTransitions(),
                    DecisionWorld.transition("data-1", states.get(i - 1), states.get(i), now, i));
        }

        assertThat(fleet.recentChanges().reversed()).map(change -> change.text().replace("primary/data-1 became ", ""))
                .containsExactly(listed.split(" "));
    }

    @Test
    void aSlowReadDoesNotMakeFreshDataOld() {
        var readAt = now.plusSeconds(20);

        assertThat(new DataAge(now.minusSeconds(1), readAt).at(now).isOld()).isFalse();
        assertThat(new DataAge(now.minusSeconds(11), readAt).at(now).isOld()).isTrue();
    }

    @Test
    void theDataIsAsOldAsTheSlowestPartition() {
        for (int partition = 1; partition < Topics.SPREAD; partition++) {
            log.publish(TOPICS.healthProgress(), new HealthProgress(partition, now));
        }
        assertThat(fleet.age().isOld()).as("one partition has never reported").isTrue();

        log.publish(TOPICS.healthProgress(), new HealthProgress(0, now.minusSeconds(3)));

        assertThat(fleet.age()).isEqualTo(new DataAge(now.minusSeconds(3), now));
    }
}
