package io.evenkeel.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReplacementsCheckTest {

    private static NodeTarget node(String name, @Nullable String group, String... roles) {
        return new NodeTarget(new NodeId(new ClusterId("primary"), name), "i-1", "http://127.0.0.1:9200", "z1",
                List.of(roles), group, List.of(), NodeTarget.Phase.EXPECTED);
    }

    @Test
    void dataNodesWithoutAnInstanceOrWithTheMasterRoleAreListed() {
        var findings = PipelineChecks.unreplaceable(List.of(node("fine", "group", "data"), node("m", null, "master"),
                node("no-id", null, "data"), node("both", "group", "data", "master")));

        assertThat(findings).extracting(Finding::text)
                .containsExactly("Evenkeel could not replace primary/no-id", "Evenkeel could not replace primary/both");
    }
}
