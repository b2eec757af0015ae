package io.evenkeel.server.writer;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.WriterProblems;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.server.process.Schemas;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.apply.CopyStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** Publishes the problems of the writer. It has its own thread, so that writes do not wait for the schema registry. */
final class WriterAlerts implements AutoCloseable {

    private static final Duration POLL = Duration.ofSeconds(1);
    /**
     * Firing alerts are republished after this many polls. All writer processes share the alerts about a queued index
     * in a cluster, so a writer that has recovered may resolve a problem that another writer still has.
     */
    private static final int POLLS_UNTIL_REPEAT = 30;

    private final EvenkeelConfig config;
    private final WriterSettings settings;
    private final List<CopyStatus> copies;
    private final Replications replications;
    private final ProcessReadiness readiness;
    private final Map<String, Alert.Status> published = new HashMap<>();
    private final Thread thread;
    private volatile boolean closed;

    WriterAlerts(EvenkeelConfig config, WriterSettings settings, List<CopyStatus> copies, Replications replications,
            ProcessReadiness readiness) {
        this.config = config;
        this.settings = settings;
        this.copies = copies;
        this.replications = replications;
        this.readiness = readiness;
        thread = Thread.ofPlatform().name("writer-alerts").daemon().start(this::run);
    }

    private void run() {
        try {
            while (!closed) {
                publishUntilFailure();
                Thread.sleep(POLL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void publishUntilFailure() throws InterruptedException {
        try (var serdes = new EventSerdes(config.registry().settings());
                var publisher = new EventPublisher(settings.kafka(), "evenkeel-writer-alerts", serdes.serializer())) {
            Schemas.await(config, serdes, settings.topics(), List.of(settings.topics().problems()), readiness);
            for (long poll = 0; !closed; poll++) {
                publish(publisher, poll % POLLS_UNTIL_REPEAT == 0);
                readiness.clear("alerts");
                Thread.sleep(POLL);
            }
        } catch (ExecutionException | RuntimeException failed) {
            readiness.set("alerts", KafkaFailures.text(failed));
        }
    }

    private void publish(EventPublisher publisher, boolean repeats) throws InterruptedException, ExecutionException {
        var reports = new ArrayList<>(replications.problems());
        for (var status : copies) {
            var copy = status.copy();
            var problems = new WriterProblems(copy.index().service(), copy.cluster(), copy.index().name());
            status.alerts().forEach((name, reason) -> reports.add(problems.report(name, reason.orElse(null))));
        }
        // Forget the alerts of services that this writer does not own, because another writer may change them.
        published.keySet().retainAll(reports.stream().map(ProblemReported::key).toList());
        for (var report : reports) {
            if (report.status() != published.get(report.key()) || (repeats && report.status() == Alert.Status.FIRING)) {
                publisher.send(settings.topics().problems(), report).toCompletableFuture().get();
                published.put(report.key(), report.status());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
