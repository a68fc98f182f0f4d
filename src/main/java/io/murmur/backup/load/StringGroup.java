package io.murmur.backup.load;

import io.murmur.tool.redis.Words;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;

/// Strings that one command can write, which costs the cluster much less than a command for each. They have no expiry
/// time, and share a database and a Raft group.
final class StringGroup {

    /// What the strings of a group have in common.
    record Scope(int database, TargetNamespace namespace) {}

    private final List<DumpedKey> keys = new ArrayList<>();
    private final List<Object> words = new ArrayList<>();

    StringGroup(boolean replaces) {
        words.add(replaces ? "MSET" : "MSETNX");
    }

    void add(DumpedKey key, Value text) {
        keys.add(key);
        words.add(key.key().name());
        words.add(text);
    }

    List<DumpedKey> keys() {
        return keys;
    }

    /// Writes all strings or none. It returns 0 if a key exists that must not be replaced.
    TargetCommand command() {
        return new TargetCommand(keys.getFirst().key().database(), Words.requestOf(words));
    }
}
