package io.murmur.leaderless.replica.message;

/// The common part of all requests to a replica.
///
/// @param correlation chosen by the sender, repeated in the reply
/// @param epoch the sender's epoch of this partition in the partition map
public record Routing(long correlation, int partition, long epoch) {}
