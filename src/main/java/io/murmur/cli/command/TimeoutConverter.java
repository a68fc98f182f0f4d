package io.murmur.cli.command;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converts option values to timeouts for picocli.
public final class TimeoutConverter implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
        try {
            return Timeout.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw new TypeConversionException(invalid.getMessage());
        }
    }
}
