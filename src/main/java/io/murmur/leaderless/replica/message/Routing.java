package io.murmur.leaderless.replica.message;

/// The header that every request to a replica carries.
///
/// @param correlation an id that the sender chooses and the reply repeats, so that the sender can match the two
/// @param epoch the epoch of the partition in the sender's partition map
public record Routing(long correlation, int partition, long epoch) {

    /// The correlation of a request whose sender expects no reply.
    public static final long NO_REPLY = -1;
}
