package io.murmur.shard;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/// Some partitions of a shard, in the order in which they were added. Each message adds to such sets, so this one
/// has a bit for each partition instead of a hash table.
final class PartitionSet {
    private final BitSet numbers = new BitSet();
    private List<HostedPartition> partitions = new ArrayList<>();

    void add(HostedPartition one) {
        if (!numbers.get(one.number)) {
            numbers.set(one.number);
            partitions.add(one);
        }
    }

    boolean isEmpty() {
        return partitions.isEmpty();
    }

    int size() {
        return partitions.size();
    }

    void forEach(Consumer<HostedPartition> action) {
        partitions.forEach(action);
    }

    /// Empties the set, and returns what was in it.
    List<HostedPartition> clear() {
        List<HostedPartition> taken = partitions;
        partitions = new ArrayList<>(2 * taken.size());
        numbers.clear();
        return taken;
    }
}
