package io.murmur.leaderless.replica.message;

import io.murmur.machine.Key;

/// One key in a replica's page of a scan, with the information from its index row.
///
/// @param content the content digest of the object. Only equal objects have equal digests
public record ListedRow(Key key, long content, Visibility visibility) {

    /// The state of the object at the time that the request specifies.
    public enum Visibility {
        /// The object has a visible value.
        LIVING,
        /// The object has only expired values.
        ENDED,
        /// The object has no value at all.
        NOTHING
    }
}
