package io.murmur.leaderless.value.change;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;

/// What the client is told about a plain write.
///
/// @param existed whether the key had a visible value before
/// @param number see [TypeChange#replyNumber]. It is 0 for a write of the whole key
public record WriteResult(boolean existed, long number) {

    /// Encodes the result of the general route. It never leaves the node.
    public Value encode() {
        return Value.ofOwned(
                new BytesWriter(1 + Long.BYTES).u8(existed ? 1 : 0).i64(number).toByteArray());
    }

    public static WriteResult decode(Value encoded) {
        BytesReader in = new BytesReader(encoded.bytes());
        return new WriteResult(in.u8() == 1, in.i64());
    }

    /// Returns the result of a write on a key whose state was `before`.
    public static WriteResult of(Mutation write, StoredObject before, Terms terms) {
        return new WriteResult(
                terms.shows(before), write instanceof TypeChange change ? change.replyNumber(before, terms) : 0);
    }
}
