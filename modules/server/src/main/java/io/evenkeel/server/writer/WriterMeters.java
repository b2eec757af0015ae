package io.evenkeel.server.writer;

import io.evenkeel.writer.apply.CopyStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

/** The metrics of {@code evenkeel writer}. */
public final class WriterMeters {

    private WriterMeters() {}

    public static void register(MeterRegistry registry, CopyStatus status) {
        var copy = status.copy();
        var tags = Tags.of("service", copy.index().service().value(), "index", copy.index().name(), "cluster",
                copy.cluster().value());
        FunctionCounter.builder("evenkeel.writer.applied", status, CopyStatus::applied)
                .description("Records that this process has applied")
                .tags(tags)
                .register(registry);
        FunctionCounter.builder("evenkeel.writer.dead.letters", status, CopyStatus::rejected)
                .description("Records that this process has stored as dead letters")
                .tags(tags)
                .register(registry);
        Gauge.builder("evenkeel.writer.lag.records",
                () -> status.lag().stream().asDoubleStream().findAny().orElse(Double.NaN))
                .description("Records that the consumer group had not applied at the last inspection")
                .tags(tags)
                .register(registry);
        Gauge.builder("evenkeel.writer.blocked.seconds", () -> status.blockedFor().toSeconds())
                .description("How long this process has been unable to apply writes")
                .tags(tags)
                .register(registry);
        Gauge.builder("evenkeel.writer.needs.restore", () -> status.needsRestore() ? 1 : 0)
                .description("1 if the index has lost writes")
                .tags(tags)
                .register(registry);
    }
}
