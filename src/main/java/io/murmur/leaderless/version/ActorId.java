package io.murmur.leaderless.version;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.NodeId;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Identifies a *writer*, which is one incarnation of a node in its role as the creator of events. The name "actor"
/// comes from the literature on version vectors, and has nothing to do with Pekko actors.
///
/// The incarnation is 64 random bits. It changes whenever the node's data may have been lost or rolled back. So a
/// counter that starts again can never reuse the id of an old event (see riak_kv issue 679). Ids are ordered by node
/// and then by incarnation, both unsigned.
///
/// Within one incarnation, a fallback node can change to further writers in a partition. They are numbered by their
/// *generation*, which changes the highest 16 bits of the incarnation. The first writer has generation 0.
public record ActorId(NodeId node, long incarnation) implements Comparable<ActorId> {

    /// The length of the binary form in bytes.
    public static final int BYTES = 16;

    private static final int GENERATION_SHIFT = 48;

    /// The ids that were decoded last. Each object names its writers several times, and shared instances stay in the
    /// processor's cache. Threads may overwrite each other's entries, which is harmless because ids are immutable.
    private static final @Nullable ActorId[] DECODED = new ActorId[256];

    /// Returns the writer of `generation`. This id must be that of generation 0.
    public ActorId inGeneration(int generation) {
        return new ActorId(node, incarnation ^ ((long) generation << GENERATION_SHIFT));
    }

    /// Returns the generation of a writer of the same incarnation. This id must be that of generation 0.
    public int generationOf(ActorId writer) {
        return (int) ((incarnation ^ writer.incarnation) >>> GENERATION_SHIFT);
    }

    /// Returns whether the two writers differ at most in their generation.
    public boolean hasSameIncarnationAs(ActorId other) {
        return (incarnation ^ other.incarnation) << (Long.SIZE - GENERATION_SHIFT) == 0 && node.equals(other.node);
    }

    public void writeTo(BytesWriter out) {
        out.i64(node.bits()).i64(incarnation);
    }

    public static ActorId readFrom(BytesReader in) {
        long node = in.i64();
        long incarnation = in.i64();
        int slot = Long.hashCode(node + 31 * incarnation) & (DECODED.length - 1);
        ActorId id = DECODED[slot];
        if (id == null || id.incarnation != incarnation || id.node.bits() != node) {
            id = new ActorId(new NodeId(node), incarnation);
            DECODED[slot] = id;
        }
        return id;
    }

    @Override
    public int compareTo(ActorId other) {
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : Long.compareUnsigned(incarnation, other.incarnation);
    }

    /// Compares the fields directly. This method and `hashCode` are written by hand, because the JVM does not inline
    /// the generated methods of nested records.
    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof ActorId that && incarnation == that.incarnation && node.equals(that.node));
    }

    @Override
    public int hashCode() {
        return 31 * node.hashCode() + Long.hashCode(incarnation);
    }

    @Override
    public String toString() {
        return node + "~" + HexFormat.of().toHexDigits(incarnation);
    }
}
