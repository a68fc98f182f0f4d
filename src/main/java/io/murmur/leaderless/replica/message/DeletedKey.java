package io.murmur.leaderless.replica.message;

import io.murmur.machine.Key;

/// A key whose values are all deleted or expired.
///
/// @param digest the digest of the whole object
public record DeletedKey(Key key, long digest) {}
