package io.murmur.encoding.rdb;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;

/// Converts between numbers and their text form.
final class Numbers {

    /// A length that exceeds that of any number that Redis writes.
    private static final int TEXT_LENGTH_MAX = 400;

    private Numbers() {}

    static byte[] text(long number) {
        return Long.toString(number).getBytes(StandardCharsets.ISO_8859_1);
    }

    /// Parses a 64-bit integer.
    static long parseLong(Value text) {
        try {
            return Long.parseLong(
                    text.length() > TEXT_LENGTH_MAX ? "" : new String(text.bytes(), StandardCharsets.ISO_8859_1));
        } catch (NumberFormatException _) {
            throw new MalformedBytes("a text where an integer should be");
        }
    }

    /// Parses a score in the form that C's `printf` writes.
    static double parseScore(Value text) {
        String number = text.length() > TEXT_LENGTH_MAX ? "" : new String(text.bytes(), StandardCharsets.ISO_8859_1);
        return switch (number) {
            case "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            default -> {
                try {
                    yield Double.parseDouble(number);
                } catch (NumberFormatException _) {
                    throw new MalformedBytes("a score is not a number");
                }
            }
        };
    }
}
