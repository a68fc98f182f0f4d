package io.murmur.lab.probe;

import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.Key;
import java.util.List;

/// The keys that one command of the lab writes or reads. An item has two keys in different Raft groups for two-phase
/// and three-phase commit, and one key for every other protocol.
public record Item(Protocol protocol, List<String> keys) {

    public Item {
        keys = List.copyOf(keys);
    }

    /// Returns the key `namespace:{tag}name`, with a hash tag that puts the key into the given partition.
    public static String keyInPartition(int partition, Partitions partitions, String namespace, String name) {
        for (int tag = 0; ; tag++) {
            String prefix = namespace + ":{" + tag + "}";
            if (partitions.of(Key.of(prefix)) == partition) {
                return prefix + name;
            }
        }
    }

    /// Returns the first key.
    public String key() {
        return keys.getFirst();
    }

    /// Returns the command that sets all keys to `value`.
    public List<String> writeCommand(String value) {
        return protocol.isCommitProtocol()
                ? List.of("MSET", keys.getFirst(), value, keys.getLast(), value)
                : List.of("SET", key(), value);
    }

    /// Returns the command that reads all keys. In leaderless namespaces, the command also returns concurrent
    /// values.
    public List<String> readCommand() {
        return protocol.isCommitProtocol()
                ? List.of("MGET", keys.getFirst(), keys.getLast())
                : List.of(protocol.isLeaderless() ? "KV.GET" : "GET", key());
    }
}
