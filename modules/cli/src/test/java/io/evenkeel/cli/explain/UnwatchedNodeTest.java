package io.evenkeel.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertInput;
import io.evenkeel.core.alert.AlertPolicy;
import io.evenkeel.core.alert.AlertRules;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.Member;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.ClusterHealth;
import io.evenkeel.core.health.EvaluationTime;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.HealthOutput;
import io.evenkeel.core.health.policy.HealthPolicy;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A member that no agent can probe must not go unnoticed. */
class UnwatchedNodeTest {

    private static final ClusterId CLUSTER = new ClusterId("primary");
    private static final String PROBLEM = "the node publishes no HTTP address";
    private static final List<Vantage> VANTAGES = List.of(new Vantage("va", "z1"));
    private static final HealthPolicy POLICY = HealthPolicy.defaults("r1");

    private final ClusterHealth health = new ClusterHealth(CLUSTER);
    private final AlertState alerts = new AlertState(_ -> 0);
    private final List<Alert> fired = new ArrayList<>();
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");

    private void apply(HealthInput input) {
        for (var output : health.apply(POLICY, input, EvaluationTime.of(now)).outputs()) {
            if (output instanceof HealthOutput.NodeChanged(var transition)) {
                fired.addAll(AlertRules.apply(alerts, new AlertPolicy(List.of(), Set.of()),
                        new AlertInput.Shared(new DecisionInput.NodeChanged(transition)), now));
            }
        }
    }

    @Test
    void itIsAnAlertAndWhySaysSo() {
        apply(new HealthInput.ClusterExpected(CLUSTER, VANTAGES, new ClusterUuids(null, null)));
        apply(new HealthInput.NodeExpected(new NodeTarget(new NodeId(CLUSTER, "d1"), new Member("a1", "d1", PROBLEM),
                "i-1", null, "z1", List.of("data"), null, VANTAGES, NodeTarget.Phase.EXPECTED)));
        now = now.plus(Duration.ofMinutes(2));
        apply(new HealthInput.Ticked());

        assertThat(fired).singleElement().satisfies(alert -> {
            assertThat(alert.title()).startsWith("primary/d1 is not watched");
            assertThat(alert.lines().toString()).contains(PROBLEM);
        });
        var text = new StringWriter();
        var node = health.explain("d1", POLICY, EvaluationTime.of(now)).orElseThrow();
        new NodeReport(new PrintWriter(text), now).print(Optional.empty(), node);
        new ClusterReport(new PrintWriter(text), now).print(Optional.empty(),
                health.explain(POLICY, EvaluationTime.of(now)), List.of(node));
        assertThat(text.toString()).contains("not watched  " + PROBLEM, "not watched: " + PROBLEM);
    }
}
