package io.evenkeel.probe.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.probe.testing.FakeElasticsearch;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A configured address may lead to another cluster one day, or to nothing useful at all. */
@Tag("slow")
class SeedCasesTest {

    private static final Duration MINUTES = Duration.ofMinutes(5);

    @Test
    void aSeedThatLeadsToTheStandbyDoesNotHideAnOutage() {
        try (var world = new CaseWorld()) {
            world.primary.seed(world.standby.nodes.getFirst().url());
            world.pass(MINUTES);
            assertThat(world.state(world.primary)).isEqualTo(ClusterState.HEALTHY);

            world.primary.kill();
            world.pass(MINUTES);

            assertFailedOver(world);
        }
    }

    @Test
    void anOutdatedSeedDoesNotHideAnOutage() {
        try (var world = new CaseWorld(); var website = new FakeElasticsearch()) {
            website.canary(200, "<html>").healthBody(200, "<html>").state(200, "<html>");
            world.primary.seed(website.url());
            world.pass(MINUTES);
            assertThat(world.state(world.primary)).isEqualTo(ClusterState.HEALTHY);

            world.primary.kill();
            world.pass(MINUTES);

            assertFailedOver(world);
        }
    }

    @Test
    void aSeedThatLeadsToAnUnknownClusterPagesAndMovesNothing() {
        try (var world = new CaseWorld(); var restored = new FakeElasticsearch()) {
            restored.state(200, FakeCluster.state("primary"));
            world.primary.seed(restored.url());
            world.pass(MINUTES);

            restored.state(200, FakeCluster.state("restored"));
            world.primary.kill();
            world.pass(MINUTES);

            assertThat(world.state(world.primary)).isEqualTo(ClusterState.UNKNOWN);
            assertThat(world.alert(world.primary).severity()).isEqualTo(Severity.PAGE);
            assertThat(world.alert(world.primary).toString()).contains("evenkeel target accept primary",
                    "It may be empty");
            assertThat(world.requests).isEmpty();
        }
    }

    private static void assertFailedOver(CaseWorld world) {
        assertThat(world.state(world.primary)).isEqualTo(ClusterState.FAILED);
        assertThat(world.requests).extracting(ActionRequest::command)
                .hasSize(1)
                .hasOnlyElementsOfType(Command.FailOver.class);
    }
}
