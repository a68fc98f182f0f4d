package io.murmur.leaderless.version;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;

/// Decodes and validates event counters from untrusted bytes.
final class Counters {

    private Counters() {}

    static long readPositive(BytesReader in) {
        long counter = in.varint();
        if (counter <= 0) {
            throw new MalformedBytes("a counter is " + counter + ", counters start at 1");
        }
        return counter;
    }
}
