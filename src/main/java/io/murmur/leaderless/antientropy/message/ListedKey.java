package io.murmur.leaderless.antientropy.message;

import io.murmur.machine.Key;

/// A key that a replica stores.
///
/// @param digest the digest of the whole object, according to the index
public record ListedKey(int partition, Key key, long digest) {}
