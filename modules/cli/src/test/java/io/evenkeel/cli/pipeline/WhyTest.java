package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.InMemoryPipeline.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.History;
import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.testing.SampleAlerts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code why} with the keys that people see in alerts and notifications. */
final class WhyTest {

    @TempDir
    private Path directory;
    @AutoClose
    private InMemoryPipeline pipeline;

    @BeforeEach
    void aPipelineThatDoesNotRun() throws IOException {
        pipeline = new InMemoryPipeline(directory,
                """
                        clusters:
                          - {id: primary, seeds: ["http://127.0.0.1:1"]}
                          - {id: standby, seeds: ["http://127.0.0.1:1"]}
                        services: [{name: shop, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}]
                        """);
        pipeline.pause();
    }

    @Test
    void itAnswersForEveryAlertAndItsService() {
        for (var name : AlertName.values()) {
            var alert = SampleAlerts.of(name);
            pipeline.publish(TOPICS.alerts(), alert);
            assertThat(pipeline.call(0, "why " + alert.key())).as(name.label()).startsWith(alert.title());
            assertThat(pipeline.call(0, "why " + name.label())).contains(alert.title());
            if (!alert.label(Labels.SERVICE).isEmpty()) {
                assertThat(pipeline.call(0, "why shop")).contains(alert.title());
            }
        }
        for (String command : List.of("alerts", "why shop", "why ClusterFailed")) {
            assertThat(pipeline.call(0, command)).contains("Evenkeel may be stopped, starting or overloaded");
        }
        var second = new Notification(SampleAlerts.INCIDENT + "+2", 1, Notification.Kind.FIRING, Alert.Severity.PAGE,
                List.of("pager"), new TreeMap<>(), "title", List.of(SampleAlerts.failed()), 1, 0, null, List.of(),
                SampleAlerts.T0, SampleAlerts.T0);
        pipeline.publish(TOPICS.notifications(), second);
        assertThat(pipeline.call(0, "why " + second.incident())).startsWith(SampleAlerts.failed().title());

        // The cluster was DEGRADED before it FAILED, so the alert began before the incident that was decided on.
        pipeline.publish(TOPICS.alerts(), SampleAlerts.failed());
        var gate = new GateAnswer(GateName.APPROVAL, GateAnswer.Answer.WAIT, "a person must approve it");
        pipeline.publish(TOPICS.decisions(), new ActionVerdict("primary@1795342504000000", "shop", Action.FAIL_OVER,
                Verdict.WAIT, "approval", List.of(gate), SampleAlerts.T0, 2, "r1"));
        assertThat(pipeline.call(0, "why " + SampleAlerts.INCIDENT)).contains("a person must approve it");
        assertThat(pipeline.call(0, "why primary@1795342504000000 --output html")).startsWith("<!doctype html>")
                .contains("<h1>Incident of primary</h1>");
        assertThat(pipeline.call(2, "why primary@1 --output html")).contains(History.unknown("primary@1"));
        assertThat(pipeline.call(0, "approve " + SampleAlerts.INCIDENT + " --reason r"))
                .contains("failover of shop is approved");

        // An alert can outlast a failure. A command that names the first one must not approve the next.
        pipeline.publish(TOPICS.decisions(), new ActionVerdict(SampleAlerts.INCIDENT, "shop", Action.FAIL_OVER,
                Verdict.CLOSED, "the first failure", List.of(gate), SampleAlerts.T0, 2, "r1"));
        assertThat(pipeline.call(2, "approve " + SampleAlerts.INCIDENT + " --reason r"))
                .contains("nothing waits for approval of shop: the first failure");
    }
}
