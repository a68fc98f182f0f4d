package io.murmur.consensus.group;

import io.murmur.bytes.BytesReader;
import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.Invariant;

/// Identifies a consensus group: the keys that share one log, and the replicas that hold them.
///
/// A group is not a partition, which is a range of slots. Each group uses the nodes of one partition, its *home*. The
/// number is stored in the log and the rows and sent between nodes, so its formula must not change
/// (`src/docs/formats.md`).
public record GroupId(int number) implements Comparable<GroupId> {

    public GroupId {
        Invariant.check(number >= 0, "the number of a group is not negative");
    }

    /// The group of a namespace that lives on the nodes of a partition.
    ///
    /// @param range the range of numbers that the namespace has, see `Namespaces.groupRangeAt`
    public static GroupId of(int range, int home, Partitions partitions) {
        return new GroupId(range * partitions.count() + home);
    }

    public static GroupId readFrom(BytesReader in) {
        return new GroupId(in.count(Integer.MAX_VALUE));
    }

    /// The range of numbers of its namespace.
    public int range(Partitions partitions) {
        return number / partitions.count();
    }

    /// The partition whose nodes hold its replicas.
    public int home(Partitions partitions) {
        return number % partitions.count();
    }

    @Override
    public int compareTo(GroupId other) {
        return Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return Integer.toString(number);
    }
}
