package io.murmur.resp;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The reply to one command. Each case has its own type in RESP3. In RESP2, some cases share a type (see
/// [ReplyEncoder]).
public sealed interface Reply {

    /// An integer.
    record Int(long value) implements Reply {}

    /// A double, which may be infinite. In RESP2 it is sent as a bulk string.
    record Real(double value) implements Reply {

        /// The magnitude up to which Redis writes a whole number with all its digits.
        private static final double INTEGER_FORMAT_MAX = 0x1p62;
        private static final int TRAILING_ZEROS_MAX = 7;
        private static final int LEADING_ZEROS_MAX = 4;

        /// Formats this number as Redis does, with the shortest text that parses back to the same double.
        public String text() {
            if (Double.isInfinite(value)) {
                return value > 0 ? "inf" : "-inf";
            }
            if (value == Math.rint(value) && Math.abs(value) <= INTEGER_FORMAT_MAX) {
                return Long.toString((long) value);
            }
            BigDecimal shortest = new BigDecimal(Double.toString(value)).stripTrailingZeros();
            String digits = shortest.unscaledValue().abs().toString();
            // The exponent in scientific notation: 3 for 1234.5, and -2 for 0.05.
            int exponent = digits.length() - shortest.scale() - 1;
            // As in Redis, use scientific notation only if the plain form would need too many zeros. A scale of at
            // most 0 means a whole number.
            boolean isPlain = shortest.scale() <= 0
                    ? exponent < digits.length() + TRAILING_ZEROS_MAX
                    : shortest.scale() < TRAILING_ZEROS_MAX || Math.abs(exponent) < LEADING_ZEROS_MAX;
            if (isPlain) {
                return shortest.toPlainString();
            }
            return (value < 0 ? "-" : "")
                    + digits.charAt(0)
                    + (digits.length() == 1 ? "" : "." + digits.substring(1))
                    + (exponent < 0 ? "e-" : "e+")
                    + Math.abs(exponent);
        }
    }

    /// A status reply such as `OK`.
    record Simple(String text) implements Reply {}

    /// An error.
    ///
    /// @param code the first word of the error, in upper case, which programs check
    /// @param message the rest of the error, which is meant for people
    record Failure(String code, String message) implements Reply {

        /// Returns the full text of the error, as the client receives it.
        public String text() {
            return message.isEmpty() ? code : code + " " + message;
        }
    }

    /// A boolean. In RESP2 it is sent as 1 or 0.
    record Bool(boolean value) implements Reply {}

    /// The null reply, which stands for a missing value.
    record Null() implements Reply {}

    /// The null array. Only RESP2 distinguishes it from [Null].
    record NullArray() implements Reply {}

    /// A verbatim string: text of several lines that clients display unchanged.
    record Verbatim(String text) implements Reply {}

    /// An array.
    record Array(List<Reply> elements) implements Reply {
        public Array {
            elements = List.copyOf(elements);
        }
    }

    /// A set.
    record Set(List<Reply> elements) implements Reply {
        public Set {
            elements = List.copyOf(elements);
        }
    }

    /// A map. Its elements are names and values in alternating order.
    record Map(List<Reply> elements) implements Reply {
        public Map {
            elements = List.copyOf(elements);
            if (elements.size() % 2 != 0) {
                throw new IllegalArgumentException("a map reply has a name without a value");
            }
        }
    }

    /// A bulk string, such as a value that a user has stored. The bytes are shared and must never change.
    final class Bulk implements Reply {

        private final byte[] bytes;

        private Bulk(byte[] bytes) {
            this.bytes = bytes;
        }

        /// Returns the bytes without copying them. The caller must not change them.
        public byte[] bytes() {
            return bytes;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Bulk that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /// Returns a bulk string that shares `bytes`. The caller must not change the array afterwards.
    static Reply bulk(byte[] bytes) {
        return new Bulk(bytes);
    }

    static Reply bulk(String text) {
        return new Bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    static Reply number(long value) {
        return new Int(value);
    }

    static Reply array(Reply... elements) {
        return new Array(Arrays.asList(elements));
    }

    static Reply map(Reply... elements) {
        return new Map(Arrays.asList(elements));
    }

    /// Returns an array of bulk strings.
    static Reply texts(List<String> texts) {
        List<Reply> elements = new ArrayList<>(texts.size());
        for (String text : texts) {
            elements.add(bulk(text));
        }
        return new Array(elements);
    }

    /// Returns an error with the code `ERR`.
    static Reply error(String message) {
        return new Failure("ERR", message);
    }
}
