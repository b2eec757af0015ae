package io.evenkeel.testkit.aws;

import java.time.Duration;

/**
 * How late alarms and health checks follow a metric. AWS documents neither delay.
 *
 * @param value from the end of a period until its datapoint counts
 * @param silence how much longer it takes until an empty period counts as insufficient data
 */
public record MetricDelays(Duration value, Duration silence) {

    public MetricDelays {
        if (value.isNegative() || silence.isNegative()) {
            throw new IllegalArgumentException("delays must be >= 0, were " + value + " and " + silence);
        }
    }
}
