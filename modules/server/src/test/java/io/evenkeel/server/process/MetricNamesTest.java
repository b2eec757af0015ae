package io.evenkeel.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.DataAge;
import io.evenkeel.admin.status.FallbackRow;
import io.evenkeel.admin.status.Protection;
import io.evenkeel.admin.status.ServiceRow;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.SearchFallback;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.events.Topics;
import io.evenkeel.probe.AgentStatus;
import io.evenkeel.probe.schedule.Lateness;
import io.evenkeel.replication.cluster.Counters;
import io.evenkeel.server.agent.AgentReport;
import io.evenkeel.server.run.ProtectionMeters;
import io.evenkeel.server.writer.ReplicationMeters;
import io.evenkeel.server.writer.WriterMeters;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.apply.CopyStatus;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Alert rules, dashboard and documentation use metrics that {@code run} and {@code agent} export. */
class MetricNamesTest {

    private static final Pattern NAME = Pattern.compile("evenkeel_[a-z_]+");

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @ParameterizedTest
    @ValueSource(strings = {"deploy/prometheus/evenkeel-alerts.yml", "deploy/prometheus/evenkeel-alerts.test.yml",
            "deploy/grafana/dashboards/evenkeel.json", "docs/operate/monitor.md"})
    void everyMetricExists(String file) throws Exception {
        assertThat(names(Files.readString(Path.of("../..", file)))).isNotEmpty().isSubsetOf(exported());
    }

    private Set<String> exported() {
        var run = new TopologyMeters(registry);
        var service = new ServiceId("search");
        var index = new QueuedIndex(service, "any", new Topics().writes(service, "any", 1, Duration.ofDays(1)), 1,
                new ClusterId("a"), new ClusterId("b"), Duration.ofMinutes(2), QueuedIndex.Mode.UPSERT);
        WriterMeters.register(registry, new CopyStatus(index.copies().getFirst(), InstantSource.system()));
        new ReplicationMeters("search", "b", new Counters(), Optional::empty, InstantSource.system()).bindTo(registry);
        var ready = new ServiceRow("search", "a", "b", true, ClusterState.HEALTHY,
                new ServiceRow.Failover(ServiceRow.Readiness.READY, "", null),
                new FallbackRow("b", SearchFallback.Availability.AVAILABLE, ""), null, null);
        try (var protection = new ProtectionMeters(registry,
                () -> new Protection(new DataAge(Instant.EPOCH, Instant.EPOCH), Map.of("a", ClusterState.HEALTHY),
                        List.of(ready), List.of(new Protection.Lag("search", "b", "queue", 3)),
                        List.of(new Alert("key", 1, Alert.Status.FIRING, Alert.Severity.PAGE, "a", new TreeMap<>(),
                                "title", List.of(), null, Instant.EPOCH, Instant.EPOCH))))) {
            assertThat(protection.refresh()).isTrue();
        }
        run.rerouted("any");
        run.deadLetter("any", "any");
        run.health().stranger("any");
        run.health()
                .searches()
                .set(new ClusterStatus(new ClusterId("a"), ClusterState.FAILED, Instant.EPOCH, 1, "", Voters.NONE,
                        SearchQuality.OUTAGE, null));
        var status = new AgentStatus("a", "a/1", "boot", 0, 0, 0, 0, 0, 0, 0, 0,
                new Lateness(Duration.ZERO, Duration.ZERO, Duration.ZERO), 0);
        try (var agent = new AgentReport(() -> status)) {
            agent.measuredBy(registry);
            // Without the comments, which name a counter without its suffix.
            return names(
                    registry.scrape().lines().filter(line -> !line.startsWith("#")).collect(Collectors.joining("\n")));
        }
    }

    private static Set<String> names(String text) {
        return NAME.matcher(text).results().map(name -> name.group()).collect(Collectors.toSet());
    }
}
