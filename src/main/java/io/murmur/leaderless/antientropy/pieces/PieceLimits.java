package io.murmur.leaderless.antientropy.pieces;

import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;

/// The sizes that decide whether an object is repaired in one message, in pieces, or not at all.
///
/// @param replyBytesMax the maximum total size of the objects in one reply
/// @param memoryBytesMax the memory that the merge of one object may take
public record PieceLimits(long replyBytesMax, long memoryBytesMax) {

    /// The room in a message for keys and clocks.
    private static final long RESERVED_BYTES = 1 << 20;

    /// The sender reads the whole object for each piece, so pieces are large.
    private static final int PIECES_PER_REPLY = 4;

    /// The size beyond which an encoded object no longer fits safely into an array.
    private static final long OBJECT_BYTES_MAX = Integer.MAX_VALUE - RESERVED_BYTES;

    /// Returns the limits for a node that sends and accepts messages up to the given size.
    /// A merge gets half of the heap, because the node may be reading the same object for other nodes.
    public static PieceLimits of(long messageBytesMax, long heapBytes) {
        return new PieceLimits(Math.max(messageBytesMax - RESERVED_BYTES, messageBytesMax / 2), heapBytes / 2);
    }

    int pieceBytes() {
        return Math.toIntExact(replyBytesMax / PIECES_PER_REPLY);
    }

    /// Returns whether this node can merge `large` into its own object. Both are in memory twice, encoded and decoded.
    /// The result is encoded as well, unless it is the fetched object.
    boolean canMerge(LargeObject large, StoredObject own) {
        long resultBytes = large.context().dominates(own.context())
                ? 0
                : large.bytes()
                        + own.siblings().stream()
                                .filter(sibling -> !large.context().covers(sibling.dot()))
                                .mapToLong(Sibling::length)
                                .sum();
        return resultBytes <= OBJECT_BYTES_MAX
                && 2L * large.bytes() + own.memoryBytes() + resultBytes <= memoryBytesMax;
    }
}
