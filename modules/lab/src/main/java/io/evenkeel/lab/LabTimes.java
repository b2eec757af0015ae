package io.evenkeel.lab;

import java.time.Duration;

/** The timers of Evenkeel and of Route 53 in a lab. */
public enum LabTimes {
    /** For scenarios. {@link LabPace} chooses Evenkeel's timers. */
    SHORT(5, 30, 3),
    /**
     * The documented fast setting: {@code failOverAfter: 15s} and {@code probe.timeout: 1s}. Route 53's own checks wait
     * about as long.
     */
    FAST(10, 10, 2),
    DEFAULT(60, 30, 3);

    private final int ttlSeconds;
    private final int checkIntervalSeconds;
    private final int checkThreshold;

    LabTimes(int ttlSeconds, int checkIntervalSeconds, int checkThreshold) {
        this.ttlSeconds = ttlSeconds;
        this.checkIntervalSeconds = checkIntervalSeconds;
        this.checkThreshold = checkThreshold;
    }

    public Duration ttl() {
        return Duration.ofSeconds(ttlSeconds);
    }

    /** Of Route 53's own checks of {@code /health}. */
    int checkIntervalSeconds() {
        return checkIntervalSeconds;
    }

    int checkThreshold() {
        return checkThreshold;
    }

    /** Whether a real installation could use these timers. */
    boolean areReal() {
        return this != SHORT;
    }
}
