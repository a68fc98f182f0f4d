package io.murmur.backup.load;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Value;
import io.murmur.transport.redis.Resp;
import java.util.ArrayList;
import java.util.List;

/// A set of strings that one `MSET` or `MSETNX` writes, which is much cheaper for the cluster than a command for each
/// string. The strings must have no expiry time, and must belong to the same database and Raft group.
final class StringGroup {

    /// The database and namespace that all strings of a group share.
    record Scope(int database, TargetNamespace namespace) {}

    private final List<DumpedKey> keys = new ArrayList<>();
    private final List<Object> arguments = new ArrayList<>();

    StringGroup(boolean replaces) {
        arguments.add(replaces ? "MSET" : "MSETNX");
    }

    void add(DumpedKey key, Value value) {
        keys.add(key);
        arguments.add(key.key().name());
        arguments.add(value);
    }

    List<DumpedKey> keys() {
        return keys;
    }

    /// Returns the command, which writes either all strings or none. Its reply is 0 if one of the keys exists and
    /// must not be replaced.
    TargetCommand command() {
        return new TargetCommand(keys.getFirst().key().database(), Resp.requestOf(arguments));
    }
}
