package io.murmur.leaderless.operation;

/// Limits and intervals of a coordinator.
///
/// @param inFlightMax maximum number of requests in flight, 1 to [#IN_FLIGHT_MAX]; more are refused as overload
/// @param tickMillis interval at which deadlines are checked
/// @param resendMillis how long to wait for an acknowledgement before a write is sent to a replica again
/// @param hedgeMillis how long a read waits for its R replicas before it asks the others too
/// @param unaskedBytesMax objects up to this size are sent by every replica that is asked; of larger ones, all but one
///     replica send a digest
/// @param voidAttemptsMax how often a replica that does not answer is told of skipped event counters
/// @param savedBytesMin a write sends only the change of an object if that saves at least so many bytes
/// @param readBytesMax total size of the objects larger than `unaskedBytesMax` that reads in flight may hold; a read
///     that would exceed it fails as overload
public record ReplicationLimits(
        int inFlightMax,
        long tickMillis,
        long resendMillis,
        long hedgeMillis,
        int unaskedBytesMax,
        int voidAttemptsMax,
        int savedBytesMin,
        long readBytesMax) {

    /// The place of a request has 16 bits in its correlation.
    public static final int IN_FLIGHT_MAX = 1 << 16;

    public static final ReplicationLimits DEFAULT =
            new ReplicationLimits(8192, 20, 200, 60, 1024, 300, 4096, 40L << 20);
}
