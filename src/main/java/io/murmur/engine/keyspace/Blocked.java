package io.murmur.engine.keyspace;

import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.List;

/// Describes what a blocking command, such as `BLPOP`, waits for after it has found no data.
///
/// @param keys the keys to watch. A change of any of them may unblock the command
/// @param timeoutMillis how long the client wants to wait, or 0 for no limit
/// @param retryCommand the command to execute after such a change. It is the original command, except that `$` in
///     `XREAD` is replaced by a fixed id
public record Blocked(List<Key> keys, long timeoutMillis, Request retryCommand) {
    public Blocked {
        keys = List.copyOf(keys);
    }
}
