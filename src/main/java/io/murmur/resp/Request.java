package io.murmur.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// One command as it was received: its name, followed by its arguments. Not thread-safe.
///
/// The decoder copies the received bytes once, into the arrays of this object. Keys and values then share those
/// arrays without another copy.
public final class Request {

    /// The approximate memory that the JVM needs for an argument in addition to its bytes.
    private static final int ARGUMENT_OVERHEAD_BYTES = 24;

    private final byte[][] arguments;
    private final long bytes;

    /// Uses `arguments` without copying them.
    ///
    /// @param bytes the total length of all arguments
    Request(byte[][] arguments, long bytes) {
        this.arguments = arguments;
        this.bytes = bytes;
    }

    /// Creates a request from strings. Intended for tests and clients.
    public static Request of(String... words) {
        byte[][] arguments = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            arguments[i] = words[i].getBytes(StandardCharsets.UTF_8);
        }
        return ofBytes(arguments);
    }

    /// Creates a request from these arguments, without copying them.
    public static Request ofBytes(byte[]... arguments) {
        long bytes = 0;
        for (byte[] argument : arguments) {
            bytes += argument.length;
        }
        return new Request(arguments, bytes);
    }

    /// Builds a request from words. A byte array stays as it is, and any other object becomes its text.
    public static Request ofWords(List<?> words) {
        byte[][] arguments = new byte[words.size()][];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = switch (words.get(i)) {
                case byte[] bytes -> bytes;

                case Object other -> other.toString().getBytes(StandardCharsets.UTF_8);
            };
        }
        return ofBytes(arguments);
    }

    /// See [#ofWords(List)].
    public static Request ofWords(Object... words) {
        return ofWords(Arrays.asList(words));
    }

    /// Returns the number of arguments, including the command name.
    public int size() {
        return arguments.length;
    }

    /// Returns the arguments from `index` on as a separate request, which shares their bytes with this request.
    public Request subRequest(int index) {
        // The total length is not reduced, so the weight of the result is an overestimate.
        return new Request(Arrays.copyOfRange(arguments, index, arguments.length), bytes);
    }

    /// Returns the approximate number of bytes that this request occupies in memory.
    public long weight() {
        return weightOf(bytes, arguments.length);
    }

    static long weightOf(long bytes, int arguments) {
        return bytes + (long) ARGUMENT_OVERHEAD_BYTES * arguments;
    }

    /// Returns an argument without copying it. Index 0 is the command name.
    public byte[] bytesAt(int index) {
        return arguments[index];
    }

    /// Returns an argument decoded as UTF-8. Intended for names, options and error messages.
    public String text(int index) {
        return new String(arguments[index], StandardCharsets.UTF_8);
    }

    /// Returns the first `bytesMax` bytes of an argument, decoded as UTF-8.
    public String text(int index, int bytesMax) {
        return new String(arguments[index], 0, Math.min(bytesMax, arguments[index].length), StandardCharsets.UTF_8);
    }

    /// Returns whether an argument equals `word`, ignoring case.
    public boolean is(int index, String word) {
        return NameTable.matches(arguments[index], word);
    }

    /// Parses an argument as a decimal integer. As in Redis, a `+` sign and leading zeros are not allowed.
    ///
    /// @throws CommandError if the argument is not an integer or is out of range
    public long number(int index) {
        return number(index, "value is not an integer or out of range");
    }

    /// Parses an argument like [#number(int)], but with a custom error message.
    ///
    /// @param errorMessage the error message if the argument is not an integer
    public long number(int index, String errorMessage) {
        byte[] text = arguments[index];
        if (text.length == 1 && text[0] == '0') {
            return 0;
        }
        int first = text.length > 0 && text[0] == '-' ? 1 : 0;
        long limit = first == 1 ? Long.MIN_VALUE : -Long.MAX_VALUE;
        boolean isValid = first < text.length && text[first] != '0';
        // The digits are subtracted, because the smallest number has no positive counterpart.
        long negated = 0;
        for (int at = first; isValid && at < text.length; at++) {
            int digit = text[at] - '0';
            isValid = digit >= 0 && digit <= 9 && negated >= Long.MIN_VALUE / 10 && negated * 10 >= limit + digit;
            negated = negated * 10 - digit;
        }
        if (!isValid) {
            throw new CommandError(errorMessage);
        }
        return first == 1 ? negated : -negated;
    }

    /// Parses an argument as a decimal integer from `min` to `max`.
    ///
    /// @throws CommandError if the argument is not an integer in that range
    public int number(int index, int min, int max) {
        long number = number(index);
        if (number < min || number > max) {
            throw new CommandError("value is out of range, it must be from " + min + " to " + max);
        }
        return (int) number;
    }

    /// Parses an argument as a database number, which need not exist. As in Redis, a number beyond 32 bits has an error
    /// of its own.
    ///
    /// @throws CommandError if the argument is not an integer of 32 bits
    public int databaseNumber(int index) {
        long number = number(index);
        if (number != (int) number) {
            throw new CommandError(
                    "value is out of range, value must between " + Integer.MIN_VALUE + " and " + Integer.MAX_VALUE);
        }
        return (int) number;
    }
}
