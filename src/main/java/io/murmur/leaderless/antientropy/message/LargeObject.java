package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;

/// Describes an object that does not fit into a message.
///
/// @param digest the digest of its content
/// @param bytes the size of its encoding
/// @param context its causal context
public record LargeObject(int partition, Key key, long digest, int bytes, VersionVector context) {}
