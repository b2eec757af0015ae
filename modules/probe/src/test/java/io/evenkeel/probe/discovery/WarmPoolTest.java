package io.evenkeel.probe.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.Member;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WarmPoolTest {

    private static final ClusterId CLUSTER = new ClusterId("primary");

    private final TargetPlan plan = new TargetPlan(CLUSTER, List.of(),
            DiscoverySettings.of(List.of("http://seed:9200"), List.of(), List.of("group")));
    private final Map<NodeId, TargetPlan.Known> targets = new HashMap<>();

    private List<NodeTarget.Phase> round(boolean joined, String... lifecycleStates) {
        var node = new SeenNode(new Member("id", "i-1", null), "e", "http://10.0.0.1:9200", Optional.of(Set.of("data")),
                Map.of());
        var instances = Stream.of(lifecycleStates)
                .map(state -> new GroupInstance("i-1", "group", "z1", state, "Healthy"))
                .toList();
        var sources = new TargetPlan.Sources(Optional.of(joined ? List.of(node) : List.of()), Optional.of(instances),
                ClusterUuids.NONE);
        for (var change : plan.next(new TargetPlan.Present(targets, null), sources, Instant.EPOCH)) {
            if (change instanceof TargetChange.PutNode(var target)) {
                targets.put(target.node(), new TargetPlan.Known(target, Instant.EPOCH));
            }
        }
        return targets.values().stream().map(known -> known.target().phase()).toList();
    }

    @Test
    void aNodeIsOnlyExpectedOnceItHasLeftTheWarmPool() {
        assertThat(round(true, "Warmed:Pending")).isEmpty();
        assertThat(round(true, "InService")).containsExactly(NodeTarget.Phase.EXPECTED);
        assertThat(round(false, "Warmed:Stopped")).containsExactly(NodeTarget.Phase.RETIRED);
    }
}
