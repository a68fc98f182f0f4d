package io.murmur.lab.probe;

import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.Key;
import java.util.List;

/// The keys that one command writes or reads: one key, or two in different Raft groups for a commit protocol.
public record Item(Protocol protocol, List<String> keys) {

    public Item {
        keys = List.copyOf(keys);
    }

    /// The key `namespace:{tag}name`, with a tag that puts it into a partition.
    public static String keyIn(int partition, Partitions partitions, String namespace, String name) {
        for (int tag = 0; ; tag++) {
            String prefix = namespace + ":{" + tag + "}";
            if (partitions.of(Key.of(prefix)) == partition) {
                return prefix + name;
            }
        }
    }

    /// The first key.
    public String key() {
        return keys.getFirst();
    }

    /// The command that gives all keys this value.
    public List<String> write(String value) {
        return protocol.isCommit()
                ? List.of("MSET", keys.getFirst(), value, keys.getLast(), value)
                : List.of("SET", key(), value);
    }

    /// The command that reads all keys. In leaderless namespaces it also returns concurrent values.
    public List<String> read() {
        return protocol.isCommit()
                ? List.of("MGET", keys.getFirst(), keys.getLast())
                : List.of(protocol.isLeaderless() ? "KV.GET" : "GET", key());
    }
}
