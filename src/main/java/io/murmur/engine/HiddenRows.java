package io.murmur.engine;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;

/// The fence and the replies of `KV.ONCE` that a group stores beside a key.
///
/// @param fence the highest fencing token that the key has seen, or 0
public record HiddenRows(long fence, List<StoredReply> replies) {

    /// The internal command `KV.ROWS key [row]`, which reads them. Clients cannot send it. Without a row, it returns
    /// all replies of a Paxos register, and none of a Raft group.
    public static final String COMMAND = "KV.ROWS";

    public static Request requestFor(Key key) {
        return Request.ofWords(COMMAND, key.name());
    }

    /// Returns the command that reads one row of [HiddenKeys#REPLY_DATABASES].
    public static Request requestFor(Key key, Key row) {
        return Request.ofWords(COMMAND, key.name(), row.bytes());
    }

    /// Decodes the reply to [#COMMAND].
    public static HiddenRows of(Reply.Bulk reply) {
        BytesReader in = new BytesReader(reply.bytes());
        return new HiddenRows(in.varint(), StoredReply.decode(in.raw(in.remaining())));
    }

    /// Executes [#COMMAND].
    static Reply read(Invocation call) {
        Workspace workspace = call.workspace();
        Request request = call.request();
        List<StoredReply> replies = new ArrayList<>();
        for (Key row : request.size() > 2 ? List.of(Key.ofOwned(request.bytesAt(2))) : workspace.replyRows()) {
            Item item = workspace.find(row);
            if (item != null) {
                replies.add(StoredReply.of(row, item));
            }
        }
        Item fence = workspace.find(HiddenKeys.fence(Key.inDatabase(call.database(), request.bytesAt(1))));
        return Reply.bulk(new BytesWriter(Long.BYTES)
                .varint(Pages.decodeCounter(fence))
                .raw(StoredReply.encode(replies))
                .toByteArray());
    }
}
