package io.murmur.server.redis.leaderless.data;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.TokenFormat;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Totals;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import org.jspecify.annotations.Nullable;

/// Encodes the causal context of a leaderless key as a text token. A client receives the token from a read and passes
/// it to its next write. The token also contains a hash of the key and a checksum.
///
/// The layout is described under "Context token" in `src/main/java/io/murmur/server/redis/FORMATS.md`. The checksum
/// detects corruption, but not forgery. The replica that creates the write checks that the events in the context exist.
public final class ContextToken {

    private static final TokenFormat FORMAT = new TokenFormat(1, "the context", "KV.GET");

    private ContextToken() {}

    /// Returns a token with an empty context. A write with this token supersedes nothing, so it becomes a sibling of
    /// all values of the key.
    public static byte[] empty(Key key) {
        return encode(key, CausalPast.EMPTY);
    }

    static byte[] encode(Key key, CausalPast past) {
        BytesWriter out = FORMAT.begin().i64(key.hash());
        past.context().writeTo(out);
        // The totals say which increments a write supersedes. A key without increments omits this part.
        if (!past.totals().isEmpty()) {
            past.totals().writeTo(out);
        }
        return FORMAT.finish(out);
    }

    /// Decodes a token from a client. Returns null if the token belongs to another key.
    ///
    /// @throws MalformedBytes if the token is invalid
    public static @Nullable CausalPast decode(Key key, byte[] token) {
        BytesReader in = FORMAT.read(token);
        boolean matchesKey = in.i64() == key.hash();
        VersionVector context = VersionVector.readFrom(in);
        Totals totals = in.isAtEnd() ? Totals.EMPTY : Totals.readFrom(in);
        in.expectEnd();
        return matchesKey ? CausalPast.validated(context, totals) : null;
    }
}
