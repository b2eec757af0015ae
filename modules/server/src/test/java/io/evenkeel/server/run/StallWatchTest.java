package io.evenkeel.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.channels.Channel;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.server.process.ProcessReadiness;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

final class StallWatchTest {

    private static final String PAGE = "FIRING PAGE evenkeel.PipelineStalled/alert";
    private static final String RESOLVED = "RESOLVED PAGE evenkeel.PipelineStalled/alert";

    private final Map<String, ProblemReported> topic = new HashMap<>();
    private final List<String> happened = new CopyOnWriteArrayList<>();
    private long offset;
    private Duration now = Duration.ZERO;
    private boolean kafkaAnswers = true;
    private boolean topicWorks = true;
    private volatile boolean pagerAnswers = true;

    private final class Process implements WatchedPart {
        final ProcessReadiness readiness = new ProcessReadiness();
        final StallWatch watch;
        final String name;
        final boolean isOwner;
        boolean stops = true;
        boolean isStarting;

        Process(String name, boolean isOwner) {
            this.name = name;
            this.isOwner = isOwner;
            Supplier<Channel> broken = () -> {
                throw new IllegalStateException("no Region");
            };
            var pager = new DirectPager(Map.of("broken", broken, "pager", StallWatchTest.this::pager),
                    NotificationPolicy.oneRoute(), "evenkeel.");
            watch = new StallWatch(StallWatchTest.this::open, StallWatchTest.this::publish, pager, readiness,
                    () -> happened.add("exit"), UnaryOperator.identity());
            watch.add(this, StallWatch.PART_LIMIT, () -> isStarting);
            readiness.started();
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public StallRules.Sample sample() {
            if (!kafkaAnswers) {
                throw new TimeoutException("no answer");
            }
            return new StallRules.Sample(Map.of("input-0", new StallRules.Position(offset, true, isOwner)), Map.of());
        }

        @Override
        public ProblemReported stalled(List<String> partitions) {
            return RunProblems.stalled(name, "host-1", partitions, "is REBALANCING");
        }

        @Override
        public boolean restart() {
            happened.add("restart");
            return stops;
        }
    }

    private Channel pager() {
        return notification -> {
            if (!pagerAnswers) {
                return new Receipt.RetryLater("503", Optional.empty());
            }
            happened.add(notification.kind() + " " + notification.severity() + " " + notification.incident());
            return new Receipt.Accepted(null);
        };
    }

    private List<ProblemReported> open() {
        return topic.values().stream().filter(problem -> problem.status() == Alert.Status.FIRING).toList();
    }

    private void publish(ProblemReported problem) {
        if (topicWorks) {
            topic.put(problem.key(), problem);
        }
    }

    private void pass(int seconds, int progress, Process... processes) {
        for (var end = now.plusSeconds(seconds); now.compareTo(end) < 0; now = now.plus(StallWatch.EVERY)) {
            offset += progress;
            List.of(processes).forEach(process -> process.watch.check(now));
        }
    }

    @Test
    void onlyTheOwnerPagesAndRestartsButNoProcessIsReady() {
        var owner = new Process("alert", true);
        var other = new Process("alert", false);

        pass(100, 0, owner, other);
        assertThat(happened).containsExactly(PAGE, "restart");
        assertThat(List.of(owner, other)).allSatisfy(process -> assertThat(process.readiness.reasons()).containsExactly(
                "progress of alert: Component ALERT on host-1 makes no progress, although Kafka is reachable"));

        pass(100, 1, owner, other);
        assertThat(happened).containsExactly(PAGE, "restart", RESOLVED);
        assertThat(List.of(owner, other)).allMatch(process -> process.readiness.reasons().isEmpty());
    }

    @Test
    void aStallOfAnotherPartIsPagedByAlert() {
        var process = new Process("decision", true);

        pass(100, 0, process);
        assertThat(open()).extracting(ProblemReported::severity).containsExactly(Alert.Severity.PAGE);
        pass(10, 1, process);

        assertThat(open()).isEmpty();
        assertThat(happened).containsExactly("restart");
    }

    @Test
    void aProcessThatCannotStopItsPartPagesAndEndsAndTheNextOneResolvesThePage() {
        var process = new Process("health", true);
        process.stops = false;

        pass(65, 0, process);
        pass(60, 1, new Process("health", true));

        assertThat(happened).containsExactly("restart", "FIRING PAGE evenkeel.PipelineStalled/health", "exit",
                "RESOLVED PAGE evenkeel.PipelineStalled/health");
    }

    @Test
    void aPageNeedsNoTopicAndIsRetried() {
        var process = new Process("alert", true);
        topicWorks = false;
        pagerAnswers = false;

        pass(100, 0, process);
        pagerAnswers = true;
        pass(20, 0, process);
        pass(20, 1, process);

        assertThat(happened).containsExactly("restart", PAGE, RESOLVED);
    }

    @Test
    void aProcessThatDiesAtEachStartPagesOnceItsPartIsAMinuteBehind() {
        var stuck = Instant.parse("2026-11-22T10:00:00Z");
        var process = new Process("health", true);

        process.watch.checkLastRun("health", stuck, stuck.plusSeconds(1), stuck.plusSeconds(3600));
        process.watch.checkLastRun("health", stuck, stuck.plusSeconds(3599), stuck.plusSeconds(3600));
        assertThat(happened).as("after a clean stop, and while another process catches up").isEmpty();

        process.watch.checkLastRun("health", stuck, stuck.plusSeconds(65), stuck.plusSeconds(75));
        assertThat(happened).containsExactly("FIRING PAGE evenkeel.PipelineStalled/health");
    }

    @Test
    void aPartThatIsStillStartingIsRestartedWithoutAPage() {
        var process = new Process("alert", true);
        process.isStarting = true;
        pass(100, 0, process);
        assertThat(happened).containsExactly("restart");

        process.isStarting = false;
        pass(5, 0, process);
        assertThat(happened).containsExactly("restart", PAGE);
    }

    @Test
    void anOutageIsNoStall() {
        var process = new Process("alert", true);

        pass(20, 1, process);
        kafkaAnswers = false;
        pass(600, 0, process);
        kafkaAnswers = true;
        pass(45, 0, process);
        pass(20, 1, process);

        assertThat(happened).isEmpty();
    }
}
