package io.murmur.engine.keyspace;

/// The change feed of one Raft group.
///
/// @param stream the name under which clients read it
/// @param retentionMillis the age at which entries are trimmed
/// @param bytesMax the size above which the oldest entries are trimmed
public record FeedSettings(String namespace, String stream, long retentionMillis, long bytesMax) {}
