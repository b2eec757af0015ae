package io.evenkeel.cli.pipeline;

import io.evenkeel.core.cluster.ClusterId;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.KnownFacts;
import io.evenkeel.server.doctor.Finding;
import io.evenkeel.server.doctor.PipelineChecks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code doctor} reports a cluster that is probed, but whose facts no agent reads. */
final class DoctorFactsTest {

    @AutoClose
    private InMemoryPipeline pipeline;

    /** The cluster {@code managed} has no nodes, like a domain of Amazon OpenSearch Service. */
    @BeforeEach
    void anAgentPublishesOnlyProbeResults(@TempDir Path directory) throws IOException {
        pipeline = new InMemoryPipeline(directory,
                "clusters:\n" + FakeAgent.clusterItem("primary", 1) + FakeAgent.clusterItem("managed", 1));
        var agent = pipeline.agent();
        agent.findCluster("primary");
        agent.findCluster("managed");
        agent.findNode("primary", "data-1", "data", "zone-a");
        pipeline.pass(Duration.ofSeconds(3));
    }

    @Test
    void theWarningLastsUntilFactsArriveAndReturnsWhenTheyAreOld() {
        assertThat(warnings()).singleElement().asString().startsWith("no agent reads the facts of primary");

        publishFacts(Map.of(FactGroup.MEMBERSHIP, Duration.ZERO), Map.of());
        assertThat(warnings()).isEmpty();

        pipeline.pass(KnownFacts.MAX_AGE);
        assertThat(warnings()).hasSize(1);
    }

    @Test
    void aFailedAttemptDoesNotCountAsReadingAndIsNamed() {
        publishFacts(Map.of(), Map.of(FactGroup.MEMBERSHIP, "HTTP 403"));

        assertThat(warnings()).singleElement().asString().endsWith("HTTP 403");
    }

    private void publishFacts(Map<FactGroup, Duration> ages, Map<FactGroup, String> problems) {
        var none = ClusterFacts.none(new ClusterId("primary"));
        pipeline.publish(InMemoryPipeline.TOPICS.clusterFacts(),
                new ClusterFacts(none.cluster(), "agent", new TreeMap<>(ages), none.membership(), none.copies(),
                        none.allocation(), none.shutdowns(), none.disks(), none.scalingGroups(),
                        new TreeMap<>(problems)));
        pipeline.pass(Duration.ofSeconds(3));
    }

    private List<String> warnings() {
        return PipelineChecks.facts(pipeline.fleet())
                .stream()
                .filter(finding -> finding.level() == Finding.Level.WARNING)
                .map(Finding::text)
                .toList();
    }
}
