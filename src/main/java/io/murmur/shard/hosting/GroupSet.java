package io.murmur.shard.hosting;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// A set of the shard's groups, in insertion order. Every message adds a group to such a set, so it uses one bit per
/// group instead of a hash table.
public final class GroupSet {
    private final BitSet numbers = new BitSet();
    private List<GroupHost> groups = new ArrayList<>();

    void add(GroupHost host) {
        if (!numbers.get(host.id().number())) {
            numbers.set(host.id().number());
            groups.add(host);
        }
    }

    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /// Empties the set, and returns the groups that it contained.
    public List<GroupHost> drain() {
        List<GroupHost> removedGroups = groups;
        groups = new ArrayList<>(2 * removedGroups.size());
        numbers.clear();
        return removedGroups;
    }
}
