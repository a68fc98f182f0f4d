package io.murmur.cluster.ring;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.HexFormat;

/// The identity of a cluster: 128 random bits, created once by bootstrap together with the first partition map. Every
/// frame carries it, so that nodes of different clusters never mix.
///
/// The text form is 32 lower-case hexadecimal digits.
public record ClusterId(long high, long low) {

    /// The size of the binary form in bytes.
    public static final int BYTES = 16;

    /// The id sent by a node that belongs to no cluster yet. Bootstrap never creates it.
    public static final ClusterId NONE = new ClusterId(0, 0);

    private static final int DIGITS = 32;

    public boolean isNone() {
        return equals(NONE);
    }

    /// Reads the text form.
    ///
    /// @throws IllegalArgumentException when `text` is not 32 hexadecimal digits
    public static ClusterId parse(String text) {
        if (text.length() != DIGITS) {
            throw new IllegalArgumentException("a cluster id has 32 hexadecimal digits, not \"" + text + "\"");
        }
        return new ClusterId(
                HexFormat.fromHexDigitsToLong(text, 0, DIGITS / 2),
                HexFormat.fromHexDigitsToLong(text, DIGITS / 2, DIGITS));
    }

    public void writeTo(BytesWriter out) {
        out.i64(high).i64(low);
    }

    public static ClusterId readFrom(BytesReader in) {
        return new ClusterId(in.i64(), in.i64());
    }

    /// Implemented by hand, because the generated method is slow until the JVM has compiled all its parts.
    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterId that && high == that.high && low == that.low;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(high) + Long.hashCode(low);
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
