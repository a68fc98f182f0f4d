package io.murmur.leaderless.value.change;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// What the client is told about a plain write.
///
/// @param existed whether the key had a visible value before
/// @param number see [TypeChange#replyNumber]. It is 0 for a write of the whole key

public record WriteResult(boolean existed, long number) {

    /// Encodes the result of the general route.
    ///
    /// @param withdrawal why the events of the first round were withdrawn, or null
    public Value encode(@Nullable Refusal withdrawal) {
        return Value.ofOwned(new BytesWriter(2 + Long.BYTES)
                .bytes(Value.of(withdrawal == null ? "" : withdrawal.name()).bytes())
                .u8(existed ? 1 : 0)
                .i64(number)
                .toByteArray());
    }

    /// Returns the `withdrawal` of an encoded result.
    public static @Nullable Refusal withdrawalIn(Value encoded) {
        byte[] name = new BytesReader(encoded.bytes()).bytes();
        return name.length == 0 ? null : Refusal.valueOf(new String(name, StandardCharsets.US_ASCII));
    }

    public static WriteResult decode(Value encoded) {
        BytesReader in = new BytesReader(encoded.bytes());
        in.skip(in.count(in.remaining()));
        return new WriteResult(in.u8() == 1, in.i64());
    }

    /// Returns the result of a write on a key whose state was `before`.
    public static WriteResult of(Mutation write, StoredObject before, Terms terms) {
        return new WriteResult(
                terms.shows(before), write instanceof TypeChange change ? change.replyNumber(before, terms) : 0);
    }
}
