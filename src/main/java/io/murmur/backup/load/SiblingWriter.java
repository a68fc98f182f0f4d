package io.murmur.backup.load;

import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.server.redis.leaderless.data.ContextToken;
import io.murmur.tool.CommandFailed;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.List;

/// Writes a leaderless string whose concurrent values expire at different times.
///
/// An expiry time cannot mark such a key as incomplete, because the key shows only the latest time of its values, and a
/// new time applies to all of them. The mark is therefore one more sibling, [LoadingMark#PLACEHOLDER]. The last value
/// supersedes it.
record SiblingWriter(TargetSession session) {

    /// Returns whether this class writes the key.
    static boolean isNeeded(DumpedKey key, TargetNamespace namespace) {
        return namespace.isLeaderless() && key.hasSeveralExpiries();
    }

    /// Writes the values of a key that holds only the placeholder. After an error, the key is deleted.
    Reply fill(DumpedKey key, TargetNamespace namespace) throws CommandFailed, InterruptedException {
        DumpedKey live = key.withoutExpiredValues(session.nowMillis());
        Reply reply = rewritePlaceholder(live);
        if (reply instanceof Reply.Bulk placeholderContext) {
            // Readers see the newest value first. With `last-writer`, a sibling would only hide the placeholder.
            int count = namespace.showsSiblings() ? live.siblings().size() : 0;
            byte[] empty = ContextToken.empty(key.key());
            for (int i = count - 1; i >= 0 && !(reply instanceof Reply.Failure); i--) {
                reply = add(key, live.siblings().get(i), live.siblingExpiries().get(i), empty);
            }
            if (!(reply instanceof Reply.Failure)) {
                Value shown = ((Content.Text) Payloads.content(live.payload().bytes())).value();
                reply = add(key, shown, live.expiresAt(), placeholderContext.bytes());
            }
        }
        if (reply instanceof Reply.Failure) {
            session.send(TargetCommand.forKey(key.key(), "DEL"));
        }
        return reply;
    }

    /// Writes the placeholder again, and returns a context that covers it. A read would not be enough to get that
    /// context, because it could miss the placeholder if the quorums are small.
    private Reply rewritePlaceholder(DumpedKey key) throws CommandFailed, InterruptedException {
        List<Object> arguments = new ArrayList<>(List.of(LoadingMark.PLACEHOLDER));
        if (key.lastExpiresAt() != DumpedKey.NEVER) {
            arguments.addAll(List.of("PX", Math.max(1, key.lastExpiresAt() - session.nowMillis())));
        }
        return session.send(TargetCommand.forKey(key.key(), "KV.SET", arguments.toArray()));
    }

    private Reply add(DumpedKey key, Value value, long expiresAt, byte[] context)
            throws CommandFailed, InterruptedException {
        long expiresAtOrZero = expiresAt == DumpedKey.NEVER ? 0 : expiresAt;
        return session.send(TargetCommand.forKey(key.key(), "RESTORE", expiresAtOrZero, value, "MERGE-VALUE", context));
    }

    /// Returns the concurrent values that the cluster has for a key.
    List<Value> storedValues(DumpedKey key) throws CommandFailed, InterruptedException {
        return Resp.elements(Resp.field(session.send(TargetCommand.forKey(key.key(), "KV.GET")), "values")).stream()
                .map(value -> Value.ofOwned(((Reply.Bulk) value).bytes()))
                .toList();
    }
}
