package io.evenkeel.lab;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Measures how busy this host is. */
final class HostLoad {

    /** No lab needs more cores than this. */
    private static final int MAX_CORES = 4;
    /** Several of the periods of 100 ms in which Linux enforces the CPU limit of a container. */
    private static final Duration MEASURE_FOR = Duration.ofMillis(500);

    private HostLoad() {}

    /**
     * Returns how many cores the lab can get now, up to four. It keeps them busy for a moment, and measures the CPU
     * time that this process has received. The load average would not do: it is a minute old, and ignores a container's
     * limit.
     */
    static double measureFreeCores() {
        var cpuBefore = cpuTime();
        long began = System.nanoTime();
        Runnable spin = () -> {
            while (System.nanoTime() - began < MEASURE_FOR.toNanos()) {
                Thread.onSpinWait();
            }
        };
        Stream.generate(() -> CompletableFuture.runAsync(spin, Thread.ofPlatform()::start))
                .limit(Math.min(MAX_CORES, Runtime.getRuntime().availableProcessors()))
                .toList()
                .forEach(CompletableFuture::join);
        return (double) cpuTime().minus(cpuBefore).toNanos() / (System.nanoTime() - began);
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    /** Returns a text such as {@code 6.3 on 2 cores}, with the load average of the last minute. */
    static String describeAverage() {
        var system = ManagementFactory.getOperatingSystemMXBean();
        return String.format(Locale.ROOT, "%.1f on %d cores", system.getSystemLoadAverage(),
                system.getAvailableProcessors());
    }
}
