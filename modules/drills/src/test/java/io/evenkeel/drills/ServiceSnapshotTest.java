package io.evenkeel.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.testing.SampleAlerts;
import io.evenkeel.events.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ServiceSnapshotTest {

    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final DecisionPolicy.Service SEARCH =
            new DecisionPolicy.Service(new ServiceId("search"), PRIMARY, new ClusterId("standby"));
    private static final Topics TOPICS = new Topics();

    private final InMemoryLog log = new InMemoryLog(() -> NOW);

    private Optional<String> realFailure(String node) {
        var run = new DrillRun("3f9a", "stop-node", Author.verified("ann"), SEARCH.id(),
                new DrillRun.Target(DrillRun.Scope.NODE, PRIMARY, node, "i-1", "10.0.0.1"), DrillRun.Status.RUNNING,
                null, NOW, null);
        return ServiceSnapshot.read(log.view("primary", "standby"), SEARCH).realFailure(run);
    }

    private void runsOn(ClusterId cluster) {
        log.publish(TOPICS.serviceStates(), new ServiceStatus(SEARCH.id(), cluster, new ServicePhase.Stable(), NOW, 1));
    }

    @Test
    void anotherDeadNodeAbortsEvenIfItIsSilenced() {
        runsOn(PRIMARY);
        log.set(new OperatorOverride.Silence(new OperatorOverride.Terms("1", Subject.parse("primary"),
                Author.verified("ann"), "drill", NOW, Expiry.never())));
        log.publish(TOPICS.alerts(), SampleAlerts.of(AlertName.NODE_DOWN));

        assertThat(realFailure("data-2")).isEmpty();
        assertThat(realFailure("data-1")).get().asString().contains("primary/data-2");
    }

    @Test
    void theWarningAboutUnlistedIndicesStopsNoDrill() {
        var problem = RunProblems.unlistedIndices(List.of("primary/logs"));
        var labels = new TreeMap<>(problem.labels());
        labels.put(Labels.NAME, problem.name().label());
        log.publish(TOPICS.alerts(), new Alert("incident", 1, problem.status(), problem.severity(), problem.key(),
                labels, problem.title(), problem.lines(), problem.command(), NOW, NOW));

        assertThat(log.view("primary", "standby").alerts()).hasSize(1);
        assertThat(ServiceSnapshot.read(log.view("primary", "standby"), SEARCH).incident()).isEmpty();
    }

    @Test
    void aMoveOfTrafficAbortsTheDrillOfANode() {
        runsOn(SEARCH.standby());

        assertThat(realFailure("data-2")).contains("the traffic of search is being moved");
    }
}
