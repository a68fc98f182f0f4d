package io.murmur.leaderless.operation;

/// The limits and intervals of a coordinator.
///
/// @param inFlightMax the maximum number of operations in flight, from 1 to [#IN_FLIGHT_MAX]. It applies separately
///     to those that other nodes have forwarded. Further operations wait
/// @param tickMillis the interval at which deadlines are checked
/// @param resendMillis how long a write waits for a replica's acknowledgement before it is resent, in addition
///     to the time that the links need
/// @param hedgeMillis how long a read waits for its R replicas before it also asks the other replicas, in addition
///     to the time that the links need
/// @param inlineObjectBytesMax the size up to which every replica in a read sends the whole object. For a larger
///     object, one replica sends the object and the others send a digest
/// @param gapNoticeAttemptsMax how many times a notice of skipped event counters is sent to a replica that does not
///     reply
/// @param deltaSavingBytesMin the number of bytes that a delta must save for a write to send it instead of the whole
///     object
/// @param readBytesMax the maximum total size of the objects above `inlineObjectBytesMax` that all reads in flight may
///     hold. A read that would exceed the limit fails as overloaded
public record ReplicationLimits(
        int inFlightMax,
        long tickMillis,
        long resendMillis,
        long hedgeMillis,
        int inlineObjectBytesMax,
        int gapNoticeAttemptsMax,
        int deltaSavingBytesMin,
        long readBytesMax) {

    /// The highest allowed value of `inFlightMax`. A correlation id has 16 bits for the request's index in its table.
    public static final int IN_FLIGHT_MAX = 1 << 16;

    public static final ReplicationLimits DEFAULT =
            new ReplicationLimits(8192, 20, 200, 60, 1024, 300, 4096, 40L << 20);
}
