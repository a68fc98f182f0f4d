package io.murmur.client.data;

/// A member of a sorted set with its score.
///
/// @param <V> the type of the member
public record ScoredMember<V>(V member, double score) {}
