package io.evenkeel.client;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The metrics of docs/reference/clients.md. All start at 0, so that Prometheus notices their first increase. */
final class ClientMeters implements AutoCloseable {
    private final MeterRegistry registry;
    private final String service;
    private final Timer ok;
    private final Timer fallback;
    private final Timer stale;
    private final Timer error;
    private final Counter retries;
    private final Counter switches;
    private volatile @Nullable Gauge fallbackAvailable;

    ClientMeters(MeterRegistry registry, String service) {
        this.registry = registry;
        this.service = service;
        ok = timer(registry, "calls", service, "ok");
        fallback = timer(registry, "calls", service, "fallback");
        stale = timer(registry, "calls", service, "stale");
        error = timer(registry, "calls", service, "error");
        retries = registry.counter("evenkeel.client.retries", "service", service);
        switches = registry.counter("evenkeel.client.switches", "service", service);
    }

    static Timer timer(MeterRegistry registry, String name, String service, String outcome) {
        var buckets =
                IntStream.of(5, 25, 100, 250, 1000, 2500, 10_000).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
        return Timer.builder("evenkeel.client." + name)
                .tags("service", service, "outcome", outcome)
                .serviceLevelObjectives(buckets)
                .register(registry);
    }

    void watchFallback(BooleanSupplier isAvailable) {
        fallbackAvailable =
                Gauge.builder("evenkeel.client.fallback.available", () -> isAvailable.getAsBoolean() ? 1 : 0)
                        .tag("service", service)
                        .register(registry);
    }

    void recordCall(Outcome outcome, long nanos) {
        (outcome instanceof Answer answer ? timerOf(answer) : error).record(nanos, TimeUnit.NANOSECONDS);
    }

    /** A refused login is an error, because a standby that lacks a user is an outage for that application. */
    private Timer timerOf(Answer answer) {
        int status = answer.statusCode();
        if (status >= 500 || status == 401 || status == 403 || status == 429) {
            return error;
        }
        if (answer.source().age().isPresent()) {
            return stale;
        }
        return answer.source().isFallback() ? fallback : ok;
    }

    void countRetry() {
        retries.increment();
    }

    void countSwitch() {
        switches.increment();
    }

    /** The gauge of a closed client would stay at 0, and hide that of its successor. */
    @Override
    public void close() {
        var gauge = fallbackAvailable;
        if (gauge != null) {
            registry.remove(gauge);
        }
    }
}
