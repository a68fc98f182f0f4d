package io.murmur.encoding.rdb;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import org.jspecify.annotations.Nullable;

/// The entries of a small collection, which Redis stores in a single string. They are read one by one, so that a false
/// count cannot use up memory before the limits are checked.
@FunctionalInterface
interface PackedEntries {

    /// The next entry; null after the last.
    @Nullable
    Value next();

    /// The next entry, which has to be there.
    default Value required() {
        Value next = next();
        if (next == null) {
            throw new MalformedBytes("too few entries");
        }
        return next;
    }
}
