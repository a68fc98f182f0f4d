package io.murmur.shard;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/// Some groups of a shard, in the order in which they were added. Each message adds to such sets, so this one
/// has a bit for each group instead of a hash table.
final class GroupSet {
    private final BitSet numbers = new BitSet();
    private List<HostedRaftGroup> partitions = new ArrayList<>();

    void add(HostedRaftGroup one) {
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

    void forEach(Consumer<HostedRaftGroup> action) {
        partitions.forEach(action);
    }

    /// Empties the set, and returns what was in it.
    List<HostedRaftGroup> clear() {
        List<HostedRaftGroup> taken = partitions;
        partitions = new ArrayList<>(2 * taken.size());
        numbers.clear();
        return taken;
    }
}
