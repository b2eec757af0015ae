package io.evenkeel.server.run;

import io.evenkeel.admin.status.Protection;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.health.event.ClusterState;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Exposes what {@code evenkeel status} shows as gauges. Each pipeline process reports the whole fleet. A background
 * thread refreshes the values, so a scrape never waits for Kafka. The gauges are absent while the state is unknown or
 * stale.
 */
public final class ProtectionMeters implements AutoCloseable {

    private static final Duration EVERY = Duration.ofSeconds(10);
    /**
     * The pause between two refreshes of the gauges is this many times as long as the last refresh took, from 10 s to
     * 30 s. A large fleet is therefore read less often.
     */
    private static final int PAUSE_FACTOR = 20;

    private enum Name {
        CLUSTER_STATE("1 for the state of the cluster, 0 for the others"),
        SERVICE_ACTIVE("1 for the cluster that serves the service, 0 for the other"),
        SERVICE_CAN_FAIL_OVER("1 if traffic would move now, should the active cluster fail"),
        SERVICE_CAN_FALL_BACK("1 if searches could fall back to the passive cluster now"),
        SERVICE_LAG_SECONDS("How far a cluster is behind"),
        ALERTS_FIRING("Alerts that fire and are not suppressed");

        private final String help;

        Name(String help) {
            this.help = help;
        }
    }

    private record Series(Name name, Tags tags) {}

    private volatile Map<Series, Number> values = Map.of();
    private final Map<Name, MultiGauge> gauges = new EnumMap<>(Name.class);
    private final Supplier<Protection> reader;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("protection").factory());

    /**
     * Registers the gauges.
     *
     * @param reader reads the current state; it may block on Kafka, and may throw
     */
    public ProtectionMeters(MeterRegistry registry, Supplier<Protection> reader) {
        this.reader = reader;
        for (var name : Name.values()) {
            gauges.put(name,
                    MultiGauge.builder("evenkeel." + name.name().toLowerCase(Locale.ROOT).replace('_', '.'))
                            .description(name.help)
                            .register(registry));
        }
    }

    void start() {
        clock.execute(this::repeat);
    }

    private void repeat() {
        long began = System.nanoTime();
        long took = refresh() ? System.nanoTime() - began : 0;
        long pause = Math.clamp(took * PAUSE_FACTOR, EVERY.toNanos(), Duration.ofSeconds(30).toNanos());
        if (!clock.isShutdown()) {
            var _ = clock.schedule(this::repeat, pause, TimeUnit.NANOSECONDS);
        }
    }

    /** Updates the gauges, and returns whether the state could be read. */
    public boolean refresh() {
        var next = new HashMap<Series, Number>();
        boolean isRead = PeriodicChecks.attempt(() -> {
            var now = reader.get();
            if (!now.age().isOld()) {
                collect(now, (name, value, tags) -> next.put(new Series(name, Tags.of(tags)), value));
            }
        });
        values = next;
        // Register only new time series, and never overwrite existing ones. Micrometer would remove them first, and a
        // scrape could miss them.
        gauges.forEach((name,
                gauge) -> gauge.register(next.keySet()
                        .stream()
                        .filter(series -> series.name() == name).<MultiGauge.Row<?>>map(this::row).toList()));
        return isRead;
    }

    private MultiGauge.Row<?> row(Series series) {
        return MultiGauge.Row.of(series.tags(), () -> values.getOrDefault(series, Double.NaN));
    }

    private interface Rows {

        void add(Name name, Number value, String... tags);

        default void add(Name name, boolean value, String... tags) {
            add(name, value ? 1 : 0, tags);
        }
    }

    private static void collect(Protection now, Rows rows) {
        now.clusters()
                .forEach((cluster, state) -> EnumSet.complementOf(EnumSet.of(ClusterState.RETIRED))
                        .forEach(each -> rows.add(Name.CLUSTER_STATE, each == state, "cluster", cluster, "state",
                                each.name())));
        for (var service : now.services()) {
            String name = service.name();
            rows.add(Name.SERVICE_ACTIVE, true, "service", name, "cluster", service.active(), "side",
                    side(service.onPrimary()));
            rows.add(Name.SERVICE_ACTIVE, false, "service", name, "cluster", service.other(), "side",
                    side(!service.onPrimary()));
            rows.add(Name.SERVICE_CAN_FAIL_OVER, service.canFailOver(), "service", name);
            rows.add(Name.SERVICE_CAN_FALL_BACK, service.canFallBack(), "service", name);
        }
        now.lags()
                .forEach(lag -> rows.add(Name.SERVICE_LAG_SECONDS, lag.seconds(), "service", lag.service(), "cluster",
                        lag.cluster(), "synced_by", lag.syncedBy()));
        now.alerts()
                .stream()
                .collect(Collectors.groupingBy(
                        alert -> List.of(alert.label(Labels.NAME), alert.severity().name().toLowerCase(Locale.ROOT),
                                alert.label(Labels.CLUSTER), alert.label(Labels.SERVICE)),
                        Collectors.counting()))
                .forEach((key, count) -> rows.add(Name.ALERTS_FIRING, count, "name", key.get(0), "severity", key.get(1),
                        "cluster", key.get(2), "service", key.get(3)));
    }

    private static String side(boolean isPrimary) {
        return isPrimary ? "primary" : "standby";
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
