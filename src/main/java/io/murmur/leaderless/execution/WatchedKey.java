package io.murmur.leaderless.execution;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;

/// A key in the state in which `WATCH` has read it.
///
/// @param version a hash of the key's events, and of the number of its values that had not expired
/// @param existed whether the key had a visible value
public record WatchedKey(Key key, long version, boolean existed) {

    public static WatchedKey of(Key key, StoredObject object, long wallMillis) {
        long liveValues = object.siblings().stream()
                .filter(sibling -> sibling.isValue() && object.expiryTimeOf(sibling) > wallMillis)
                .count();
        return new WatchedKey(key, ObjectDigest.of(object).version() + liveValues, liveValues > 0);
    }

    /// Returns whether the key has changed. The purge of a deleted key is no change.
    boolean hasChanged(StoredObject object, long wallMillis) {
        return (existed || object.isKnown()) && !equals(of(key, object, wallMillis));
    }

    void writeTo(BytesWriter out) {
        out.bytes(key.bytes()).i64(version).u8(existed ? 1 : 0);
    }

    static WatchedKey readFrom(BytesReader in) {
        return new WatchedKey(Key.ofOwned(in.bytes()), in.i64(), in.count(1) == 1);
    }
}
