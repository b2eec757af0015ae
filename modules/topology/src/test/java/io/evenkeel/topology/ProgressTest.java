package io.evenkeel.topology;

import static io.evenkeel.topology.Samples.SOURCE;
import static io.evenkeel.topology.Samples.T0;
import static io.evenkeel.topology.Samples.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.events.Tick;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.health.HealthTopology;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** HEALTH publishes its progress, and DECISION does not act if it is too old. */
class ProgressTest {

    @TempDir
    private Path state;

    private DrivenTopology health() throws Exception {
        return new DrivenTopology(state, serdes -> new HealthTopology(TOPICS, serdes, SOURCE).get());
    }

    /** Two data nodes, one of them DOWN since T0; {@code replaceAfter} is 5 s. */
    private DrivenTopology decision() throws Exception {
        return new DrivenTopology(state, serdes -> new DecisionTopology(TOPICS, serdes, SOURCE).get())
                .write(TOPICS.clusterTransitions(), Samples.moved(ClusterState.HEALTHY, T0), T0)
                .write(TOPICS.nodeTransitions(), Samples.moved("d1", NodeState.JOINING, NodeState.UP, T0, 1, "data"),
                        T0)
                .write(TOPICS.nodeTransitions(), Samples.moved("d2", NodeState.JOINING, NodeState.UP, T0, 1, "data"),
                        T0)
                .write(TOPICS.nodeTransitions(), Samples.moved("d1", NodeState.UP, NodeState.DOWN, T0, 2, "data"), T0);
    }

    private static void progress(DrivenTopology decision, Instant evaluatedUpTo) {
        decision.write(TOPICS.healthProgress(), new HealthProgress(0, evaluatedUpTo), evaluatedUpTo);
    }

    private static void tick(DrivenTopology decision, Instant at) {
        decision.write(TOPICS.decisionInputs(), new Tick("run", 1), at);
    }

    @Test
    void healthPublishesItsProgressAtEachTick() throws Exception {
        try (var health = health()) {
            health.write(TOPICS.targets(), Samples.target("d1", "data"), T0);
            assertThat(health.read(TOPICS.healthProgress(), HealthProgress.class)).isEmpty();
            health.write(TOPICS.probeResults(), new Tick("run", 1), T0.plusSeconds(1))
                    .write(TOPICS.probeResults(), new Tick("run", 2), T0.plusSeconds(2));
            assertThat(health.read(TOPICS.healthProgress(), HealthProgress.class)).containsExactly(
                    new HealthProgress(0, T0.plusSeconds(1)), new HealthProgress(0, T0.plusSeconds(2)));
        }
    }

    @Test
    void ticksOfSeveralProcessesCauseOneProgressRecord() throws Exception {
        try (var health = health()) {
            for (int tenth = 0; tenth < 100; tenth++) {
                health.write(TOPICS.probeResults(), new Tick("run-" + tenth % 10, tenth), T0.plusMillis(100L * tenth));
            }
            assertThat(health.read(TOPICS.healthProgress(), HealthProgress.class)).hasSize(20);
        }
    }

    @Test
    void decisionWaitsWhileHealthIsStuck() throws Exception {
        try (var decision = decision()) {
            progress(decision, T0.plusSeconds(1));
            tick(decision, T0.plusSeconds(36));
            assertThat(decision.read(TOPICS.actionRequests(), ActionRequest.class)).isEmpty();
            assertThat(decision.read(TOPICS.decisions(), ActionVerdict.class)).last().satisfies(decided -> {
                assertThat(decided.decidedBy()).contains(GateName.INPUT_LAG);
                assertThat(decided.reason()).contains("35 s old, from 2026-11-22T10:00:01Z");
            });
            for (int second = 2; second <= 36; second++) {
                decision.write(TOPICS.healthProgress(), new HealthProgress(0, T0.plusSeconds(second)),
                        T0.plusSeconds(36));
            }
            decision.tick(T0.plusSeconds(36), T0.plusSeconds(40));
            assertThat(decision.read(TOPICS.actionRequests(), ActionRequest.class)).hasSize(1);
        }
    }

    @Test
    void aBacklogIsNotTreatedAsNew() throws Exception {
        try (var decision = decision()) {
            tick(decision, T0.plusSeconds(4));
            var now = T0.plusSeconds(600);
            tick(decision, now);
            for (int second = 5; second < 300; second++) {
                progress(decision, T0.plusSeconds(second));
                tick(decision, now);
            }
            decision.write(TOPICS.nodeTransitions(),
                    Samples.moved("d1", NodeState.DOWN, NodeState.UP, T0.plusSeconds(300), 3, "data"),
                    T0.plusSeconds(300));
            progress(decision, now);
            tick(decision, now);
            assertThat(decision.read(TOPICS.actionRequests(), ActionRequest.class)).isEmpty();
        }
    }
}
