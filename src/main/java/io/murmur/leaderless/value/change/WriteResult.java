package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.StoredObject;

/// What the client is told about a plain write.
///
/// @param existed whether the key had a visible value before
/// @param number see [TypeChange#replyNumber]. It is 0 for a write of the whole key

public record WriteResult(boolean existed, long number) {

    /// Returns the result of a write on a key whose state was `before`.
    public static WriteResult of(Mutation write, StoredObject before, Terms terms) {
        return new WriteResult(
                terms.shows(before), write instanceof TypeChange change ? change.replyNumber(before, terms) : 0);
    }
}
