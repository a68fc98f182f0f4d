package io.murmur.server.redis.data;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.TokenFormat;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// A causal context as text for clients, who return it with their next write. It contains a hash of the key and a
/// checksum.
///
/// Layout: `src/docs/formats.md`, "Context token". The checksum detects damage, not forgery. The replica that creates
/// the write checks whether the events in the context exist.
public final class ContextToken {

    private static final TokenFormat FORMAT = new TokenFormat(1, "the context", "KV.GET");

    private ContextToken() {}

    /// A token that has seen nothing. A write with it becomes a sibling of all values of the key.
    public static byte[] empty(Key key) {
        return encode(key, CausalPast.NOTHING);
    }

    static byte[] encode(Key key, CausalPast past) {
        BytesWriter out = FORMAT.begin().i64(key.hash());
        past.context().writeTo(out);
        if (!past.totals().isEmpty()) {
            past.totals().writeTo(out);
        }
        return FORMAT.finish(out);
    }

    /// Decodes a token that a client returned; null if it belongs to another key.
    ///
    /// @throws MalformedBytes when it is not a valid token
    static @Nullable CausalPast decode(Key key, byte[] token) {
        BytesReader in = FORMAT.read(token);
        boolean isOfKey = in.i64() == key.hash();
        VersionVector context = VersionVector.readFrom(in);
        Totals totals = in.isAtEnd() ? Totals.EMPTY : Totals.readFrom(in);
        in.expectEnd();
        return isOfKey ? CausalPast.said(context, totals) : null;
    }
}
