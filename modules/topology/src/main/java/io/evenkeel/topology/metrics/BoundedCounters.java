package io.evenkeel.topology.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Counters of one name with a label whose values come from outside. The first {@value #NAMES} values have a counter
 * each, all others share {@value #OTHER}. That bounds the memory here and in Prometheus.
 */
final class BoundedCounters {

    static final int NAMES = 100;
    static final String OTHER = "other";
    /** Prometheus treats an empty label value as no label. */
    static final String UNNAMED = "unnamed";
    private static final int LONGEST = 128;

    private final Map<String, Counter> counters = new ConcurrentHashMap<>();
    private final Function<String, Counter> register;
    private final Counter other;

    BoundedCounters(MeterRegistry registry, String name, String label, String description) {
        register = value -> Counter.builder(name).description(description).tag(label, value).register(registry);
        other = register.apply(OTHER);
    }

    void count(String name) {
        String value = name.isEmpty() ? UNNAMED : name.substring(0, Math.min(name.length(), LONGEST));
        var known = counters.get(value);
        (known == null ? added(value) : known).increment();
    }

    /** Synchronized, so that two threads can not exceed the limit together. */
    private synchronized Counter added(String value) {
        return counters.size() < NAMES || counters.containsKey(value)
                ? counters.computeIfAbsent(value, register)
                : other;
    }
}
