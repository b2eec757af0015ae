package io.evenkeel.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.SyncProgress;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationRowTest {
    private static final DecisionPolicy.Service SEARCH =
            new DecisionPolicy.Service(new ServiceId("search"), new ClusterId("primary"), new ClusterId("standby"),
                    DirectIndices.of(DirectIndex.replicated("orders", DecisionPolicy.MAX_LAG)));

    @ParameterizedTest
    @CsvSource(nullValues = "-", textBlock = """
            COPYING,     -,                       0
            COPYING,     primary does not answer, -
            SOURCE_LOST, primary has lost data,   -
            REWINDING,   it is rewound,           -
            """)
    void unreplicatedWritesAreCountedOnlyWhileTheReplicationWorks(ReplicationReading.State replication, String problem,
            Long shown) {
        var state = new DecisionState(_ -> 0);
        state.comparisons()
                .add(new ReplicationReading(SEARCH.id(), SEARCH.standby(),
                        Stream.ofNullable(problem)
                                .map(reason -> new ReplicationReading.Problem(replication, null, reason))
                                .toList(),
                        0, null, Instant.EPOCH), Instant.EPOCH);
        var policies = new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(),
                DecisionPolicy.defaults("r1", List.of(SEARCH)));

        var row = ReplicationRow.list(new DecisionSnapshot(state, policies, Instant.EPOCH)).getFirst();

        assertThat(row.unreplicated()).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource({"10, true", "40, false"})
    void theRateOfASyncIsShownOnlyWhileAWriterReportsIt(int age, boolean isShown) {
        var sync = new SyncProgress(42, 12_000, 180L);
        var now = Instant.EPOCH.plusSeconds(age);
        var state = new DecisionState(_ -> 0);
        state.comparisons()
                .add(new ReplicationReading(SEARCH.id(), SEARCH.standby(), List.of(), 0,
                        ReplicatedData.unusable(ReplicatedData.Cause.INITIAL_SYNC, Instant.EPOCH).withSync(sync), now),
                        now);
        var policies = new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(),
                DecisionPolicy.defaults("r1", List.of(SEARCH)));

        var row = ReplicationRow.list(new DecisionSnapshot(state, policies, now)).getFirst();

        assertThat(row.sync()).isEqualTo(isShown ? sync : null);
    }
}
