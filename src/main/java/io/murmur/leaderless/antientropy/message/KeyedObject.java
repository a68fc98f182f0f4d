package io.murmur.leaderless.antientropy.message;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;

/// The whole object of a key at one replica.
public record KeyedObject(int partition, Key key, StoredObject object) {}
