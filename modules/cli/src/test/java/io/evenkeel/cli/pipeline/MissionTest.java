package io.evenkeel.cli.pipeline;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What Evenkeel is for, in one test. Start reading here.
 *
 * <p>
 * The Kafka Streams topologies, the rules and the calls of the AWS SDK are real, and all thresholds and timers have
 * their defaults. The probe results, the clock and AWS itself are simulated.
 */
final class MissionTest {

    @Test
    void aDeadNodeIsReplacedAndADeadClusterFailsOver(@TempDir Path directory) throws IOException {
        try (var aws = new SimulatedAws(); var service = new ProbedService(directory, aws)) {
            // A data node dies. It fails two probes, 30 s apart, and nothing happens.
            service.killDataNode();
            service.passUntilNextNodeProbe();
            service.pass(ofSeconds(30));
            assertThat(service.stateOfDataNode()).isEqualTo(NodeState.SUSPECT);
            assertThat(aws.snsSubjects()).isEmpty();

            // The third failure reaches the threshold.
            service.pass(ofSeconds(30));
            assertThat(service.stateOfDataNode()).isEqualTo(NodeState.DOWN);

            // The node gets five minutes to return, of which one has passed. Then Auto Scaling must replace it.
            service.pass(ofMinutes(4).minusSeconds(5));
            assertThat(aws.instancesSetToUnhealthy()).isEmpty();
            service.pass(ofSeconds(10));
            assertThat(aws.instancesSetToUnhealthy()).containsExactly(aws.instanceOfDataNode());

            // The whole primary cluster dies. An alert goes to SNS, but the cluster gets 90 s to restart.
            service.killPrimary();
            service.pass(ofSeconds(85));
            assertThat(service.stateOfPrimary()).isEqualTo(ClusterState.FAILED);
            assertThat(aws.snsSubjects())
                    .anyMatch(subject -> subject.startsWith("[page") && subject.contains("search is down"));
            assertThat(aws.clusterInRoute53()).isEqualTo("primary");

            // It does not return, so Route 53 sends the traffic to the standby.
            service.pass(ofSeconds(15));
            assertThat(aws.clusterInRoute53()).isEqualTo("standby");
        }
    }
}
