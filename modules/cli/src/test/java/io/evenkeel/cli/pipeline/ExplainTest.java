package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.InMemoryPipeline.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code why} about a node and its cluster. */
final class ExplainTest {

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;

    @BeforeEach
    void aNodeThatFailedOnceAndThenTwice() throws IOException {
        pipeline = new InMemoryPipeline(directory, "clusters:\n" + FakeAgent.clusterItem("shop", 1));
        var agent = pipeline.agent();
        var node = agent.findNode("shop", "n1", "data", "zone-1");
        for (boolean healthy : List.of(false, true, false, false)) {
            pipeline.pass(Duration.ofSeconds(1));
            agent.report(node, healthy);
        }
        pipeline.pass(Duration.ofSeconds(1));
        assertThat(pipeline.events(TOPICS.nodeTransitions())).extracting(transition -> transition.to().name())
                .containsExactly("UP", "DOWN", "UP", "DOWN");
    }

    @Test
    void whyShowsEvidenceVotesThresholdsPolicyAndNextCheckOfANode() throws Exception {
        assertThat(pipeline.call(0, "why shop/n1"))
                .containsSubsequence("shop/n1 is DOWN since ", "1 of 1 vantages DOWN: CONNECT_REFUSED: nobody listens",
                        "failure      CONNECT_REFUSED; may lead to: REPLACE", "votes needed 1 of 1 vantages", "policy",
                        "next check", "VANTAGE", "RESULTS, NEWEST FIRST", "vantage-a", "DOWN", "1 in a row",
                        "CONNECT_REFUSED x2, OK, CONNECT_REFUSED, OK", "EVIDENCE", "CONNECT_REFUSED: nobody listens")
                .doesNotContain("longer --window");
    }

    @Test
    void whyShowsACluster() throws Exception {
        assertThat(pipeline.call(0, "why shop")).containsSubsequence("shop ", "masters", "no master is watched",
                "VANTAGE", "NODE", "n1", "data", "DOWN");
    }

    @Test
    void whyAsJsonIsOneObject() throws Exception {
        var report = new ObjectMapper().readTree(pipeline.call(0, "why shop/n1 --output json"));
        assertThat(report.at("/state/state").asText()).isEqualTo("DOWN");
        assertThat(report.at("/explanation/views/0/vote/state").asText()).isEqualTo("DOWN");
        assertThat(report.at("/explanation/revision").asText()).hasSize(12);
    }

    @Test
    void whyOfAnUnknownNameListsTheKnownOnes() throws Exception {
        assertThat(pipeline.call(2, "why shop/n2")).contains("no node 'n2'", "There are: n1");
        assertThat(pipeline.call(2, "why shoe")).contains("has: shop");
    }
}
