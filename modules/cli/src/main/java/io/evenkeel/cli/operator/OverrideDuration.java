package io.evenkeel.cli.operator;

import io.evenkeel.core.operator.DurationLimits;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the duration of an override or operator command, which must be between 1s and 30d. */
final class OverrideDuration implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
        try {
            return DurationLimits.of(text);
        } catch (IllegalArgumentException outOfRange) {
            throw new TypeConversionException(outOfRange.getMessage());
        }
    }
}
