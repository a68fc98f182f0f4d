package io.murmur.consensus.audit;

/// The settings of the regular comparisons of Raft replicas. A node uses those of its scrub.
///
/// @param cycleMillis the time between two regular comparisons of a group
/// @param bytesPerSecond the rate limit for reading rows
public record ComparisonSettings(long cycleMillis, long bytesPerSecond) {}
