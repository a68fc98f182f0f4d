package io.murmur.engine;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.ReplyFormat;
import java.util.Arrays;
import java.util.HexFormat;

/// Records which operations of `KV.ONCE` a namespace has executed before its keys moved to other groups.
///
/// A Raft group does not know the key of a stored reply, so the reply cannot be put where a retry would look for it.
/// Instead, each id gets a row in a place that depends only on the id. The row has the format of a sequenced reply,
/// and so expires and is backed up like one.
public final class SpentIds {

    /// The id of a client begins with the length of its user's name, which is never this large.
    private static final byte[] MARKER = {-1, -1, -1, 0x7F};

    private SpentIds() {}

    /// Returns the row that stands for a row of [HiddenKeys#REPLY_DATABASES] after a move.
    public static Key rowOf(Key reply) {
        byte[] name = reply.name();
        if (!HiddenKeys.isStoredReply(reply)
                && Arrays.equals(name, 0, Math.min(name.length, MARKER.length), MARKER, 0, MARKER.length)) {
            return reply;
        }
        byte[] bytes = reply.bytes();
        return HiddenKeys.lastOperation(new BytesWriter(MARKER.length + 2 * Long.BYTES)
                .raw(MARKER)
                .i64(XxHash64.hash(bytes, 0, bytes.length, 0))
                .i64(XxHash64.hash(bytes, 0, bytes.length, 1))
                .toByteArray());
    }

    /// Returns the key whose group or register stores a row of [#rowOf]. The key itself is not written.
    public static Key homeOf(String namespace, Key row) {
        return Key.of(namespace + ":" + HexFormat.of().formatHex(row.name()));
    }

    /// Converts a reply, and keeps only its sequence number and its expiry time.
    public static StoredReply of(StoredReply reply) {
        BytesWriter out = new BytesWriter(32).varint(reply.number()).i64(0);
        ReplyFormat.write(Replies.OK, out);
        return new StoredReply(rowOf(reply.row()), reply.expiresAt(), Value.ofOwned(out.toByteArray()));
    }
}
