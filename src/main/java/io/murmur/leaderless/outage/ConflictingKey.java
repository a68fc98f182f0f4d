package io.murmur.leaderless.outage;

import io.murmur.machine.Key;

/// A key that was written concurrently on both sides of an outage.
public record ConflictingKey(int partition, Key key) {}
