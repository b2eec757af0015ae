package io.evenkeel.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.Voters;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterRowTest {
    private static final ClusterId PRIMARY = new ClusterId("primary");

    private static NodeTarget master(String name, NodeTarget.Phase phase) {
        return new NodeTarget(new NodeId(PRIMARY, name), "i-1", null, "a", List.of("master"), null, List.of(), phase);
    }

    @Test
    void whatIsExpectedAndHasNoStateIsUnknown() {
        var targets = List.of(master("m1", NodeTarget.Phase.EXPECTED), master("m2", NodeTarget.Phase.RETIRED));

        var row = ClusterRow.list(List.of(PRIMARY), List.of(), targets, List.of()).getFirst();

        assertThat(row.state()).isEqualTo(ClusterState.UNKNOWN);
        assertThat(row.nodes()).extracting(ClusterRow.Node::state).containsExactly(NodeState.UNKNOWN);
        assertThat(row.voters()).isEqualTo(Voters.of(1, 0));
    }
}
