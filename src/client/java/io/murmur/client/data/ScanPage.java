package io.murmur.client.data;

import java.util.List;

/// One page of a scan. A page can be empty even if it is not the last one.
///
/// @param <T> the type of the elements
/// @param cursor the cursor for the next page
/// @param elements the elements of this page
public record ScanPage<T>(String cursor, List<T> elements) {
    /// The cursor that starts a scan.
    public static final String START = "0";

    /// Returns whether the scan is complete.
    public boolean isLast() {
        return cursor.equals(START);
    }
}
