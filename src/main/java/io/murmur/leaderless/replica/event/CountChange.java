package io.murmur.leaderless.replica.event;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;

/// How a change of one key alters the number of keys with a visible value.
///
/// @param database whose number it is
/// @param delta +1 if the key now has a visible value, -1 if it no longer has one, else 0
public record CountChange(int database, int delta) {

    private static final int DELTA_BITS = 2;
    private static final int DELTA_MAX = 1;

    /// One byte; for database 0 the one that was written before there were others.
    void writeTo(BytesWriter out) {
        out.u8(database << DELTA_BITS | delta + 1);
    }

    static CountChange readFrom(BytesReader in) {
        int both = in.u8();
        int delta = (both & (1 << DELTA_BITS) - 1) - 1;
        int database = both >>> DELTA_BITS;
        if (delta > DELTA_MAX) {
            throw new MalformedBytes(
                    "one key changes the number of living keys by " + delta + ", at most 1 is allowed");
        } else if (database >= Key.DATABASES) {
            throw new MalformedBytes("a key is in database " + database + ", the last one is " + (Key.DATABASES - 1));
        }
        return new CountChange(database, delta);
    }
}
