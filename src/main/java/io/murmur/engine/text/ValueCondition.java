package io.murmur.engine.text;

import io.murmur.bytes.Xxh3;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// The options of `SET` and `DELEX` that compare the current string with the next argument. A large string is read in
/// parts, so a condition also works on a string that is too long for `GET`.
public enum ValueCondition {
    /// The string equals the argument.
    IFEQ,
    /// The string differs from the argument.
    IFNE,
    /// The digest of the string equals the argument.
    IFDEQ,
    /// The digest of the string differs from the argument.
    IFDNE;

    private static final int DIGEST_LENGTH = 16;
    private static final int COMPARED_BYTES_MAX = 64 << 10;

    /// The number of hashed bytes that count as one step of work.
    private static final int HASHED_BYTES_PER_STEP = 16;

    /// Returns the condition in argument `index`, or null if the argument is not a condition.
    public static @Nullable ValueCondition parseOption(Request request, int index) {
        for (ValueCondition option : values()) {
            if (request.is(index, option.name())) {
                return option;
            }
        }
        return null;
    }

    /// Returns the digest of a string as `DIGEST` reports it.
    public static String digestOf(int length, Xxh3.Input string) {
        return HexFormat.of().toHexDigits(Xxh3.hash(length, string));
    }

    static String digestOf(Invocation call, StoredString string) {
        return digestOf(string.length(), (from, to) -> {
            call.workspace().spendSteps((to - from) / HASHED_BYTES_PER_STEP);
            return string.read(from, to);
        });
    }

    /// Returns whether the condition holds for a string and the operand in argument `index`. A missing key differs
    /// from every operand.
    boolean holds(Invocation call, StoredString string, int index) {
        boolean comparesValue = this == IFEQ || this == IFNE;
        boolean isEqual = string.exists()
                && (comparesValue ? hasValue(string, call.request().bytesAt(index)) : hasDigest(call, string, index));
        return isEqual == (this == IFEQ || this == IFDEQ);
    }

    private static boolean hasValue(StoredString string, byte[] value) {
        boolean isEqual = string.length() == value.length;
        for (int from = 0; isEqual && from < value.length; from += COMPARED_BYTES_MAX) {
            int to = Math.min(value.length, from + COMPARED_BYTES_MAX);
            isEqual = Arrays.equals(string.read(from, to), 0, to - from, value, from, to);
        }
        return isEqual;
    }

    private static boolean hasDigest(Invocation call, StoredString string, int index) {
        if (call.request().bytesAt(index).length != DIGEST_LENGTH) {
            throw new CommandError("must be exactly " + DIGEST_LENGTH + " hexadecimal characters");
        }
        return digestOf(call, string).equalsIgnoreCase(call.request().text(index));
    }
}
