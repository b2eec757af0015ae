package io.evenkeel.topology.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.junit.jupiter.api.Test;

final class EarlyCommitsTest {

    private static final Duration POLL = Duration.ofMillis(180);

    private final MockProcessorContext<Object, Object> task = new MockProcessorContext<>();
    private long now;
    private final EarlyCommits commits = new EarlyCommits(() -> now);

    private boolean commitsAfterOutputAt(long millis) {
        now = millis;
        commits.afterOutput(task);
        return commitsAtNextPoll();
    }

    private boolean commitsAtNextPoll() {
        task.resetCommit();
        commits.beforePoll(POLL);
        return task.committed();
    }

    @Test
    void anOutputAfterAQuietTimeIsCommittedWithoutWaitingForRecords() {
        commits.afterOutput(task);

        assertThat(commits.beforePoll(POLL)).isZero();
        assertThat(task.committed()).isTrue();
        assertThat(commits.beforePoll(POLL)).isEqualTo(POLL);
        assertThat(commitsAfterOutputAt(200)).isTrue();
    }

    @Test
    void theOutputsOfOnePollShareACommitHoweverLongTheyTake() {
        for (now = 0; now < 10_000; now += 1_000) {
            commits.afterOutput(task);
        }

        assertThat(task.committed()).isFalse();
        assertThat(commitsAtNextPoll()).isTrue();
    }

    @Test
    void outputsSoonAfterACommitShareTheNextOne() {
        assertThat(commitsAfterOutputAt(0)).isTrue();
        assertThat(commitsAfterOutputAt(50)).isFalse();
        assertThat(commits.beforePoll(POLL)).as("the poll ends with the pause").isEqualTo(Duration.ofMillis(150));
        assertThat(commitsAfterOutputAt(199)).isFalse();

        now = 200;
        assertThat(commitsAtNextPoll()).isTrue();
        assertThat(commitsAfterOutputAt(300)).as("the next one waits again").isFalse();
    }

    @Test
    void thePauseAfterASlowCommitBeginsAtItsEnd() {
        commits.endTransaction(() -> now = 2_000);

        assertThat(commitsAfterOutputAt(2_199)).isFalse();
        assertThat(commitsAfterOutputAt(2_200)).isTrue();
    }

    @Test
    void aQuickPeriodicCommitDelaysNoOutput() {
        commits.endTransaction(() -> now = 99);

        assertThat(commitsAfterOutputAt(100)).isTrue();
    }

    @Test
    void anInputIsCommittedAtTheFirstPollAfterTheInterval() {
        commits.endTransaction(() -> now = 50);
        commits.afterInput(task, Duration.ofSeconds(1));

        now = 1_000;
        assertThat(commits.beforePoll(POLL)).isEqualTo(Duration.ofMillis(50));
        now = 5_000;
        commits.afterInput(task, Duration.ofSeconds(1));
        assertThat(task.committed()).isFalse();
        assertThat(commitsAtNextPoll()).isTrue();
    }

    @Test
    void anOutputDoesNotWaitForTheInterval() {
        commits.afterInput(task, Duration.ofSeconds(1));
        commits.afterOutput(task);
        commits.afterInput(task, Duration.ofSeconds(1));

        assertThat(commitsAtNextPoll()).isTrue();
    }

    @Test
    void anOutputNeedsNoCommitAfterItsTransactionHasEnded() {
        commits.afterOutput(task);
        commits.endTransaction(() -> {});

        assertThat(commitsAtNextPoll()).isFalse();
    }
}
