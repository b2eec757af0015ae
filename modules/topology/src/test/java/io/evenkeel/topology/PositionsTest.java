package io.evenkeel.topology;

import static io.evenkeel.topology.Samples.SOURCE;
import static io.evenkeel.topology.Samples.T0;
import static io.evenkeel.topology.Samples.TOPICS;
import static io.evenkeel.topology.Samples.moved;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.events.Tick;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.alert.AlertTopology;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.health.HealthTopology;
import io.evenkeel.topology.position.InputLogs;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new driver begins at offset 0. With the stores of an earlier one, it is a consumer that has gone back. */
class PositionsTest {

    private static final Function<EventSerdes, Topology> ALERT = serdes -> new AlertTopology(TOPICS, serdes).get();
    private static final Instant LATER = T0.plusSeconds(60);
    private static final ProblemReported LOSS = RunProblems.recordsLost(TOPICS.decisionInputs().name());

    @TempDir
    private Path state;

    private final OneLog log = new OneLog();

    static Stream<Function<EventSerdes, Topology>> parts() {
        return Stream.of(serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get(),
                serdes -> new DecisionTopology(TOPICS, serdes, SOURCE).get(), ALERT);
    }

    /** Bytes that are no event fit every topic, and each time they are processed there is a dead letter. */
    @ParameterizedTest
    @MethodSource("parts")
    void everyInputOfEveryPartIsProcessedOnce(Function<EventSerdes, Topology> part) throws Exception {
        try (var before = new DrivenTopology(state.resolve("before"), part);
                var after = new DrivenTopology(state.resolve("after"), part)) {
            var inputs = before.inputs();
            inputs.forEach(topic -> before.writeBytes(topic, "key", new byte[1], T0));
            assertThat(before.deadLetters()).isNotEmpty().hasSameSizeAs(inputs);
            after.restoreFrom(before);

            inputs.forEach(topic -> after.writeBytes(topic, "key", new byte[1], T0));
            assertThat(after.deadLetters()).isEmpty();

            inputs.forEach(topic -> after.writeBytes(topic, "key", new byte[1], LATER));
            assertThat(after.deadLetters()).hasSameSizeAs(inputs);
        }
    }

    @Test
    void anIncidentThatIsReadAgainIsNoAlertAndTheConsumerJumpsOverIt() throws Exception {
        try (var alert = afterAnIncident(new InputLogs.Log("id", 2, 2))) {
            incident(alert, T0);

            assertThat(alert.read(TOPICS.alerts(), Alert.class)).isEmpty();
            assertThat(log.jumps).containsExactly(2L);

            incident(alert, LATER);
            assertThat(alert.read(TOPICS.alerts(), Alert.class)).hasSize(2);
            assertThat(alert.read(TOPICS.problems(), ProblemReported.class)).isEmpty();
        }
    }

    @Test
    void aRecreatedTopicIsReadFromItsBeginningWhateverItsTimesAre() throws Exception {
        try (var alert = afterAnIncident(new InputLogs.Log("another id", 2, 2))) {
            incident(alert, T0);

            assertThat(alert.read(TOPICS.problems(), ProblemReported.class)).containsExactly(LOSS);
            assertThat(alert.read(TOPICS.alerts(), Alert.class)).extracting(Alert::status)
                    .containsOnlyOnce(Alert.Status.RESOLVED);
        }
    }

    @Test
    void whatATruncatedLogStillHasIsNotProcessedAgain() throws Exception {
        try (var alert = afterAnIncident(new InputLogs.Log("id", 1, 1))) {
            down(alert, T0);

            assertThat(alert.read(TOPICS.alerts(), Alert.class)).extracting(Alert::title).containsExactly(LOSS.title());

            // The clock has gone back too, so only the end of the log shows that this record is new.
            down(alert, T0.minusSeconds(1));
            assertThat(alert.read(TOPICS.alerts(), Alert.class)).hasSize(1);
        }
    }

    @Test
    void aLogThatHasGrownPastThePositionAgainLosesNoNewRecord() throws Exception {
        try (var alert = afterAnIncident(new InputLogs.Log("id", 9, 1))) {
            down(alert, T0);
            assertThat(alert.read(TOPICS.alerts(), Alert.class)).isEmpty();

            down(alert, LATER);

            assertThat(log.jumps).containsExactly(1L);
            assertThat(alert.read(TOPICS.problems(), ProblemReported.class)).containsExactly(LOSS);
            assertThat(alert.read(TOPICS.alerts(), Alert.class)).hasSize(2);
        }
    }

    @Test
    void theAlertAboutALossEndsAfterAnHour() throws Exception {
        try (var alert = new DrivenTopology(state, ALERT)) {
            alert.write(TOPICS.problems(), LOSS, T0);
            alert.write(TOPICS.decisionInputs(), new Tick("run", 1), T0.plusSeconds(3_599));
            assertThat(alert.read(TOPICS.alerts(), Alert.class)).extracting(Alert::status)
                    .containsExactly(Alert.Status.FIRING);

            alert.write(TOPICS.decisionInputs(), new Tick("run", 2), T0.plusSeconds(3_600));
            assertThat(alert.read(TOPICS.alerts(), Alert.class)).extracting(Alert::status)
                    .containsExactly(Alert.Status.RESOLVED);
        }
    }

    /** ALERT has processed two records of the topic with the id {@code id}, and now finds this log. */
    private DrivenTopology afterAnIncident(InputLogs.Log found) throws Exception {
        try (var before = new DrivenTopology(state.resolve("before"), ALERT, log)) {
            incident(before, T0);
            assertThat(before.read(TOPICS.alerts(), Alert.class)).hasSize(2);
            log.now = found;
            var after = new DrivenTopology(state.resolve("after"), ALERT, log);
            after.restoreFrom(before);
            return after;
        }
    }

    private static void incident(DrivenTopology alert, Instant at) {
        down(alert, at);
        alert.write(TOPICS.decisionInputs(), moved("m1", NodeState.DOWN, NodeState.UP, at, 3, "master"), at);
    }

    private static void down(DrivenTopology alert, Instant at) {
        alert.write(TOPICS.decisionInputs(), moved("m1", NodeState.UP, NodeState.DOWN, at, 2, "master"), at);
    }

    private static final class OneLog implements InputLogs {

        private final List<Long> jumps = new ArrayList<>();
        private Log now = new Log("id", 0, 0);

        @Override
        public String topicId(String topic) {
            return now.topicId();
        }

        @Override
        public Map<TopicPartition, Log> describe(Map<TopicPartition, Instant> newest) {
            return newest.keySet().stream().collect(Collectors.toMap(partition -> partition, _ -> now));
        }

        @Override
        public void seek(TopicPartition partition, long offset) {
            jumps.add(offset);
        }

        @Override
        public void skipTo(TopicPartition partition, long offset) {
            jumps.add(offset);
        }
    }
}
