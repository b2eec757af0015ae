package io.evenkeel.server.writer;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.events.kafka.CompressionLibraries;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.kafka.TopicMismatchException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AccessWatch;
import io.evenkeel.server.process.MetricsEndpoint;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.apply.CopyStatus;
import io.evenkeel.writer.apply.QueueWriter;
import io.evenkeel.writer.verify.BackgroundComparison;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * The process of {@code evenkeel writer}: it applies queued writes and runs replication, with metrics, readiness and
 * alerts.
 */
public final class WriterProcess {

    private WriterProcess() {}

    /** Runs until the signal is raised. */
    public static void run(EvenkeelConfig config, WriterSettings settings, ShutdownSignal signal)
            throws InterruptedException {
        run(config, settings, signal, () -> true);
    }

    /**
     * Like the other {@code run}, but replication waits until {@code mayReplicate} is true. Queued writes do not wait,
     * because they go to both clusters, whichever is active.
     */
    public static void run(EvenkeelConfig config, WriterSettings settings, ShutdownSignal signal,
            BooleanSupplier mayReplicate) throws InterruptedException {
        var topics = new ArrayList<>(config.writes().topics(settings.topics()));
        topics.addAll(List.of(settings.topics().deadLetters(), settings.topics().problems()));
        var replicated = WriterSetup.replicated(config);
        if (!replicated.isEmpty()) {
            topics.add(settings.topics().serviceStates());
        }
        var groups = Stream.concat(settings.copies().stream().map(QueuedCopy::group),
                Stream.of(settings.topics().replicationGroup()).filter(_ -> !replicated.isEmpty())).toList();
        var copies = settings.copies().stream().map(copy -> new CopyStatus(copy, InstantSource.system())).toList();
        CompressionLibraries.load();
        var readiness = new ProcessReadiness();
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        copies.forEach(status -> WriterMeters.register(registry, status));
        copies.forEach(status -> readiness.check(status.copy().id(), status::whyNotReady));
        try (var _ = serveMetrics(config, registry, readiness);
                var _ = watchAccess(settings, topics, groups, readiness)) {
            awaitTopics(settings, topics, (short) config.kafka().replicationFactor(), readiness);

            try (var replications = new Replications(config, settings, readiness, registry, mayReplicate);
                    var _ = copies.isEmpty() ? null : new QueueWriter(settings, copies, replications.comparisons());
                    var _ = copies.isEmpty()
                            ? new BackgroundComparison(settings.checkpointInterval(), replications.comparisons())
                            : null;
                    var _ = new WriterAlerts(config, settings, copies, replications, readiness)) {
                readiness.started();
                signal.await();
            }
        }
    }

    private static @Nullable MetricsEndpoint serveMetrics(EvenkeelConfig config, PrometheusMeterRegistry registry,
            ProcessReadiness readiness) {
        if (!config.writes().metrics().enabled()) {
            return null;
        }
        return MetricsEndpoint.open(config.writes().metrics(), registry, readiness).orElse(null);
    }

    private static AccessWatch watchAccess(WriterSettings settings, List<TopicSpec<?>> topics, List<String> groups,
            ProcessReadiness readiness) {
        return new AccessWatch(settings.kafka(), RequiredAcls.of(Role.WRITER, settings.topics()),
                topics.stream().map(TopicSpec::name).toList(), groups, readiness).start();
    }

    /** Waits for the topics, without a time limit. */
    private static void awaitTopics(WriterSettings settings, List<TopicSpec<?>> topics, short replicas,
            ProcessReadiness readiness) throws InterruptedException {
        try (var admin = Admin.create(settings.kafka().admin("evenkeel-writer-bootstrap"))) {
            for (var topic : topics) {
                try {
                    TopicBootstrap.ensure(admin, List.of(topic), replicas, TopicBootstrap.NO_LIMIT,
                            line -> readiness.set("topics", line));
                } catch (TopicMismatchException mismatch) {
                    // A misconfigured topic of queued writes stops only its own index, and pages.
                    if (settings.indices().stream().noneMatch(index -> index.topic().equals(topic))) {
                        throw mismatch;
                    }
                }
            }
        }
        readiness.clear("topics");
    }
}
