package io.murmur.leaderless.replica.event;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;

/// The effect that a change of one key has on the number of keys with a visible value.
///
/// @param database the database of the key
/// @param delta +1 if the key gains a visible value, -1 if it loses its last one, and otherwise 0
public record CountChange(int database, int delta) {

    private static final int DELTA_BITS = 2;
    private static final int DELTA_MAX = 1;

    /// Returns the change for one object. An element row is no key.
    public static CountChange of(Key key, boolean wasAlive, boolean isAlive) {
        return key.isElementRow()
                ? new CountChange(0, 0)
                : new CountChange(key.database(), (isAlive ? 1 : 0) - (wasAlive ? 1 : 0));
    }

    /// Writes the database and the delta as one byte. For database 0, the byte is the same as in versions that have
    /// only one database.
    void writeTo(BytesWriter out) {
        // The low two bits hold delta + 1, which is 0 to 2. The higher bits hold the database.
        out.u8(database << DELTA_BITS | delta + 1);
    }

    static CountChange readFrom(BytesReader in) {
        int packed = in.u8();
        int delta = (packed & (1 << DELTA_BITS) - 1) - 1;
        int database = packed >>> DELTA_BITS;
        if (delta > DELTA_MAX) {
            throw new MalformedBytes(
                    "one key changes the number of living keys by " + delta + ", at most 1 is allowed");
        } else if (database >= Key.DATABASES) {
            throw new MalformedBytes("a key is in database " + database + ", the last one is " + (Key.DATABASES - 1));
        }
        return new CountChange(database, delta);
    }
}
