package io.murmur.encoding.rdb;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// Iterates over the entries of a small collection that Redis has packed into a single string. Entries are read one
/// at a time, so that a false count cannot exhaust memory before the limits are checked.
@FunctionalInterface
interface PackedEntries {

    /// Returns the next entry, or null at the end.
    @Nullable
    Value next();

    /// Returns the next entry, and throws [MalformedBytes] if there is none.
    default Value requireNext() {
        Value next = next();
        if (next == null) {
            throw new MalformedBytes("too few entries");
        }
        return next;
    }
}
