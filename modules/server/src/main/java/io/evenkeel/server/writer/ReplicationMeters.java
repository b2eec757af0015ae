package io.evenkeel.server.writer;

import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.cluster.Counters;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.server.process.MetricsEndpoint;
import io.evenkeel.server.process.ProcessReadiness;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of replication into one cluster. Both {@code evenkeel writer} and {@code evenkeel replicate} expose them.
 *
 * @param cluster the target cluster
 * @param status empty while this process is not replicating into that cluster
 */
public record ReplicationMeters(String service, String cluster, Counters counters,
        Supplier<Optional<ReplicationStatus>> status, InstantSource clock) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        count(registry, "documents", "Writes and deletes that the target has applied", Counters::documents);
        count(registry, "bytes", "Size of the bulk requests, before compression", Counters::bytes);
        count(registry, "errors", "Attempts that have failed", Counters::errors);
        gauge(registry, "write.lag.seconds", "The target has all writes that are older than this",
                found -> lag(found, IndexStatus.Progress::writesAsOf));
        gauge(registry, "delete.lag.seconds", "The target has all deletes that are older than this",
                found -> lag(found, IndexStatus.Progress::deletesAsOf));
        gauge(registry, "rejected.documents", "Documents that the target lacks because they are rejected",
                found -> found.indices().stream().mapToDouble(index -> (double) index.progress().rejected()).sum());
        for (var state : IndexStatus.State.values()) {
            gauge(registry, "indices", "Selected indices in this state", found -> (double) found.count(state), "state",
                    state.name());
        }
    }

    /** Serves only these metrics, for a process that has no others. */
    public MetricsEndpoint serve(String host, int port) throws IOException {
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        bindTo(registry);
        var readiness = ProcessReadiness.ofStartedProcess();
        readiness.check("replication",
                () -> status.get()
                        .flatMap(found -> found.polledAt() == null
                                ? Optional.of("it has not reached both clusters yet")
                                : Optional.ofNullable(found.failure()).map(Failure::message)));
        return MetricsEndpoint.start(host, port, registry, readiness);
    }

    /** An index that has not caught up makes the lag infinite. NaN would not exceed the threshold of any alert. */
    private double lag(ReplicationStatus found, Function<IndexStatus.Progress, @Nullable Instant> asOf) {
        return found.findOldestOfAll(asOf)
                .map(time -> Duration.between(time, clock.instant()).toMillis() / 1e3)
                .orElse(Double.POSITIVE_INFINITY);
    }

    private void count(MeterRegistry registry, String name, String description, ToDoubleFunction<Counters> value) {
        FunctionCounter.builder("evenkeel.replication." + name, counters, value)
                .description(description)
                .tags("service", service, "cluster", cluster)
                .register(registry);
    }

    private void gauge(MeterRegistry registry, String name, String description,
            Function<ReplicationStatus, Double> value, String... tags) {
        Gauge.builder("evenkeel.replication." + name, () -> status.get().map(value).orElse(Double.NaN))
                .description(description)
                .tags(tags)
                .tags("service", service, "cluster", cluster)
                .register(registry);
    }
}
