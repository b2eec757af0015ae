package io.evenkeel.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code status} while it can read nothing but the overrides. */
final class PartialStatusTest {

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;

    @BeforeEach
    void aPipelineThatHasNeverRun() throws IOException {
        pipeline = new InMemoryPipeline(directory, "clusters:\n" + FakeAgent.clusterItem("shop", 1));
        pipeline.pause();
    }

    @Test
    void aHoldIsListedBelowTheCause() {
        pipeline.call(0, "hold '*' --by ann --reason upgrade");
        String id = pipeline.fleet().overrides().all().getFirst().id();

        assertThat(pipeline.call(1, "status")).startsWith("UNKNOWN: ")
                .containsPattern("hold \\* +never +.* ago +ann \\(not verified\\) +" + id + " +upgrade");
        var json = Json.tree(pipeline.call(1, "status --output json"));
        assertThat(json.at("/headline/verdict").asText()).isEqualTo("UNKNOWN");
        assertThat(json.at("/overrides/0/id").asText()).isEqualTo(id);
    }

    @Test
    void itSaysThatThereIsNoOverride() {
        assertThat(pipeline.call(1, "status")).contains("No override is active");
    }
}
