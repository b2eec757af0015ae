package io.evenkeel.client;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.stream.IntStream;

/** The metrics of docs/reference/clients.md. All start at 0, so that Prometheus notices their first increase. */
final class ClientMeters {
    private final Timer ok;
    private final Timer stale;
    private final Timer error;
    private final Counter retries;
    private final Counter switches;

    ClientMeters(MeterRegistry registry, String service) {
        ok = timer(registry, "calls", service, "ok");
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

    /** A refused login is an error, because a standby that lacks a user is an outage for that application. */
    void recordCall(Attempt outcome, Duration took) {
        int status = outcome.status();
        if (outcome.response() instanceof StaleResponse) {
            stale.record(took);
        } else if (outcome.error() != null || status == 401 || status == 403 || status == 429) {
            error.record(took);
        } else {
            ok.record(took);
        }
    }

    void countRetry() {
        retries.increment();
    }

    void countSwitch() {
        switches.increment();
    }
}
