package io.evenkeel.cli.orders;

import io.evenkeel.core.order.DurationLimits;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** How long an order may last: 1s to 30d. */
final class OrderDuration implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
        try {
            return DurationLimits.of(text);
        } catch (IllegalArgumentException outOfRange) {
            throw new TypeConversionException(outOfRange.getMessage());
        }
    }
}
