package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Functions for the exact decimal sums of fractional increments. Exact sums do not depend on the order of the
/// additions, so all replicas show the same number, and a superseded part can be subtracted without an error.
public final class Decimals {

    /// The decimal places with which Redis prints the result of `INCRBYFLOAT`.
    private static final int SHOWN_PLACES = 17;

    /// The longest text, and the greatest decimal exponent, that `INCRBYFLOAT` accepts.
    private static final int DIGITS_MAX = 5_000;

    /// A sum of such numbers has fewer digits than this on each side of the point.
    private static final int SCALE_MAX = 4 * DIGITS_MAX;

    private Decimals() {}

    /// Returns the number in a value, or null if the value is not a finite number.
    public static @Nullable BigDecimal parse(@Nullable Value value) {
        if (value == null || value.length() > DIGITS_MAX) {
            return null;
        }
        try {
            BigDecimal number = new BigDecimal(new String(value.bytes(), StandardCharsets.ISO_8859_1));
            if (number.signum() == 0) {
                return BigDecimal.ZERO;
            }
            return Math.abs((long) number.precision() - number.scale()) > DIGITS_MAX ? null : number;
        } catch (NumberFormatException _) {
            return null;
        }
    }

    /// Formats a number as Redis formats the result of `INCRBYFLOAT`.
    public static Value format(BigDecimal number) {
        return Value.of(number.setScale(SHOWN_PLACES, RoundingMode.HALF_EVEN)
                .stripTrailingZeros()
                .toPlainString());
    }

    /// Returns the sum in its canonical form, in which equal numbers have equal bytes. Null counts as 0.
    public static BigDecimal add(@Nullable BigDecimal sum, BigDecimal amount) {
        return (sum == null ? amount : sum.add(amount)).stripTrailingZeros();
    }

    /// Writes a number that may be absent.
    public static void write(@Nullable BigDecimal number, BytesWriter out) {
        out.bytes(number == null ? Value.EMPTY.bytes() : number.unscaledValue().toByteArray());
        if (number != null) {
            out.i32(number.scale());
        }
    }

    /// Reads what [#write] has written.
    ///
    /// @throws MalformedBytes when the bytes are not such a number
    public static @Nullable BigDecimal read(BytesReader in) {
        byte[] digits = in.bytes();
        if (digits.length == 0) {
            return null;
        }
        int scale = in.i32();
        if (digits.length > SCALE_MAX || Math.abs((long) scale) > SCALE_MAX) {
            throw new MalformedBytes("a sum of fractional increments has too many digits");
        }
        BigInteger unscaled = new BigInteger(digits);
        if (unscaled.bitLength() / Byte.SIZE + 1 != digits.length) {
            throw new MalformedBytes("a sum of fractional increments is not in its shortest form");
        }
        return new BigDecimal(unscaled, scale);
    }
}
