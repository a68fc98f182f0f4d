package io.murmur.consensus.group;

import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Rows that somebody waits for.
///
/// @param key of the row; for a page the key behind which it begins, null for the first one
/// @param limit how many rows the page has at the most; 0 for the row of the key
public record WantedRows(@Nullable Key key, int limit) {

    public static WantedRows of(Key key) {
        return new WantedRows(key, 0);
    }

    public boolean isPage() {
        return limit > 0;
    }
}
