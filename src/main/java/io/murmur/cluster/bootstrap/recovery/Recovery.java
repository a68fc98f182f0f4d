package io.murmur.cluster.bootstrap.recovery;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The result of `murmur recover`: the data directories that remained when an operator declared all others lost.
/// Immutable.
///
/// @param number the sequence number of this recovery in the cluster; 0 if there was none
/// @param mark a random number that distinguishes concurrent recoveries by two operators
/// @param survivors the remaining nodes, each with the incarnation of its data directory
/// @param replacements the nodes that have since replaced a lost data directory with a new one, each with its first
///     incarnation
public record Recovery(
        ClusterId cluster,
        long number,
        long mark,
        SortedMap<NodeId, Long> survivors,
        SortedMap<NodeId, Long> replacements)
        implements Message {

    public Recovery {
        survivors = Collections.unmodifiableSortedMap(new TreeMap<>(survivors));
        replacements = Collections.unmodifiableSortedMap(new TreeMap<>(replacements));
    }

    /// Returns the value for a cluster that has had no recovery.
    public static Recovery none(ClusterId cluster) {
        return new Recovery(cluster, 0, 0, new TreeMap<>(), new TreeMap<>());
    }

    public boolean isNone() {
        return number == 0;
    }

    boolean isSameAs(Recovery other) {
        return number == other.number && mark == other.mark;
    }

    /// Returns whether this recovery supersedes `other`.
    boolean supersedes(Recovery other) {
        return number > other.number || (number == other.number && mark > other.mark);
    }

    /// Returns whether this incarnation of `node` remained, or has replaced a lost data directory.
    public boolean includes(NodeId node, long incarnation) {
        return Long.valueOf(incarnation).equals(survivors.get(node))
                || Long.valueOf(incarnation).equals(replacements.get(node));
    }

    /// Returns whether the data directory of `node` was declared lost and has not been replaced.
    public boolean isVacant(NodeId node) {
        return !isNone() && !survivors.containsKey(node) && !replacements.containsKey(node);
    }

    /// Returns whether this recovery allows the data directory to be filled from the remaining nodes alone. That is
    /// not allowed if the node lost data after it had taken part in the recovery, because other nodes may have
    /// acknowledged writes since.
    public boolean allowsRebuildOf(NodeId node, long incarnation) {
        return includes(node, incarnation) || isVacant(node);
    }

    /// Returns whether the data directories of all `nodes` except `self` were declared lost and have not been
    /// replaced.
    public boolean leavesOnly(NodeId self, List<NodeId> nodes) {
        return nodes.stream().allMatch(node -> node.equals(self) || isVacant(node));
    }

    /// Returns this recovery with a replacement data directory for `node`.
    public Recovery withReplacement(NodeId node, long incarnation) {
        SortedMap<NodeId, Long> updated = new TreeMap<>(replacements);
        updated.put(node, incarnation);
        return new Recovery(cluster, number, mark, survivors, updated);
    }

    public void writeTo(BytesWriter out) {
        cluster.writeTo(out);
        out.varint(number).i64(mark);
        write(survivors, out);
        write(replacements, out);
    }

    private static void write(SortedMap<NodeId, Long> dataDirectories, BytesWriter out) {
        out.varint(dataDirectories.size());
        dataDirectories.forEach((node, incarnation) -> out.i64(node.bits()).i64(incarnation));
    }

    /// Decodes a recovery.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a recovery
    public static Recovery readFrom(BytesReader in) {
        return new Recovery(ClusterId.readFrom(in), in.varint(), in.i64(), read(in), read(in));
    }

    private static SortedMap<NodeId, Long> read(BytesReader in) {
        SortedMap<NodeId, Long> dataDirectories = new TreeMap<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            dataDirectories.put(new NodeId(in.i64()), in.i64());
        }
        return dataDirectories;
    }
}
