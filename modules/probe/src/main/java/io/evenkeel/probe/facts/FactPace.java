package io.evenkeel.probe.facts;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How often to read facts: every 30 s, or every 2 s while a node has started to fail within the last two minutes. A
 * slow cluster is read less often then, but never pauses longer than usual: the gates need fresh facts. For many
 * threads.
 */
public final class FactPace {

    static final Duration USUAL = Duration.ofSeconds(30);
    static final Duration SUSPECT = Duration.ofSeconds(2);
    static final Duration SUSPECT_FOR = Duration.ofMinutes(2);
    private static final int PAUSE_FACTOR = 10;

    private final Map<String, Long> failingSince = new ConcurrentHashMap<>();

    /** Returns whether the node was healthy before. */
    public boolean failed(String node, long now) {
        return failingSince.putIfAbsent(node, now) == null;
    }

    public void succeeded(String node) {
        failingSince.remove(node);
    }

    /** @param took nanoseconds that the last read took */
    public Duration next(long now, long took) {
        boolean suspect = failingSince.values().stream().anyMatch(since -> now - since < SUSPECT_FOR.toNanos());
        return suspect ? Duration.ofNanos(Math.clamp(took * PAUSE_FACTOR, SUSPECT.toNanos(), USUAL.toNanos())) : USUAL;
    }
}
