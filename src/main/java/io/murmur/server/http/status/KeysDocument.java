package io.murmur.server.http.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response to `GET /keys`: one page of the keys that match a pattern. Immutable.
///
/// @param examined the number of keys that were compared with the pattern
/// @param cursor the parameter that continues the listing; null after the last page
public record KeysDocument(
        int format,
        List<Entry> keys,
        int examined,
        @Nullable String cursor) {

    /// The format version that this release writes.
    public static final int FORMAT = 1;

    public KeysDocument {
        keys = List.copyOf(keys);
    }

    /// One key.
    ///
    /// @param key the name as text; bytes other than printable ASCII are shown as `\xNN`
    public record Entry(String key, String namespace) {}
}
