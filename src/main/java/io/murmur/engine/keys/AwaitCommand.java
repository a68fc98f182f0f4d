package io.murmur.engine.keys;

import io.murmur.bytes.XxHash64;
import io.murmur.engine.keyspace.Blocked;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Implements the internal command `KV.AWAIT milliseconds key digest [key digest...]`. It blocks until the content of
/// one of the keys no longer matches its digest, and then replies with 1.
///
/// Nodes send it for a blocking command whose keys are in several groups. Clients cannot send it.
public final class AwaitCommand {

    public static final String NAME = "KV.AWAIT";

    private AwaitCommand() {}

    /// Builds the command that waits for a change of any of these keys. All keys must be in the same database.
    ///
    /// @param itemsRead the item that each key had when it was read, or null if the key did not exist
    /// @param timeoutMillis how long to wait, or 0 for no limit
    public static Request of(Map<Key, @Nullable Item> itemsRead, long timeoutMillis) {
        List<byte[]> arguments = new ArrayList<>();
        arguments.add(Value.of(NAME).bytes());
        arguments.add(Value.of(Long.toString(timeoutMillis)).bytes());
        itemsRead.forEach((key, item) -> {
            arguments.add(key.name());
            arguments.add(Value.of(Long.toString(digestOf(item))).bytes());
        });
        return Request.ofBytes(arguments.toArray(byte[][]::new));
    }

    private static long digestOf(@Nullable Item item) {
        // For a collection, these bytes are its head row, so the elements in other rows need not be read.
        byte[] head = item == null ? null : item.content().value().bytes();
        return head == null ? 0 : XxHash64.hash(head, 0, head.length, 0);
    }

    static Reply run(Invocation call) {
        Request request = call.request();
        List<Key> keys = new ArrayList<>();
        for (int index = 2; index + 1 < request.size(); index += 2) {
            keys.add(call.key(index));
            if (digestOf(call.workspace().find(keys.getLast())) != request.number(index + 1)) {
                return Reply.number(1);
            }
        }
        call.workspace().block(new Blocked(keys, request.number(1), request));
        return Replies.NULL_ARRAY;
    }
}
