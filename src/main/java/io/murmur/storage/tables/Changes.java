package io.murmur.storage.tables;

import org.jspecify.annotations.Nullable;

/// A cursor over changed rows of one table and one partition, sorted by key.
interface Changes {

    /// Returns the current key, or null at the end.
    byte @Nullable [] key();

    /// Returns the current value, or null if the row is deleted.
    byte @Nullable [] value();

    void next();
}
