package io.murmur.leaderless.replica.message;

import io.murmur.machine.Key;

/// What the index of one replica says of a key.
///
/// @param content content digest of the object: equal for equal objects only
public record ListedRow(Key key, long content, Shown shown) {

    /// What the object shows at the time of the request.
    public enum Shown {
        /// A visible value.
        LIVING,
        /// Only expired values.
        ENDED,
        /// No value at all.
        NOTHING
    }
}
