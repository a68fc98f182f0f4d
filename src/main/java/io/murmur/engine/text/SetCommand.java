package io.murmur.engine.text;

import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.StoredString;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.stream.IntStream;

/// Executes `SET key value` and `MSETEX count key value...` with their [SetOptions].
final class SetCommand {

    private SetCommand() {}

    static Reply run(Invocation call) {
        SetOptions options = SetOptions.ofSet(call.request());
        long expiresAt = options.parseExpiry(call);
        Key key = call.key(1);
        if (!options.readsValue() && !options.keepsTtl()) {
            // No option depends on the old value, so it does not have to be read.
            call.set(key, call.request().bytesAt(2), expiresAt);
            return Replies.OK;
        }
        Reply oldValueReply = options.returnsOld() ? TextCommands.toReply(call.text(key)) : Replies.NULL;
        if (!options.allows(call, key)) {
            return oldValueReply;
        }
        if (options.keepsTtl()) {
            call.replaceKeepingExpiry(key, call.request().bytesAt(2), "set");
        } else {
            call.set(key, call.request().bytesAt(2), expiresAt);
        }
        return options.returnsOld() ? oldValueReply : Replies.OK;
    }

    /// Executes `MSETEX`, which sets all of its keys or none.
    static Reply runForSeveral(Invocation call) {
        Request request = call.request();
        int count = TextCommands.parsePairCount(request);
        SetOptions options = SetOptions.ofMsetEx(request);
        long expiresAt = options.parseExpiry(call);
        // Validate all keys before writing any, because a key may be rejected.
        List<Key> keys =
                IntStream.range(0, count).mapToObj(i -> call.key(2 + 2 * i)).toList();
        if (options.readsValue() && !keys.stream().allMatch(key -> options.allows(call, key))) {
            return Replies.ZERO;
        }
        for (int i = 0; i < count; i++) {
            if (options.keepsTtl()) {
                call.replaceKeepingExpiry(keys.get(i), request.bytesAt(3 + 2 * i), "set");
            } else {
                put(call.workspace(), keys.get(i), request.bytesAt(3 + 2 * i), expiresAt);
            }
        }
        return Reply.number(1);
    }

    /// Sets a key of `MSETEX`. In Redis, its two events have the opposite order to those of `SET`.
    private static void put(Workspace workspace, Key key, byte[] value, long expiresAt) {
        StoredString.put(workspace, key, value, expiresAt);
        if (expiresAt != Item.NEVER) {
            workspace.emitEvent(Notice.GENERIC, "expire", key);
        }
        workspace.emitEvent(Notice.TEXT, "set", key);
    }

    static boolean hasValueCondition(Request set) {
        return IntStream.range(SetOptions.INDEX_IN_SET, set.size())
                .anyMatch(index -> ValueCondition.parseOption(set, index) != null);
    }
}
