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

/// The data directories that were left when an operator declared all others lost. Immutable.
///
/// @param number counts the recoveries of a cluster; 0 if there was none
/// @param mark random, to distinguish declarations of two operators at the same time
/// @param named the remaining nodes, each with the incarnation of its data directory
/// @param seated nodes that have since joined with a new data directory in place of a lost one, each with its first
///     incarnation
public record Recovery(
        ClusterId cluster, long number, long mark, SortedMap<NodeId, Long> named, SortedMap<NodeId, Long> seated)
        implements Message {

    public Recovery {
        named = Collections.unmodifiableSortedMap(new TreeMap<>(named));
        seated = Collections.unmodifiableSortedMap(new TreeMap<>(seated));
    }

    /// No data directory of `cluster` was ever declared lost.
    public static Recovery none(ClusterId cluster) {
        return new Recovery(cluster, 0, 0, new TreeMap<>(), new TreeMap<>());
    }

    public boolean isNone() {
        return number == 0;
    }

    boolean isSameAs(Recovery other) {
        return number == other.number && mark == other.mark;
    }

    /// Whether it replaces `other`.
    boolean isAfter(Recovery other) {
        return number > other.number || (number == other.number && mark > other.mark);
    }

    /// Whether the data directory `incarnation` of `node` remained, or has replaced a lost one.
    public boolean has(NodeId node, long incarnation) {
        return Long.valueOf(incarnation).equals(named.get(node))
                || Long.valueOf(incarnation).equals(seated.get(node));
    }

    /// Whether the data directory of `node` was declared lost and has not been replaced.
    public boolean isVacant(NodeId node) {
        return !isNone() && !named.containsKey(node) && !seated.containsKey(node);
    }

    /// Whether it lets a data directory be filled from the named nodes alone. It does not for one that lost data after
    /// its node had taken part: other nodes may have acknowledged writes since.
    public boolean fills(NodeId node, long incarnation) {
        return has(node, incarnation) || isVacant(node);
    }

    /// Whether the data directories of all `nodes` but `self` were declared lost and have not been replaced.
    public boolean leavesOnly(NodeId self, List<NodeId> nodes) {
        return nodes.stream().allMatch(node -> node.equals(self) || isVacant(node));
    }

    /// The same with a new data directory for `node`.
    public Recovery with(NodeId node, long incarnation) {
        SortedMap<NodeId, Long> all = new TreeMap<>(seated);
        all.put(node, incarnation);
        return new Recovery(cluster, number, mark, named, all);
    }

    public void writeTo(BytesWriter out) {
        cluster.writeTo(out);
        out.varint(number).i64(mark);
        write(named, out);
        write(seated, out);
    }

    private static void write(SortedMap<NodeId, Long> dataDirectories, BytesWriter out) {
        out.varint(dataDirectories.size());
        dataDirectories.forEach((node, incarnation) -> out.i64(node.bits()).i64(incarnation));
    }

    /// Decodes it.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes are not a recovery
    public static Recovery readFrom(BytesReader in) {
        return new Recovery(ClusterId.readFrom(in), in.varint(), in.i64(), read(in), read(in));
    }

    private static SortedMap<NodeId, Long> read(BytesReader in) {
        SortedMap<NodeId, Long> dataDirectories = new TreeMap<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            dataDirectories.put(new NodeId(in.i64()), in.i64());
        }
        return dataDirectories;
    }
}
