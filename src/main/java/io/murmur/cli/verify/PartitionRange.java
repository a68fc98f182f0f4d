package io.murmur.cli.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// A range of partitions.
///
/// @param from the first partition
/// @param to the last partition, not less than `from`
record PartitionRange(int from, int to) {

    private static final Pattern RANGE_PATTERN = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

    /// Parses a range such as `7` or `0-15`.
    ///
    /// @throws IllegalArgumentException when the text has another form
    static PartitionRange parse(String text) {
        Matcher matcher = RANGE_PATTERN.matcher(text);
        if (matcher.matches()) {
            int from = Integer.parseInt(matcher.group(1));
            int to = matcher.group(2) == null ? from : Integer.parseInt(matcher.group(2));
            if (from <= to) {
                return new PartitionRange(from, to);
            }
        }
        throw new IllegalArgumentException(
                "\"" + text + "\" is not a range of partitions; give one number, such as 7, or two"
                        + " with the lower first, such as 0-15");
    }

    /// Splits the range into parts of at most `size` partitions, in order.
    List<PartitionRange> split(int size) {
        List<PartitionRange> pieces = new ArrayList<>();
        // The counter is a long, because `size` can be Integer.MAX_VALUE.
        for (long first = from; first <= to; first += size) {
            pieces.add(new PartitionRange((int) first, (int) Math.min(to, first + size - 1)));
        }
        return pieces;
    }

    /// Splits the range into two parts of about the same size, in order.
    List<PartitionRange> halves() {
        return split((to - from) / 2 + 1);
    }

    @Override
    public String toString() {
        return from + "-" + to;
    }

    /// Converts option values to ranges for picocli.
    static final class Converter implements ITypeConverter<PartitionRange> {
        @Override
        public PartitionRange convert(String text) {
            try {
                return parse(text);
            } catch (IllegalArgumentException invalid) {
                throw new TypeConversionException(invalid.getMessage());
            }
        }
    }
}
