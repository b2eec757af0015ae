package io.evenkeel.topology.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyJsonTest {

    private static PolicySet policies(Duration replaceAfter) {
        var service =
                new DecisionPolicy.Service(new ServiceId("search"), new ClusterId("primary"), new ClusterId("standby"));
        var decision = new DecisionPolicy(PolicySet.NO_REVISION, false, replaceAfter, Duration.ZERO, Duration.ZERO,
                Duration.ofMinutes(5), 1, FailoverPolicy.DEFAULT, List.of(service));
        return PolicyJson.revised(new PolicySet(HealthPolicy.defaults(PolicySet.NO_REVISION),
                new TreeMap<>(Map.of("primary", HealthPolicy.defaults(PolicySet.NO_REVISION))), decision));
    }

    @Test
    void aPublishedPolicyCanBeReadBack() {
        var policies = policies(Duration.ofSeconds(60));
        var published = PolicyJson.records(policies, Author.typed("test"));
        assertThat(published).hasSize(1);
        String content = published.getFirst().content();
        assertThat(PolicyJson.read(policies.revision(), content)).isEqualTo(policies);
        assertThat(content).as("durations as people read them").contains("\"replaceAfter\":\"PT1M\"");
    }

    @Test
    void aDifferenceNamesTheSettings() {
        var inForce = policies(Duration.ofSeconds(60));
        assertThat(PolicyDifference.between(inForce, inForce)).isEmpty();
        assertThat(PolicyDifference.between(policies(Duration.ofMinutes(5)),
                new PolicySet(inForce.others(), inForce.clusters(), inForce.decision().withArmed(true))))
                .isEqualTo("decision.armed is false in the file and true in the policy in force; "
                        + "decision.replaceAfter is 5m in the file and 1m in the policy in force");
    }

    @Test
    void equalPoliciesHaveTheSameRevision() {
        assertThat(policies(Duration.ofSeconds(60)).revision()).isEqualTo(policies(Duration.ofMinutes(1)).revision())
                .isNotEqualTo(policies(Duration.ofSeconds(61)).revision());
    }

    @Test
    void aRecordThatIsNotAPolicyIsRefused() {
        assertThatThrownBy(() -> PolicyJson.read("r", "health: {}")).isInstanceOf(SerializationException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"others", "clusters", "decision", "node", "safety"})
    void aPolicyThatLacksAPartIsRefused(String field) {
        String content = PolicyJson.records(policies(Duration.ofMinutes(1)), Author.typed("test"))
                .getFirst()
                .content()
                .replace('"' + field + '"', "\"typo\"");
        assertThatThrownBy(() -> PolicyJson.read("revision", content)).isInstanceOf(SerializationException.class);
    }
}
