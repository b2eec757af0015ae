package io.evenkeel.probe.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.probe.testing.FakeElasticsearch;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The nodes work, and something is wrong with the load balancer in front of them. */
class EndpointCasesTest {

    private static final Duration MINUTES = Duration.ofMinutes(3);
    private static final Duration UNTIL_HEALTHY = Duration.ofSeconds(90);

    private final FakeElasticsearch balancer = new FakeElasticsearch();
    private final CaseWorld world = new CaseWorld();

    @AfterEach
    void close() {
        world.close();
        balancer.close();
    }

    @Test
    void aDeadEndpointFailsOver() {
        world.endpoint(world.primary, balancer.url()).pass(UNTIL_HEALTHY);
        balancer.close();
        world.pass(MINUTES);

        assertThat(world.state(world.primary)).isEqualTo(ClusterState.FAILED);
        assertThat(world.alert(world.primary).lines().toString()).contains("endpoint " + balancer.url() + " fails");
        assertThat(world.requests).singleElement()
                .extracting(ActionRequest::command)
                .isInstanceOf(Command.FailOver.class);
    }

    @Test
    void aStandbyWithADeadEndpointGetsNoTraffic() {
        world.endpoint(world.standby, balancer.url()).pass(UNTIL_HEALTHY);
        balancer.close();
        world.primary.kill();

        assertThat(world.pass(MINUTES).requests).isEmpty();
    }

    @Test
    void aMisspelledEndpointOnlyWarns() {
        world.endpoint(world.primary, balancer.url()).pass(UNTIL_HEALTHY).endpoint(world.primary, "http://127.0.0.1:1");
        assertOnlyWarns("CONNECT_REFUSED");
    }

    @Test
    void anEndpointThatRefusesTheAgentsOnlyWarns() {
        world.endpoint(world.primary, balancer.url()).pass(UNTIL_HEALTHY);
        balancer.canary(403, "Forbidden").healthBody(403, "Forbidden").state(403, "Forbidden");
        assertOnlyWarns("HTTP 403");
    }

    @Test
    void anEndpointThatStillForwardsSomeRequestsOnlyWarns() {
        world.endpoint(world.primary, balancer.url()).pass(UNTIL_HEALTHY);
        balancer.canary(502, "Bad Gateway");
        assertOnlyWarns("HTTP 502");
    }

    @Test
    void anEndpointOfTheOtherClusterOnlyWarns() {
        world.endpoint(world.primary, world.standby.urls.getFirst());
        assertOnlyWarns("leads to another cluster");
    }

    private void assertOnlyWarns(String reason) {
        world.pass(MINUTES);
        assertThat(world.state(world.primary)).isEqualTo(ClusterState.DEGRADED);
        assertThat(world.alert(world.primary).lines().toString()).contains(reason);
        assertThat(world.requests).isEmpty();
    }
}
