package io.murmur.engine.keyspace;

/// The change feed of one Raft group.
///
/// @param stream the name under which clients read it
/// @param retentionMillis the age at which entries are trimmed
/// @param shareBytes the size above which the oldest entries are trimmed, unless they are recent
/// @param bytesMax the size above which recent entries are trimmed too. It is that of the whole namespace
public record FeedSettings(String namespace, String stream, long retentionMillis, long shareBytes, long bytesMax) {}
