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

/// `KV.AWAIT milliseconds key digest [key digest...]` blocks until one of the keys holds something else than its digest
/// says, and then replies with 1. Nodes send it for a blocking command whose keys are in several groups; clients
/// cannot.
public final class AwaitCommand {

    public static final String NAME = "KV.AWAIT";

    private AwaitCommand() {}

    /// The command that waits for keys of one database.
    ///
    /// @param seen what each key has held; null if it did not exist
    /// @param timeoutMillis 0 for no limit
    public static Request of(Map<Key, @Nullable Item> seen, long timeoutMillis) {
        List<byte[]> words = new ArrayList<>();
        words.add(Value.of(NAME).bytes());
        words.add(Value.of(Long.toString(timeoutMillis)).bytes());
        seen.forEach((key, item) -> {
            words.add(key.name());
            words.add(Value.of(Long.toString(digestOf(item))).bytes());
        });
        return Request.ofBytes(words.toArray(byte[][]::new));
    }

    private static long digestOf(@Nullable Item item) {
        byte[] head = item == null ? null : item.content().value().bytes();
        return head == null ? 0 : XxHash64.hash(head, 0, head.length, 0);
    }

    static Reply run(Invocation call) {
        Request request = call.request();
        List<Key> keys = new ArrayList<>();
        for (int at = 2; at + 1 < request.size(); at += 2) {
            keys.add(call.key(at));
            if (digestOf(call.keys().find(keys.getLast())) != request.number(at + 1)) {
                return Reply.number(1);
            }
        }
        call.keys().block(new Blocked(keys, request.number(1), request));
        return Replies.NO_LISTING;
    }
}
