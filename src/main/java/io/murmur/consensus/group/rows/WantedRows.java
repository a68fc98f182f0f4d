package io.murmur.consensus.group.rows;

import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Describes rows to read: either the row of one key, or a page of rows.
///
/// @param key the key of the single row. For a page, the key after which it starts, or null for the first page
/// @param limit the most rows that the page may have, or 0 for a single row
/// @param databases the set of databases whose rows the page includes, see [Key#isInAnyOf]
public record WantedRows(@Nullable Key key, int limit, int databases) {

    /// Describes a page that includes all databases and the hidden rows.
    public WantedRows(@Nullable Key key, int limit) {
        // In -1 all bits are set, so it selects every database.
        this(key, limit, -1);
    }

    public static WantedRows of(Key key) {
        return new WantedRows(key, 0);
    }

    public boolean isPage() {
        return limit > 0;
    }

    /// Returns a page with the same limit and databases that starts after `last`.
    public WantedRows startingAfter(Key last) {
        return new WantedRows(last, limit, databases);
    }
}
