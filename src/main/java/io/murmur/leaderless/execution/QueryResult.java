package io.murmur.leaderless.execution;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;

/// What the client's node gets back for a [Program] that has read large collections.
///
/// @param hits the number of its keys that exist
/// @param validUntilMillis the time at which a key or a field that it has read expires
public record QueryResult(int hits, long validUntilMillis, Reply reply) {
    Value encode() {
        BytesWriter out = new BytesWriter(32).varint(hits).i64(validUntilMillis);
        ReplyFormat.write(reply, out);
        return Value.ofOwned(out.toByteArray());
    }

    public static QueryResult decode(Value encoded) {
        BytesReader in = new BytesReader(encoded.bytes());
        return new QueryResult(in.count(Integer.MAX_VALUE), in.i64(), ReplyFormat.read(in));
    }

    /// Like [#decode], but skips the reply.
    public static QueryResult headerOf(Value encoded) {
        BytesReader in = new BytesReader(encoded.bytes());
        return new QueryResult(in.count(Integer.MAX_VALUE), in.i64(), Replies.NULL);
    }
}
