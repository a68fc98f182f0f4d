package io.murmur.resp;

/// The maximum sizes of requests.
///
/// A request that exceeds `requestBytesMax`, `argumentBytesMax` or `argumentsMax` is skipped without being stored.
/// The client gets an error, and the connection stays usable.
///
/// A request that exceeds the limits of Redis itself is treated as invalid RESP, and the connection is closed. The
/// same happens if a client that has not logged in sends a larger request than a login needs.
///
/// @param requestBytesMax the maximum total length of all arguments of a request
/// @param argumentBytesMax the maximum length of one argument
/// @param argumentsMax the maximum number of arguments of a request, including the command name
/// @param inlineBytesMax the maximum length of an inline command
public record RequestLimits(long requestBytesMax, int argumentBytesMax, int argumentsMax, int inlineBytesMax) {

    /// The length above which an argument is treated as invalid RESP instead of being skipped. Redis has the same
    /// limit.
    static final long PROTOCOL_ARGUMENT_BYTES_MAX = 512L * 1024 * 1024;

    /// The number of arguments above which a request is treated as invalid RESP instead of being skipped. Redis has
    /// the same limit.
    static final long PROTOCOL_ARGUMENTS_MAX = Integer.MAX_VALUE;

    /// The limits on the number and length of arguments for a client that has not logged in. They are enough for a
    /// login, and Redis has the same limits.
    static final int UNAUTHENTICATED_ARGUMENTS_MAX = 10;

    static final int UNAUTHENTICATED_ARGUMENT_BYTES_MAX = 16 * 1024;

    public RequestLimits {
        requireInRange(argumentBytesMax, 64, PROTOCOL_ARGUMENT_BYTES_MAX, "argumentBytesMax");
        requireInRange(requestBytesMax, argumentBytesMax, Integer.MAX_VALUE, "requestBytesMax");
        requireInRange(argumentsMax, 16, PROTOCOL_ARGUMENTS_MAX, "argumentsMax");
        requireInRange(inlineBytesMax, 64, 1024 * 1024, "inlineBytesMax");
    }

    private static void requireInRange(long value, long min, long max, String name) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " is " + value + "; it must be from " + min + " to " + max);
        }
    }
}
