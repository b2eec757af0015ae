package io.evenkeel.core.decision.policy;

import java.time.Duration;

/**
 * The settings of the CloudWatch metric that moves the traffic of a service with the strategy {@code cloudwatch-alarm}.
 * All its times are derived from the period of the alarm.
 *
 * @param region the Region of the metric and its alarm
 * @param period the period of the alarm. Route 53 needs at least 60 s, and only the lab uses less
 * @param route53Checks whether Route 53's own checks decide while the metric is silent
 */
public record MetricPolicy(String region, Duration period, boolean route53Checks) {
    public static final Duration PERIOD = Duration.ofSeconds(60);

    public MetricPolicy {
        if (period.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("dns.period must be at least 1 s, was " + period);
        }
    }

    /** Returns the publishing interval: half a period, so that each period gets a value even if one call is late. */
    public Duration publishEvery() {
        return period.dividedBy(2);
    }

    /**
     * Returns how long after the start of the newest alarm period with a value the metric counts as silent. By then, a
     * whole period has had no value.
     */
    public Duration silentAfter() {
        return period.multipliedBy(2);
    }

    /**
     * Returns how long the primary must be steady before Evenkeel resumes publishing a silent metric. This is longer
     * than three failed Route 53 checks plus the TTL, so Route 53 cannot still be moving traffic.
     */
    public Duration proof() {
        return period.multipliedBy(3);
    }

    /** Returns the longest time that Route 53 and resolvers are assumed to need to follow the metric. */
    public Duration followedWithin() {
        return period.multipliedBy(10);
    }
}
