package io.evenkeel.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.topology.policy.PolicySource;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FilePolicyTest {

    private static PolicySet policy(boolean armed) {
        return new PolicySet(HealthPolicy.defaults(""), new TreeMap<>(),
                DecisionPolicy.defaults("", List.of()).withArmed(armed));
    }

    @Test
    void aNewFileNeverArmsWhatIsInDryRun() {
        assertThat(FilePolicy.mayReplace(policy(true), policy(false))).isFalse();
        assertThat(FilePolicy.mayReplace(policy(true), policy(true))).isTrue();
        assertThat(FilePolicy.mayReplace(policy(false), policy(true))).isTrue();
    }

    @Test
    void aFileThatIsNotArmedDisarmsItsProcessWhateverPolicyIsInForce() {
        assertThat(PolicySource.disarmed(PolicySource.fixed(policy(true))).initial().decision().armed()).isFalse();
    }
}
