package io.evenkeel.cli.pipeline;

import static io.evenkeel.cli.pipeline.PipelineBench.call;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.testing.SampleAlerts;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code why} with the keys that people see in alerts and notifications. */
final class WhyIT {

    private static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());

    @TempDir
    private Path folder;

    @Test
    void itAnswersForEveryAlertAndItsService() throws Exception {
        try (var bench = new PipelineBench(folder.resolve("bench"), TOPICS, List.of());
                var admin = Admin.create(bench.kafka().admin("test"));
                var publisher = new EventPublisher(bench.kafka(), "test", bench.serdes().serializer())) {
            TopicBootstrap.ensure(admin, TOPICS.all(), (short) 1);
            String config = Files.writeString(folder.resolve("evenkeel.yaml"),
                    """
                            kafka: {bootstrapServers: "%s", topicPrefix: "%s", replicationFactor: 1}
                            schemaRegistry: {url: "%s", autoRegister: true}
                            vantages: [{name: va, zone: za}]
                            clusters:
                              - {id: primary, seeds: ["http://127.0.0.1:1"]}
                              - {id: standby, seeds: ["http://127.0.0.1:1"]}
                            services: [{name: search, primary: primary, standby: standby, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}]
                            """
                            .formatted(bench.kafka().bootstrapServers(), TOPICS.prefix(), bench.registry().url()),
                    UTF_8).toString();
            for (var name : AlertName.values()) {
                var alert = SampleAlerts.of(name);
                send(publisher, TOPICS.alerts(), alert);
                assertThat(call(0, "why", alert.key(), "--config", config)).as(name.label()).startsWith(alert.title());
                assertThat(call(0, "why", name.label(), "--config", config)).contains(alert.title());
                if (!alert.label(Labels.SERVICE).isEmpty()) {
                    assertThat(call(0, "why", "search", "--config", config)).contains(alert.title());
                }
            }
            for (String command : List.of("alerts", "why search", "why ClusterFailed")) {
                assertThat(call(0, (command + " --config " + config).split(" ")))
                        .contains("Is 'evenkeel run' running?");
            }
            var second = new Notification(SampleAlerts.INCIDENT + "+2", 1, Notification.Kind.FIRING,
                    Alert.Severity.PAGE, List.of("pager"), new TreeMap<>(), "title", List.of(SampleAlerts.failed()), 1,
                    0, "", List.of(), SampleAlerts.T0, SampleAlerts.T0);
            send(publisher, TOPICS.notifications(), second);
            assertThat(call(0, "why", second.incident(), "--config", config)).startsWith(SampleAlerts.failed().title());

            // The cluster was DEGRADED before it FAILED, so the alert began before the incident that was decided on.
            send(publisher, TOPICS.alerts(), SampleAlerts.failed());
            var gate = new GateAnswer(GateName.APPROVAL, GateAnswer.Answer.WAIT, "a person must approve it");
            send(publisher, TOPICS.decisions(), new Decision("primary@1795342504000000", "search", Action.FAIL_OVER,
                    Decision.Verdict.WAIT, "approval", List.of(gate), "", SampleAlerts.T0, SampleAlerts.T0, 2, "r1"));
            assertThat(call(0, "why", SampleAlerts.INCIDENT, "--config", config)).contains("a person must approve it");
            assertThat(call(0, "approve", SampleAlerts.INCIDENT, "--reason", "r", "--config", config))
                    .contains("failover of search is approved");

            // An alert can outlast a failure. A command that names the first one must not approve the next.
            send(publisher, TOPICS.decisions(),
                    new Decision(SampleAlerts.INCIDENT, "search", Action.FAIL_OVER, Decision.Verdict.CLOSED,
                            "the first failure", List.of(gate), "", SampleAlerts.T0, SampleAlerts.T0, 2, "r1"));
            assertThat(call(2, "approve", SampleAlerts.INCIDENT, "--reason", "r", "--config", config))
                    .contains("nothing waits for approval of search: the first failure");
        }
    }

    private static void send(EventPublisher publisher, TopicSpec topic, Object event) throws Exception {
        publisher.send(topic, event).toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
}
