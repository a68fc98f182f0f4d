package io.murmur.engine;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyFormat;
import java.util.ArrayList;
import java.util.List;

/// The row in which `KV.ONCE` keeps a reply, as a backup carries it from one cluster to another.
///
/// @param row a key of [HiddenKeys#REPLY_DATABASES]
/// @param content what [OnceCommand] or [SequencedReplies] has stored
public record StoredReply(Key row, long expiresAt, Value content) {

    /// The internal command `KV.REPLIES key replies`, which stores the [encoded][#encode] replies that the group
    /// lacks. The key selects the Paxos register. Clients cannot send it.
    public static final String RESTORE = "KV.REPLIES";

    public static StoredReply of(Key row, Item item) {
        return new StoredReply(row, item.expiresAt(), item.content().value());
    }

    public static byte[] encode(List<StoredReply> replies) {
        BytesWriter out = new BytesWriter(64);
        replies.forEach(
                reply -> out.bytes(reply.row.bytes()).i64(reply.expiresAt).bytes(reply.content.bytes()));
        return out.toByteArray();
    }

    /// Decodes the result of [#encode].
    ///
    /// @throws MalformedBytes if the bytes are damaged, or name another kind of row
    public static List<StoredReply> decode(byte[] encoded) {
        List<StoredReply> replies = new ArrayList<>();
        BytesReader in = new BytesReader(encoded);
        while (!in.isAtEnd()) {
            StoredReply reply = new StoredReply(Key.ofOwned(in.bytes()), in.i64(), Value.ofOwned(in.bytes()));
            reply.check();
            replies.add(reply);
        }
        return replies;
    }

    private void check() {
        if (!row.isInAnyOf(HiddenKeys.REPLY_DATABASES)) {
            throw new MalformedBytes("a row is not a reply of KV.ONCE");
        }
        BytesReader in = new BytesReader(content.bytes());
        if (HiddenKeys.isStoredReply(row)) {
            in.bytes();
        } else {
            in.varint();
            in.i64();
        }
        var _ = ReplyFormat.read(in);
    }

    /// Executes [#RESTORE].
    static Reply restore(Invocation call) {
        Workspace workspace = call.workspace();
        for (StoredReply reply : decode(call.request().bytesAt(2))) {
            Item existing = workspace.find(reply.row);
            if (reply.expiresAt > workspace.wallMillis()
                    && (existing == null
                            || reply.number() > of(reply.row, existing).number())) {
                workspace.write(reply.row, Item.text(reply.content.bytes()).withExpiry(reply.expiresAt));
            }
        }
        return Replies.OK;
    }

    /// Returns the sequence number of the operation, or 0 if it has none.
    public long number() {
        return HiddenKeys.isStoredReply(row) ? 0 : new BytesReader(content.bytes()).varint();
    }
}
