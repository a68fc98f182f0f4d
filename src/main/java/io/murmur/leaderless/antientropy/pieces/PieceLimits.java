package io.murmur.leaderless.antientropy.pieces;

import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.replica.RepairLimit;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;

/// The sizes that decide whether an object is repaired in one message, in pieces, or not at all.
///
/// @param replyBytesMax the maximum total size of the objects in one reply
/// @param mergedBytesMax the size up to which a merge may grow an object
public record PieceLimits(long replyBytesMax, long mergedBytesMax) {

    /// Pieces are large, because the sender reads the whole object for each piece of a version that it does not keep.
    private static final int PIECES_PER_REPLY = 4;

    /// Returns the limits for a node that sends and accepts messages up to the given size. A message is in memory
    /// three times while it is decoded, and several may wait for their merges. So replies get half that size.
    public static PieceLimits of(long messageBytesMax) {
        return new PieceLimits(
                messageBytesMax / 2, RepairLimit.forMessages(messageBytesMax).mergedBytesMax());
    }

    int pieceBytes() {
        return Math.toIntExact(replyBytesMax / PIECES_PER_REPLY);
    }

    /// Returns whether this node can merge `large` into its own object.
    boolean canMerge(LargeObject large, StoredObject own) {
        long keptBytes = own.siblings().stream()
                .filter(sibling -> !large.context().covers(sibling.dot()))
                .mapToLong(Sibling::length)
                .sum();
        return large.bytes() + keptBytes <= mergedBytesMax;
    }
}
