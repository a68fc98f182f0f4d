package io.murmur.consensus.group.state;

import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The reply to `TransactionStep.Lock` and `TransactionStep.Fetch`: the rows on which a coordinator executes a
/// transaction. The map must not be modified.
///
/// @param wallMillis the group's time when it executed the step
/// @param rows the item of each key, or null for a key that does not exist
public record LockedRows(long wallMillis, Map<Key, @Nullable Item> rows) {

    public Reply asReply() {
        // The encoding of a log entry is reused, because it also holds a time and a map of items.
        return Reply.bulk(
                new Change(wallMillis, rows, List.of(), List.of()).encode().bytes());
    }

    public static LockedRows of(Reply.Bulk reply) {
        Change change = Change.decode(Value.ofOwned(reply.bytes()));
        return new LockedRows(change.wallMillis(), change.items());
    }
}
