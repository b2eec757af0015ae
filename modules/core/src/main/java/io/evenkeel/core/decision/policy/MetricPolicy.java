package io.evenkeel.core.decision.policy;

import java.time.Duration;

/**
 * The metric that moves the traffic of a service with the strategy {@code cloudwatch-alarm} (decision 0059). All its
 * times are multiples of the alarm's period.
 *
 * @param region of the metric and its alarm
 * @param period of the alarm. Route 53 needs at least 60 s; only the lab uses less
 * @param route53Checks whether Route 53's own checks decide while the metric is silent
 */
public record MetricPolicy(String region, Duration period, boolean route53Checks) {
    public static final Duration PERIOD = Duration.ofSeconds(60);

    public MetricPolicy {
        if (period.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("dns.period must be at least 1 s, was " + period);
        }
    }

    /** So that each period gets a value, even if one call is late. */
    public Duration publishEvery() {
        return period.dividedBy(2);
    }

    /** From the start of the newest period with a value: by then a whole period has had none. */
    public Duration silentAfter() {
        return period.multipliedBy(2);
    }

    /** Longer than three failed checks of Route 53 and the TTL, so that no move is in flight afterwards. */
    public Duration proof() {
        return period.multipliedBy(3);
    }

    /** The longest time that Route 53 and resolvers are assumed to need to follow the metric. */
    public Duration followedWithin() {
        return period.multipliedBy(10);
    }
}
