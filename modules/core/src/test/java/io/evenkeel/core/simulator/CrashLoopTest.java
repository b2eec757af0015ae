package io.evenkeel.core.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.NotificationInput;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.core.notification.NotificationState;
import io.evenkeel.core.simulator.CrashLoops.Rhythm;
import io.evenkeel.core.simulator.world.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One node crashes in a fixed rhythm, with the default probes, thresholds and routes. Rule 18 checks its alert. */
@Tag("slow")
class CrashLoopTest {

    /** In this world, the nodes of the first cluster have instance ids, and those of the second have none. */
    private static final long SEED = 6;
    private static final SimulationOptions OPTIONS = new SimulationOptions(2, 0.3, 0);
    private static final long SECOND = 1_000;
    private static final long SETTLED = 90 * SECOND;

    private final List<Notification> sent = new ArrayList<>();

    enum Victim {
        WITH_INSTANCE_ID, ON_NEW_INSTANCE, WITHOUT_INSTANCE_ID, NEW_WITHOUT_INSTANCE_ID;

        private List<Node> nodes(Simulation simulation) {
            int cluster = this == WITH_INSTANCE_ID || this == ON_NEW_INSTANCE ? 0 : 1;
            return simulation.world().clusters().get(cluster).nodes();
        }

        private void crash(Simulation simulation, Rhythm rhythm) {
            var loops = new CrashLoops(simulation);
            var node = nodes(simulation).getLast();
            simulation.world().timeline().in(this == NEW_WITHOUT_INSTANCE_ID ? 0 : SETTLED, () -> {
                if (this == ON_NEW_INSTANCE) {
                    loops.startOnNewInstance(node, rhythm);
                } else {
                    loops.start(node, rhythm);
                }
            });
        }
    }

    private void run(Consumer<Simulation> fault) {
        var report = Simulation.runOnly(SEED, OPTIONS, new PartsUnderTest() {
            @Override
            public List<Notification> notify(NotificationState state, NotificationInput input,
                    NotificationPolicy policy, Instant now) {
                var notifications = PartsUnderTest.super.notify(state, input, policy, now);
                sent.addAll(notifications);
                return notifications;
            }
        }, fault);
        assertThat(report.failureLines()).isEmpty();
    }

    private Stream<String> subjectsSent() {
        return sent.stream().flatMap(notification -> notification.alerts().stream()).map(Alert::subject);
    }

    @ParameterizedTest(name = "{0}: up for {1} s, dead for {2} s")
    @CsvSource({"NEW_WITHOUT_INSTANCE_ID, 25, 50", "WITHOUT_INSTANCE_ID, 80, 3", "ON_NEW_INSTANCE, 8, 40"})
    void aCrashLoopIsReported(Victim victim, int up, int dead) {
        run(simulation -> victim.crash(simulation, new Rhythm(up * SECOND, dead * SECOND, 1_000)));

        assertThat(subjectsSent()).anyMatch(subject -> subject.contains("/data-"));
    }

    static Stream<Arguments> rhythms() {
        return Stream.of(Victim.values())
                .flatMap(victim -> IntStream.of(3, 8, 25, 45, 80)
                        .boxed()
                        .flatMap(up -> IntStream.of(2, 5, 22, 50, 100)
                                .mapToObj(dead -> Arguments.of(victim, up, dead))));
    }

    @ParameterizedTest(name = "{0}: up for {1} s, dead for {2} s")
    @MethodSource("rhythms")
    @Tag("long")
    @Tag("simulator")
    void theSameHoldsForOtherRhythms(Victim victim, int up, int dead) {
        aCrashLoopIsReported(victim, up, dead);
    }

    @Test
    void aCrashLoopIsReportedWhileTheAgentsRestartInTurn() {
        run(simulation -> {
            Victim.NEW_WITHOUT_INSTANCE_ID.crash(simulation, new Rhythm(25 * SECOND, 50 * SECOND, 6));
            for (int restart = 0; restart < 12; restart++) {
                var agent = simulation.agents().get(restart % simulation.agents().size());
                simulation.world().timeline().in(restart * 40 * SECOND, () -> agent.crash(10 * SECOND));
            }
        });

        assertThat(subjectsSent()).anyMatch(subject -> subject.contains("/data-"));
    }

    @ParameterizedTest
    @EnumSource(names = {"WITH_INSTANCE_ID", "WITHOUT_INSTANCE_ID"})
    void aRollingRestartSendsNoMessage(Victim victim) {
        run(simulation -> {
            long start = SETTLED;
            for (var node : victim.nodes(simulation)) {
                new CrashLoops(simulation).start(node, new Rhythm(start, 20 * SECOND, 1));
                start += 120 * SECOND;
            }
        });

        assertThat(subjectsSent()).isEmpty();
    }

    @Test
    void aNewInstanceSendsNoMessage() {
        run(simulation -> Victim.ON_NEW_INSTANCE.crash(simulation, new Rhythm(0, 0, 0)));

        assertThat(subjectsSent()).isEmpty();
    }
}
