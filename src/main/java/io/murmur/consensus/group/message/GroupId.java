package io.murmur.consensus.group.message;

import io.murmur.bytes.BytesReader;
import io.murmur.cluster.ring.Partitions;
import io.murmur.machine.Invariant;

/// Identifies a Raft or Paxos group: a set of keys that are replicated together, and the replicas that hold them.
///
/// A group is not a partition, which is a range of slots. Each group runs on the nodes of one partition, its *home
/// partition*. The group's number is stored in the log and the rows, and is sent between nodes, so its formula must
/// not change (`src/main/java/io/murmur/consensus/FORMATS.md`).
public record GroupId(int number) implements Comparable<GroupId> {

    public GroupId {
        Invariant.check(number >= 0, "a group number must not be negative");
    }

    /// Returns the id of a namespace's group that runs on the nodes of a partition.
    ///
    /// @param range the range of group numbers that is assigned to the namespace, see `Namespaces.groupRangeAt`
    /// @param home the number of the home partition
    public static GroupId of(int range, int home, Partitions partitions) {
        return new GroupId(range * partitions.count() + home);
    }

    public static GroupId readFrom(BytesReader in) {
        return new GroupId(in.count(Integer.MAX_VALUE));
    }

    /// Returns the range of group numbers that is assigned to this group's namespace.
    public int range(Partitions partitions) {
        return number / partitions.count();
    }

    /// Returns the home partition, whose nodes hold this group's replicas.
    public int home(Partitions partitions) {
        return number % partitions.count();
    }

    @Override
    public int compareTo(GroupId other) {
        return Integer.compare(number, other.number);
    }

    /// Implemented by hand, because the generated method is slow until the JVM has compiled all its parts.
    @Override
    public boolean equals(Object other) {
        return other instanceof GroupId that && number == that.number;
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public String toString() {
        return Integer.toString(number);
    }
}
